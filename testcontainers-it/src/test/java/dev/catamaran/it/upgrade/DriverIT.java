package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.instances.EphemeralJudge;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.Violation;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.report.UpgradePlatform;
import dev.catamaran.it.report.Upgrades;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code catamaran upgrade} under the applications and judges of {@link WholeUpgradeIT}. */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class DriverIT {

    private static final String NACOS_1 = "dev.catamaran.it.upgrade.WholeUpgradeIT#nacos1";

    private interface Scenario {
        void play(DrivenUpgrade upgrade) throws IOException;
    }

    @BeforeAll
    static void ignoreUncaughtExceptions() {
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }

    @AfterAll
    static void restoreAwaitility() {
        Awaitility.catchUncaughtExceptionsByDefault();
    }

    @ParameterizedTest
    @MethodSource(NACOS_1)
    @Upgrades(value = "staged, a supplied 1.x to 2.5", on = UpgradePlatform.OWN_COMMANDS)
    void killsOfTheDriverAndANodeThatStaysDownLoseNothing(SuppliedNacos nacos) throws IOException {
        judge(
                "driver-killed",
                nacos,
                upgrade -> {
                    Operator operator = upgrade.operator;
                    operator.runAndKill(() -> upgrade.count("stop-nacos1") == 1);
                    assertThat(upgrade.pausedServers()).hasSize(2);
                    operator.run(0, "--until", "catamaran-1");

                    stopsAtANodeThatStaysDown(upgrade, "catamaran-2");

                    operator.runAndKill(
                            () -> upgrade.run.servers().get(0).isIn(Phase.JRAFT), "--yes");
                    operator.runAndKill(() -> upgrade.count("start-nacos2") == 2, "--yes");
                    try (Tool last = operator.start("--yes")) {
                        last.awaitText("resuming job");
                        assertThat(operator.start().endsWith(3).text()).contains("another driver");
                        last.awaitExit();
                        System.out.println(last.text());
                        last.endsWith(0);
                    }
                    assertThat(upgrade.count("start-nacos2")).isEqualTo(3);
                });
    }

    private static void stopsAtANodeThatStaysDown(DrivenUpgrade upgrade, String step)
            throws IOException {
        upgrade.membersStayDown = true;
        upgrade.operator.set("timeouts", Map.of("start", "5s"));
        assertThat(upgrade.operator.run(1).text())
                .contains("Stopped at " + step, "did not come back");
        assertThat(upgrade.pausedServers()).isEmpty();
        assertThat(upgrade.run.servers().stream().filter(one -> one.node().isAlive())).hasSize(2);
        upgrade.operator.set("timeouts", Map.of());
        upgrade.membersStayDown = false;
    }

    @ParameterizedTest
    @MethodSource(NACOS_1)
    @Upgrades(value = "rollback to 1.4", on = UpgradePlatform.OWN_COMMANDS)
    void rollbackFromJraftEndsOnNacos1(SuppliedNacos nacos) throws IOException {
        rollBackFrom("jraft", nacos);
    }

    /**
     * The registry may be down for a while, so only the end is judged, and every persistent write.
     */
    private static void rollBackFrom(String step, SuppliedNacos nacos) throws IOException {
        Path evidence = WholeUpgradeIT.evidence("rollback-" + step, nacos);
        try (MariaDb database = MariaDb.start();
                DrivenUpgrade upgrade =
                        new DrivenUpgrade(
                                nacos, NacosWithMember.suppliedNacos2(), database, evidence)) {
            upgrade.startsClients2 = false;
            upgrade.begin();
            upgrade.operator.set("settle", "5s");
            upgrade.operator.run(0, "--until", step);
            upgrade.operator.run(0, "rollback");

            upgrade.assertEndsOn(Role.NACOS_1);
            upgrade.run.quiet();
            upgrade.configs.finish();
            Recording recording = upgrade.run.finish();
            WholeUpgradeIT.report(recording, nacos + " and back from " + step, List.of(), evidence);
            assertThat(new PersistentJudge(recording).losses())
                    .noneMatch(loss -> loss.cause() == PersistentJudge.Cause.CATAMARAN);
            Span end = recording.quiets().get(recording.quiets().size() - 1);
            assertThat(new EphemeralJudge(recording).disagreements(end))
                    .noneMatch(violation -> violation.note().equals(Violation.LACKS));
            upgrade.configs.assertEveryServerHasTheLastValues();
        }
    }

    private static void judge(String name, SuppliedNacos nacos, Scenario scenario)
            throws IOException {
        SuppliedNacos nacos2 = NacosWithMember.suppliedNacos2();
        Path evidence = WholeUpgradeIT.evidence(name, nacos);
        String who = nacos + " to " + nacos2 + " by " + name;
        Recording recording;
        List<String> configViolations;
        try (MariaDb database = MariaDb.start();
                DrivenUpgrade upgrade = new DrivenUpgrade(nacos, nacos2, database, evidence)) {
            try {
                upgrade.begin();
                scenario.play(upgrade);
                upgrade.assertEndsOn(Role.NACOS_2);
                upgrade.run.idle(Duration.ofSeconds(5));
                WholeUpgradeIT.end(upgrade.run);
                upgrade.configs.finish();
            } finally {
                recording = upgrade.run.recording();
                configViolations =
                        WholeUpgradeIT.reportConfig(
                                new ConfigJudge(upgrade.configs.recording(), recording),
                                who,
                                evidence);
                WholeUpgradeIT.report(
                        recording, who, WholeUpgradeIT.violations(recording), evidence);
            }
        }
        assertThat(configViolations.stream().limit(20)).as("all are in %s", evidence).isEmpty();
        WholeUpgradeIT.assertNaming(recording, evidence);
    }
}
