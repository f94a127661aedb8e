package dev.catamaran.server.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.reconcile.Diff;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Clockwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ResyncTest {

    private static final ServiceKey ORDERS = ServiceKey.of("", "", "orders");
    private static final ResyncScope ALL = new ResyncScope.Service(ORDERS, Optional.empty());

    private final MemoryStack legacy = new MemoryStack(Stack.LEGACY);
    private final MemoryStack jraft = new MemoryStack(Stack.JRAFT);
    private final Map<Stack, RegistryStack> both = Map.of(Stack.LEGACY, legacy, Stack.JRAFT, jraft);
    private final Mirror mirror =
            new Mirror(
                    both,
                    MirrorSettings.eager(ReconcileLimits.DEFAULT, Duration.ofHours(1)),
                    Clockwork.MACHINE);
    private final Resync resync = new Resync(mirror, both, ReconcileLimits.DEFAULT);

    @BeforeEach
    void mirrored() {
        legacy.put(put("orders", 1, "1"));
        legacy.put(put("orders", 2, "1"));
        legacy.put(put("bills", 1, "1"));
        mirror.start();
        mirror.assign(Optional.of(new Assignment(1, 1, Stack.LEGACY)));
        await().until(() -> mirror.status().sourceComplete() && equal());
    }

    @AfterEach
    void stop() {
        mirror.close();
    }

    @Test
    void aServiceThatWentWrongInTheTargetIsMadeEqual() {
        jraft.put(put("orders", 1, "wrong"));
        jraft.put(put("orders", 9, "too many"));
        jraft.put(put("bills", 1, "wrong"));

        Resynced.Done planned = done(resync.run(ALL, true).join());
        assertThat(planned.differing()).isEqualTo(2);
        assertThat(planned.removed()).isEqualTo(1);
        assertThat(jraft.table().instanceCount()).as("a dry run writes nothing").isEqualTo(4);

        Resynced.Done done = done(resync.run(ALL, false).join());
        assertThat(done).isEqualTo(planned);
        assertThat(done.problem()).isEmpty();
        assertThat(jraft.table().entry(ORDERS)).isEqualTo(legacy.table().entry(ORDERS));
        assertThat(equal()).as("what was not named stays as it is").isFalse();

        resync.run(new ResyncScope.Namespace("public"), false).join();
        assertThat(equal()).isTrue();
    }

    /** Another member's copy may lack what this one has: only a write reaches all of them. */
    @Test
    void whatIsEqualHereIsWrittenAllTheSame() {
        List<RegistryCommand> seen = new ArrayList<>();
        jraft.gate(
                (command, origin) -> {
                    seen.add(command);
                    return new WriteResult.Done();
                });

        Resynced.Done done = done(resync.run(ALL, false).join());

        assertThat(done.differing()).isZero();
        assertThat(done.written()).isEqualTo(3);
        assertThat(seen)
                .extracting(ResyncScope::name)
                .containsExactly(
                        "service", "instance 10.0.0.1:1#DEFAULT", "instance 10.0.0.1:2#DEFAULT");
        assertThat(equal()).isTrue();
    }

    @Test
    void oneRecordIsNamedAsDifferencesNameIt() {
        jraft.put(put("orders", 1, "wrong"));
        jraft.put(put("orders", 2, "wrong"));
        jraft.put(
                new RegistryCommand.PutCluster(
                        ClusterRecord.ofDefaults(new ClusterKey(ORDERS, "C2"))));
        List<String> names =
                Diff.between(legacy.table(), jraft.table(), 10).stream()
                        .map(difference -> difference.record())
                        .distinct()
                        .toList();
        assertThat(names).hasSize(3);

        for (int healed = 1; healed <= names.size(); healed++) {
            String name = names.get(healed - 1);
            resync.run(new ResyncScope.Service(ORDERS, Optional.of(name)), false).join();
            assertThat(Diff.between(legacy.table(), jraft.table(), 10))
                    .as(name)
                    .hasSize(names.size() - healed);
        }
    }

    @Test
    void isRefusedWithTheReasonWhereNothingIsMirroredOrAFenceIsUp() {
        mirror.assign(Optional.of(new Assignment(2, 1, Stack.LEGACY, true)));
        assertThat(refusal(resync.run(ALL, false).join())).isEqualTo("switch-under-way");
        mirror.assign(Optional.empty());
        assertThat(refusal(resync.run(ALL, true).join())).isEqualTo("mirror-not-running");
    }

    @Test
    void aNameThatNobodyHasIsNoSuccess() {
        ServiceKey typo = ServiceKey.of("", "", "ordres");
        assertThat(
                        refusal(
                                resync.run(new ResyncScope.Service(typo, Optional.empty()), false)
                                        .join()))
                .isEqualTo("no-such-record");
    }

    @Test
    void removesNoMass() {
        for (int i = 0; i <= ReconcileLimits.DEFAULT.maxDeletes(); i++) {
            jraft.put(put("orders", 100 + i, "1"));
        }
        assertThat(refusal(resync.run(ALL, false).join())).isEqualTo("quarantine");
        assertThat(jraft.table().instanceCount()).isGreaterThan(1_000);
    }

    @Test
    void removesNothingThatIsHeldBack() {
        legacy.load(legacy.table().without(ORDERS));
        mirror.assign(Optional.of(new Assignment(1, 2, Stack.LEGACY)));
        await().until(() -> mirror.status().quarantined() > 0);

        assertThat(refusal(resync.run(ALL, false).join())).isEqualTo("quarantine");
        assertThat(jraft.table().entry(ORDERS)).isPresent();
    }

    @Test
    void aServiceThatGoesWeighsAsMuchAsItsRecords() {
        for (int i = 0; i < ReconcileLimits.DEFAULT.maxDeletes(); i++) {
            jraft.put(put("lost", i, "1"));
        }
        ResyncScope lost = new ResyncScope.Service(ServiceKey.parse("lost"), Optional.empty());

        assertThat(refusal(resync.run(lost, false).join())).isEqualTo("quarantine");
    }

    @Test
    void sayWhatStoodInTheWay() {
        jraft.gate((command, origin) -> new WriteResult.NotNow("no leader"));
        assertThat(done(resync.run(ALL, false).join()).problem()).contains("no leader");
    }

    private boolean equal() {
        return legacy.table().digest().equals(jraft.table().digest());
    }

    private static Resynced.Done done(Resynced end) {
        assertThat(end).isInstanceOf(Resynced.Done.class);
        return (Resynced.Done) end;
    }

    private static String refusal(Resynced end) {
        assertThat(end).isInstanceOf(Resynced.Refused.class);
        return ((Resynced.Refused) end).rule();
    }

    private static RegistryCommand put(String service, int port, String value) {
        InstanceKey key = new InstanceKey(ServiceKey.of("", "", service), "10.0.0.1", port, "");
        return new RegistryCommand.PutInstance(
                InstanceRecord.persistent(key, 1, true, Map.of("v", value)));
    }
}
