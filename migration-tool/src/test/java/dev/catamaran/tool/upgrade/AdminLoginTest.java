package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.impact.AdminLoginImpact;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers without authentication on their way to a Nacos 3.x whose admin API needs a login. */
class AdminLoginTest {
    private static Simulation open(String release) {
        Simulation run = SwapTest.cluster(1, release, release.equals("2.2.3") ? "3.1.1" : "3.2.4");
        run.accepted = Set.of("clients-cut-off");
        run.cluster.dropsCalls = false;
        run.cluster.security.install(Map.of(SecuritySettings.ENABLED, "false"));
        run.cluster.security.hasLogin = false;
        run.cluster.security.hasDefaultPassword = true;
        return run;
    }

    private static void assertUpgraded(Result result) {
        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.UPGRADED);
    }

    @Test
    void theDefaultPasswordIsReplacedBeforeTheTrial() {
        Simulation run = open("2.5.1");
        Result result = run.upgrade();
        assertUpgraded(result);
        assertThat(result.progress().steps())
                .extracting(Step::name)
                .containsSubsequence("admin-login", "prove");
        assertThat(run.cluster.security.savedPassword)
                .isEqualTo(run.cluster.security.password)
                .isNotEqualTo("nacos");
    }

    @ParameterizedTest
    @ValueSource(strings = {"save the password", "set the password"})
    void aKilledRunLosesNoPassword(String moment) {
        for (int point = 0; ; point++) {
            Simulation run = open("2.5.1");
            assertThat(run.isKilledAt(point, run::upgrade)).isTrue();
            SimulatedSecurity security = run.cluster.security;
            if (security.hasPendingPassword()
                    && security.hasDefaultPassword == moment.startsWith("save")) {
                String pending = security.pendingPassword;
                assertUpgraded(run.upgrade());
                assertThat(security.savedPassword).isEqualTo(pending).isEqualTo(security.password);
                return;
            }
        }
    }

    @Test
    void aMissingAdministratorIsCreatedWhereNacosCan() {
        for (String release : List.of("2.2.3", "2.5.1")) {
            Simulation run = open(release);
            run.cluster.security.hasDefaultPassword = false;
            run.cluster.security.administrators = Set.of();
            Result result = run.upgrade();
            if (release.equals("2.2.3")) {
                assertThat(result.message()).contains("administrator-missing");
            } else {
                assertUpgraded(result);
                assertThat(run.cluster.security.savedPassword).startsWith("generated");
            }
        }
    }

    @Test
    void theOperatorsOwnPasswordIsAskedForAndKept() {
        Simulation run = open("2.5.1");
        run.cluster.security.hasDefaultPassword = false;
        run.cluster.security.password = "own";
        assertThat(run.upgrade().message()).contains("login-missing", "those of nacos");
        run.cluster.security.hasLogin = true;
        assertUpgraded(run.upgrade());
        assertThat(run.cluster.security.password).isEqualTo("own");
    }

    @ParameterizedTest
    @ValueSource(strings = {"open-admin-api", "default-password"})
    void theOperatorMayKeepTheDefaultPassword(String word) {
        Simulation run = open("2.5.1");
        run.accepted = Set.of("clients-cut-off", word);
        assertUpgraded(run.upgrade());
        assertThat(run.cluster.security.password).isEqualTo("nacos");
    }

    private static LoggedCall call(String method, String path) {
        return new LoggedCall(
                method, path, Map.of(), 200, "127.0.0.9", "curl/8", Optional.empty(), 1);
    }

    @Test
    void theCheckNamesScriptsAndLoginsButNoClientCall() {
        List<LoggedCall> clients =
                List.of(
                        call("POST", "/v1/cs/configs"),
                        call("DELETE", "/v1/ns/instance"),
                        call("PUT", "/v1/ns/instance/beat"),
                        call("GET", "/actuator/prometheus"));
        assertThat(new AdminLoginImpact(clients, Set.of()).scripts("3.2.4")).isEmpty();
        assertThat(new AdminLoginImpact(clients, Set.of()).logins()).isEmpty();
        AdminLoginImpact impact =
                new AdminLoginImpact(
                        List.of(
                                call("PUT", "/v1/ns/instance"),
                                call("POST", "/v1/auth/users/login")),
                        Set.of());
        assertThat(impact.scripts("3.2.4").orElseThrow().evidence())
                .contains("PUT /v1/ns/instance", "127.0.0.9")
                .doesNotContain("users/login");
        assertThat(impact.logins().orElseThrow().evidence()).contains("127.0.0.9");
    }
}
