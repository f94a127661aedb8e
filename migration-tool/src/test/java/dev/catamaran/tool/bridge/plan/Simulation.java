package dev.catamaran.tool.bridge.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Two clusters, applications and a bridge in steps of one second. The bridge is the planner and the
 * holds of the product; every write of it is checked against the invariants.
 */
final class Simulation {

    static final int OLD = 0;
    static final int NEW = 1;

    private static final ServiceKey SERVICE = ServiceKey.of("", "", "orders");
    private static final CopyMarks MARKS = new CopyMarks("old", "new");

    /** An application that is running. */
    static final class Application {
        final int side;
        final boolean grpc;
        InstanceRecord instance;
        long nextBeat;

        Application(int side, boolean grpc, InstanceRecord instance) {
            this.side = side;
            this.grpc = grpc;
            this.instance = instance;
        }

        String address() {
            return instance.key().address();
        }
    }

    final Random random;
    final List<SimulatedCluster> clusters = List.of(new SimulatedCluster(), new SimulatedCluster());
    final List<Application> applications = new ArrayList<>();

    /** Until when each cluster cannot be read, and until when the bridge is dead. */
    final long[] unreadableUntil = new long[2];

    long bridgeDeadUntil;
    boolean nacosSync;
    long now;
    int writes;

    // indexed by the source
    private final List<CopyPlanner> planners =
            List.of(
                    new CopyPlanner(MARKS, true, false),
                    new CopyPlanner(MARKS.reversed(), false, false));
    private final RemovalHold[] holds = new RemovalHold[2];
    private final CopyPlan[] plans = new CopyPlan[2];
    private final long[] renewAt = new long[2];
    private int addresses;

    Simulation(long seed) {
        random = new Random(seed);
        startBridge();
    }

    static InstanceRecord with(InstanceRecord instance, double weight, boolean enabled) {
        return new InstanceRecord(
                instance.key(),
                weight,
                enabled,
                instance.healthy(),
                true,
                instance.metadata(),
                "",
                LegacyExtras.NONE);
    }

    InstanceRecord newInstance() {
        InstanceKey key = new InstanceKey(SERVICE, "127.0.0.1", ++addresses, "");
        return new InstanceRecord(
                key, 1, true, true, true, new TreeMap<>(Map.of("v", "1")), "", LegacyExtras.NONE);
    }

    Application start(int side, InstanceRecord instance) {
        Application application =
                new Application(side, side == NEW && random.nextBoolean(), instance);
        applications.add(application);
        register(application);
        return application;
    }

    void register(Application application) {
        clusters.get(application.side).register(application.instance, application.grpc, now);
    }

    void stop(Application application, boolean deregisters) {
        applications.remove(application);
        if (deregisters || application.grpc) {
            clusters.get(application.side).deregister(application.address(), application.grpc);
        }
    }

    Application anyApplication() {
        return applications.get(random.nextInt(applications.size()));
    }

    /** The clients come back within 20 s after the cluster does. */
    void restartEmpty(int side, long downMillis) {
        clusters.get(side).clear();
        unreadableUntil[side] = Math.max(unreadableUntil[side], now + downMillis);
        applications.stream()
                .filter(application -> application.side == side)
                .forEach(
                        application ->
                                application.nextBeat = now + downMillis + random.nextInt(20_000));
    }

    boolean isOnHold(int side) {
        return holds[side].isOn(now);
    }

    boolean isServed(int side, String address) {
        return clusters.get(side).at(address).stream()
                .anyMatch(one -> one.enabled() && one.healthy());
    }

