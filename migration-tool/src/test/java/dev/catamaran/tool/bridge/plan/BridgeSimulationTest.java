package dev.catamaran.tool.bridge.plan;

import static dev.catamaran.tool.bridge.plan.Simulation.NEW;
import static dev.catamaran.tool.bridge.plan.Simulation.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.bridge.plan.Simulation.Application;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The bridge's invariants, by seed. {@link Simulation} checks each write as well. */
class BridgeSimulationTest {

    static LongStream seeds() {
        return LongStream.range(0, Boolean.getBoolean("catamaran.full") ? 100 : 5);
    }

    /** Applications on both sides, all bridged, and no hold. */
    private static Simulation settled(long seed, int applications) {
        Simulation world = new Simulation(seed);
        for (int i = 0; i < applications; i++) {
            world.start(i % 2, world.newInstance());
        }
        world.run(50);
        return world;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void changesShowAcrossAtOnceAndThenOnlyRenewalsRemain(long seed) {
        Simulation world = settled(seed, 6);
        for (int round = 0; round < 30; round++) {
            Application application = world.anyApplication();
            int choice = world.random.nextInt(4);
            if (choice == 0 || world.applications.size() < 3) {
                world.start(world.random.nextInt(2), world.newInstance());
            } else if (choice == 1) {
                world.stop(application, true);
            } else {
                application.instance =
                        Simulation.with(
                                application.instance, 1 + world.random.nextInt(9), choice == 2);
                world.register(application);
            }
            world.run(6);

            List<InstanceRecord> running =
                    world.applications.stream()
                            .map(one -> one.instance)
                            .filter(InstanceRecord::enabled)
                            .toList();
            for (SimulatedCluster cluster : world.clusters) {
                assertThat(cluster.served().stream().map(CopyMarks::stripped))
                        .containsExactlyInAnyOrderElementsOf(running);
            }
        }
        int writes = world.writes;
        world.run(200);
        assertThat(world.writes).isEqualTo(writes);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noListIsEmptyWhileApplicationsMoveOneByOne(long seed) {
        Simulation world = new Simulation(seed);
        for (int i = 2 + world.random.nextInt(4); i > 0; i--) {
            world.start(OLD, world.newInstance());
        }
        world.run(1 + world.random.nextInt(60));
        for (Application application : List.copyOf(world.applications)) {
            // a killed instance is served until it times out, with or without a bridge
            world.stop(application, world.random.nextBoolean());
            runWithLists(world, world.random.nextInt(40));
            world.start(
                    NEW, world.random.nextBoolean() ? application.instance : world.newInstance());
            runWithLists(world, 1 + world.random.nextInt(20));
        }
        runWithLists(world, 90);
        assertThat(world.clusters.get(OLD).served()).hasSameSizeAs(world.applications);
        assertThat(world.clusters.get(NEW).served()).hasSameSizeAs(world.applications);
    }

    private static void runWithLists(Simulation world, int seconds) {
        for (int i = 0; i < seconds; i++) {
            world.step();
            for (SimulatedCluster cluster : world.clusters) {
                assertThat(cluster.served().stream().map(InstanceRecord::key))
                        .isNotEmpty()
                        .doesNotHaveDuplicates();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noFaultTakesALiveInstanceFromTheOtherCluster(long seed) {
        Simulation world = settled(seed, 24);
        for (int round = 0; round < 6; round++) {
            int side = world.random.nextInt(2);
            int seconds = 1 + world.random.nextInt(119);
            switch (world.random.nextInt(4)) {
                case 0 -> world.bridgeDeadUntil = world.now + 1_000L * seconds;
                case 1 -> {
                    seconds *= 3;
                    world.unreadableUntil[side] = world.now + 1_000L * seconds;
                }
                case 2 -> world.restartEmpty(side, 1_000L * seconds);
                // behind a load balancer no call fails
                default -> world.restartEmpty(side, 0);
            }
            List<Application> live =
                    world.applications.stream().filter(one -> one.side == side).toList();
            for (int i = 0; i < seconds + 70; i++) {
                world.step();
                assertThat(live.stream().allMatch(one -> world.isServed(1 - side, one.address())))
                        .isTrue();
            }
            // a cluster that lost its copies has them again
            assertThat(world.clusters.get(side).served()).hasSameSizeAs(world.applications);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anEditedCopyStaysEditedAndOffOnEitherSideIsOff(long seed) {
        Simulation world = settled(seed, 4);
        Application application = world.anyApplication();
        SimulatedCluster across = world.clusters.get(1 - application.side);
        InstanceRecord edited =
                Simulation.with(
                        across.at(application.address()).get(0), 7, world.random.nextBoolean());
        across.edit(edited);
        application.instance = Simulation.with(application.instance, 2, true);
        world.register(application);
        world.bridgeDeadUntil = world.now + world.random.nextInt(100_000);
        world.run(300);
        assertThat(across.at(application.address())).containsExactly(edited);
        assertThat(world.clusters.get(application.side).at(application.address()))
                .containsExactly(application.instance);

        application.instance = Simulation.with(application.instance, 2, false);
        world.register(application);
        world.step();
        assertThat(world.isServed(1 - application.side, application.address())).isFalse();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void afterAnyHistoryBothClustersBecomeEmptyWhenAllApplicationsStop(long seed) {
        Simulation world = settled(seed, 12);
        for (int round = 0; round < 40; round++) {
            Application application = world.anyApplication();
            int side = world.random.nextInt(2);
            switch (world.random.nextInt(7)) {
                case 0 -> {
                    world.stop(application, world.random.nextBoolean());
                    world.start(side, world.newInstance());
                }
                // registered in both clusters
                case 1 -> world.start(1 - application.side, application.instance);
                case 2 -> world.nacosSync = !world.nacosSync;
                case 3 -> world.bridgeDeadUntil = world.now + world.random.nextInt(200_000);
                case 4 -> world.unreadableUntil[side] = world.now + world.random.nextInt(60_000);
                case 5 -> world.restartEmpty(side, world.random.nextInt(20_000));
                default -> {
                    world.stop(application, world.random.nextBoolean());
                    world.start(1 - application.side, application.instance);
                }
            }
            world.run(world.random.nextInt(20));
        }
        List.copyOf(world.applications).forEach(one -> world.stop(one, world.random.nextBoolean()));
        world.run(500);

        assertThat(world.clusters).allMatch(cluster -> cluster.list().isEmpty());
    }
}
