package dev.catamaran.server.startup;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.home.StackChoice;
import dev.catamaran.registry.home.UpgradeFlag;
import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.server.transition.StateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells what a home holds, reading only (spec: legacy-raft 5, jraft-groups 5).
 *
 * <p>Files decide, not a version text: no server writes its version into its home.
 */
final class HomeCheck {

    private static final String NAMING_FILES = "com.alibaba.nacos.naming";
    private static final String SWITCH_FILE = "NACOS_SWITCH_DOMAIN";
    private static final String DATUM_SUFFIX = ".datum";

    /** Groups that only 2.x servers have (spec: jraft-groups 1.4). */
    private static final Set<String> GROUPS_OF_2X =
            Set.of(
                    "naming_persistent_service_v2",
                    "naming_service_metadata",
                    "naming_instance_metadata");

    /** Namespaces are one directory deep. */
    private static final int NAMING_DEPTH = 2;

    /** A datum shows its form in its first bytes; larger files are not read whole for it. */
    private static final int LARGEST_SAMPLE = 1 << 20;

    private static final Pattern ROCKSDB_VERSION = Pattern.compile("rocksdb_version=(\\d{1,4})");

    private final Path home;
    private final Path data;
    private final Path naming;

    private HomeCheck(Path home) {
        this.home = requireNonNull(home, "home is null");
        this.data = home.resolve("data");
        this.naming = data.resolve("naming");
    }

    /**
     * What a home holds.
     *
     * @throws IOException if it cannot be read
     */
    static HomeKind classify(Path home) throws IOException {
        return new HomeCheck(home).kind();
    }

    /** Only 1.4 has it beside the records in {@code data/naming}. */
    private static final String GROUP_OF_14 = "naming_persistent_service";

    private HomeKind kind() throws IOException {
        if (Files.exists(home) && !Files.isDirectory(home)) {
            return unusable("the home is not a directory", home, "name another --home");
        }
        Optional<Path> rebuild = UnfinishedRebuild.in(home);
        if (rebuild.isPresent()) {
            return unusable(
                    "a rebuild of this home was interrupted: old and new data have not all changed"
                            + " places",
                    rebuild.get(),
                    "end it first: catamaran rebuild status " + home + " says how");
        }
        if (Files.exists(HomeMarker.file(home))) {
            return marked();
        }
        List<String> names = names(data);
        if (names.stream().allMatch(name -> name.equals("catamaran"))) {
            return new HomeKind.Fresh();
        }
        Path raft = data.resolve("protocol").resolve("raft");
        if (names(raft).stream().anyMatch(GROUPS_OF_2X::contains)) {
            return real2x();
        }
        if (HomeAdoption.begun(home)) {
            // killed while it became one that joins: nothing is in it but our own beginnings
            return new HomeKind.Fresh();
        }
        if (!Files.isDirectory(naming)) {
            return unusable(
                    "the home holds data that is neither Catamaran's nor a Nacos 1.x server's",
                    data,
                    "name the directory above data/naming as --home, or an empty one");
        }
        return real1x();
    }

    private HomeKind real2x() throws IOException {
        if (HomeAdoption.begun(home)) {
            return new HomeKind.Real2x(true);
        }
        // the groups cannot be opened yet; HomeAdoption decides again once it has counted them
        return byStacks(hasLegacyRecords());
    }

    /**
     * What a Nacos 2.x home is, once it is known whether its groups hold records.
     *
     * @throws IOException if it cannot be read
     */
    static HomeKind classify2x(Path home, boolean groupsHaveRecords) throws IOException {
        return new HomeCheck(home).byStacks(groupsHaveRecords);
    }

    private HomeKind byStacks(boolean groupsHaveRecords) throws IOException {
        StateFile state = new StateFile(home, "");
        StackChoice choice =
                StackChoice.of(
                        upgradeFlag(state),
                        StackChoice.Server.ofRocksDb(rocksDbMajor()),
                        hasLegacyRecords(),
                        groupsHaveRecords);
        Path files = naming.resolve("data");
        String carryOver =
                "carry the old records over first: catamaran inspect --stack legacy --export FILE"
                        + " HOME, then catamaran migrate --from FILE --to URL of the running"
                        + " cluster. Then, or if they are not wanted, move this folder away";
        return switch (choice) {
            case LEGACY -> new HomeKind.Real2x(false);
            case JRAFT -> new HomeKind.Real2x(true);
            case JRAFT_BESIDE_UNREAD_LEGACY ->
                    unusable(
                            "this is the home of a Nacos 2.2 or later server, in which records of"
                                    + " a 1.x server lie unread beside those of its own",
                            files,
                            carryOver);
            case LEGACY_HIDDEN ->
                    unusable(
                            "the raft groups of this Nacos 2.x home are empty, and records of a"
                                    + " 1.x server lie unread beside them",
                            files,
                            carryOver);
            case JRAFT_HIDDEN ->
                    unusable(
                            "this Nacos 2.x home has fallen back to its 1.x store, which is empty,"
                                    + " while its raft groups hold records that a start would"
                                    + " erase",
                            state.file(),
                            "see them with: catamaran inspect --records HOME. To keep them, let the"
                                    + " Nacos cluster upgrade again, or write upgraded=true into"
                                    + " this file on every member");
            case UNKNOWN ->
                    unusable(
                            "this is the home of a Nacos 2.x server, and its upgrade.state does"
                                    + " not say whether it has left the raft of 1.x; records may"
                                    + " lie unread in either stack",
                            state.file(),
                            "start the Nacos server once more and let its cluster upgrade, or"
                                    + " restore the file. If it has no such upgrade, "
                                    + carryOver.replace("this folder", "data/naming/data"));
        };
    }

