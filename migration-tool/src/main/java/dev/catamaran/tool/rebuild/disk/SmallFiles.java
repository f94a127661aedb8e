package dev.catamaran.tool.rebuild.disk;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.home.HomeLayout;
import dev.catamaran.tool.model.ClusterConf;
import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.rebuild.AddressMap;
import dev.catamaran.tool.rebuild.OwnFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.UnaryOperator;

/** The files beside the groups that name members, and what they will say. */
final class SmallFiles {

    /** A list of members is no larger; something else under this name is left alone. */
    private static final long LARGEST = 1 << 20;

    /**
     * A file and its new content.
     *
     * @param path relative to the home
     */
    record Change(String path, byte[] before, byte[] after) {}

    /**
     * What is to be changed, and what the operator must change by hand.
     *
     * @param changes files this program replaces
     * @param byHand warnings for those it cannot
     */
    record Found(List<Change> changes, List<Finding> byHand) {
        Found {
            changes = List.copyOf(changes);
            byHand = List.copyOf(byHand);
        }
    }

    private final HomeLayout layout;
    private final List<Change> changes = new ArrayList<>();
    private final List<Finding> byHand = new ArrayList<>();

    private SmallFiles(HomeLayout layout) {
        this.layout = layout;
    }

    /**
     * Looks through a home, reading only.
     *
     * @param only with a change of voters, the members afterwards
     * @throws IOException if a file cannot be read
     */
    static Found in(HomeLayout layout, AddressMap map, Optional<SortedSet<Member>> only)
            throws IOException {
        SmallFiles files = new SmallFiles(layout);
        files.add(layout.clusterConf(), text -> ClusterConf.renamed(text, map::image, only));
        files.warnOfUnreadableMembers(layout.clusterConf());
        files.add(
                layout.own().resolve("home.json"),
                text -> OwnFiles.renamed(text, "member", map).orElse(text));
        files.add(
                layout.own().resolve("legacy").resolve("pledge.json"),
                text -> OwnFiles.renamed(text, "votedFor", map).orElse(text));
        files.add(
                layout.data().resolve("upgrade.state"),
                text -> OwnFiles.renamedState(text, map).orElse(text));
        OldAddressSettings.find(layout, OldAddressSettings.moved(map)).ifPresent(files.byHand::add);
        return new Found(files.changes, files.byHand);
    }

    private void add(Path file, UnaryOperator<String> renamed) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > LARGEST) {
            return;
        }
        byte[] before = Files.readAllBytes(file);
        byte[] after = SavedText.rewrite(before, renamed);
        if (java.util.Arrays.equals(before, after)) {
            return;
        }
        Path real = file.toRealPath();
        Path folder = real.getParent();
        if (folder == null || !Files.isWritable(folder) || Mounts.isMountPoint(real)) {
            byHand.add(
                    Finding.warns(
                            "change-by-hand",
                            "the file names old addresses and cannot be replaced from here"
                                    + " (read-only, or mounted by itself)",
                            file.toString(),
                            "Change it where it comes from, before you start the server."));
            return;
        }
        changes.add(new Change(name(file), before, after));
    }

    private void warnOfUnreadableMembers(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > LARGEST) {
            return;
        }
        List<String> unreadable =
                ClusterConf.unreadable(SavedText.decode(Files.readAllBytes(file)));
        if (!unreadable.isEmpty()) {
            byHand.add(
                    Finding.warns(
                            "change-by-hand",
                            "%d entries are no addresses and stay as they are, the first is '%.80s'"
                                    .formatted(unreadable.size(), unreadable.get(0)),
                            file.toString(),
                            "Write one HOST:PORT or [IPV6]:PORT a line, with the new addresses,"
                                    + " before you start the server."));
        }
    }

    private String name(Path file) {
        Path relative =
                file.startsWith(layout.data())
                        ? Path.of("data").resolve(layout.data().relativize(file))
                        : layout.home().relativize(file);
        return relative.toString().replace('\\', '/');
    }

    /**
     * Replaces a file in one step, keeping its owner and permissions.
     *
     * @throws IOException if it cannot be replaced
     */
    static void replace(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".catamaran-new");
        DurableFiles.replace(
                file,
                temporary,
                () -> {
                    Files.copy(
                            file,
                            temporary,
                            COPY_ATTRIBUTES,
                            REPLACE_EXISTING,
                            LinkOption.NOFOLLOW_LINKS);
                    DurableFiles.write(temporary, content);
                    StageCopy.own(temporary, file);
                });
    }
}
