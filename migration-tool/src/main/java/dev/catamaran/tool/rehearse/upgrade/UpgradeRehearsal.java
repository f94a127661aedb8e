package dev.catamaran.tool.rehearse.upgrade;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.settings.LoginHints;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.JournalPlace;
import dev.catamaran.tool.job.Worker;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.members.LaunchSpec;
import dev.catamaran.tool.members.PortAllocator;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.live.HttpCluster;
import dev.catamaran.tool.upgrade.live.UpgradeJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.task.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Starts three servers of the old Nacos on this machine, and lets the driver upgrade them. */
public final class UpgradeRehearsal {

    public static final int NODES = 3;

    /** The admin that the schema file of Nacos 1.x creates. */
    private static final Credentials ADMIN = new Credentials("nacos", "nacos");

    private final NacosBuild old;
    private final NacosBuild next;
    private final LaunchSpec launch;
    private final PrivateDatabase.Programs programs;
    private final Path settingsHome;
    private final LoopbackSettings oldSettings;
    private final LoopbackSettings nextSettings;

    /**
     * Reads the user's settings, and checks that this machine has what is needed.
     *
     * @param homes the first of them that has settings gives them; otherwise the old Nacos does
     */
    public UpgradeRehearsal(NacosBuild old, NacosBuild next, LaunchSpec launch, List<Path> homes)
            throws IOException, Refusal {
        this.old = old;
        this.next = next;
        this.launch = launch;
        this.settingsHome =
                homes.stream()
                        .filter(home -> Files.exists(home.resolve("conf/application.properties")))
                        .findFirst()
                        .orElse(old.folder());
        this.oldSettings = LoopbackSettings.read(settingsHome, System.getenv());
        this.nextSettings = LoopbackSettings.read(next.folder(), Map.of());
        this.programs = PrivateDatabase.Programs.find(System.getenv().getOrDefault("PATH", ""));
    }

    /**
     * Plays the upgrade in an empty folder; no process outlives it.
     *
     * @throws StepFailedException if the old cluster does not come up with these records
     */
    public UpgradeJob.Ending play(
            RegistryTable records, Path folder, String version, Consumer<String> log)
            throws IOException, StepFailedException, InterruptedException {
        List<String> addresses =
                PortAllocator.choose(NODES + 1).stream()
                        .map(port -> Servers.HOST + ":" + port)
                        .toList();
        List<String> nodes = addresses.subList(0, NODES);
        Credentials login = oldSettings.logins() ? ADMIN : Credentials.NONE;
        try (Processes processes = new Processes();
                HttpCluster cluster = new HttpCluster("/nacos", login, "");
                Heartbeats heartbeats = new Heartbeats(nodes, login);
                Journal journal = Journal.open(JournalPlace.file(folder.resolve("journal")))) {
            Servers servers =
                    new Servers(old, next, launch, processes, folder, nodes, addresses.get(NODES));
            log.accept(
                    "starting MariaDB and Nacos %s at %s, in %s"
                            .formatted(old.version(), nodes, folder));
            log.accept(
                    "with the settings of %s; logins are %s"
                            .formatted(settingsHome, LoginHints.word(oldSettings.logins())));
            servers.prepare(
                    HarmlessRecords.of(records),
                    PrivateDatabase.start(
                            programs,
                            processes,
                            folder.resolve("database"),
                            old.schema().orElseThrow()),
                    oldSettings,
                    nextSettings);
            for (String node : nodes) {
                servers.run(CommandName.START_NACOS1, node, Step.of(Step.Kind.PREFLIGHT));
            }
            Observer observer = new Observer(servers.file(), cluster, Ticker.SYSTEM, log);
            awaitOldCluster(observer, servers, records.instanceCount());
            heartbeats.start();
            UpgradeJob job = new UpgradeJob(observer, cluster, folder, folder, version);
            return job.run(
                    journal,
                    Optional.empty(),
                    job.admission(Optional.empty(), Optional.empty(), servers, Set.of())
                            .begin(JobSpec.Purpose.UPGRADE)
                            .orElseThrow(),
                    jobFolder -> servers,
                    new Options(
                            Optional.empty(),
                            false,
                            false,
                            preview -> true,
                            "rehearsal",
                            Worker.here().host(),
                            Set.of(),
                            step -> false,
                            false),
                    "");
        }
    }

    private static void awaitOldCluster(Observer observer, Servers servers, int instances)
            throws StepFailedException, InterruptedException {
        observer.await(
                "the old servers to start",
                () -> {
                    for (String ended : servers.processes().ended()) {
                        throw new StepFailedException(
                                ("%s ended while it started; see logs/console.log in its folder. If"
                                     + " this Nacos needs Java 8, name it with --old-java")
                                        .formatted(ended));
                    }
                    List<String> problems = observer.state().unready(Set.of(Software.NACOS_1));
                    for (String node : problems.isEmpty() ? servers.nodes() : List.<String>of()) {
                        int shown = observer.cluster().inventory(node).records().instanceCount();
                        if (shown != instances) {
                            return List.of(
                                    "%s shows %d of the homes' %d instances"
                                            .formatted(node, shown, instances));
                        }
                    }
                    return problems;
                });
    }
}