    /** A state of Catamaran's own in a home without its marker is not to be believed. */
    private static UpgradeFlag upgradeFlag(StateFile state) throws IOException {
        StateFile.Reading said = state.read();
        if (said instanceof StateFile.Reading.Absent) {
            return UpgradeFlag.ABSENT;
        }
        if (!Files.isRegularFile(state.file())) {
            return UpgradeFlag.DAMAGED;
        }
        byte[] file = Files.readAllBytes(state.file());
        return SavedText.decode(file).contains("catamaran.")
                ? UpgradeFlag.DAMAGED
                : UpgradeFlag.of(file);
    }

    private boolean hasLegacyRecords() throws IOException {
        return namingFiles().stream()
                .anyMatch(file -> !file.getFileName().toString().contains(SWITCH_FILE));
    }

    /** Of the RocksDB that last opened the log of the instances; 0 if that is unknown. */
    private int rocksDbMajor() throws IOException {
        Path log = data.resolve("protocol/raft/naming_persistent_service_v2/log");
        Optional<String> newest =
                names(log).stream()
                        .filter(name -> name.matches("OPTIONS-\\d+"))
                        .max(Comparator.comparingInt(String::length).thenComparing(name -> name));
        if (newest.isEmpty()) {
            return 0;
        }
        Matcher version =
                ROCKSDB_VERSION.matcher(
                        Files.readString(log.resolve(newest.get()), StandardCharsets.ISO_8859_1));
        return version.find() ? Integer.parseInt(version.group(1)) : 0;
    }

    private HomeKind marked() {
        Path file = HomeMarker.file(home);
        try {
            HomeMarker marker = HomeMarker.read(home);
            return marker.format() > HomeMarker.FORMAT
                    ? unusable(
                            "the home was written by a newer Catamaran (format "
                                    + marker.format()
                                    + ", this one knows "
                                    + HomeMarker.FORMAT
                                    + ")",
                            file,
                            "start with that version or a later one")
                    : new HomeKind.Catamaran(marker.member());
        } catch (IOException e) {
            return unusable(
                    "the marker of the home cannot be read: " + e.getMessage(),
                    file,
                    "restore the file from a backup; without it nobody knows whose home this is");
        }
    }

    private HomeKind real1x() throws IOException {
        List<Path> files = namingFiles();
        Optional<Path> datum =
                files.stream()
                        .filter(file -> file.getFileName().toString().endsWith(DATUM_SUFFIX))
                        .findFirst();
        // a later 1.4 server has read what they left, got the rest from its leader, and removes
        // none
        boolean laterServer = names(data.resolve("protocol").resolve("raft")).contains(GROUP_OF_14);
        if (datum.isPresent() && !laterServer) {
            return lossy(datum.get());
        }
        List<Path> records =
                files.stream()
                        .filter(file -> !file.getFileName().toString().contains(SWITCH_FILE))
                        .toList();
        // that server's switches are gone as well
        if (files.isEmpty() && !laterServer && term() > 0) {
            return lossy(naming.resolve("meta.properties"));
        }
        return new HomeKind.Real1x(form(records));
    }

    /** 1.3.1 and 1.3.2 delete what they have just written (spec: legacy-raft 5.5). */
    private HomeKind lossy(Path evidence) {
        return unusable(
                "this is the home of a 1.3.1 or 1.3.2 server, whose files do not hold the records:"
                        + " that server deletes files it has just written and keeps its records in"
                        + " memory only",
                evidence,
                "export from a live member first; starting on these files would lose the records."
                        + " Where other servers of its cluster run, or it never had persistent"
                        + " services, name an empty --home: the leader sends the records");
    }

    private long term() throws IOException {
        Path meta = naming.resolve("meta.properties");
        if (!Files.isRegularFile(meta)) {
            return 0;
        }
        String text =
                SavedText.lines(Files.readAllBytes(meta)).stream()
                        .filter(line -> line.startsWith("term="))
                        .reduce("term=0", (earlier, later) -> later)
                        .substring("term=".length());
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    private static String form(List<Path> records) throws IOException {
        if (records.isEmpty()) {
            return "1.x without persistent services";
        }
        for (Path file : records) {
            if (Files.size(file) > 0 && Files.size(file) <= LARGEST_SAMPLE) {
                String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                return text.contains("\"value\":\"")
                        ? "0.8-0.9 (values as text)"
                        : "1.0-1.4 (typed values)";
            }
        }
        return "1.0-1.4 (typed values)";
    }

    private List<Path> namingFiles() throws IOException {
        Path root = naming.resolve("data");
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(root, NAMING_DEPTH, FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> file.getFileName().toString().startsWith(NAMING_FILES))
                    .sorted()
                    .toList();
        }
    }

    private static List<String> names(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    private static HomeKind unusable(String what, Path where, String todo) {
        return new HomeKind.Unusable(new StartRefusal(what, where.toString(), todo));
    }
}
