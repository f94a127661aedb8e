package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.plan.Software;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An offline rollback drops a service that Nacos 1.x cannot hold only with consent. */
class RollbackConsentTest {

    private static final String SERVICE = "orders..v2";

    private final Simulation run = new Simulation(new SimulatedCluster(1, 3), "anna");
    private final SimulatedCluster cluster = run.cluster;

    @BeforeEach
    void upgradeAndRegister() {
        cluster.swaps.begin("1.4.2", "2.5.1");
        cluster.swaps.offline = true;
        cluster.dropsCalls = false;
        cluster.swaps.targetOfSilentServer = Optional.of("2.5.1");
        assertThat(run.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
        InstanceKey key =
                new InstanceKey(
                        ServiceKey.of("public", "DEFAULT_GROUP", SERVICE),
                        "127.0.0.1",
                        80,
                        "DEFAULT");
        cluster.acknowledged =
                cluster.acknowledged.with(InstanceRecord.persistent(key, 1, true, new TreeMap<>()));
        cluster.replicate();
    }

    private void assertAsks() {
        Result result = run.rollback();
        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.message())
                .contains("what Nacos 1.x cannot hold", SERVICE, "--accept writes-lost");
    }

    private void assertNamesTheAcceptedLoss() {
        run.accepted = Set.of("writes-lost");
        Result result = run.rollback();
        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(result.progress().differences())
                .filteredOn(loss -> loss.contains(SERVICE))
                .hasSize(1);
    }

    @Test
    void asksAnotherServerBeforeTheOutageIfTheFirstIsDown() {
        cluster.stop(cluster.machines.get(0));

        assertAsks();

        assertThat(cluster.machines.subList(1, 3)).allMatch(one -> one.process == Software.NACOS_2);
        assertNamesTheAcceptedLoss();
    }

    @Test
    void readsTheStoppedServersDataIfNoneAnswers() {
        cluster.machines.forEach(cluster::stop);

        assertAsks();

        assertThat(cluster.commands).noneMatch(command -> command.matches("(return|put)-.*"));
        assertNamesTheAcceptedLoss();
    }
}
