package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.registry.v1.LegacyKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a leader knows of the copies of the real servers that follow it. A real server makes a
 * service's next list of its own copy and sends all of it (spec: legacy-raft 4.1): while that lacks
 * changes, what it sends would take them back.
 */
final class Copies {

    /** Keys whose versions are asked for at once; they come with their values. */
    private static final int MOST_COMPARED = 1_000;

    /**
     * Not before the server has caught up: from here on the time counts since when it is known that
     * it has not. An answer that is older tells nothing.
     */
    private static final long BEHIND = 1L << 62;

    /** A change that a server made before it had caught up may be under way for so long. */
    private static final long UNDER_WAY_MS = 3_000;

    /** Longest way of a client's call from a real server to this leader. */
    private static final long CROSSING_MS = 500;

    private Copies() {}

    /**
     * Real servers that must have a change before it is done: those that answer, and its sender.
     */
    static Set<String> awaited(StepContext context, LeaderState lead, Set<String> senders) {
        Set<String> copies =
                new HashSet<>(LeaderHandler.realFollowers(context, lead, lively(context)));
        if (senders.stream().noneMatch(copies::contains)) {
            copies.addAll(senders);
        }
        return copies;
    }

    /** Who has answered neither of the last two beats is not counted on. */
    static long lively(StepContext context) {
        return 2 * context.core().beatIntervalMs() + 1_000;
    }

    /** Notes who is there, whatever it said. */
    static void hear(StepContext context, LeaderState lead, Event event) {
        Optional<String> member = Optional.empty();
        if (event instanceof Event.BeatAnswered answered) {
            member = Optional.of(answered.member());
        } else if (event instanceof Event.BeatRefused refused) {
            member = Optional.of(refused.member());
        } else if (event instanceof Event.CommitAnswered answered) {
            member = Optional.of(answered.member());
        } else if (event instanceof Event.VoteAsked asked) {
            member = Optional.of(asked.candidate().ip());
        }
        member.ifPresent(heard -> lead.heardMs.put(heard, context.nowMs));
    }

    /** Why a change that one of these sent is not taken; empty if it may be. */
    static Optional<String> refusal(
            StepContext context, LeaderState lead, Set<String> senders, String key) {
        Set<String> there =
                senders.stream()
                        .filter(sender -> isThere(context, lead, sender))
                        .collect(Collectors.toUnmodifiableSet());
        return (there.isEmpty() ? senders : there)
                .stream()
                        .filter(sender -> LeaderHandler.mayBeReal(context, sender))
                        .filter(sender -> !isCurrent(context, lead, sender, key))
                        .findFirst()
                        .map(Copies::wouldTakeBack);
    }

    /**
     * Why a list is not taken that was made before a change which is still under way reached it.
     */
    static Optional<String> crossing(
            StepContext context, LeaderState lead, Set<String> senders, String key) {
        return lead.ops.values().stream()
                .filter(op -> op.key().equals(key))
                .flatMap(op -> senders.stream().filter(sender -> !op.acks().contains(sender)))
                .filter(
                        sender ->
                                LeaderHandler.mayBeReal(context, sender)
                                        && isThere(context, lead, sender))
                .findFirst()
                .map(Copies::wouldTakeBack);
    }

    private static String wouldTakeBack(String sender) {
        return sender
                + " does not have the last change of it yet, and would take it back; try again in"
                + " some seconds";
    }

    /** A server that knows this leader was heard of late, or hears its first beat just now. */
    private static boolean isThere(StepContext context, LeaderState lead, String member) {
        long heardMs = lead.heardMs.getOrDefault(member, Long.MIN_VALUE / 2);
        return context.nowMs - heardMs < lively(context) || lead.mayBeat(member);
    }

    private static boolean isCurrent(
            StepContext context, LeaderState lead, String member, String key) {
        return lead.gathered.contains(member) && untilMs(lead, member, key) <= context.nowMs;
    }

    private static long untilMs(LeaderState lead, String member, String key) {
        return lead.behind.getOrDefault(member, KeyMap.empty()).get(key).orElse(Long.MIN_VALUE);
    }

    /** These keys have a new version here that no real server has yet. */
    static void changed(StepContext context, LeaderState lead, Collection<String> keys) {
        for (String member : context.others()) {
            if (LeaderHandler.mayBeReal(context, member)) {
                keys.forEach(key -> set(lead, member, key, BEHIND + context.nowMs));
            }
        }
    }

