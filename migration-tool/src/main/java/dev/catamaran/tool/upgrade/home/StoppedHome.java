package dev.catamaran.tool.upgrade.home;

import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.companion.SuccessorSettings;
import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.home.HomeLayout;
import dev.catamaran.tool.home.HomeLocks;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The home of a stopped server, made ready for the next one. Each operation can be repeated, also
 * after a kill, and moves files aside instead of deleting them. Each returns what it did.
 */
public final class StoppedHome {

    private static final String STATE = "upgrade.state";
    private static final String ATTEMPT = "attempt-";

    private final HomeLayout layout;

    private StoppedHome(HomeLayout layout) {
        this.layout = layout;
    }

    /** Opens a home that no server uses. */
    public static StoppedHome at(Path home) throws IOException, Refusal {
        if (!Files.isDirectory(home.resolve("data")) && !Files.isDirectory(home.resolve("conf"))) {
            throw new Refusal(
                    home + " is not a server's home. Name the folder that holds conf and data.");
        }
        HomeLayout layout = HomeLayout.of(home);
        Optional<HomeLocks.Attempt.InUse> lock = HomeLocks.look(layout);
        if (lock.isPresent()) {
            throw new Refusal(
                    ("a server still uses %s: it holds %s. The stop command must return only when"
                                    + " the process has ended.")
                            .formatted(home, lock.get().file()));
        }
        return new StoppedHome(layout);
    }

    /** The files of Nacos 1.3.1 and 1.3.2 lack the records, so a member starts without them. */
    public String forCatamaran() throws IOException {
        boolean lossy;
        try (Stream<Path> files =
                Files.isDirectory(layout.naming()) ? Files.walk(layout.naming()) : Stream.of()) {
            lossy = files.anyMatch(file -> file.toString().endsWith(".datum"));
        }
        if (!lossy
                || layout.groups().contains("naming_persistent_service")
                || Files.exists(layout.own().resolve("home.json"))) {
            return "A member can start on this home as it is.";
        }
        Path aside = unused(layout.own(), "nacos-1.3-");
        List<Path> moved = new ArrayList<>(children(layout.data()));
        moved.removeAll(List.of(layout.own(), layout.naming()));
        // last, so that a repetition after a kill still recognises the home
        moved.add(layout.naming());
        moveInto(aside, moved);
        return "The data of Nacos 1.3 is now in " + aside + "; the leader will send the records.";
    }

