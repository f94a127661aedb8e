package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Beat;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.registry.v1.LegacyKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What this member holds under a higher count than its real leader. Two things look like that in a
 * beat: a leader that was elected with old data, and a service that was removed and made again
 * while this member was not there, whose changes count from 1 (spec: legacy-raft 9.1 D2, D4). The
 * others tell them apart: what was acknowledged is held by a majority. What a majority has in an
 * older version, or not at all, never was or is over, and the leader is right. The same goes for
 * another value under the same count, which {@link AntiEntropy} finds.
 */
final class Outvoted {

    /** A beat may be older than a change; so many in a row are not. */
    private static final int BEATS = 3;

    /** Two beats: others may still get what they lack, and an answer may not have come. */
    private static final long ASK_AGAIN_MS = 10_000;

    /** Keys asked about at once. */
    private static final int MOST = Fetches.BATCH * 20;

    /**
     * One such key.
     *
     * @param beats in how many beats in a row it was so
     * @param dueMs when the others are asked
     * @param without members that do not have what this one has
     */
    record Doubt(int beats, long dueMs, Set<String> without) {

        private static final Doubt NONE = new Doubt(0, 0, Set.of());

        Doubt {
            without = Set.copyOf(without);
        }

        private Doubt heardAgain() {
            return new Doubt(beats + 1, dueMs, without);
        }

        private boolean isDue(long nowMs) {
            return beats >= BEATS && nowMs >= dueMs;
        }

        private Doubt asked(long nowMs) {
            return new Doubt(beats, nowMs + ASK_AGAIN_MS, Set.of());
        }

        private Doubt with(String member) {
            Set<String> all = new HashSet<>(without);
            all.add(member);
            return new Doubt(beats, dueMs, all);
        }
    }

    private Outvoted() {}

    /** Whether a real leader lacks this member's version of a key, for all that is known. */
    static boolean isDoubtful(StepContext context, Beat.Item item, long own) {
        return own > item.timestamp()
                || (own == item.timestamp()
                        && context.doubts
                                .get(item.key())
                                .filter(doubt -> doubt.beats() >= BEATS)
                                .isPresent());
    }

    /** The leader has other values of these keys; the others are asked after its next beat. */
    static void doubt(StepContext context, List<String> keys) {
        for (String key : keys) {
            if (context.doubts.get(key).isEmpty()) {
                context.doubts = context.doubts.with(key, new Doubt(BEATS, 0, Set.of()));
            }
        }
    }

    /** A real leader's beat leaves these keys in doubt. */
    static void consider(StepContext context, List<String> doubtful) {
        KeyMap<Doubt> doubts = KeyMap.empty();
        if (context.heldBack != null) {
            // it has lost records, so its word does not count
            context.doubts = doubts;
            return;
        }
        List<String> due = new ArrayList<>();
        for (String key : doubtful) {
            Doubt doubt = context.doubts.get(key).orElse(Doubt.NONE).heardAgain();
            if (doubt.isDue(context.nowMs) && due.size() < MOST) {
                due.add(key);
                doubt = doubt.asked(context.nowMs);
            }
            doubts = doubts.with(key, doubt);
        }
        context.doubts = doubts;
        if (!due.isEmpty()) {
            for (String member : context.others()) {
                Fetches.inBatches(context, member, due, StepContext.Purpose.COMPARE);
            }
        }
    }

    /** Somebody said what it has of such keys. */
    static void answered(StepContext context, StepContext.Asked asked, List<Datum> theirs) {
        Set<String> over = new HashSet<>();
        for (String key : asked.keys()) {
            Optional<Doubt> doubt = context.doubts.get(key);
            Optional<Datum> own = context.held.datums().get(key);
            if (doubt.isEmpty() || own.isEmpty() || context.touchedSince(key, asked.sinceMs())) {
                continue;
            }
            boolean has = theirs.stream().anyMatch(one -> covers(one, own.get()));
            if (has && context.leader.equals(Optional.of(asked.member()))) {
                context.doubts = context.doubts.without(key);
            } else if (!has) {
                Doubt now = doubt.get().with(asked.member());
                context.doubts = context.doubts.with(key, now);
                if (now.without().size() >= context.majority()) {
                    context.doubts = context.doubts.without(key);
                    over.add(key);
                }
            }
        }
        if (!over.isEmpty() && context.leader.isPresent()) {
            context.note("outvoted keys=" + over.size());
            Fetches.inBatches(
                    context, context.leader.get(), withServices(over), StepContext.Purpose.RENEW);
        }
    }

    private static boolean covers(Datum theirs, Datum own) {
        return theirs.key().equals(own.key())
                && (theirs.timestamp() > own.timestamp()
                        || (theirs.timestamp() == own.timestamp()
                                && !Contents.differ(own, theirs)));
    }

    /** A service made again has the same count as the one before it, and other settings. */
    private static List<String> withServices(Set<String> keys) {
        Set<String> all = new HashSet<>(keys);
        for (String key : keys) {
            LegacyKey.parse(key)
                    .value()
                    .flatMap(LegacyKey::service)
                    .ifPresent(service -> all.add(new LegacyKey.Service(service).text()));
        }
        return all.stream().sorted().toList();
    }

    /** The leader's version counts, whatever its number. */
    static void renewed(StepContext context, StepContext.Asked asked, List<Datum> datums) {
        for (Datum datum : datums) {
            if (!context.touchedSince(datum.key(), asked.sinceMs())) {
                FollowerHandler.take(context, datum, context.leaderTerm);
            }
        }
    }
}
