package dev.catamaran.server.sim;

import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** What a running member has of the log of a {@link SimRaft}, which alone changes it. */
final class SimCopy<E> {

    final SimProcess process;
    final BiConsumer<Long, E> onApplied;
    LongConsumer onElected = term -> {};
    long applied;
    boolean slow;
    boolean deaf;
    Optional<String> follows = Optional.empty();
    SimRaft.@Nullable Office<E> leads;

    SimCopy(SimProcess process, BiConsumer<Long, E> onApplied) {
        this.process = process;
        this.onApplied = onApplied;
    }
}