    /** Nacos 1.x cannot read Catamaran's raft logs, and a later attempt must not find them. */
    public String forNacos1() throws IOException, Refusal {
        requireNotFinalized();
        List<Path> moved = new ArrayList<>();
        for (String group : layout.groups()) {
            if (group.equals("catamaran_transition") || group.startsWith("naming_")) {
                moved.add(layout.raft().resolve(group));
            }
        }
        children(layout.data()).stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith(STATE))
                .forEach(moved::add);
        if (Files.exists(layout.own())) {
            moved.add(layout.own());
        }
        if (moved.isEmpty()) {
            return "Nacos 1.x can start on this home as it is.";
        }
        Path aside = unused(layout.data(), ATTEMPT);
        moveInto(aside, moved);
        return "Catamaran's state and the raft logs are now in " + aside + ".";
    }

    /** Writes the 1.x records as an archive. */
    public void pack(OutputStream out) throws IOException, Refusal {
        String phase = phase().orElse(Phase.LEGACY.name());
        if (!phase.equals(Phase.LEGACY.name())) {
            throw new Refusal(
                    ("%s was stopped in %s, so its 1.x files may lack writes. Start the members and"
                                    + " go down to LEGACY first.")
                            .formatted(layout.home(), phase));
        }
        if (!Files.isDirectory(layout.naming())) {
            throw new Refusal(layout.naming() + " does not exist. Name the leader's home.");
        }
        RecordArchive.write(layout.naming(), out);
    }

    /** Replaces the 1.x records with those of an archive, once it has arrived whole. */
    public String unpack(InputStream in) throws IOException, Refusal {
        requireNotFinalized();
        Path incoming = layout.data().resolve("naming-incoming");
        HomeCopy.remove(incoming);
        Files.createDirectories(incoming);
        try {
            Path records = incoming.resolve("naming");
            int files = RecordArchive.extract(in, incoming.resolve("archive.zip"), records);
            DurableFiles.syncTree(records);
            String kept = "";
            if (Files.exists(layout.naming())) {
                Path aside = unused(layout.data(), ATTEMPT);
                moveInto(aside, List.of(layout.naming()));
                kept = " The earlier ones are in " + aside + ".";
            }
            moveInto(layout.data(), List.of(records));
            return "%s now has the leader's %d files.%s".formatted(layout.naming(), files, kept);
        } finally {
            HomeCopy.remove(incoming);
        }
    }

    /** Gives an unpacked Nacos 2.x this home's address, member list, database, logins and data. */
    public String forNacos2(Path nacos, Member address, Map<String, String> environment)
            throws IOException, Refusal {
        Path target = nacos.toAbsolutePath().normalize();
        Path data = target.resolve("data");
        boolean handedOver =
                Files.isRegularFile(data.resolve(STATE))
                        && (!Files.exists(layout.data()) || Files.isSameFile(data, layout.data()));
        Optional<String> phase = handedOver ? phaseIn(data) : phase();
        if (!phase.equals(Optional.of(Phase.FINALIZED.name()))) {
            throw new Refusal(
                    layout.home()
                            + " is not the home of a FINALIZED member, so Nacos 2.x would start"
                            + " without its records. Finalize the cluster first.");
        }
        if (!handedOver && !children(data).isEmpty()) {
            throw new Refusal(
                    data + " holds data already. Move it away, or unpack Nacos 2.x again.");
        }
        if (!Files.isRegularFile(layout.clusterConf())) {
            throw new Refusal(layout.clusterConf() + " is missing. Write the member list into it.");
        }
        List<String> notes = SuccessorSettings.write(target, layout.home(), address, environment);
        DurableFiles.replace(
                target.resolve("conf/cluster.conf"), Files.readAllBytes(layout.clusterConf()));
        if (!handedOver) {
            // a member tolerates the tables of the Nacos before it, and may have kept them
            RaftLogs.rebuildInPlace(layout.data());
            handOver(data);
        }
        return ("Nacos 2.x in %s has this node's settings and data. Export the variables of its"
                        + " conf/catamaran.env before bin/startup.sh.\n%s")
                .formatted(target, String.join("\n", notes));
    }

    /**
     * Gives an unpacked later release this home's settings and member list, and a copy of its data.
     */
    public String forRelease(
            Path nacos,
            Member address,
            StandaloneData.Served served,
            Map<String, String> environment)
            throws IOException, Refusal {
        Path target = nacos.toAbsolutePath().normalize();
        at(target);
        if (Files.isSameFile(target, layout.home())) {
            throw new Refusal(
                    nacos + " is the old home. Unpack the later release into another folder.");
        }
        Path jar = target.resolve(ServerJar.PATH);
        Optional<ServerJar> server = ServerJar.read(jar);
        if (server.isEmpty()) {
            throw new Refusal(
                    jar + " is no readable Nacos server. Unpack the later release again.");
        }
        DatabaseSettings settings = DatabaseSettings.read(layout.home(), environment);
        boolean standalone = settings.standalone();
        if (!standalone && !Files.isRegularFile(layout.clusterConf())) {
            throw new Refusal(layout.clusterConf() + " is missing. Write the member list into it.");
        }
        SuccessorSettings.write(target, layout.home(), address, environment);
        if (!standalone) {
            DurableFiles.replace(
                    target.resolve("conf/cluster.conf"), Files.readAllBytes(layout.clusterConf()));
        }
        return new DataCopy(
                        standalone ? OptionalInt.of(address.port()) : OptionalInt.empty(),
                        served,
                        Optional.of(System.in).filter(in -> settings.offline()),
                        settings.release())
                .toHome(layout.data(), target, server.get().version());
    }

    /** Undoes the hand-over of {@link #forNacos2}, with whatever Nacos 2.x has written since. */
    public String backFromNacos2(Path nacos) throws IOException, Refusal {
        Path data = nacos.toAbsolutePath().normalize().resolve("data");
        Path own = layout.home().resolve("data");
        if (!Files.isRegularFile(data.resolve(STATE))) {
            if (!Files.isRegularFile(own.resolve(STATE))) {
                throw new Refusal(
                        ("neither %s nor %s holds a member's data. Name the home and the Nacos 2.x"
                                        + " that for-nacos2 was given.")
                                .formatted(own, data));
            }
            RaftLogs.recover(own);
            return "Nacos 2.x has no data of " + layout.home() + "; a member can start there.";
        }
        at(nacos);
        if (Files.isSymbolicLink(data) && Files.exists(own) && Files.isSameFile(data, own)) {
            Files.delete(data);
        } else {
            if (Files.isRegularFile(own.resolve(STATE))) {
                throw new Refusal(
                        "both %s and %s hold a member's data. Move the older one away."
                                .formatted(own, data));
            }
            if (Files.exists(own, LinkOption.NOFOLLOW_LINKS)) {
                // left by a server that was started on the home after the hand-over
                Files.move(own, unused(layout.home(), "data-"), StandardCopyOption.ATOMIC_MOVE);
            }
            Files.move(data, own, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.sync(layout.home());
        }
        DurableFiles.sync(data.resolveSibling("."));
        return layout.home() + " has its data again; a member can start there.";
    }

    /** Data on a volume of its own stays there, behind a link. */
    private void handOver(Path data) throws IOException {
        Files.deleteIfExists(data);
        Path own = layout.home().resolve("data");
        try {
            if (Files.isSymbolicLink(own)) {
                Files.createSymbolicLink(data, layout.data());
            } else {
                Files.move(own, data, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (FileSystemException cannotBeMoved) {
            // another file system, a mount point, or a home that this user cannot write
            Files.createSymbolicLink(data, layout.data());
        }
        DurableFiles.sync(data.resolveSibling("."));
    }

    private void requireNotFinalized() throws IOException, Refusal {
        if (phase().equals(Optional.of(Phase.FINALIZED.name()))) {
            throw new Refusal(
                    layout.home()
                            + " is FINALIZED, so its records are only in the 2.x store. catamaran"
                            + " migrate can carry them to a new 1.x cluster.");
        }
    }

    private Optional<String> phase() throws IOException {
        return phaseIn(layout.data());
    }

    private static Optional<String> phaseIn(Path data) throws IOException {
        Path state = data.resolve(STATE);
        return Files.isRegularFile(state)
                ? Optional.ofNullable(
                        NacosProperties.parse(Files.readAllBytes(state)).get("catamaran.phase"))
                : Optional.empty();
    }

    static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.of()) {
            return files.sorted().toList();
        }
    }

    static Path unused(Path parent, String prefix) {
        int number = 1;
        while (Files.exists(parent.resolve(prefix + number), LinkOption.NOFOLLOW_LINKS)) {
            number++;
        }
        return parent.resolve(prefix + number);
    }

    static void moveInto(Path folder, List<Path> files) throws IOException {
        DurableFiles.folder(folder);
        for (Path file : files) {
            Files.move(
                    file,
                    folder.resolve(String.valueOf(file.getFileName())),
                    StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.sync(file.resolveSibling("."));
        }
        DurableFiles.sync(folder);
    }

    /** The part of {@link #forNacos2} that a container needs, whose data stays where it is. */
    public String rebuildLogs() throws IOException {
        RaftLogs.rebuildInPlace(layout.data());
        return "Rebuilt %d raft logs. The old ones are beside them, as log-before-N."
                .formatted(RaftLogs.in(layout.data()).size());
    }
}
