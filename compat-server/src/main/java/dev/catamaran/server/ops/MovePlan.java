package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.registry.convert.Loss;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a move would do step by step, and for how long writes would wait. Pure.
 *
 * @param steps in their order, for people
 * @param expected how long no stack would take writes
 * @param atMost after which time the switch would be given up
 * @param because where {@code expected} comes from
 */
record MovePlan(List<String> steps, Duration expected, Duration atMost, String because) {

    /**
     * Trips to a majority while writes wait: the fence is committed and heard of, both stacks are
     * sealed, the copy is looked at before and after the last records, the end is committed and
     * heard of.
     */
    private static final int TRIPS = 7;

    /** What one changed service takes to be carried over, with room to spare. */
    private static final Duration ONE_SERVICE = Duration.ofMillis(1);

    MovePlan {
        steps = List.copyOf(steps);
        requireNonNull(expected, "expected is null");
        requireNonNull(atMost, "atMost is null");
        requireNonNull(because, "because is null");
    }

    /**
     * What is known when a move is asked about.
     *
     * @param state where the cluster is
     * @param records records of the primary
     * @param heldBack why the first pass of a mirror would hold removals back; empty if it would
     *     not
     * @param lagging changed services that are not mirrored yet
     * @param trip how long a majority of the slower stack took to answer just now; empty if it did
     *     not
     * @param lastFence how long the last fence was up here
     * @param limits how long a fence may be up, and a client's write waits
     */
    record Facts(
            UpgradeState state,
            int records,
            Optional<String> heldBack,
            long lagging,
            Optional<Duration> trip,
            Optional<Duration> lastFence,
            Limits limits) {}

    /**
     * Configured limits.
     *
     * @param fence longest time a fence stays up
     * @param hold longest time a client's write waits
     */
    record Limits(Duration fence, Duration hold) {
        Limits {
            requireNonNull(fence, "fence is null");
            requireNonNull(hold, "hold is null");
        }
    }

    static MovePlan of(Phase to, Facts facts) {
        Phase from = facts.state().phase();
        long epoch = facts.state().epoch();
        if (from == Phase.LEGACY) {
            return without(start(facts));
        }
        if (to == Phase.LEGACY) {
            return without(
                    List.of(
                            "at epoch %d the mirror stops; the JRaft stack keeps what it has and is not asked"
                                    .formatted(epoch + 1)));
        }
        return new MovePlan(
                List.of(
                        "at epoch %d a fence goes up: no stack takes writes; those of clients wait"
                                        .formatted(epoch + 1)
                                + " up to "
                                + facts.limits().hold().toMillis()
                                + " ms and go on by themselves",
                        "both stacks are sealed, and the "
                                + facts.lagging()
                                + " changed services that are not mirrored yet are copied",
                        "the digests of "
                                + facts.records()
                                + " records are compared; if they differ the cluster is back in "
                                + from
                                + " at epoch "
                                + (epoch + 2),
                        "at epoch " + (epoch + 2) + " " + after(to)),
                expected(facts),
                facts.limits().fence(),
                because(facts));
    }

    private static List<String> start(Facts facts) {
        String copy =
                "at epoch %d the mirror starts and copies %d records into the JRaft stack"
                        .formatted(facts.state().epoch() + 1, facts.records());
        String quarantine =
                "what only the JRaft stack has goes into quarantine (%s); no switch is made until"
                        + " its removal is confirmed (mirror/confirm-deletes)";
        return facts.heldBack()
                .map(because -> List.of(copy, quarantine.formatted(because)))
                .orElse(List.of(copy));
    }

    private static String after(Phase to) {
        return switch (to) {
            case JRAFT ->
                    "the JRaft stack takes the writes, and is mirrored back into the store of 1.x";
            case MIRRORING -> "the store of 1.x takes the writes, and is mirrored into JRaft";
            case FINALIZED ->
                    "the store of 1.x ends: its files are archived on each member, and there is no"
                            + " way back";
            case LEGACY, FENCED -> "nothing else changes";
        };
    }

    private static MovePlan without(List<String> steps) {
        return new MovePlan(steps, Duration.ZERO, Duration.ZERO, "writes do not wait");
    }

    private static Duration expected(Facts facts) {
        Duration trips =
                facts.lastFence()
                        .orElseGet(
                                () ->
                                        facts.trip()
                                                .map(one -> one.multipliedBy(TRIPS))
                                                .orElse(facts.limits().fence()));
        Duration all = trips.plus(ONE_SERVICE.multipliedBy(facts.lagging()));
        return all.compareTo(facts.limits().fence()) > 0 ? facts.limits().fence() : all;
    }

    private static String because(Facts facts) {
        if (facts.lastFence().isPresent()) {
            return "the last fence was up for " + facts.lastFence().get().toMillis() + " ms";
        }
        return facts.trip()
                .map(one -> "a majority answered within " + one.toMillis() + " ms just now")
                .orElse("a stack did not answer just now");
    }

    /** Losses that are named; more are only counted. */
    static List<Loss> named(List<Loss> losses) {
        return losses.subList(0, Math.min(losses.size(), 100));
    }
}
