package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Beat;
import dev.catamaran.legacyraft.core.Datum;
import java.util.List;
import java.util.Optional;

/**
 * Reads a real leader's values, a slice after each beat. Beats show timestamps alone, and real
 * leaders give the same one to different values: to a service that is made again, and to a change
 * that follows one which they have missed (spec: legacy-raft 9.1 D2, D4).
 */
final class AntiEntropy {

    /** What is missing is fetched first. */
    private static final int FIRST_BEAT = 3;

    /**
     * Keys in a slice of the first round: most differences are older than the leader's first beat.
     */
    private static final int FIRST_SLICE = 1_000;

    private static final int LATER_SLICE = 100;

    /** Few keys may have long values: they are not read at every beat. */
    private static final int MIN_LATER_SLICES = 8;

    private AntiEntropy() {}

    /** Asks a real leader for the slice whose turn it is. */
    static void onBeat(StepContext context, Beat beat) {
        if (context.heldBack != null || context.asking(StepContext.Purpose.VERIFY)) {
            return;
        }
        long turn = ++context.verifiedBeats - FIRST_BEAT;
        if (turn < 0) {
            return;
        }
        int first = slices(beat, FIRST_SLICE);
        int slices = turn < first ? first : Math.max(MIN_LATER_SLICES, slices(beat, LATER_SLICE));
        List<String> keys =
                beat.items().stream()
                        .filter(item -> Math.floorMod(item.key().hashCode() - turn, slices) == 0)
                        .filter(item -> held(context, item.key(), item.timestamp()).isPresent())
                        .map(Beat.Item::key)
                        .toList();
        Fetches.inBatches(context, beat.peer().ip(), keys, StepContext.Purpose.VERIFY);
    }

    /** A power of two, so that a key stays in its slice while others come and go. */
    private static int slices(Beat beat, int size) {
        return Math.max(1, 2 * Integer.highestOneBit(beat.items().size() / size));
    }

    /** Where the leader has another value, the majority says which one counts. */
    static void answered(StepContext context, List<Datum> datums) {
        List<String> differing =
                datums.stream()
                        .filter(
                                theirs ->
                                        held(context, theirs.key(), theirs.timestamp())
                                                .filter(own -> Contents.differ(own, theirs))
                                                .isPresent())
                        .map(Datum::key)
                        .toList();
        Outvoted.doubt(context, differing);
    }

    private static Optional<Datum> held(StepContext context, String key, long timestamp) {
        return context.held.datums().get(key).filter(own -> own.timestamp() == timestamp);
    }
}
