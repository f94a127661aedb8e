package dev.catamaran.server.mirror;

import static dev.catamaran.server.mirror.MirrorFixture.TO_JRAFT;
import static dev.catamaran.server.mirror.MirrorFixture.key;
import static dev.catamaran.server.mirror.MirrorFixture.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Clockwork;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the tail needs a barrier: turn by turn, against a copy of the target that may be behind. */
class TurnsTest {

    private static final RegistryCommand REMOVAL = new RegistryCommand.RemoveInstance(key("a", 2));

    private final MemoryStack source = new MemoryStack(Stack.LEGACY);
    private final MemoryStack target = new MemoryStack(Stack.JRAFT);
    private final DirtyServices dirty = new DirtyServices();
    private final Turns turns =
            new Turns(
                    Map.of(Stack.LEGACY, source, Stack.JRAFT, target),
                    MirrorSettings.eager(ReconcileLimits.DEFAULT, Duration.ofHours(1)),
                    Clockwork.MACHINE,
                    dirty,
                    new Quarantine(ReconcileLimits.DEFAULT, 0, false));
    private int barriers;

    @BeforeEach
    void passOnce() throws InterruptedException {
        source.onChange(key -> dirty.add(key, System.nanoTime()));
        turns.take(TO_JRAFT);
        target.onBarrier(() -> barriers++);
        copy(put("a", 1, ""));
    }

    @Test
    void oneBarrierAfterAPassServesAllSlicesWhoseCopiesAreSeen() throws InterruptedException {
        copy(put("a", 2, ""));
        copy(put("b", 1, ""));
        copy(REMOVAL);

        assertThat(barriers).isEqualTo(1);
        assertThat(target.table().digest()).isEqualTo(source.table().digest());
    }

    @Test
    void removesWhatWasCopiedAndIsNotSeenHereYet() throws InterruptedException {
        copy(put("a", 2, ""));
        fallBehind();

        copy(REMOVAL);

        target.barrier(Duration.ZERO).join();
        assertThat(target.table().digest()).isEqualTo(source.table().digest());
    }

    @Test
    void removesWhatWasCopiedAlthoughNobodyKnew() throws InterruptedException {
        target.gate((command, origin) -> new WriteResult.Unknown("no answer"));
        copy(put("a", 2, ""));
        target.gate((command, origin) -> new WriteResult.Done());
        fallBehind();
        turns.progress.pauseUntilNanos = System.nanoTime();

        copy(REMOVAL);

        target.barrier(Duration.ZERO).join();
        assertThat(target.table().digest()).isEqualTo(source.table().digest());
    }

    /** The target has committed the second instance; this member shows it after a barrier. */
    private void fallBehind() {
        target.put(REMOVAL);
        target.onBarrier(
                () -> {
                    target.put(put("a", 2, ""));
                    target.onBarrier(() -> {});
                });
    }

    private void copy(RegistryCommand command) throws InterruptedException {
        source.put(command);
        turns.take(TO_JRAFT);
    }
}
