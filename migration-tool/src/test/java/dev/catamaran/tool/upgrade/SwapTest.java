package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.schema.DatabaseColumns;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.Extensions;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Stores;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rolling and the single way, on simulated servers. */
class SwapTest {
    static Simulation cluster(long seed, String release, String... supplied) {
        Simulation simulation = new Simulation(seed);
        simulation.cluster.swaps.begin(release, supplied);
        return simulation;
    }

    static Simulation single(long seed) {
        Simulation simulation = new Simulation(new SimulatedCluster(seed, 1), "anna");
        simulation.cluster.swaps.begin("1.4.2", "2.5.1");
        return simulation;
    }

    private static Simulation withDoubleWrite(long seed) {
        Simulation simulation = cluster(seed, "2.0.4", "2.5.1");
        simulation.cluster.swaps.stores = new Stores(true, true);
        return simulation;
    }

    static void assertEnds(
            Simulation simulation, Result result, Outcome outcome, String release, String which) {
        SimulatedCluster cluster = simulation.cluster;
        assertThat(result.outcome()).as("%s: %s", which, result.message()).isEqualTo(outcome);
        assertThat(cluster.violations).as(which).isEmpty();
        assertThat(cluster.storedChecks).as(which).isTrue();
        simulation.assertClientsAreServed(which);
        assertThat(cluster.lostWrites()).as(which).isEmpty();
        assertThat(cluster.machines)
                .as(which)
                .allSatisfy(
                        machine -> {
                            assertThat(machine.version).isEqualTo(release);
                            assertThat(machine.getsTraffic).isTrue();
                            assertThat(machine.checks).isTrue();
                            assertThat(machine.records).isEqualTo(cluster.acknowledged);
                        });
    }

    private static void assertHolds(Simulation simulation, RegistryTable wanted, String which) {
        assertThat(RecordChanges.ofInstances(wanted, simulation.cluster.acknowledged).removals())
                .as("%s: lost", which)
                .isEmpty();
    }

    @Test
    void aClusterOnIts1xStoreIsRefusedUntilNacosHasLeftIt() {
        Simulation simulation = withDoubleWrite(1);
        simulation.cluster.swaps.stores = new Stores(false, true);

        Result refused = simulation.upgrade();

        assertEnds(simulation, refused, Outcome.REFUSED, "2.0.4", "on the 1.x store");
        assertThat(refused.message()).contains("serves-from-1x");
        assertThat(simulation.cluster.swaps.stores.doubleWrite()).isTrue();
        simulation.cluster.swaps.stores = new Stores(true, true);
        assertEnds(simulation, simulation.upgrade(), Outcome.UPGRADED, "2.5.1", "afterwards");
    }

    @Test
    void aClusterWithTheDoubleWriteGoesStraightToItsTarget() {
        for (long seed = 0; seed < 8; seed++) {
            Simulation simulation = withDoubleWrite(seed);
            Result result = simulation.upgrade();
            assertEnds(simulation, result, Outcome.UPGRADED, "2.5.1", "seed " + seed);
            assertThat(simulation.cluster.swaps.stores).isEqualTo(Stores.CLOSED);
            assertThat(
                            result.progress().steps().stream()
                                    .filter(one -> one.has(Step.Property.UPGRADES_NACOS))
                                    .map(Step::to)
                                    .distinct())
                    .containsExactly("2.5.1");
            assertThat(simulation.cluster.machines)
                    .allSatisfy(
                            one ->
                                    assertThat(simulation.cluster.restarts.connections(one.address))
                                            .hasSizeBetween(8, 11));
            assertThat(simulation.cluster.swaps.reloaded)
                    .as("servers that reloaded their configs")
                    .hasSize(simulation.cluster.machines.size());
            assertThat(simulation.cluster.canaries).isEmpty();
        }
    }

