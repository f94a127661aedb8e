package dev.catamaran.server.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Clockwork;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What the mirror removes, and what it holds back. */
class MirrorDeletesTest extends MirrorFixture {

    @Test
    void removesNothingFromATargetWhoseSourceIsNotComplete() {
        jraft.put(put("only-here", 1, "1"));
        legacy.reachable(false);
        mirror.assign(Optional.of(TO_JRAFT));
        await().during(Duration.ofMillis(300))
                .atMost(Duration.ofSeconds(5))
                .until(() -> jraft.table().serviceCount() == 1);

        legacy.reachable(true);
        await().until(() -> mirror.status().quarantined() == 2);
        assertThat(jraft.table().serviceCount()).isEqualTo(1);
        mirror.confirmDeletes(mirror.status().quarantined());
        awaitEqual();
    }

    @Test
    void removesNothingWhileTheSourceCannotBeReadWhole() {
        jraft.put(put("unreadable-there", 1, "1"));
        for (int i = 0; i < 5; i++) {
            legacy.put(put("svc-" + i, 1, "1"));
        }
        legacy.complete(false);
        mirror.assign(Optional.of(TO_JRAFT));
        await().until(() -> jraft.table().serviceCount() == 6);

        assertThat(mirror.status().sourceComplete()).isFalse();
        Drained drained = mirror.drain(1, StackPosition.NONE, Duration.ofSeconds(1)).join();
        assertThat(drained.equal()).isFalse();
        assertThat(drained.problem()).contains("cannot be read");

        // long before the next full pass is due
        legacy.complete(true);
        awaitEqual();
    }

    @Test
    void foretellsWhatItWouldHoldBackAndTouchesNothing() {
        for (int i = 0; i < 10; i++) {
            jraft.put(put("svc-" + i, 1, "1"));
            legacy.put(put("svc-" + i, 1, "1"));
        }
        jraft.put(put("left-over", 1, "1"));
        assertThat(mirror.wouldHoldBack(Stack.LEGACY, Stack.JRAFT)).isEmpty();

        for (int port = 2; port < 10; port++) {
            jraft.put(put("left-over", port, "1"));
        }
        String foretold = mirror.wouldHoldBack(Stack.LEGACY, Stack.JRAFT).orElseThrow();
        assertThat(foretold).contains("10 of 30 records");
        assertThat(mirror.heldBack()).isEmpty();

        mirror.assign(Optional.of(TO_JRAFT));
        await().until(() -> mirror.status().quarantined() == 10);
    }

    @Test
    void holdsBackAMassDeleteUntilAPersonConfirms() {
        for (int i = 0; i < 200; i++) {
            jraft.put(put("svc-" + i, 1, "1"));
        }
        legacy.put(put("svc-0", 1, "1"));
        mirror.assign(Optional.of(TO_JRAFT));

        await().until(() -> mirror.status().quarantined() > 0);
        assertThat(jraft.table().serviceCount()).isEqualTo(200);
        Drained drained = mirror.drain(1, StackPosition.NONE, Duration.ofSeconds(2)).join();
        assertThat(drained.equal()).isFalse();
        assertThat(drained.problem()).isNotEmpty();

        mirror.confirmDeletes(mirror.status().quarantined());
        awaitEqual();
        await().until(() -> mirror.status().quarantined() == 0);
    }

    /** All of it goes, but somebody removed it: nothing is missing without a reason. */
    @Test
    void whatWasRemovedBeforeAFullPassIsNoMassDelete() {
        Map<Stack, RegistryStack> both = Map.of(Stack.LEGACY, legacy, Stack.JRAFT, jraft);
        try (Mirror always =
                new Mirror(
                        both,
                        MirrorSettings.eager(ReconcileLimits.DEFAULT, Duration.ZERO),
                        Clockwork.MACHINE)) {
            for (int i = 0; i < 5; i++) {
                legacy.put(put("svc-" + i, 1, "1"));
            }
            always.start();
            always.assign(Optional.of(TO_JRAFT));
            awaitEqual();

            jraft.reachable(false);
            for (int i = 0; i < 5; i++) {
                legacy.put(new RegistryCommand.RemoveService(ServiceKey.of("", "", "svc-" + i)));
            }
            jraft.reachable(true);
            awaitEqual();
        }
    }

    @Test
    void whatIsRemovedDuringAFullPassIsNoMassDelete() {
        for (int port = 1; port <= 3; port++) {
            legacy.put(put("a", port, "1"));
            jraft.put(put("a", port, "1"));
        }
        AtomicInteger port = new AtomicInteger();
        jraft.onBarrier(
                () -> {
                    if (port.get() < 3) {
                        legacy.put(
                                new RegistryCommand.RemoveInstance(
                                        key("a", port.incrementAndGet())));
                    }
                });

        mirror.assign(Optional.of(TO_JRAFT));

        await().until(() -> jraft.table().instanceCount() == 0);
    }

    @Test
    void whatASnapshotLacksIsWeighedThoughItIsAnnounced() {
        legacy.put(put("a", 1, "1"));
        mirror.assign(Optional.of(TO_JRAFT));
        await().until(() -> mirror.status().sourceComplete());

        legacy.load(RegistryTable.EMPTY);

        await().until(() -> mirror.status().quarantined() == 2);
        assertThat(jraft.table().instanceCount()).isEqualTo(1);

        // long before the next full pass is due
        legacy.put(put("a", 1, "1"));
        await().until(() -> mirror.status().quarantined() == 0);
    }

    @Test
    void aDrainCopiesWhatWasRemovedBeforeItWeighsWhatIsMissing() {
        AtomicBoolean open = new AtomicBoolean(true);
        jraft.gate(
                (command, origin) ->
                        open.get() ? new WriteResult.Done() : new WriteResult.NotNow("closed"));
        for (int i = 0; i < 5; i++) {
            legacy.put(put("svc-" + i, 1, "1"));
        }
        mirror.assign(Optional.of(TO_JRAFT));
        awaitEqual();
        open.set(false);
        for (int i = 0; i < 5; i++) {
            legacy.put(new RegistryCommand.RemoveService(ServiceKey.of("", "", "svc-" + i)));
        }
        mirror.assign(Optional.of(new Assignment(2, 1, Stack.LEGACY, true)));
        open.set(true);

        Drained drained = mirror.drain(2, StackPosition.NONE, Duration.ofSeconds(10)).join();
        assertThat(drained.equal()).as(drained.problem()).isTrue();
        assertThat(jraft.table().serviceCount()).isZero();
    }
}
