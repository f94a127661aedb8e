package dev.catamaran.tool.upgrade.home;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.derby.DerbyConversion;
import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.ConfigConversion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives a later release of Nacos a copy of the data, since the earlier one cannot read what it
 * writes. Each operation can be repeated, also after a kill, and deletes none of a server's data.
 *
 * @param standalonePort the HTTP port, if the server runs standalone and its data is converted
 * @param packed the {@link PackedGroups} that take the copy's place in an offline upgrade
 * @param earlier the release that wrote the data; empty if it is unknown
 */
public record DataCopy(
        OptionalInt standalonePort,
        StandaloneData.Served served,
        Optional<InputStream> packed,
        String earlier) {

    public DataCopy(OptionalInt standalonePort, StandaloneData.Served served) {
        this(standalonePort, served, Optional.empty(), "");
    }

    /** In a container's data folder: the data of the other releases. */
    private static final String RELEASES = "catamaran-releases";

    static final String DERBY = "derby-data";

    /** From Nacos 3.2 on: the plugins that operators have switched or configured at run time. */
    private static final String PLUGIN_STATE = "plugin";

    /** The folders with a server's limits on calls and connections. */
    private static final List<String> RULES = List.of("tps", "connection");

    /** The base folder of those rules in the settings of an upgraded single server. */
    private static final String MOVED_RULES = "upgraded-rules";

    /** Nacos writes these again from its database when it starts. */
    private static final Pattern CACHE = Pattern.compile("(tenant-)?(config|beta|tag|gray)-data");

    /** Fills the data folder of another home. What that held is moved aside. */
    public String toHome(Path old, Path home, MemberVersion release) throws IOException, Refusal {
        Path incoming = home.resolve("data-incoming");
        String done;
        try {
            done = fill(old, incoming, release);
        } catch (IOException e) {
            // it may have filled the disk that the earlier release needs
            HomeCopy.remove(incoming);
            throw e;
        }
        Path data = home.resolve("data");
        if (Files.exists(data, LinkOption.NOFOLLOW_LINKS)) {
            Files.move(data, StoppedHome.unused(home, "data-"), StandardCopyOption.ATOMIC_MOVE);
        }
        Files.move(incoming, data, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(home);
        return done;
    }

    /** Moves the files of a container's data folder aside, and puts the copy in their place. */
    public String inPlace(Path data, String release) throws IOException, Refusal {
        MemberVersion version =
                MemberVersion.parse(release)
                        .orElseThrow(
                                () ->
                                        new Refusal(
                                                release
                                                        + " is no Nacos version. Name one such as"
                                                        + " 2.5.5."));
        Path kept = kept(data, release);
        if (!Files.isDirectory(kept)) {
            moveAside(data, kept);
        }
        if (!contents(data).isEmpty()) {
            moveAside(data, StoppedHome.unused(data.resolve(RELEASES), "undone-"));
        }
        Path incoming = data.resolve(RELEASES).resolve("incoming");
        String done = fill(kept, incoming, version);
        StoppedHome.moveInto(data, contents(incoming));
        Files.delete(incoming);
        return "%s The old files are in %s.".formatted(done, kept);
    }

    /** Undoes {@link #inPlace}, and moves aside what the later release has written. */
    public static String back(Path data, String release) throws IOException {
        Path kept = kept(data, release);
        // an unfinished copy may have filled the disk
        HomeCopy.remove(data.resolve(RELEASES).resolve("incoming"));
        Path returning = kept.resolveSibling(kept.getFileName() + ".returning");
        if (Files.isDirectory(kept)) {
            moveAside(data, StoppedHome.unused(data.resolve(RELEASES), "undone-"));
            Files.move(kept, returning, StandardCopyOption.ATOMIC_MOVE);
        }
        for (Path source : List.of(returning, partial(kept))) {
            if (Files.isDirectory(source)) {
                StoppedHome.moveInto(data, contents(source));
                Files.delete(source);
            }
        }
        return "%s has the files from before Nacos %s. What that wrote is in %s/undone-N."
                .formatted(data, release, data.resolve(RELEASES));
    }

    /**
     * Gives the old data folder a copy of the later release's Derby database, converted back. The
     * old database is moved aside.
     */
    public static String returnDerby(Path later, Path old, ConfigConversion conversion)
            throws IOException {
        if (!Files.isDirectory(later.resolve(DERBY)) || !Files.isDirectory(old)) {
            return "There is no Derby database to return.";
        }
        Path incoming = old.resolve(DERBY + "-incoming");
        HomeCopy.remove(incoming);
        tree(later.resolve(DERBY), incoming);
        DerbyConversion.ofSingleServer(incoming, conversion);
        DurableFiles.syncTree(incoming);
        if (Files.exists(old.resolve(DERBY))) {
            Files.move(
                    old.resolve(DERBY),
                    StoppedHome.unused(old, DERBY + "-before-"),
                    StandardCopyOption.ATOMIC_MOVE);
        }
        Files.move(incoming, old.resolve(DERBY), StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(old);
        return old + " has the configs and users of the later release.";
    }

    /** Where {@link #inPlace} keeps the files from before a release. */
    public static Path kept(Path data, String release) {
        return data.resolve(RELEASES).resolve("before-" + release);
    }

    private static Path partial(Path folder) {
        return folder.resolveSibling(folder.getFileName() + ".partial");
    }

    /** The folder gets its name only when it has every file. */
    private static void moveAside(Path data, Path folder) throws IOException {
        StoppedHome.moveInto(partial(folder), contents(data));
        Files.move(partial(folder), folder, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(data.resolve(RELEASES));
    }

    private static List<Path> contents(Path data) throws IOException {
        return StoppedHome.children(data).stream()
                .filter(file -> !file.endsWith(RELEASES) && !file.endsWith("lost+found"))
                .toList();
    }

    private String fill(Path old, Path folder, MemberVersion release) throws IOException, Refusal {
        HomeCopy.remove(folder);
        Files.createDirectories(folder);
        String done = "The data was copied.";
        if (packed.isPresent()) {
            PackedGroups.unpack(packed.get(), folder);
            done = "The data was replaced with the cluster's converted raft groups.";
        } else if (standalonePort.isPresent()) {
            done =
                    "The data was converted, with %d persistent instances."
                            .formatted(
                                    StandaloneData.convert(
                                            old,
                                            folder,
                                            standalonePort.getAsInt(),
                                            served,
                                            ConfigConversion.upgrade(earlier, release.text())));
        } else {
            List<Path> logs =
                    NacosReleases.readsRebuiltLogs(release)
                                    && !Trait.WRITES_LATER_RAFT_LOGS.test(earlier)
                            ? RaftLogs.in(old)
                            : List.of();
            for (Path file : contents(old)) {
                String name = String.valueOf(file.getFileName());
                if (!CACHE.matcher(name).matches()) {
                    tree(file, folder.resolve(name), logs);
                }
            }
            RaftLogs.copy(logs, log -> folder.resolve(old.relativize(log)), folder);
            if (!logs.isEmpty()) {
                done += " Its raft logs were rebuilt and verified.";
            }
        }
        keep(old.resolve(PLUGIN_STATE), folder.resolve(PLUGIN_STATE));
        keepRules(old, folder);
        DurableFiles.syncTree(folder);
        return done;
    }

    /**
     * An upgraded single server reads its rules elsewhere, and its default folder stops old
     * releases.
     */
    private void keepRules(Path old, Path folder) throws IOException {
        if (Files.isDirectory(old.resolve(MOVED_RULES))) {
            keep(old.resolve(MOVED_RULES), folder.resolve(MOVED_RULES));
            return;
        }
        Path target =
                standalonePort.isPresent() ? folder.resolve(MOVED_RULES).resolve("data") : folder;
        for (String rules : RULES) {
            keep(old.resolve(rules), target.resolve(rules));
        }
    }

    /** Copies a folder of the operator's that a conversion has left out. */
    private static void keep(Path from, Path to) throws IOException {
        if (Files.isDirectory(from) && Files.notExists(to)) {
            tree(from, to);
        }
    }

    /** Copies a file or a folder, without the locks of Derby. */
    static void tree(Path from, Path to) throws IOException {
        tree(from, to, List.of());
    }

    private static void tree(Path from, Path to, List<Path> excluded) throws IOException {
        try (Stream<Path> files = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file :
                    files.filter(one -> excluded.stream().noneMatch(one::startsWith)).toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else if (Files.isRegularFile(file) && !file.toString().endsWith(".lck")) {
                    Files.copy(file, copy);
                }
            }
        }
    }
}