    /** Three minutes after a restart without the driver, a server expires its stale replicas. */
    @Test
    void aServerOfTheTargetDeletesNoEditDuringARoll() {
        Simulation run = cluster(1, "2.2.3", "2.5.1");
        run.until = Optional.of("roll-2");
        run.upgrade();
        run.until = Optional.empty();
        run.cluster.machines.stream()
                .filter(one -> one.version.equals("2.5.1"))
                .forEach(
                        one ->
                                run.cluster.restarts.editsExpireAtMs.put(
                                        one.address, run.cluster.nowMs() + 5_000));

        assertEnds(run, run.rollback(), Outcome.ROLLED_BACK, "2.2.3", "the rollback");
    }

    @Test
    void aRollGoesOnAfterAKillAtAnyChange() {
        boolean killed = true;
        // the later hops repeat the first
        for (int change = 0; killed && change < 360; change += 3) {
            Simulation simulation = withDoubleWrite(change % 3);
            killed = simulation.isKilledAt(change, simulation::upgrade);
            assertEnds(
                    simulation,
                    simulation.upgrade(),
                    Outcome.UPGRADED,
                    "2.5.1",
                    "change " + change);
        }
        assertThat(killed).isTrue();
    }

    @Test
    void aSingleServerGoesOnAfterAKillAtAnyChange() {
        int change = 0;
        for (Simulation simulation = single(0);
                simulation.isKilledAt(change, simulation::upgrade);
                simulation = single(++change)) {
            Result result = simulation.upgrade();
            assertEnds(simulation, result, Outcome.UPGRADED, "2.5.1", "change " + change);
            assertThat(result.progress().done())
                    .anyMatch(step -> step.summary().contains("no server answered for"));
        }
        assertThat(change).isGreaterThan(20);
    }

    @Test
    void aSingleServerThatStartsHalfIsUndoneWithItsWrites() {
        Simulation run = single(1);
        run.undoesHarm = true;
        List<RegistryTable> written = new ArrayList<>();
        run.cluster.swaps.failsHalfway =
                () -> {
                    if (written.size() <= 2) {
                        run.cluster.clientWrites();
                    }
                    if (!written.contains(run.cluster.acknowledged)) {
                        written.add(run.cluster.acknowledged);
                    }
                    return written.size() > 2;
                };
        Result result = run.upgrade();
        assertEnds(run, result, Outcome.UNDONE, "1.4.2", "half started");
        assertThat(result.toString()).contains("Port 8080 is in use");
        assertHolds(run, written.get(2), "half started");
    }

