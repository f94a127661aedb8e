package dev.catamaran.server.startup;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.server.disk.DurableFile;
import dev.catamaran.server.member.identity.Belonging;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.stack.jraft.RealGroups;
import dev.catamaran.server.stack.jraft.TransitionSeed;
import dev.catamaran.server.transition.StateFile;
import dev.catamaran.server.transition.TransitionState;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Converts the home of a Nacos 2.x server into that of a Catamaran member. A Nacos server that has
 * left the legacy raft has JRaft as its primary; starting at LEGACY would overwrite its records
 * with an old copy. So every adopted home is seeded with the same transition state, of phase JRAFT,
 * which needs no vote.
 *
 * <p>The home is backed up first. An interrupted adoption starts over.
 */
final class HomeAdoption {

    /**
     * With the two steps from JRAFT to FINALIZED: real servers know no way back. Their list changes
     * between two that join, so it makes no id.
     */
    private static final TransitionState JOINED =
            state(
                    Belonging.JOINED,
                    Phase.FINALIZED,
                    5,
                    "this member has joined a cluster of real 2.x servers");

    private final ServerSettings settings;
    private final Path home;
    private final Path raft;

    HomeAdoption(ServerSettings settings) {
        this.settings = requireNonNull(settings, "settings is null");
        this.home = settings.home();
        this.raft = home.resolve("data").resolve("protocol").resolve("raft");
    }

    /**
     * What the ladder has in JRAFT when it was climbed: MIRRORING, FENCED, JRAFT. The voters of all
     * these homes are the planned members, or they would not be adopted.
     */
    private TransitionState upgraded() {
        return state(
                Belonging.adopted(settings.planned()),
                Phase.JRAFT,
                3,
                "the homes are of real 2.x servers that had left the raft of 1.x");
    }

    private static TransitionState state(String cluster, Phase phase, long epoch, String because) {
        return new TransitionState(
                cluster,
                1,
                new UpgradeState(phase, epoch, Optional.empty(), false, ""),
                StackPosition.NONE,
                "",
                because);
    }

    private static Path note(Path home) {
        return home.resolve("data").resolve("catamaran").resolve("adoption");
    }

    /** Whether one was begun in a home and has not ended. */
    static boolean begun(Path home) {
        return Files.exists(note(home));
    }

    /** Says that the home is marked as a member's: nothing is begun again from now on. */
    static void ended(Path home) throws IOException {
        Files.deleteIfExists(note(home));
    }

    /**
     * Adopts the home, which nobody else may use meanwhile.
     *
     * @param upgraded whether its JRaft groups hold the records
     * @param notes told what was found, a line each
     * @return why not; nothing but our own folder was changed then
     * @throws IOException if the home cannot be read or written
     */
    Optional<StartRefusal> run(boolean upgraded, Consumer<String> notes) throws IOException {
        Optional<StartRefusal> running = running();
        if (running.isPresent()) {
            return running;
        }
        RealGroups.Look look;
        try {
            look = look();
        } catch (IOException e) {
            return Optional.of(
                    new StartRefusal(
                            "the raft groups of this Nacos 2.x home cannot be read: "
                                    + e.getMessage(),
                            raft.toString(),
                            "check the home with: catamaran rebuild fingerprint "
                                    + home
                                    + " --out FILE"));
        }
        Optional<StartRefusal> refusal =
                refuse(look)
                        .or(
                                () ->
                                        settings.joins()
                                                ? Optional.empty()
                                                : ConfigGroupCheck.whole(settings, raft));
        if (refusal.isPresent()) {
            return refusal;
        }
        boolean hasRecords = look.services() > 0 || look.instances() > 0;
        if (!begun(home)
                && HomeCheck.classify2x(home, hasRecords) instanceof HomeKind.Unusable hidden) {
            return Optional.of(hidden.refusal());
        }
        // once begun, the home is no longer as the real server left it
        Optional<Path> before = begun(home) ? HomeBackup.last(home) : Optional.empty();
        Path backup = before.isPresent() ? before.get() : HomeBackup.take(home);
        notes.accept(
                "adopted services="
                        + look.services()
                        + " instances="
                        + look.instances()
                        + " settings="
                        + look.overrides()
                        + " backup="
                        + backup);
        if (upgraded) {
            begin(settings.joins() ? JOINED : upgraded());
        }
        return Optional.empty();
    }

    /**
     * Makes an empty home that of a member which has no groups yet and joins those of real servers.
     *
     * @throws IOException if the home cannot be written
     */
    void join() throws IOException {
        begin(JOINED);
    }

    private void begin(TransitionState state) throws IOException {
        DurableFile.write(note(home), "begun\n");
        HomeBackup.remove(raft.resolve(TransitionSeed.group()));
        TransitionSeed.write(raft, settings.planned(), state);
        new StateFile(home, settings.self()).save(state);
    }

    /** The lock RocksDB takes is one that this process can see. */
    private Optional<StartRefusal> running() throws IOException {
        try (Stream<Path> groups = Files.list(raft)) {
            for (Path group : groups.sorted().toList()) {
                Path file = group.resolve("log").resolve("LOCK");
                if (Files.exists(file) && isLocked(file)) {
                    return Optional.of(
                            new StartRefusal(
                                    "a server runs on this home",
                                    file.toString(),
                                    "stop it first, or name another --home"));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isLocked(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            return lock == null;
        } catch (OverlappingFileLockException ofThisProcess) {
            return true;
        }
    }

    private RealGroups.Look look() throws IOException {
        RealGroups.checkLogs(raft);
        Path copies = note(home).resolveSibling("adoption-copies");
        HomeBackup.remove(copies);
        try {
            for (String group : RealGroups.names()) {
                HomeBackup.copy(raft.resolve(group), copies.resolve(group));
            }
            return RealGroups.look(copies);
        } finally {
            HomeBackup.remove(copies);
        }
    }

    private Optional<StartRefusal> refuse(RealGroups.Look look) {
        SortedSet<String> expected =
                new TreeSet<>(settings.joins() ? settings.members() : settings.planned());
        for (String group : look.voters().keySet()) {
            SortedSet<String> voters = requireNonNull(look.voters().get(group), group);
            if (!voters.equals(expected)) {
                return Optional.of(
                        new StartRefusal(
                                "the members that vote in this home are "
                                        + voters
                                        + ", the member list is "
                                        + expected
                                        + ": no group would elect",
                                raft.resolve(group).toString(),
                                "after a change of addresses: catamaran rebuild plan --map OLD=NEW"
                                        + " ... HOME... --out PLAN; otherwise correct the list"));
            }
        }
        if (look.unreadable() > 0) {
            return Optional.of(
                    new StartRefusal(
                            look.unreadable() + " entries of this home cannot be read",
                            raft.toString(),
                            "keep the Nacos server running on it, and report the lines above"));
        }
        return Optional.empty();
    }
}
