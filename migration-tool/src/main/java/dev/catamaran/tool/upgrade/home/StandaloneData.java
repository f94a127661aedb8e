package dev.catamaran.tool.upgrade.home;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.convert.Conversion;
import dev.catamaran.registry.convert.Converted;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.convert.V2Service;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.v1.BatchRequests;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.registry.v2.SnapshotBodies;
import dev.catamaran.tool.companion.SuccessorSettings;
import dev.catamaran.tool.derby.DerbyConversion;
import dev.catamaran.tool.home.HomeFinding;
import dev.catamaran.tool.home.HomeInspection;
import dev.catamaran.tool.home.HomeInspector;
import dev.catamaran.tool.home.HomeRecords;
import dev.catamaran.tool.home.StackRecords;
import dev.catamaran.tool.jraftdisk.FirstSnapshot;
import dev.catamaran.tool.jraftdisk.GroupFolder;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.records.RecordSet;
import dev.catamaran.tool.schema.ConfigConversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts a copy of a standalone server's data for Nacos 2.5. That release reads neither the
 * records of 1.x nor raft groups under another address, so the records become new snapshots.
 */
public final class StandaloneData {
    private StandaloneData() {}

    /**
     * Fills a folder with what the old server keeps in another, which is only read.
     *
     * @param served the records that the old server showed; asked only if its files lack them
     * @return how many instances were written
     */
    public static int convert(
            Path old, Path data, int port, Served served, ConfigConversion conversion)
            throws IOException, Refusal {
        Files.createDirectories(data);
        Path derby = old.resolve(DataCopy.DERBY);
        if (Files.isDirectory(derby)) {
            DataCopy.tree(derby, data.resolve(DataCopy.DERBY));
            DerbyConversion.ofSingleServer(data.resolve(DataCopy.DERBY), conversion);
        }
        Optional<HomeRecords> stored = inspect(old).map(HomeInspection::records);
        Path raft = data.resolve(GroupFolder.RAFT);
        List<String> voters =
                List.of(SuccessorSettings.STANDALONE_IP + ":" + (port - Member.RAFT_OFFSET));
        writeSwitches(stored, raft, voters);
        return writeGroups(records(stored, served), raft, voters);
    }

    static void writeSwitches(Optional<HomeRecords> stored, Path raft, List<String> voters)
            throws IOException {
        Optional<String> switches =
                stored.flatMap(
                        home ->
                                home.legacy()
                                        .flatMap(StackRecords::switches)
                                        .or(() -> home.jraft().flatMap(StackRecords::switches)));
        if (switches.isPresent()) {
            byte[] datum =
                    new LegacyDatum(LegacyKey.SWITCH_KEY, 0, switches.get())
                            .encode()
                            .getBytes(UTF_8);
            FirstSnapshot.write(
                    new GroupFolder(raft.resolve(BatchRequests.GROUP)),
                    voters,
                    SnapshotArchive.KEY_VALUES,
                    SnapshotArchive.KEY_VALUES.packFiles(Map.of(LegacyKey.SWITCH_KEY, datum)));
        }
    }

    /** Supplies the records that the old server showed before its stop. */
    @FunctionalInterface
    public interface Served {
        RecordSet read() throws IOException, Refusal;

        /** The records of the files, with whatever the server knew better. */
        default RecordSet complete(RecordSet stored) {
            return stored;
        }
    }

    /**
     * The server's last reading, which also gives the instances their health. Nacos 1.x keeps the
     * results of its probes only in memory. The next release would list dead instances as healthy
     * until it has probed them, and store each result through raft while it starts.
     */
    public record LastReading(RecordSet read) implements Served {

        @Override
        public RecordSet complete(RecordSet stored) {
            RegistryTable table = stored.table();
            for (ServiceEntry entry : read.table().entries().values()) {
                for (InstanceRecord shown : entry.instances().values()) {
                    Optional<InstanceRecord> outdated =
                            table.entry(entry.key())
                                    .map(service -> service.instances().get(shown.key()))
                                    .filter(instance -> instance.healthy() != shown.healthy());
                    if (outdated.isPresent()) {
                        table = table.with(outdated.get().withHealthy(shown.healthy()));
                    }
                }
            }
            return new RecordSet(table, stored.overrides());
        }
    }

    /** Empty for a server that has never stored a record. */
    static Optional<HomeInspection> inspect(Path old) throws IOException {
        if (!Files.isDirectory(old.resolve("naming"))
                && !Files.isDirectory(old.resolve("protocol"))) {
            return Optional.empty();
        }
        try (HomeInspector inspector = HomeInspector.open(Optional.empty())) {
            HomeInspector.Answer answer = inspector.inspect(old);
            if (answer instanceof HomeInspector.Answer.NoHome none) {
                throw new IOException(none.finding().where() + ": " + none.finding().what());
            }
            return Optional.of(((HomeInspector.Answer.Inspected) answer).inspection());
        }
    }

    static RecordSet records(Optional<HomeRecords> stored, Served served)
            throws IOException, Refusal {
        if (stored.isEmpty()) {
            return RecordSet.EMPTY;
        }
        HomeRecords home = stored.get();
        // a standalone server of 2.x always serves from its 2.x store
        Optional<StackRecords> stack = home.jraft().or(home::legacy);
        if (stack.filter(StackRecords::lossy).isPresent()) {
            return served.read();
        }
        for (HomeFinding finding : home.findings()) {
            if (finding.blocks()) {
                throw new Refusal(
                        "%s: %s. %s".formatted(finding.where(), finding.what(), finding.todo()));
            }
        }
        return served.complete(stack.map(StackRecords::records).orElse(RecordSet.EMPTY));
    }

    /** Writes the three raft groups of the 2.x store, and returns the number of instances. */
    static int writeGroups(RecordSet records, Path raft, List<String> voters)
            throws IOException, Refusal {
        List<V2Service> services = new ArrayList<>();
        for (ServiceEntry entry : records.table().entries().values()) {
            require(Conversion.toV2(entry), "Nacos 2.x").ifPresent(services::add);
        }
        List<InstanceRecord> instances =
                services.stream().flatMap(one -> one.instances().values().stream()).toList();
        long now = System.currentTimeMillis();
        write(
                raft.resolve(GroupPayloads.INSTANCES),
                voters,
                SnapshotArchive.INSTANCES,
                SnapshotBodies.encodeInstances(instances));
        write(
                raft.resolve(GroupPayloads.SERVICE_METADATA),
                voters,
                SnapshotArchive.SERVICE_METADATA,
                SnapshotBodies.encodeServices(
                        services.stream().map(V2Service::entry).toList(), now));
        write(
                raft.resolve(GroupPayloads.INSTANCE_METADATA),
                voters,
                SnapshotArchive.INSTANCE_METADATA,
                SnapshotBodies.encodeOverrides(records.overrides().values(), now));
        return instances.size();
    }

    private static void write(Path group, List<String> voters, SnapshotArchive kind, byte[] body)
            throws IOException {
        FirstSnapshot.write(new GroupFolder(group), voters, kind, kind.pack(body));
    }

    /** The result of a conversion that loses nothing that matters. */
    static <T> Optional<T> require(Converted<T> converted, String target) throws Refusal {
        for (Loss loss : converted.losses().blocking()) {
            throw new Refusal(
                    "%s cannot hold %s: %s. %s"
                            .formatted(target, loss.key(), loss.what(), loss.advice()));
        }
        return converted.value();
    }
}