    @Test
    void aServerThatDoesNotStartIsUndone() {
        for (Simulation simulation : List.of(single(1), cluster(1, "2.3.2", "2.5.1"))) {
            String before = simulation.cluster.leader.version;
            simulation.undoesHarm = true;
            simulation.cluster.swaps.hangingRelease = "2.5.1";
            assertEnds(simulation, simulation.upgrade(), Outcome.UNDONE, before, before);
            simulation.cluster.swaps.hangingRelease = "";
            assertEnds(simulation, simulation.upgrade(), Outcome.UPGRADED, "2.5.1", before);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, UNDONE", "false, FAILED"})
    void theLastNacos3IsUndoneOnlyIfItsPeersHaveNotSeenIt(boolean hasFilter, Outcome outcome) {
        Simulation simulation = cluster(1, "2.5.1", "3.0.3");
        simulation.undoesHarm = true;
        simulation.cluster.restarts.hasFilter = hasFilter;
        simulation.confirms = false;
        simulation.accepted = Set.of(TrafficControl.NO_FILTER);
        simulation.upgrade();
        simulation.confirms = true;
        simulation.cluster.swaps.hangingRelease = "3.0.3";

        assertThat(simulation.upgrade().outcome()).isEqualTo(outcome);
        if (!hasFilter) {
            assertThat(simulation.rollback().outcome()).isEqualTo(Outcome.REFUSED);
        }

        simulation.cluster.swaps.hangingRelease = "";
        assertEnds(simulation, simulation.upgrade(), Outcome.UPGRADED, "3.0.3", "afterwards");
    }

    @Test
    void aServerThatEndsIsUndone() {
        Simulation simulation = cluster(1, "2.3.2", "2.5.1");
        simulation.undoesHarm = true;
        simulation.cluster.hook =
                what ->
                        simulation.cluster.machines.stream()
                                .filter(
                                        machine ->
                                                what.equals("pause")
                                                        && machine.version.equals("2.5.1"))
                                .forEach(machine -> machine.process = Software.NONE);
        Result result = simulation.upgrade();
        assertEnds(simulation, result, Outcome.UNDONE, "2.3.2", "the undo");
        assertThat(result.message()).contains("ended after start-new");
    }

    @Test
    void aServerThatRefusesTheTokensOfTheOthersIsUndone() {
        Simulation simulation = cluster(1, "2.3.2", "2.5.1");
        simulation.undoesHarm = true;
        simulation.cluster.swaps.releaseWithAnotherKey = "2.5.1";
        Result result = simulation.upgrade();
        assertEnds(simulation, result, Outcome.UNDONE, "2.3.2", "the undo");
        assertThat(result.message()).contains("refuses the tokens");
    }

    @Test
    void noStepWithoutAWayBackIsTakenUnconfirmed() {
        Simulation open = withDoubleWrite(1);
        open.confirms = false;
        assertThat(open.upgrade().outcome()).isEqualTo(Outcome.UNCONFIRMED);
        assertThat(open.cluster.swaps.stores.isClosed()).isFalse();

        Simulation roll = cluster(1, "2.3.2", "2.5.1");
        roll.confirms = false;
        assertThat(roll.upgrade().outcome()).isEqualTo(Outcome.UNCONFIRMED);
        assertThat(roll.cluster.machines)
                .extracting(machine -> machine.version)
                .containsOnlyOnce("2.3.2");
        assertEnds(roll, roll.rollback(), Outcome.ROLLED_BACK, "2.3.2", "the rollback");
    }

    @Test
    void aFinishedRollHasNoWayBack() {
        Simulation simulation = cluster(1, "2.3.2", "2.5.1");
        simulation.upgrade();
        assertThat(simulation.rollback().message()).contains("no server can go back");
    }

    @ParameterizedTest
    @CsvSource({
        "2.0.1, 2.5.1, no-way",
        "2.2.3, 2.3.2, no-way",
        "2.1.2, 3.0.3, no-way",
        "2.5.1, 2.5.1, no-way",
        "3.1.0, 3.3.0, untested-target",
        "2.5.1, 3.3.0, no-way",
        "2.5.1, 3.2.0, clients-cut-off"
    })
    void aClosedWayIsRefusedBeforeAnyChange(String from, String to, String finding) {
        Simulation simulation = cluster(1, from, to);
        simulation.cluster.swaps.clients =
                List.of(Client.of("10.1.1.1", "Nacos-Java-Client:v1.4.7", false));
        Result result = simulation.upgrade();
        assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
        assertThat(result.message()).contains(finding + ":");
        assertThat(simulation.cluster.changes).isZero();
    }

    @Test
    void theClientsThatATargetCutsOffAreNamedAndCanBeAccepted() {
        Simulation simulation = cluster(1, "2.5.1", "3.2.0");
        simulation.cluster.swaps.clients =
                List.of(
                        Client.of("10.1.1.1", "Nacos-Java-Client:v1.4.7", false),
                        Client.of("10.1.1.2", "Nacos-Java-Client:v2.5.2", true));
        assertThat(simulation.upgrade().message())
                .contains("Nacos-Java-Client 1.4.7 over HTTP at 1 address: 10.1.1.1")
                .doesNotContain("10.1.1.2");
        simulation.accepted = Set.of("untested-target", "clients-cut-off");
        assertEnds(simulation, simulation.upgrade(), Outcome.UPGRADED, "3.2.0", "accepted");
    }

    @Test
    void aConfigThatTheTargetWouldHideIsRefusedBeforeAnyChange() {
        Simulation simulation = cluster(1, "2.2.3", "2.5.1");
        simulation.cluster.content.publish(
                ContentKey.of(ContentKey.Type.CONFIG, List.of("public", "G", "rules")), "kept");
        assertThat(simulation.upgrade().message()).contains("namespace-changed", "public/G/rules");
        assertThat(simulation.cluster.changes).isZero();
    }

    @Test
    void serversOf2xReloadTheirConfigsBesideNacos3() {
        Simulation simulation = cluster(1, "2.5.1", "3.0.3");
        assertEnds(simulation, simulation.upgrade(), Outcome.UPGRADED, "3.0.3", "the roll");
        assertThat(simulation.cluster.swaps.reloaded).anyMatch(server -> server.endsWith("2.5.1"));
    }

    @Test
    void anInstanceThatOnlyTheUnusedStoreHasIsNamed() {
        Simulation simulation = withDoubleWrite(1);
        simulation.cluster.swaps.stores = new Stores(true, true);
        InstanceKey key =
                new InstanceKey(
                        ServiceKey.of("public", "G", "forgotten"), "127.0.0.9", 80, "DEFAULT");
        simulation.cluster.swaps.unused =
                RegistryTable.EMPTY.with(InstanceRecord.persistent(key, 1, true, new TreeMap<>()));
        assertThat(simulation.upgrade().message()).contains("stores-differ", "forgotten");
        assertThat(simulation.cluster.changes).isZero();
    }

    @Test
    void settingsThatOnlyThe1xStoreHasAreNamed() {
        Simulation simulation = withDoubleWrite(1);
        ServiceKey served = simulation.cluster.acknowledged.entries().keySet().iterator().next();
        simulation.cluster.swaps.unused =
                RegistryTable.EMPTY.with(
                        ServiceEntry.of(
                                ServiceRecord.of(
                                        served, 0.6f, new TreeMap<>(Map.of("token", "s3cret")))));

        assertThat(simulation.upgrade().message())
                .contains("stores-differ", "protectThreshold 0.6", "[token]")
                .doesNotContain("s3cret");
        assertThat(simulation.cluster.changes).isZero();
    }

    @Test
    void aSingleServerThatNoLongerStartsAfterItsJobCanReturn() {
        Simulation run = single(1);
        run.upgrade();
        run.cluster.machines.get(0).process = Software.NONE;
        run.cluster.swaps.targetOfSilentServer = Optional.of("2.5.1");
        assertThat(run.rollback().outcome()).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(run.cluster.machines.get(0).process).isEqualTo(Software.NACOS_1);
    }

    @ParameterizedTest
    @CsvSource({
        "1.4.2, 3.0.3",
        "2.5.1, 3.1.2",
        "3.0.3, 3.1.0",
        "2.5.1, 2.5.5",
        "1.4.8, 3.3.2",
        "3.2.4, 3.3.2"
    })
    void aSingleServerGoesStraightToALaterReleaseAndBack(String from, String to) {
        Simulation simulation = single(1);
        simulation.cluster.swaps.begin(from, to);
        assertEnds(simulation, simulation.upgrade(), Outcome.UPGRADED, to, "there");
        assertEnds(simulation, simulation.rollback(), Outcome.ROLLED_BACK, from, "back");
    }

    @ParameterizedTest
    @CsvSource({"2.2.3, 3.0.3", "3.0.3, 3.1.0"})
    void aClusterRollsStraightTo3x(String from, String to) {
        Simulation simulation = cluster(1, from, to);
        assertEnds(simulation, simulation.upgrade(), Outcome.UPGRADED, to, from);
    }

    @Test
    void aHealthyRunBeginsWithItsPlanAndLeavesRawErrorsToTheLog() {
        Simulation simulation = cluster(1, "2.3.2", "2.5.1");
        simulation.upgrade();
        assertThat(String.join("\n", simulation.output))
                .containsSubsequence(
                        "Plan: from Nacos 2.3.2 to Nacos 2.5.1",
                        "Restarts: 3",
                        "possible until the step roll-3",
                        "[1/");
        assertThat(simulation.rawErrors).anyMatch(line -> line.contains("to answer: "));
        assertThat(simulation.output)
                .filteredOn(line -> line.contains("waiting for"))
                .allMatch(line -> line.endsWith(" s)"));
    }

    @Test
    void thePlanOfAResumedRunBeginsAtTheOldRelease() {
        Simulation simulation = cluster(1, "2.3.2", "2.5.1");
        simulation.until = Optional.of("roll-1");
        simulation.upgrade();
        simulation.until = Optional.empty();
        simulation.output.clear();
        simulation.upgrade();
        assertThat(simulation.output)
                .anyMatch(line -> line.startsWith("Plan: from Nacos 2.3.2 to Nacos 2.5.1"));
    }

    @Test
    void aSingleServerWithOnlyConfigsAlsoStartsOutOfItsClientsReach() {
        Simulation simulation = single(1);
        SimulatedCluster cluster = simulation.cluster;
        cluster.restarts.hasInstances = false;
        List<TrafficControl.Access> atStart = new ArrayList<>();
        cluster.hook =
                what -> {
                    if (what.startsWith("after start-new")) {
                        atStart.add(cluster.restarts.access(cluster.leader.address));
                    }
                };
        assertThat(simulation.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
        assertThat(atStart).containsExactly(TrafficControl.Access.READ_ONLY);
        assertThat(cluster.restarts.access(cluster.leader.address))
                .isEqualTo(TrafficControl.Access.EVERYONE);
    }

    @Test
    void anInstanceThatIsNeverListedAgainIsAWarning() {
        Simulation simulation = single(1);
        simulation.cluster.restarts.offline = false;

        simulation.upgrade();

        assertThat(simulation.output)
                .anyMatch(line -> line.contains("consumers may miss instances"));
    }

    @Test
    void theLastServerOf2xReloadsItsConfigsUntilItStops() {
        Simulation simulation = cluster(1, "2.5.1", "3.0.3");
        simulation.cluster.hook =
                what -> {
                    if (what.startsWith("after before-node")) {
                        simulation.cluster.swaps.reloaded.clear();
                    }
                };
        assertEnds(simulation, simulation.upgrade(), Outcome.UPGRADED, "3.0.3", "the roll");
        assertThat(simulation.cluster.swaps.reloaded).anyMatch(server -> server.endsWith("2.5.1"));
    }

    @Test
    void theLegacyAdapterLetsHttpClientsFollowTo32() {
        Simulation simulation = cluster(1, "3.1.1", "3.2.2");
        simulation.cluster.swaps.clients =
                List.of(Client.of("10.1.1.1", "Nacos-Java-Client:v1.4.7", false));
        assertThat(simulation.upgrade().message())
                .contains("clients-cut-off", "nacos-api-legacy-adapter")
                .doesNotContain("untested-target");
        simulation.cluster.targetPlugins = List.of("plugins/nacos-api-legacy-adapter-3.2.0.jar");
        assertThat(simulation.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
    }

    @Test
    void aRollTo32WithoutAnAccessLogNeedsConsentButASingleServerDoesNot() {
        Simulation roll = cluster(1, "3.1.1", "3.2.2");
        assertThat(roll.upgrade().message())
                .contains("no access log", "nacos-api-legacy-adapter", "--accept clients-cut-off");
        roll.accepted = Set.of("clients-cut-off");
        assertThat(roll.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);

        Simulation single = new Simulation(new SimulatedCluster(1, 1), "anna");
        single.cluster.swaps.begin("3.1.1", "3.2.2");
        assertThat(single.upgrade().outcome()).isEqualTo(Outcome.UPGRADED);
    }

    @Test
    void anotherDatabaseNeedsItsColumnsAndABackupAndIsNeverAltered() {
        Simulation simulation = cluster(1, "2.2.3", "2.5.2");
        simulation.cluster.extensions =
                new Extensions(Optional.of("kingbase"), false, List.of(), false);
        simulation.cluster.columns = DatabaseColumns.neededBy(NacosReleases.version("2.2.3"), "");
        assertThat(simulation.upgrade().message())
                .contains(
                        "database-backup",
                        "the table config_info_gray",
                        "the column his_config_info.gray_name");
        assertThat(simulation.cluster.changes).isZero();

        simulation.cluster.columns = DatabaseColumns.neededBy(NacosReleases.version("2.5.2"), "");
        simulation.cluster.schemaApplied = true;
        simulation.accepted = Set.of("database-backup");
        Result result = simulation.upgrade();
        assertThat(result.outcome()).isEqualTo(Outcome.UPGRADED);
        assertThat(result.progress().steps())
                .extracting(Step::name)
                .contains("export")
                .doesNotContain("backup", "schema");
        assertThat(simulation.configExports).hasSize(1);
    }
}
