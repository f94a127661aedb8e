package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.Workload.ENDPOINTS;
import static dev.catamaran.it.upgrade.Workload.IP;
import static dev.catamaran.it.upgrade.Workload.STORE_PORT;
import static dev.catamaran.it.upgrade.Workload.untilAcknowledged;

import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.NacosConfigClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The clients of one SDK with which the {@link Workload} runs from its start.
 *
 * @param writers one for each server, so that it is known which server acknowledged a write
 */
record Sdks(
        NacosClient provider,
        NacosClient consumer,
        NacosConfigClient publisher,
        NacosConfigClient listener,
        List<NacosClient> writers) {

    static Sdks connect(String version, Path folder, Map<String, String> login) throws IOException {
        // The provider stands for many applications. With the SDK's single thread on two cores, one
        // slow heartbeat would delay all the others until their instances expire.
        Map<String, String> settings = new HashMap<>(login);
        settings.put("namingClientBeatThreadCount", Integer.toString(Workload.STEADY_INSTANCES));
        NacosClient provider =
                NacosClient.connect(
                        version, ENDPOINTS, folder.resolve("naming-" + version), settings);
        // Servers push to this address; the client's default is outside the namespace.
        System.setProperty("com.alibaba.nacos.client.naming.local.ip", IP);
        NacosClient consumer = provider.another(ENDPOINTS);
        List<NacosClient> writers = new ArrayList<>();
        for (String server : ENDPOINTS) {
            writers.add(provider.another(List.of(server)));
        }
        return new Sdks(
                provider,
                consumer,
                NacosConfigClient.connect(
                        version, ENDPOINTS, folder.resolve("writer-" + version), IP, login),
                NacosConfigClient.connect(
                        version, ENDPOINTS, folder.resolve("reader-" + version), IP, login),
                writers);
    }

    /** The servers may still be cold or electing a leader, which is not what a run measures. */
    void warmUp(String config) {
        untilAcknowledged(() -> publisher.publish(config, "0"));
        // An update runs other code than that insert, and the first one can take seconds too.
        untilAcknowledged(() -> publisher.publish(config, "0"));
        for (NacosClient writer : writers) {
            untilAcknowledged(
                    () -> writer.register("first-write", "127.20.0.1", STORE_PORT, Map.of()));
        }
    }

    void close() throws IOException {
        provider.close();
        consumer.close();
        publisher.close();
        listener.close();
        for (NacosClient writer : writers) {
            writer.close();
        }
    }
}
