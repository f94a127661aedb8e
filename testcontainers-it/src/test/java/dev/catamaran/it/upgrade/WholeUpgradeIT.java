package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.instances.EphemeralJudge;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Violation;
import dev.catamaran.it.Distribution;
import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.server.NacosCompanion;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import dev.catamaran.it.upgrade.PersistentJudge.Cause;
import dev.catamaran.it.upgrade.PersistentJudge.Loss;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applications live through the upgrade from a supplied Nacos 1.x by way of Catamaran to Nacos 2.x;
 * see {@code docs/how-to/test-the-whole-upgrade.md}.
 */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class WholeUpgradeIT {

    static final String CLIENT_1 = "1.4.7";
    static final String CLIENT_2 = "2.5.2";

    private static final String WARMUP = "nacos.naming.data.warmup";

    /** Three phases of this length let dead instances expire among members alone. */
    private static final Duration IN_EACH_PHASE = Duration.ofSeconds(10);

    /** With the last two quiet periods, time for Nacos to expire what it wrongly takes for dead. */
    private static final Duration AFTER_LAST_STEP = Duration.ofSeconds(15);

    private static final Duration COMPANION_OUTAGE = Duration.ofSeconds(30);

    /** The threads of a client that dies may throw; that is no reason to end a wait. */
    @BeforeAll
    static void ignoreUncaughtExceptions() {
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }

    @AfterAll
    static void restoreAwaitility() {
        Awaitility.catchUncaughtExceptionsByDefault();
    }

    static List<SuppliedNacos> nacos1() throws IOException {
        List<SuppliedNacos> given = SuppliedNacos.given(1);
        if (given.isEmpty()) {
            String why =
                    "no Nacos 1.x was supplied; name one with -D"
                            + SuppliedNacos.property(1)
                            + " (docs/how-to/test-the-whole-upgrade.md)";
            Witness.part("nacos 1.x as supplied");
            System.err.println("NOT RUN, " + why);
            Assumptions.abort(why);
        }
        // a missing client is better known now than minutes into a run
        NacosClient.fetch(CLIENT_1);
        NacosClient.fetch(CLIENT_2);
        return given;
    }

    /** The upgrade by hand, on one database, with logins on and with config clients. */
    @ParameterizedTest
    @MethodSource("nacos1")
    void configurationAndLoginsLiveThroughTheUpgrade(SuppliedNacos nacos) throws IOException {
        SuppliedNacos nacos2 = NacosWithMember.suppliedNacos2();
        Path evidence = evidence("config", nacos);
        String who = nacos + " to " + nacos2 + " through Catamaran, with logins";
        Logins logins = new Logins();
        Recording recording;
        List<String> configViolations;
        try (MariaDb database = MariaDb.start()) {
            SuppliedServer shared = nacos.on(database);
            nacos.execute(database, Logins.USERS_SQL);
            ServerKind successor =
                    logins.requiredBy(new SuppliedServer(nacos2, shared.settings()))
                            .setting(WARMUP, "true");
            try (UpgradeRun run = new UpgradeRun(logins.requiredBy(shared), evidence);
                    NacosCompanion companion =
                            new NacosCompanion(
                                    nacos2, run.spareAddress(), evidence.resolve("companion"));
                    ConfigApplications configs =
                            new ConfigApplications(
                                    run.servers(),
                                    run.recorder(),
                                    evidence.resolve("config-clients"))) {
                try {
                    run.startServers();
                    run.logIn();
                    configs.createConfigs();
                    companion.setUp(
                            Distribution.here().tool(),
                            run.servers().get(0).node().home(),
                            ddl -> nacos.execute(database, ddl));
                    run.log("starting the companion");
                    companion.start();
                    upgradeWithConfiguration(run, companion, configs, successor);
                } finally {
                    recording = run.recording();
                    configViolations =
                            reportConfig(
                                    new ConfigJudge(configs.recording(), recording), who, evidence);
                    report(recording, who, violations(recording), evidence);
                }
            }
        }

        assertThat(configViolations.stream().limit(20))
                .as("the first of %d violations; all are in %s", configViolations.size(), evidence)
                .isEmpty();
        assertNaming(recording, evidence);
    }

    private static void upgradeWithConfiguration(
            UpgradeRun run,
            NacosCompanion companion,
            ConfigApplications configs,
            ServerKind successor)
            throws IOException {
        configs.startOperator();
        configs.startClient(CLIENT_1);
        begin(run);
        ServerKind member =
                OurCluster.kind().setting("catamaran.config.upstream", companion.upstream());
        replaceWithMembers(run, member, () -> configs.startClient(CLIENT_2));
        finalizePhases(run);

        run.log("killing the companion");
        configs.duringOutage(
                () -> {
                    companion.kill();
                    run.idle(COMPANION_OUTAGE);
                    companion.start();
                });
        run.log("the companion is back");
        run.idle(Duration.ofMillis(ConfigJudge.RECONNECT_MS));
        run.quiet();

        handOver(run, successor);
        run.log("stopping the companion");
        companion.stop();
        run.idle(AFTER_LAST_STEP);
        end(run);
        configs.finish();
    }

    private static void replaceWithMembers(
            UpgradeRun run, ServerKind member, Recorder.Call onceLastIsUp) throws IOException {
        run.replace(0, member, () -> run.startApplications(CLIENT_2, 0));
        run.quiet();
        for (int i = 1; i < UpgradeRun.SERVERS; i++) {
            run.replace(i, member, i == UpgradeRun.SERVERS - 1 ? onceLastIsUp : () -> {});
            run.quiet();
        }
    }

    private static void finalizePhases(UpgradeRun run) {
        for (Phase phase : List.of(Phase.MIRRORING, Phase.JRAFT, Phase.FINALIZED)) {
            run.moveTo(phase);
            run.idle(IN_EACH_PHASE);
        }
        run.quiet();
    }

    private static void handOver(UpgradeRun run, ServerKind successor) throws IOException {
        for (int i = 0; i < UpgradeRun.SERVERS; i++) {
            run.replace(i, successor, () -> {});
            run.quiet();
        }
    }

    static List<Violation> violations(Recording recording) {
        List<Violation> violations = new ArrayList<>(new EphemeralJudge(recording).violations());
        new PersistentJudge(recording)
                .losses().stream()
                        .filter(loss -> loss.cause() == Cause.CATAMARAN)
                        .map(Loss::violation)
                        .forEach(violations::add);
        return violations;
    }

    private static String text(Violation violation) {
        return violation.text(NacosLogs::timeOfDay);
    }

    static void assertNaming(Recording recording, Path evidence) {
        List<Violation> violations = violations(recording);
        assertThat(violations.stream().limit(20).map(WholeUpgradeIT::text))
                .as("the first of %d violations; all are in %s", violations.size(), evidence)
                .isEmpty();
        assertThat(new Summary(recording).recoveries(Role.CATAMARAN))
                .as("persistent instances that members showed down and up again")
                .isPositive();
    }

    /** Writes the figures and violations of the config clients, and returns the violations. */
    static List<String> reportConfig(ConfigJudge judge, String who, Path evidence)
            throws IOException {
        List<String> lines = figureLines("configuration, " + who, judge.figures());
        List<String> violations = judge.violations();
        judge.lostByStoppingNacos().forEach(late -> lines.add("  NACOS_STOPPING " + late));
        lines.addAll(violations);
        Files.write(evidence.resolve("config-result.txt"), lines);
        return violations;
    }

    /** The baseline: Nacos promises less, so only the end state is asserted. */
    @ParameterizedTest
    @MethodSource("nacos1")
    @Tag("control")
    void theSameApplicationsInARollingRestartOfNacosAlone(SuppliedNacos nacos) throws IOException {
        Path evidence = evidence("baseline", nacos);
        Recording recording;
        try (MariaDb database = MariaDb.start()) {
            SuppliedServer server = nacos.on(database);
            try (UpgradeRun run = new UpgradeRun(server, evidence)) {
                run.startServers();
                begin(run);
                for (int i = 0; i < UpgradeRun.SERVERS; i++) {
                    run.replace(i, server, () -> {});
                    run.shortQuiet();
                }
                recording = end(run);
            }
        }

        EphemeralJudge judge = new EphemeralJudge(recording);
        report(recording, nacos + " restarted alone", judge.inListsOf(Role.CONSUMER), evidence);
        assertThat(judge.disagreements(recording.quiets().get(recording.quiets().size() - 1)))
                .isEmpty();
        assertThat(new Summary(recording).recoveries(Role.NACOS_1))
                .as("persistent instances that Nacos showed down and up again")
                .isPositive();
    }

    static void begin(UpgradeRun run) throws IOException {
        run.startWritersAndPollers();
        run.startApplications(CLIENT_1, 0);
        run.quiet();
    }

    static Recording end(UpgradeRun run) throws IOException {
        run.switchAllOn();
        // the operator's change has to be due before the quiet period begins
        run.idle(Duration.ofSeconds(5));
        run.quiet();
        return run.finish();
    }

    static Path evidence(String run, SuppliedNacos nacos) {
        return Path.of("target/whole-upgrade", run + "-" + nacos.distribution().version())
                .toAbsolutePath();
    }

    private static List<String> figureLines(String who, Map<String, String> figures) {
        List<String> lines = new ArrayList<>(List.of(who));
        figures.forEach(
                (title, value) -> {
                    Witness.figure(title, who, value);
                    lines.add("  " + title + ": " + value);
                });
        lines.forEach(System.out::println);
        return lines;
    }

    static void report(Recording recording, String who, List<Violation> violations, Path evidence)
            throws IOException {
        List<String> lines = figureLines(who, new Summary(recording).figures());
        new PersistentJudge(recording)
                .losses()
                .forEach(loss -> lines.add("  " + loss.cause() + " " + text(loss.violation())));
        violations.forEach(violation -> lines.add(text(violation)));
        Files.write(evidence.resolve("result.txt"), lines);
    }
}
