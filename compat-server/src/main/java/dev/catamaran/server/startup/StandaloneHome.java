package dev.catamaran.server.startup;

import dev.catamaran.judgement.Phase;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.store.FileLegacyStore;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.Strangers;
import dev.catamaran.server.member.identity.Belonging;
import dev.catamaran.server.member.lookup.CachedList;
import dev.catamaran.server.member.report.BelongingLook;
import dev.catamaran.server.member.report.ConfigGroup;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.transition.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Handles the home of a member that ran standalone and is now given a member list. A home that was
 * never written to is reset and joins the cluster. Otherwise it keeps its records, and no other
 * member may hold records of its own.
 */
final class StandaloneHome {

    private final ServerSettings settings;
    private final Path home;
    private final Path data;
    private final StateFile state;

    StandaloneHome(ServerSettings settings) {
        this.settings = settings;
        this.home = settings.home();
        this.data = home.resolve("data");
        this.state = new StateFile(home, settings.self());
    }

    /**
     * Settles whether the home may be used with the list; the process must own it.
     *
     * @param notes told what was done, a line each
     * @return why not; nothing of the home was changed then
     * @throws IOException if the home cannot be read or written
     */
    Optional<StartRefusal> meetOthers(Consumer<String> notes) throws IOException {
        List<String> alone = List.of(settings.self());
        if (!CachedList.of(home, settings.port()).equals(alone)
                || settings.planned().equals(alone)) {
            return Optional.empty();
        }
        Belonging own = new Belonging(state.cluster().orElse(""), 0);
        if (isFirstPhase()) {
            Held held = held();
            if (held.datums().size() == 0 && !held.damaged()) {
                notes.accept("was a cluster by itself and holds nothing; kept as=" + setAside());
                return Optional.empty();
            }
            own = new Belonging(own.cluster(), services(held));
        }
        return strangers(own);
    }

    /** Later phases have records in the raft groups, too. */
    private boolean isFirstPhase() throws IOException {
        StateFile.Reading said = state.read();
        return said instanceof StateFile.Reading.Absent
                || (said instanceof StateFile.Reading.Present present
                        && present.state().upgrade().phase() == Phase.LEGACY);
    }

    private Held held() throws IOException {
        try (FileLegacyStore store = new FileLegacyStore(home)) {
            return store.load();
        }
    }

    private static int services(Held held) {
        Set<String> services = new HashSet<>();
        held.datums()
                .forEach(
                        (key, datum) ->
                                LegacyKey.parse(key)
                                        .value()
                                        .flatMap(LegacyKey::service)
                                        .ifPresent(service -> services.add(service.toString())));
        return services.size();
    }

    private Optional<StartRefusal> strangers(Belonging own) throws IOException {
        List<String> others =
                settings.planned().stream()
                        .filter(member -> !member.equals(settings.self()))
                        .toList();
        SortedMap<String, Belonging> strangers;
        try (HttpMemberClient client = settings.memberClient(own::cluster)) {
            client.start();
            strangers = Strangers.among(own, new BelongingLook(client).at(others));
        }
        // those that hold nothing join once they are started by the list
        strangers.values().removeIf(one -> one.services() == 0);
        return strangers.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new StartRefusal(
                                "this member was a cluster by itself, and others of the list belong"
                                        + " to clusters of their own: "
                                        + Strangers.told(settings.self(), own, strangers),
                                data.toString(),
                                "start it with its old list again until it is decided which records"
                                        + " to carry over"));
    }

    /**
     * Moves away what makes the home that of a cluster, what tells of the decision last: killed in
     * between, it is still a home that holds nothing.
     */
    private Path setAside() throws IOException {
        Path kept = free(data.resolve("catamaran").resolve("backup"));
        Path raft = data.resolve("protocol").resolve("raft");
        if (Files.isDirectory(raft)) {
            try (Stream<Path> groups = Files.list(raft)) {
                for (Path group : groups.sorted().toList()) {
                    if (!group.endsWith(ConfigGroup.NAME)) {
                        move(group, kept);
                    }
                }
            }
        }
        move(data.resolve("naming"), kept);
        move(data.resolve("catamaran").resolve("legacy"), kept);
        move(data.resolve("catamaran").resolve("cluster-id"), kept);
        move(data.resolve("upgrade.state"), kept);
        return home.relativize(kept);
    }

    private static Path free(Path backups) throws IOException {
        int number = 1;
        while (Files.exists(backups.resolve("alone-" + number))) {
            number++;
        }
        return Files.createDirectories(backups.resolve("alone-" + number));
    }

    private static void move(Path from, Path folder) throws IOException {
        if (Files.exists(from)) {
            Files.move(from, folder.resolve(from.getFileName()), StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
