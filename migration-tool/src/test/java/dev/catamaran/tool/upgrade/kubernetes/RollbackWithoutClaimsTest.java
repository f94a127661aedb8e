package dev.catamaran.tool.upgrade.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.Scenario.Direction;
import dev.catamaran.tool.upgrade.Scenario.Option;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** After an offline upgrade without claims, the writes since then exist only in the pods. */
@Tag("slow")
@ResourceLock("HostNames")
class RollbackWithoutClaimsTest {

    private static final List<String> PODS = List.of("nacos-0", "nacos-1", "nacos-2");

    private ScenarioRun run;
    private FakeKubernetes api;

    @BeforeEach
    void upgrade(@TempDir Path folder) throws Exception {
        run =
                new ScenarioRun(
                        new Scenario(
                                "kubernetes",
                                Strategy.OFFLINE,
                                Direction.ROLLBACK,
                                "1.4.3",
                                "2.5.2",
                                Set.of(Option.DERBY, Option.NO_CLAIMS, Option.ORDERED)),
                        folder);
        run.install(new KubernetesSetup(run, installed -> api = installed));
        run.requireUpgrade();
    }

    @AfterEach
    void close() throws Exception {
        run.close();
    }

    private void crash(List<String> pods) throws Exception {
        pods.forEach(pod -> api.pods.get(pod).crash());
        run.processes().follow();
    }

    private void assertRolledBack(Result result) {
        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(api.pods.values())
                .extracting(pod -> pod.server().orElseThrow().release())
                .containsExactly("1.4.3", "1.4.3", "1.4.3");
    }

    @Test
    void readsTheVolumesOfCrashedServers() throws Exception {
        crash(PODS);

        Result result = run.tryRollback();

        assertRolledBack(result);
        assertThat(run.violations()).isEmpty();
        assertThat(result.progress().differences()).noneMatch(loss -> loss.startsWith("lost: "));
    }

    @Test
    void asksBeforeItDeletesTheOnlyCopies() throws Exception {
        List<String> unreadable = PODS.subList(1, 3);
        crash(unreadable);
        api.allowsEphemeralContainers = false;
        List<FakePod> before = unreadable.stream().map(api.pods::get).toList();

        Result result = run.tryRollback();

        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.message()).contains("nacos-1", "--accept writes-lost");
        assertThat(api.pods.values()).containsAll(before);

        api.allowsEphemeralContainers = true;
        run.requireRollback();
    }

    @Test
    void namesTheLossThatTheOperatorHasAccepted() throws Exception {
        crash(PODS);
        api.allowsEphemeralContainers = false;

        Result result = run.tryRollback("writes-lost");

        assertRolledBack(result);
        assertThat(result.progress().differences())
                .anyMatch(loss -> loss.startsWith("lost: every write since the upgrade"));
    }

    @Test
    void needsNoConsentIfAMajorityCanBeRead() throws Exception {
        crash(PODS.subList(0, 1));
        api.allowsEphemeralContainers = false;

        run.requireRollback();
    }

    @Test
    void doesNotTakeTheCopyFromTheUpgradeForThatOfALostPod() throws Exception {
        api.canSchedule = false;
        PODS.subList(1, 3).forEach(api::evict);
        run.processes().follow();
        api.onTemplateChange = () -> api.canSchedule = true;

        Result result = run.tryRollback();

        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.message()).contains("nacos-1", "--accept writes-lost");
    }
}
