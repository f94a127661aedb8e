package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.registry.v1.LegacyKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reading datums from others, in batches (spec: legacy-raft 4.5). */
final class Fetches {

    /** Keys asked for at once, as in 1.x: they travel in a URL. */
    static final int BATCH = 50;

    /**
     * Longest list of keys in a URL: real servers refuse requests with more than 8 KB before it.
     */
    private static final int MAX_URL = 6_000;

    /** What is no letter or digit is escaped twice in it. */
    private static final int ESCAPED = 5;

    /** Batches asked for after one beat; the next beat asks for the rest. */
    private static final int MAX_BATCHES = 20;

    /** After this a fetch that was never answered is forgotten. */
    private static final long FORGET_MS = 15_000;

    private Fetches() {}

    /** Asks the leader for what is missing; gives back whether all of it was asked for. */
    static boolean follow(StepContext context, String leader, List<String> missing) {
        context.asked.values().removeIf(one -> context.nowMs - one.sinceMs() > FORGET_MS);
        if (context.asking(StepContext.Purpose.FOLLOW)) {
            return missing.isEmpty();
        }
        int most = Math.min(missing.size(), BATCH * MAX_BATCHES);
        inBatches(context, leader, missing.subList(0, most), StepContext.Purpose.FOLLOW);
        return most == missing.size();
    }

    /** Asks; gives back in how many batches. */
    static int inBatches(
            StepContext context, String member, List<String> keys, StepContext.Purpose purpose) {
        return together(context, member, keys.stream().map(List::of).toList(), purpose);
    }

    /** Asks for keys of which some are to come in one answer; gives back in how many batches. */
    static int together(
            StepContext context,
            String member,
            List<List<String>> groups,
            StepContext.Purpose purpose) {
        int batches = 0;
        int length = 0;
        List<String> batch = new ArrayList<>();
        for (List<String> group : groups) {
            int more = group.stream().mapToInt(Fetches::lengthInUrl).sum();
            if (!batch.isEmpty()
                    && (batch.size() + group.size() > BATCH || length + more > MAX_URL)) {
                context.fetch(member, batch, purpose);
                batches++;
                batch = new ArrayList<>();
                length = 0;
            }
            batch.addAll(group);
            length += more;
        }
        if (!batch.isEmpty()) {
            context.fetch(member, batch, purpose);
            batches++;
        }
        return batches;
    }

    /** With the comma before the next one. */
    private static int lengthInUrl(String key) {
        int plain = 0;
        for (int i = 0; i < key.length(); i++) {
            char letter = key.charAt(i);
            boolean asItIs = letter < 128 && (Character.isLetterOrDigit(letter) || letter == '.');
            plain += asItIs ? 1 : ESCAPED * (letter < 128 ? 1 : 3);
        }
        return plain + ESCAPED;
    }

    static void onFetched(StepContext context, Event.Fetched fetched) {
        StepContext.Asked asked = context.asked.remove(fetched.fetchId());
        if (asked == null) {
            return;
        }
        List<Datum> datums =
                fetched.datums().stream()
                        .filter(datum -> asked.keys().contains(datum.key()))
                        .toList();
        switch (asked.purpose()) {
            case FOLLOW -> takeFromLeader(context, asked, datums);
            case CONFIRM -> {
                if (context.leader.equals(Optional.of(asked.member()))) {
                    Quarantine.answered(context, asked.keys(), datums);
                }
            }
            case GATHER -> takeFromVoter(context, asked, datums);
            case VERIFY -> AntiEntropy.answered(context, datums);
            case SWITCHES -> SwitchRepair.answered(context, datums);
            case COMPARE -> Outvoted.answered(context, asked, datums);
            case RENEW -> {
                if (context.leader.equals(Optional.of(asked.member()))) {
                    Outvoted.renewed(context, asked, datums);
                }
            }
        }
    }

    static void onFailed(StepContext context, Event.FetchFailed failed) {
        StepContext.Asked asked = context.asked.remove(failed.fetchId());
        LeaderState lead = context.lead;
        context.progress.stopsAwaiting();
        if (asked != null && asked.purpose() == StepContext.Purpose.GATHER && lead != null) {
            // asked again from the start when the voter is next looked at
            lead.awaited.remove(asked.member());
            context.asked.values().removeIf(one -> one.member().equals(asked.member()));
        }
    }

    /** Nothing verifies in 1.x that the sender still leads when its answer comes; here it must. */
    private static void takeFromLeader(
            StepContext context, StepContext.Asked asked, List<Datum> datums) {
        if (!context.leader.equals(Optional.of(asked.member()))) {
            return;
        }
        for (Datum datum : datums) {
            long own = context.held.datums().get(datum.key()).map(Datum::timestamp).orElse(0L);
            if (own >= datum.timestamp()) {
                continue;
            }
            if (own == 0 && context.touchedSince(datum.key(), asked.sinceMs())) {
                // perhaps it was deleted meanwhile; the next beat says
                context.progress.stopsAwaiting();
                continue;
            }
            FollowerHandler.take(context, datum, context.leaderTerm);
        }
        if (datums.size() < asked.keys().size()) {
            // some were deleted since the beat; the next one says
            context.progress.stopsAwaiting();
        }
        context.progress.fetched(asked.keys());
    }

    private static void takeFromVoter(
            StepContext context, StepContext.Asked asked, List<Datum> datums) {
        LeaderState lead = context.lead;
        if (lead == null) {
            return;
        }
        boolean first = !lead.gathered.contains(asked.member());
        if (lead.serving) {
            datums.forEach(datum -> LeaderHandler.level(context, lead, datum, first));
        } else {
            LeaderRecovery.take(context, lead, asked, datums);
        }
        Copies.compare(context, lead, asked, datums);
        int left = lead.awaited.merge(asked.member(), -1, Integer::sum);
        if (left <= 0) {
            LeaderHandler.gathered(context, lead, asked.member());
        }
    }

    /** A member said which services it has, and ours also what was deleted. */
    static void onTold(StepContext context, Event.ServicesTold told) {
        context.told.put(
                told.member(),
                new StepContext.Told(
                        told.services().size() + told.ungrouped().size(),
                        told.whole(),
                        context.nowMs));
        LeaderState lead = context.lead;
        if (lead == null) {
            return;
        }
        if (!lead.serving && !context.votes.contains(told.member())) {
            LeaderRecovery.onWitness(context, lead, told);
            LeaderHandler.serveIfGathered(context, lead);
            return;
        }
        LeaderRecovery.settle(context, lead, told);
        if (!lead.serving) {
            LeaderRecovery.onTold(context, lead, told);
        }
        if (lead.awaited.getOrDefault(told.member(), Integer.MAX_VALUE) != Integer.MAX_VALUE) {
            // asked twice, and being read already: half of it twice is not all of it
            return;
        }
        List<List<String>> keys = new ArrayList<>(List.of(List.of(LegacyKey.SWITCH_KEY)));
        LeaderRecovery.toAsk(context, told).forEach(service -> keys.add(Lives.keys(service)));
        lead.awaited.put(
                told.member(), together(context, told.member(), keys, StepContext.Purpose.GATHER));
    }
}
