package dev.catamaran.tool.upgrade.home;

import dev.catamaran.registry.v1.BatchRequests;
import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.tool.derby.DerbySnapshot;
import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.home.HomeInspection;
import dev.catamaran.tool.home.HomeRecords;
import dev.catamaran.tool.home.StackRecords;
import dev.catamaran.tool.jraftdisk.FirstSnapshot;
import dev.catamaran.tool.jraftdisk.GroupFolder;
import dev.catamaran.tool.jraftdisk.StoreFacts;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.records.RecordSet;
import dev.catamaran.tool.schema.ConfigConversion;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * Converts the data of one stopped server of a cluster. Each raft group becomes a snapshot without
 * a log, which every release can open. {@link PackedGroups} then chooses the newest copy of each.
 *
 * @param voters the raft addresses of all servers
 * @param zone the server's time zone
 */
public record ClusterData(List<String> voters, ZoneId zone, ConfigConversion conversion) {

    /** Writes the converted groups of a data folder as {@link PackedGroups}. */
    public void pack(Path data, StandaloneData.Served served, Path scratch, OutputStream out)
            throws IOException, Refusal {
        HomeCopy.remove(scratch);
        try {
            Optional<HomeInspection> home = StandaloneData.inspect(data);
            if (home.isEmpty()) {
                throw new Refusal(data + " holds no data of a Nacos cluster.");
            }
            if (conversion.isReturn() && hasStartedEmpty(home.get())) {
                throw new Refusal(
                        "the server of "
                                + data
                                + " has started empty, and has not received the cluster's data.");
            }
            Path raft = scratch.resolve(GroupFolder.RAFT);
            RecordSet records = RecordSet.EMPTY;
            if (!conversion.isReturn() || !RaftLogs.in(data).isEmpty()) {
                records = convert(data, home, served, scratch);
            } else {
                // the later release has never run here, so its groups are still as they were
                // unpacked
                DataCopy.tree(data.resolve(GroupFolder.RAFT), raft);
            }
            for (GroupFolder group : GroupFolder.in(raft)) {
                PackedGroups.writePosition(group, position(home.get(), group.name()));
            }
            PackedGroups.writeInstances(raft, records);
            RecordArchive.write(raft, out);
        } finally {
            HomeCopy.remove(scratch);
        }
    }

    /**
     * The conversion gives these groups a snapshot, so only a server that has lost its data lacks
     * one.
     */
    private static boolean hasStartedEmpty(HomeInspection home) {
        return home.stores().stream()
                .filter(
                        store ->
                                List.of(GroupPayloads.INSTANCES, DerbySnapshot.GROUP)
                                        .contains(store.group()))
                .anyMatch(store -> store.lastIndex() == 0);
    }

    /** Fills an empty data folder from another, which is only read. */
    public void convert(Path old, Path data) throws IOException, Refusal {
        convert(old, StandaloneData.inspect(old), () -> RecordSet.EMPTY, data);
    }

    private RecordSet convert(
            Path old, Optional<HomeInspection> home, StandaloneData.Served served, Path data)
            throws IOException, Refusal {
        Optional<HomeRecords> stored = home.map(HomeInspection::records);
        RecordSet records = StandaloneData.records(stored.map(ClusterData::inUse), served);
        Path raft = data.resolve(GroupFolder.RAFT);
        StandaloneData.writeGroups(records, raft, voters);
        StandaloneData.writeSwitches(stored, raft, voters);
        GroupFolder configs =
                new GroupFolder(old.resolve(GroupFolder.RAFT).resolve(DerbySnapshot.GROUP));
        // a server that has moved to MySQL may have kept the group without its database
        if (configs.newestSnapshot() > 0
                || (Files.isDirectory(configs.path())
                        && Files.isDirectory(old.resolve(DataCopy.DERBY)))) {
            Path copy = data.resolve("derby-incoming");
            if (configs.newestSnapshot() == 0) {
                DataCopy.tree(old.resolve(DataCopy.DERBY), copy);
            }
            FirstSnapshot.write(
                    new GroupFolder(raft.resolve(DerbySnapshot.GROUP)),
                    voters,
                    SnapshotArchive.CONFIG,
                    DerbySnapshot.fold(configs, copy, zone, conversion));
        }
        return records;
    }

    /**
     * A cluster of 2.0.0 or 2.0.1 may still serve from its 1.x store, which its API does not show.
     */
    private static HomeRecords inUse(HomeRecords home) {
        return home.primary().equals(Optional.of(StackRecords.Stack.LEGACY))
                ? new HomeRecords(
                        home.home(),
                        home.version(),
                        home.legacy(),
                        Optional.empty(),
                        home.primary(),
                        home.findings(),
                        home.otherStack())
                : home;
    }

    /** The end of the log that a converted group was made from. */
    private static PackedGroups.Position position(HomeInspection home, String group) {
        boolean isIn1xStore =
                inUse(home.records()).jraft().isEmpty() && !group.equals(DerbySnapshot.GROUP);
        String source = isIn1xStore ? BatchRequests.GROUP : group;
        Optional<StoreFacts> store =
                home.stores().stream().filter(one -> one.group().equals(source)).findFirst();
        // the raft of Nacos 1.3 has no log, and raises its term with every write
        return store.map(one -> new PackedGroups.Position(one.lastTerm(), one.lastIndex()))
                .orElse(new PackedGroups.Position(0, home.legacyFiles().term()));
    }
}
