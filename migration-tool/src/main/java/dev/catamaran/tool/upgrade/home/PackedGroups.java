package dev.catamaran.tool.upgrade.home;

import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.tool.derby.DerbySnapshot;
import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.jraftdisk.GroupFolder;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.records.RecordSet;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * An archive of converted raft groups. Each server packs its own, the driver merges them, and every
 * server starts on the merged one.
 *
 * <p>Servers that stop one after the other have different logs. As in a raft election, the log with
 * the highest term and index has every acknowledged write, so the merge takes that copy of each
 * group.
 */
public final class PackedGroups {

    private static final String POSITION = "position";
    private static final String INSTANCES = "instances";

    /** The term and the index of a log's last entry. */
    record Position(long term, long index) {
        static final Comparator<Position> ORDER =
                Comparator.comparingLong(Position::term).thenComparingLong(Position::index);
    }

    private PackedGroups() {}

    static void writePosition(GroupFolder group, Position position) throws IOException {
        Files.writeString(group.path().resolve(POSITION), position.term() + " " + position.index());
    }

    private static Position positionOf(GroupFolder group) throws IOException {
        String[] words = Files.readString(group.path().resolve(POSITION)).split(" ", -1);
        return new Position(Long.parseLong(words[0]), Long.parseLong(words[1]));
    }

    /** Lists the persistent instances, so that the driver can look for each at the next servers. */
    static void writeInstances(Path raft, RecordSet records) throws IOException {
        Files.write(
                raft.resolve(GroupPayloads.INSTANCES).resolve(INSTANCES),
                records.table().entries().values().stream()
                        .flatMap(entry -> entry.instances().values().stream())
                        .map(instance -> instance.key().toString())
                        .toList());
    }

    /** Writes the newest copy of each group to an archive, and returns its persistent instances. */
    public static Set<String> merge(List<Path> archives, boolean withConfigs, Path merged)
            throws IOException, Refusal {
        Path scratch = merged.resolveSibling(merged.getFileName() + ".parts");
        HomeCopy.remove(scratch);
        try {
            Path chosen = Files.createDirectories(scratch.resolve("chosen"));
            Map<String, GroupFolder> newest = new TreeMap<>();
            for (Path archive : archives) {
                Path part = scratch.resolve("part-" + archives.indexOf(archive));
                try (InputStream in = Files.newInputStream(archive)) {
                    extract(in, part);
                }
                for (GroupFolder group : GroupFolder.in(part)) {
                    GroupFolder best = newest.get(group.name());
                    if (best == null
                            || Position.ORDER.compare(positionOf(group), positionOf(best)) > 0) {
                        newest.put(group.name(), group);
                    }
                }
            }
            newest.keySet().removeIf(group -> !withConfigs && group.equals(DerbySnapshot.GROUP));
            for (GroupFolder group : newest.values()) {
                Files.move(group.path(), chosen.resolve(group.name()));
            }
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(merged))) {
                RecordArchive.write(chosen, out);
            }
            return Set.copyOf(
                    Files.readAllLines(chosen.resolve(GroupPayloads.INSTANCES).resolve(INSTANCES)));
        } finally {
            HomeCopy.remove(scratch);
        }
    }

    /** The persistent services and instances in an archive. */
    public static RecordSet records(Path archive) throws IOException, Refusal {
        Path scratch = archive.resolveSibling(archive.getFileName() + ".unpacked");
        HomeCopy.remove(scratch);
        try (InputStream in = Files.newInputStream(archive)) {
            unpack(in, scratch);
            return recordsIn(scratch);
        } finally {
            HomeCopy.remove(scratch);
        }
    }

    /** The same in a folder that {@link #unpack} has filled. */
    static RecordSet recordsIn(Path data) throws IOException, Refusal {
        // the inspection would take groups without a log for damaged
        return StandaloneData.inspect(data)
                .flatMap(home -> home.records().jraft())
                .orElseThrow(() -> new Refusal("the archive holds no records."))
                .records();
    }

    /** Gives an empty data folder the groups of an archive. */
    static void unpack(InputStream in, Path data) throws IOException, Refusal {
        Path raft = data.resolve(GroupFolder.RAFT);
        extract(in, raft);
        for (GroupFolder group : GroupFolder.in(raft)) {
            Files.deleteIfExists(group.path().resolve(POSITION));
            Files.deleteIfExists(group.path().resolve(INSTANCES));
        }
    }

    private static void extract(InputStream in, Path folder) throws IOException, Refusal {
        Path spool =
                Files.createDirectories(folder.resolveSibling(".").normalize())
                        .resolve("archive.zip");
        try {
            RecordArchive.extract(in, spool, folder.toAbsolutePath().normalize());
        } finally {
            Files.deleteIfExists(spool);
        }
    }
}