    void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            step();
        }
    }

    void step() {
        now += 1_000;
        for (Application application : applications) {
            if (now >= application.nextBeat) {
                application.nextBeat = now + 5_000;
                if (!clusters.get(application.side)
                        .beat(application.address(), application.grpc, now)) {
                    register(application);
                }
            }
        }
        clusters.forEach(cluster -> cluster.expire(now));
        if (nacosSync) {
            runNacosSync(OLD);
            runNacosSync(NEW);
        }
        if (now < bridgeDeadUntil) {
            startBridge();
        } else {
            runBridge();
        }
    }

    private void startBridge() {
        for (int side : new int[] {OLD, NEW}) {
            holds[side] = new RemovalHold();
            plans[side] = CopyPlan.NONE;
            renewAt[side] = 0;
        }
    }

    private void runBridge() {
        List<Optional<List<InstanceRecord>>> reads = List.of(read(OLD), read(NEW));
        for (int source : new int[] {OLD, NEW}) {
            int target = 1 - source;
            Optional<List<InstanceRecord>> from = reads.get(source);
            Optional<List<InstanceRecord>> to = reads.get(target);
            CopyPlan plan =
                    planners.get(source).plan(from, to, isOnHold(source), plans[source], now);
            plans[source] = plan;
            for (CopyWrite write : plan.writes()) {
                assertThat(from.isPresent() && to.isPresent())
                        .as("a write follows two good reads")
                        .isTrue();
                check(write, source, from.orElseThrow(), to.orElseThrow());
                writes++;
                if (write.action() == CopyWrite.Action.REGISTER) {
                    clusters.get(target).register(write.copy(), false, now);
                } else {
                    holds[target].withdrawing();
                    clusters.get(target).deregister(write.copy().key().address(), false);
                }
            }
            if (now >= renewAt[source] && (to.isPresent() || renewAt[source] > 0)) {
                renewAt[source] = now + CopyMarks.RENEWAL.toMillis();
                plan.kept()
                        .forEach(
                                copy ->
                                        clusters.get(target)
                                                .beat(copy.key().address(), false, now));
            }
        }
    }

    private Optional<List<InstanceRecord>> read(int side) {
        if (now < unreadableUntil[side]) {
            holds[side].failed();
            return Optional.empty();
        }
        List<InstanceRecord> list = clusters.get(side).list();
        holds[side].counted(list.size(), now);
        return Optional.of(list);
    }

    private void check(
            CopyWrite write, int source, List<InstanceRecord> from, List<InstanceRecord> to) {
        InstanceKey key = write.copy().key();
        CopyMarks marks = planners.get(source).marks();
        assertThat(marks.owns(write.copy().metadata())).as("only copies are written").isTrue();
        if (write.action() == CopyWrite.Action.REGISTER) {
            assertThat(from)
                    .as("a copy is never a source")
                    .anyMatch(
                            one ->
                                    one.key().equals(key)
                                            && !one.metadata().containsKey("sourceClusterId"));
            assertThat(to.stream().filter(one -> one.key().equals(key)))
                    .as("no live original, foreign copy or edit is overwritten")
                    .allMatch(
                            one ->
                                    CopyMarks.isOriginal(one)
                                            ? !one.healthy()
                                            : marks.owns(one.metadata())
                                                    && !CopyMarks.isEdited(one));
        }
    }

    /** Copies what has no loop mark, and removes its own copies of what is gone. */
    private void runNacosSync(int source) {
        SimulatedCluster target = clusters.get(1 - source);
        String id = "nacos-sync-" + source;
        Set<String> wanted = new HashSet<>();
        for (InstanceRecord instance : clusters.get(source).served()) {
            String address = instance.key().address();
            if (!instance.metadata().containsKey("sourceClusterId")
                    && !instance.metadata().containsKey("sync.instance.tag")) {
                wanted.add(address);
                if (target.at(address).stream()
                        .noneMatch(one -> id.equals(one.metadata().get("sourceClusterId")))) {
                    target.register(
                            instance.withMetadata(new TreeMap<>(Map.of("sourceClusterId", id))),
                            false,
                            now);
                }
                target.beat(address, false, now);
            }
        }
        for (InstanceRecord instance : target.list()) {
            if (id.equals(instance.metadata().get("sourceClusterId"))
                    && !wanted.contains(instance.key().address())) {
                target.deregister(instance.key().address(), false);
            }
        }
    }
}
