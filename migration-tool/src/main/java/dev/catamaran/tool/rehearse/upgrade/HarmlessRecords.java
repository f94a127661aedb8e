package dev.catamaran.tool.rehearse.upgrade;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.ServiceJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An operator's records in a form that reaches nothing outside this machine. Nacos probes every
 * persistent instance, and its MySQL checker logs in there.
 */
final class HarmlessRecords {

    private HarmlessRecords() {}

    /** The same records with a loopback address for each host, and checkers that only connect. */
    static RegistryTable of(RegistryTable records) {
        Map<String, String> addresses = new HashMap<>();
        List<ServiceEntry> entries = new ArrayList<>();
        for (ServiceEntry entry : records.entries().values()) {
            ServiceEntry copy = ServiceEntry.of(entry.service());
            for (ClusterRecord cluster : entry.clusters().values()) {
                copy = copy.withCluster(connectingOnly(cluster));
            }
            for (InstanceRecord instance : entry.instances().values()) {
                String next = loopback(addresses.size());
                copy =
                        copy.withInstance(
                                at(
                                        addresses.computeIfAbsent(instance.key().ip(), ip -> next),
                                        instance));
            }
            entries.add(copy);
        }
        return RegistryTable.of(entries);
    }

    private static String loopback(int number) {
        return "127.%d.%d.%d"
                .formatted(100 + number / 62_500, number / 250 % 250, 1 + number % 250);
    }

    private static ClusterRecord connectingOnly(ClusterRecord cluster) {
        return cluster.checker() instanceof HealthChecker.None
                ? cluster
                : new ClusterRecord(
                        cluster.key(),
                        new HealthChecker.Tcp(),
                        cluster.checkPort(),
                        cluster.useInstancePort(),
                        cluster.metadata(),
                        cluster.extras());
    }

    private static InstanceRecord at(String ip, InstanceRecord instance) {
        InstanceKey key =
                new InstanceKey(
                        instance.service(), ip, instance.key().port(), instance.key().cluster());
        return new InstanceRecord(
                key,
                instance.weight(),
                instance.enabled(),
                instance.healthy(),
                instance.ephemeral(),
                instance.metadata(),
                key.defaultInstanceId(),
                instance.extras());
    }

    /** Writes records into a new home, as the files of Nacos 1.4. */
    static void write(RegistryTable records, Path home) throws IOException {
        Path naming = Files.createDirectories(home.resolve("data/naming"));
        for (ServiceEntry entry : records.entries().values()) {
            write(naming, new LegacyKey.Service(entry.key()), ServiceJson.encode(entry));
            write(
                    naming,
                    new LegacyKey.Instances(entry.key()),
                    InstancesJson.encode(entry.instances().values()));
        }
        Files.writeString(naming.resolve("meta.properties"), "term=100\n");
    }

    private static void write(Path naming, LegacyKey key, String value) throws IOException {
        Path file =
                naming.resolve("data").resolve(key.namespace()).resolve(key.fileName()).normalize();
        if (!file.startsWith(naming)) {
            throw new IOException("the record " + key + " has a name that is no file name");
        }
        Files.createDirectories(naming.resolve("data").resolve(key.namespace()));
        Files.writeString(file, new LegacyDatum(key.text(), 1, value).encode());
    }
}
