package dev.catamaran.tool.upgrade;

import static dev.catamaran.tool.upgrade.SimulatedSecurity.PUBLISHED;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.ACTUATOR;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.ENABLED;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.IDENTITY;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.TOKEN_CACHE;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.TOKEN_LIFETIME;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.TOKEN_SECRET;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.TRUSTED_AGENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecureTest {
    static final Map<String, String> STOCK =
            Map.of(TOKEN_SECRET, PUBLISHED, IDENTITY, PUBLISHED, TRUSTED_AGENT, "true");

    private static Simulation cluster(boolean inContainers, Map<String, String> unsafe) {
        return install(SwapTest.cluster(1, "2.5.1", "2.5.1"), inContainers, unsafe);
    }

    private static Simulation install(
            Simulation run, boolean inContainers, Map<String, String> unsafe) {
        run.cluster.dropsCalls = false;
        run.cluster.security.inContainers = inContainers;
        run.cluster.security.install(unsafe);
        return run;
    }

    private static List<String> steps(Result result) {
        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.SECURED);
        return result.progress().steps().stream().map(Step::name).toList();
    }

    static void assertSecured(SimulatedCluster cluster, String when) {
        cluster.advance(700_000);
        for (SimulatedCluster.Machine machine : cluster.machines) {
            assertThat(cluster.security(machine.address).exposures()).as(when).isEmpty();
            cluster.security.restart(machine.address);
            assertThat(cluster.security(machine.address).exposures())
                    .as("%s, after a reboot", when)
                    .isEmpty();
            assertThat(cluster.security.value(machine.address, TOKEN_LIFETIME))
                    .as(when)
                    .isEqualTo(cluster.security.installedLifetime);
            assertThat(cluster.security.value(machine.address, TOKEN_CACHE))
                    .as(when)
                    .isIn("", "false");
        }
        assertThat(
                        cluster.machines.stream()
                                .map(one -> cluster.security.value(one.address, IDENTITY))
                                .distinct())
                .as(when)
                .hasSize(1);
        assertThat(cluster.security.refusedCalls).as("%s: refused calls", when).isZero();
    }

    @ParameterizedTest
    @CsvSource({"false, 2.5.1", "true, 2.5.1", "false, 3.2.4"})
    void authenticationStaysEnabled(boolean inContainers, String release) {
        Simulation run = install(SwapTest.cluster(1, release, release), inContainers, STOCK);
        assertThat(steps(run.secure()))
                .containsSubsequence(
                        "cache-tokens",
                        "restart-3",
                        "await-tokens",
                        "change-secrets",
                        "restart-4",
                        "restart-6");
        assertSecured(run.cluster, "at the end");
        assertThat(run.cluster.security.openMs).isZero();
        assertThat(run.cluster.violations).isEmpty();
        assertThat(run.secure().message()).isEqualTo("nothing to do");
    }

    @Test
    void aPrivateSecretIsReplacedOnRequest() {
        Simulation run = cluster(false, Map.of());
        run.accepted = Set.of("new-secrets");
        steps(run.secure());
        assertSecured(run.cluster, "at the end");
        assertThat(run.cluster.security.openMs).isZero();
        assertThat(
                        run.cluster.security.read(
                                run.cluster.machines.get(0).address,
                                List.of(TOKEN_SECRET, IDENTITY)))
                .hasSize(2)
                .doesNotContainValue("own");
    }

    @ParameterizedTest
    @CsvSource({"nothing", "authentication-pause"})
    void aForgedTokenDoesNotSurviveInTheOperatorsCache(String accepted) {
        Simulation run = cluster(false, Map.of(TOKEN_SECRET, PUBLISHED, TOKEN_CACHE, "true"));
        run.accepted = Set.of(accepted);
        run.cluster.hook =
                event -> {
                    if (run.cluster.machines.stream()
                            .allMatch(
                                    one ->
                                            run.cluster
                                                    .security
                                                    .value(one.address, TOKEN_SECRET)
                                                    .equals(PUBLISHED))) {
                        run.cluster.security.forgeToken();
                    }
                };
        steps(run.secure());
        for (SimulatedCluster.Machine machine : run.cluster.machines) {
            assertThat(run.cluster.security(machine.address).exposures()).isEmpty();
            assertThat(run.cluster.security.cachesTokens(machine.address)).isTrue();
        }
    }

    @Test
    void manyApplicationsGetLongerTokens() {
        Simulation run = cluster(false, Map.of(TOKEN_SECRET, PUBLISHED, TOKEN_LIFETIME, "18000"));
        run.cluster.security.sessions = 10_000;
        run.until = Optional.of("secure-settings");
        run.secure();
        assertThat(run.output).anyMatch(line -> line.contains("about 4.9 a second instead of 0.6"));
        assertThat(run.cluster.security.value(run.cluster.machines.get(0).address, TOKEN_LIFETIME))
                .isEqualTo("2280");
    }

    @Test
    void anotherVerbThatTakesOverRestoresTheLifetimeAndTheCache() {
        Simulation run = cluster(false, STOCK);
        run.until = Optional.of("await-tokens");
        run.secure();
        Simulation other = new Simulation(run.cluster, "other");
        other.takeOver = true;
        assertThat(other.restart().outcome()).isEqualTo(Outcome.RESTARTED);
        assertThat(
                        run.cluster.security.read(
                                run.cluster.machines.get(0).address,
                                List.of(TOKEN_LIFETIME, TOKEN_CACHE)))
                .containsOnly(Map.entry(TOKEN_LIFETIME, "1500"), Map.entry(TOKEN_CACHE, "false"));
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aChangeThatReachedSomeServersIsFinishedWithTheSameSecrets(boolean withoutJournal) {
        Simulation run = cluster(false, STOCK);
        SimulatedSecurity security = run.cluster.security;
        String first = run.cluster.machines.get(0).address;
        security.unreachable = run.cluster.machines.get(2).address;
        assertThat(run.secure().outcome()).isEqualTo(Outcome.FAILED);
        String secret = security.value(first, TOKEN_SECRET);
        security.unreachable = "";
        Simulation next = withoutJournal ? new Simulation(run.cluster, "other") : run;
        next.takeOver = withoutJournal;
        steps(next.secure());
        // an application that logged in meanwhile was refused by the third server
        security.refusedCalls = 0;
        assertSecured(run.cluster, "at the end");
        assertThat(security.value(first, TOKEN_SECRET)).isEqualTo(secret).isNotEqualTo(PUBLISHED);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void nacos33NeedsConsentToAPauseAndThenRefusesNoCall(boolean inContainers) {
        Simulation run = install(SwapTest.cluster(1, "3.3.2", "3.3.2"), inContainers, STOCK);
        assertThat(run.secure().message())
                .contains("only at a start", "--accept authentication-pause");
        run.accepted = Set.of("authentication-pause");
        assertThat(steps(run.secure()))
                .containsSubsequence(
                        "change-secrets",
                        inContainers ? "restart-6" : "restart-3",
                        "enable-authentication");
        assertSecured(run.cluster, "at the end");
    }

    @Test
    void aRollbackKeepsTheCurrentSecrets() {
        Simulation run = SwapTest.single(1);
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
        install(run, false, STOCK);
        steps(run.secure());
        SimulatedSecurity security = run.cluster.security;
        String address = run.cluster.machines.get(0).address;
        Map<String, String> secured = security.read(address, List.of(TOKEN_SECRET, IDENTITY));
        run.cluster.hook =
                event -> {
                    if (event.startsWith("after start-old")) {
                        security.install(STOCK);
                    }
                };
        Result result = run.rollback();
        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(security.value(address, SecuritySettings.EARLIEST_TOKEN_SECRET))
                .isEqualTo(secured.get(TOKEN_SECRET));
        assertThat(security.value(address, IDENTITY)).isEqualTo(secured.get(IDENTITY));
    }

    @Test
    void withConsentHostsNeedNoRestart() {
        Simulation run = cluster(false, STOCK);
        run.accepted = Set.of("authentication-pause");

        assertThat(steps(run.secure()))
                .containsExactly(
                        "preflight",
                        "secure-settings",
                        "await-tokens",
                        "change-secrets",
                        "verify-security");
        assertSecured(run.cluster, "at the end");
        assertThat(run.cluster.security.openMs).isBetween(90_000L, 110_000L);
        assertThat(run.cluster.violations).isEmpty();
        assertThat(run.secure().message()).isEqualTo("nothing to do");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aSingleServerIsSecuredToo(boolean inContainers) {
        Simulation run = SwapTest.single(1);
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
        install(run, inContainers, STOCK);

        assertThat(steps(run.secure())).doesNotContain("rebalance");
        assertSecured(run.cluster, "at the end");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void nacos3LogsNoNewSecretEvenAfterAReboot(boolean inContainers) {
        Simulation run = install(SwapTest.cluster(1, "3.1.1", "3.1.1"), inContainers, STOCK);

        steps(run.secure());

        assertSecured(run.cluster, "at the end");
        assertThat(run.cluster.security.loggedSecrets).containsExactly(PUBLISHED);
    }

    @Test
    void authenticationStaysEnabledUnlessTheTokenSecretIsPublished() {
        Simulation run = cluster(false, Map.of(IDENTITY, PUBLISHED, ACTUATOR, "*"));

        assertThat(steps(run.secure()))
                .contains("restart-3", "change-secrets")
                .doesNotContain("await-tokens");
        assertSecured(run.cluster, "at the end");
        assertThat(run.cluster.security.openMs).isZero();
        assertThat(run.cluster.security.value(run.cluster.machines.get(0).address, ACTUATOR))
                .isEqualTo("prometheus");
    }

    @Test
    void disabledAuthenticationStaysDisabled() {
        Simulation run = cluster(false, Map.of(TOKEN_SECRET, PUBLISHED, ENABLED, "false"));

        assertThat(steps(run.secure())).doesNotContain("await-tokens");
        assertThat(run.cluster.security.value(run.cluster.machines.get(0).address, ENABLED))
                .isEqualTo("false");
    }

    @Test
    void aPauseCountsAsWaiting() {
        Simulation run = cluster(false, STOCK);
        run.accepted = Set.of("authentication-pause");
        run.until = Optional.of("secure-settings");
        assertThat(run.secure().outcome()).isEqualTo(Outcome.PAUSED);
        assertThat(run.restart().message()).contains("catamaran upgrade secure");
        run.cluster.advance(SimulatedSecurity.LIFETIME.toMillis());
        run.until = Optional.empty();
        long resumedMs = run.cluster.nowMs();

        steps(run.secure());

        assertThat(run.cluster.nowMs() - resumedMs).isLessThan(200_000);
        assertSecured(run.cluster, "at the end");
    }

    @Test
    void refusesSettingsThatTheFileCannotChange() {
        Simulation run = cluster(false, STOCK);
        run.cluster.settings.result = SettingsControl.Result.OVERRIDDEN;

        assertThat(run.secure().message()).contains("settings-fixed", TOKEN_SECRET);
    }

    @Test
    void theCheckRefusesATargetWithACriticalHole() {
        Simulation run =
                install(SwapTest.cluster(1, "2.5.1", "3.1.1"), false, Map.of(ENABLED, "false"));

        assertThat(run.upgrade().message()).contains("critical-hole", "--accept QVD-2026-59388");
        run.accepted = Set.of("open-admin-api");
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
    }

    /** The next run has no journal, and comes at once or when every lease has ended. */
    @ParameterizedTest
    @CsvSource({
        "false, 12000, 2.5.1, false",
        "true, 600000, 2.5.1, false",
        "false, 600000, 2.5.1, true",
        "false, 12000, 3.3.2, true"
    })
    void anotherDriverFinishesAfterAKillAtAnyPoint(
            boolean inContainers, long delayMs, String release, boolean pauses) {
        // most points belong to restarts, whose own tests try them all
        int stride =
                (pauses && release.equals("2.5.1") ? 1 : 3)
                        * (Boolean.getBoolean("catamaran.full") ? 1 : 7);
        for (int point = 0; ; point += stride) {
            Simulation first = install(SwapTest.cluster(1, release, release), inContainers, STOCK);
            first.accepted = pauses ? Set.of("authentication-pause") : Set.of();
            if (!first.isKilledAt(point, first::secure)) {
                assertThat(point).isGreaterThan(15);
                return;
            }
            first.cluster.advance(delayMs);
            if (delayMs > 120_000) {
                assertThat(first.cluster.machines)
                        .allMatch(
                                one ->
                                        first.cluster
                                                .security
                                                .value(one.address, ENABLED)
                                                .equals("true"));
            }
            Simulation second = new Simulation(first.cluster, "other");
            second.takeOver = true;
            second.accepted = first.accepted;
            Result result = second.secure();

            if (!result.message().equals("nothing to do")) {
                assertThat(result.outcome())
                        .as("point %d: %s", point, result.message())
                        .isEqualTo(Outcome.SECURED);
            }
            assertSecured(first.cluster, "point " + point);
            if (!pauses) {
                assertThat(first.cluster.security.openMs).isZero();
            }
        }
    }
}