    /** A change goes to others; earlier ones of its key may still be under way. */
    static void sent(StepContext context, LeaderState lead, String key) {
        lead.unanswered.replaceAll(
                (number, one) ->
                        one.key().equals(key)
                                ? new LeaderState.Sent(key, one.waiting(), true)
                                : one);
        lead.unanswered.put(
                lead.numbers, new LeaderState.Sent(key, Set.copyOf(context.others()), false));
    }

    /**
     * A member has answered a change. A real server takes one that comes late over a newer one
     * (spec: legacy-raft 9.1 D5), and then has an older list than it had.
     */
    static void answered(
            StepContext context, LeaderState lead, String member, long number, boolean taken) {
        LeaderState.Sent sent = lead.unanswered.get(number);
        if (sent == null) {
            return;
        }
        Set<String> waiting = new HashSet<>(sent.waiting());
        waiting.remove(member);
        if (waiting.isEmpty()) {
            lead.unanswered.remove(number);
        } else {
            lead.unanswered.put(
                    number, new LeaderState.Sent(sent.key(), waiting, sent.overtaken()));
        }
        if (taken && sent.overtaken() && LeaderHandler.mayBeReal(context, member)) {
            set(lead, member, sent.key(), BEHIND + context.nowMs);
        }
    }

    /** A change is over: some have it, some may not. */
    static void settle(StepContext context, LeaderState lead, LeaderState.Op op) {
        for (String member : context.others()) {
            boolean has = op.acks().contains(member) && !op.copies().contains(member);
            if (has
                    && LeaderHandler.mayBeReal(context, member)
                    && !op.wish().senders().contains(member)) {
                // a list that it made a moment before may still be under way
                keys(op.change())
                        .forEach(key -> set(lead, member, key, context.nowMs + CROSSING_MS));
            } else if (has) {
                keys(op.change())
                        .forEach(key -> catchUp(context, lead, member, key, context.nowMs + 1));
            } else if (LeaderHandler.mayBeReal(context, member)) {
                keys(op.change()).forEach(key -> set(lead, member, key, BEHIND + context.nowMs));
            }
        }
    }

    /** What a change is about: a service's instances go with it. */
    private static List<String> keys(Change change) {
        List<String> keys = new ArrayList<>(List.of(change.key()));
        if (change instanceof Change.Delete) {
            LegacyKey.instancesBeside(change.key()).ifPresent(keys::add);
        }
        return keys;
    }

    private static void set(LeaderState lead, String member, String key, long untilMs) {
        KeyMap<Long> keys = lead.behind.getOrDefault(member, KeyMap.empty());
        lead.behind.put(member, keys.with(key, untilMs));
    }

    /** A member had the last change of a key when it was asked for it, or sent an answer. */
    private static void catchUp(
            StepContext context, LeaderState lead, String member, String key, long askedMs) {
        long untilMs = untilMs(lead, member, key);
        if (untilMs >= BEHIND && askedMs > untilMs - BEHIND) {
            set(lead, member, key, context.nowMs + UNDER_WAY_MS);
        }
    }

    /** A member said what it holds of these keys. */
    static void compare(
            StepContext context, LeaderState lead, StepContext.Asked answered, List<Datum> datums) {
        String member = answered.member();
        List<String> asked = answered.keys();
        long askedMs = answered.sinceMs();
        Map<String, Long> theirs = new HashMap<>();
        datums.forEach(datum -> theirs.put(datum.key(), datum.timestamp()));
        boolean first = !lead.gathered.contains(member);
        for (String key : asked) {
            long own = context.held.datums().get(key).map(Datum::timestamp).orElse(0L);
            if (own == theirs.getOrDefault(key, 0L)) {
                catchUp(context, lead, member, key, askedMs);
            } else if (first) {
                // later answers may be older than what the member has taken since
                set(lead, member, key, BEHIND + context.nowMs);
            }
        }
    }

    /** Looks whether those that were behind have fetched what they lacked. */
    static void lookAgain(StepContext context, LeaderState lead) {
        for (String member : LeaderHandler.realFollowers(context, lead, lively(context))) {
            List<String> keys = new ArrayList<>();
            KeyMap<Long> all = lead.behind.getOrDefault(member, KeyMap.empty());
            all.forEach(
                    (key, untilMs) -> {
                        if (untilMs >= BEHIND && keys.size() < MOST_COMPARED) {
                            keys.add(key);
                        } else if (untilMs <= context.nowMs) {
                            lead.behind.computeIfPresent(member, (any, rest) -> rest.without(key));
                        }
                    });
            if (!keys.isEmpty()
                    && lead.gathered.contains(member)
                    && !lead.awaited.containsKey(member)) {
                lead.awaited.put(
                        member,
                        Fetches.inBatches(context, member, keys, StepContext.Purpose.GATHER));
            }
        }
    }
}
