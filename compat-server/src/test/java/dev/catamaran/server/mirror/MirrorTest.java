package dev.catamaran.server.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Clockwork;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MirrorTest extends MirrorFixture {

    @Test
    void copiesWhatIsThereAndWhatComes() {
        legacy.put(put("a", 1, "1"));
        mirror.assign(Optional.of(TO_JRAFT));
        awaitEqual();

        legacy.put(put("b", 1, "1"));
        legacy.put(put("a", 1, "2"));
        legacy.put(new RegistryCommand.RemoveInstance(key("b", 1)));
        awaitEqual();

        assertThat(jraft.origins())
                .isNotEmpty()
                .containsOnly(new WriteOrigin(WriteOrigin.Kind.MIRROR, 1, 1));
        await().until(() -> mirror.status().lagServices() == 0);
    }

    @Test
    void whileWritesGoOnNoDifferenceIsWithoutLag() {
        mirror.assign(Optional.of(TO_JRAFT));
        await().until(() -> mirror.status().sourceComplete());

        for (int write = 0; write < 2_000; write++) {
            legacy.put(put("a", write % 50, Integer.toString(write)));
            MirrorStatus status = mirror.status();
            assertThat(status.lagServices() > 0 || balanced(status)).as("write " + write).isTrue();
        }
        awaitEqual();
    }

    @Test
    void aDifferenceThatStandsIsNoLag() {
        mirror.assign(Optional.of(TO_JRAFT));
        await().until(() -> mirror.status().sourceComplete());
        // of a change of the target the mirror is not told
        jraft.put(put("only-here", 1, "1"));

        await().until(() -> !balanced(mirror.status()) && mirror.status().lagServices() == 0);
    }

    private static boolean balanced(MirrorStatus status) {
        return status.legacyDigest().equals(status.jraftDigest());
    }

    @Test
    void aTargetThatHasLoadedASnapshotIsComparedAtOnce() {
        legacy.put(put("a", 1, "1"));
        mirror.assign(Optional.of(TO_JRAFT));
        await().until(() -> mirror.status().sourceComplete());

        jraft.load(RegistryTable.EMPTY);

        awaitEqual();
    }

    @Test
    void theLagIsToldInRecordsAndInServices() {
        mirror.assign(Optional.of(TO_JRAFT));
        await().until(() -> mirror.status().sourceComplete());
        jraft.reachable(false);

        legacy.put(put("a", 1, "1"));
        legacy.put(put("a", 2, "1"));

        await().until(() -> mirror.status().lagServices() == 1 && mirror.lagRecords() == 3);
        jraft.reachable(true);
        await().until(() -> mirror.lagRecords() == 0);
    }

    @Test
    void copiesInPartsWhatIsMoreThanOnePlanHolds() {
        ReconcileLimits small = ReconcileLimits.DEFAULT.withMaxCommands(3);
        Map<Stack, MemoryStack> both = Map.of(Stack.LEGACY, legacy, Stack.JRAFT, jraft);
        try (Mirror slow =
                new Mirror(
                        Map.copyOf(both),
                        MirrorSettings.eager(small, Duration.ofHours(1)),
                        Clockwork.MACHINE)) {
            for (int i = 0; i < 20; i++) {
                legacy.put(put("svc-" + i, 1, "1"));
            }
            slow.start();
            slow.assign(Optional.of(TO_JRAFT));
            awaitEqual();
            await().until(() -> slow.status().lagServices() == 0);

            for (int i = 20; i < 40; i++) {
                legacy.put(put("svc-" + i, 1, "1"));
            }
            assertThat(slow.drain(1, StackPosition.NONE, Duration.ofSeconds(20)).join().equal())
                    .isTrue();
        }
    }

    @Test
    void drainsToEqualDigestsAndSaysSo() {
        legacy.put(put("a", 1, "1"));
        mirror.assign(Optional.of(TO_JRAFT));

        Drained drained = mirror.drain(1, StackPosition.NONE, Duration.ofSeconds(5)).join();

        assertThat(drained.equal()).isTrue();
        assertThat(drained.digest()).isEqualTo(legacy.table().digest().hex());
        assertThat(drained.target().groups()).containsKey("jraft");
    }

    @Test
    void carriesTheSwitchesAlthoughNoDigestHasThem() {
        SwitchRecord set = SwitchRecord.DEFAULTS.with(SwitchField.CHECK_TIMES, "7");
        jraft.put(new RegistryCommand.PutSwitches(SwitchRecord.DEFAULTS));
        legacy.put(new RegistryCommand.PutSwitches(set));
        mirror.assign(Optional.of(new Assignment(1, 1, Stack.LEGACY, true)));
        assertThat(mirror.drain(1, StackPosition.NONE, Duration.ofSeconds(5)).join().equal())
                .isTrue();
        assertThat(jraft.switches()).contains(set);

        SwitchRecord back = set.with(SwitchField.HEALTH_CHECK_ENABLED, "false");
        jraft.put(new RegistryCommand.PutSwitches(back));
        mirror.assign(Optional.of(new Assignment(2, 1, Stack.JRAFT)));
        await().until(() -> legacy.switches().equals(Optional.of(back)));
    }

    /** An ordinary turn may have read the source before it was sealed (docs/testing.md). */
    @Test
    void behindAFenceOnlyADrainCopies() {
        legacy.put(put("a", 1, "1"));
        mirror.assign(Optional.of(new Assignment(1, 1, Stack.LEGACY, true)));
        await().until(() -> mirror.status().running());
        assertThat(jraft.origins()).isEmpty();

        assertThat(mirror.drain(1, StackPosition.NONE, Duration.ofSeconds(5)).join().equal())
                .isTrue();
        assertThat(jraft.origins()).isNotEmpty();
    }

    @Test
    void doesNotDrainUnderAnotherEpoch() {
        mirror.assign(Optional.of(TO_JRAFT));

        Drained drained = mirror.drain(2, StackPosition.NONE, Duration.ofSeconds(1)).join();

        assertThat(drained.equal()).isFalse();
        assertThat(drained.problem()).contains("epoch 2");
    }

    @Test
    void triesAgainWhatTheTargetRefused() {
        AtomicInteger asked = new AtomicInteger();
        jraft.gate(
                (command, origin) ->
                        asked.incrementAndGet() % 3 == 0
                                ? new WriteResult.Done()
                                : new WriteResult.NotNow("no leader"));
        for (int i = 0; i < 5; i++) {
            legacy.put(put("svc-" + i, 1, "1"));
        }
        mirror.assign(Optional.of(TO_JRAFT));

        awaitEqual();
        assertThat(mirror.status().failed()).isPositive();
    }

    @Test
    void aServiceThatIsMoreThanMayBeUnderWayIsCopiedWhole() {
        for (int i = 0; i < 3 * Pace.FIRST; i++) {
            legacy.put(put("large", i + 1, "1"));
            legacy.put(put("small-" + i % 500, i + 1, "1"));
        }
        mirror.assign(Optional.of(TO_JRAFT));
        awaitEqual();
        assertThat(mirror.status().failed()).isZero();
    }

    @Test
    void anInstanceWhosePortIsNoneIsNamedAndHoldsNothingBack() {
        legacy.put(put("a", 1, "1"));
        legacy.put(put("a", 70_000, "1"));
        legacy.put(put("b", 1, "1"));
        jraft.gate(
                (command, origin) ->
                        command instanceof RegistryCommand.PutInstance put
                                        && put.record().key().port() == 70_000
                                ? new WriteResult.Rejected("no port")
                                : new WriteResult.Done());
        mirror.assign(Optional.of(TO_JRAFT));

        await().until(() -> !mirror.status().findings().isEmpty());
        assertThat(mirror.status().findings())
                .filteredOn(Loss::blocking)
                .extracting(Loss::rule, Loss::key)
                .containsExactly(tuple("illegal-port", key("a", 70_000).toString()));
        assertThat(mirror.status().failed()).isZero();
        assertThat(jraft.table().instanceCount()).isEqualTo(2);
        assertThat(legacy.table().instanceCount()).isEqualTo(3);
        Drained drained = mirror.drain(1, StackPosition.NONE, Duration.ofSeconds(1)).join();
        assertThat(drained.equal()).isFalse();
        assertThat(drained.problem()).contains("port");
    }

    @Test
    void aRecordThatTheTargetRefusesIsNamedAndHoldsNothingBack() {
        legacy.put(put("a", 1, "1"));
        legacy.put(put("b", 1, "1"));
        jraft.gate(
                (command, origin) ->
                        command instanceof RegistryCommand.PutInstance
                                        && command.service().name().equals("a")
                                ? new WriteResult.Rejected("too long")
                                : new WriteResult.Done());
        mirror.assign(Optional.of(TO_JRAFT));

        await().until(() -> !mirror.status().findings().isEmpty());
        assertThat(mirror.status().findings())
                .filteredOn(Loss::blocking)
                .singleElement()
                .asString()
                .contains("record-refused", "@@a:", "too long");
        assertThat(jraft.table().instanceCount()).isOne();
        assertThat(mirror.drain(1, StackPosition.NONE, Duration.ofMillis(200)).join().equal())
                .isFalse();
    }

    @Test
    void goesOnAfterAStackHasThrownAgainAndAgain() {
        AtomicInteger reads = new AtomicInteger();
        InvocationHandler throwsAtFirst =
                (proxy, method, arguments) -> {
                    if (method.getName().matches("complete|copy") && reads.incrementAndGet() <= 4) {
                        throw new IllegalStateException("broken");
                    }
                    return method.invoke(legacy, arguments);
                };
        Class<?>[] port = {RegistryStack.class};
        RegistryStack source =
                (RegistryStack)
                        Proxy.newProxyInstance(port[0].getClassLoader(), port, throwsAtFirst);
        try (Mirror tried =
                new Mirror(
                        Map.of(Stack.LEGACY, source, Stack.JRAFT, jraft),
                        MirrorSettings.eager(ReconcileLimits.DEFAULT, Duration.ofHours(1)),
                        Clockwork.MACHINE)) {
            legacy.put(put("a", 1, "1"));
            tried.start();
            tried.assign(Optional.of(TO_JRAFT));

            awaitEqual();
        }
    }

    @Test
    void copiesBackAfterTheSwitch() {
        jraft.put(put("a", 1, "1"));
        mirror.assign(Optional.of(new Assignment(3, 1, Stack.JRAFT)));
        awaitEqual();
        assertThat(legacy.table().serviceCount()).isEqualTo(1);

        mirror.assign(Optional.empty());
        await().until(() -> !mirror.status().running());
    }
}
