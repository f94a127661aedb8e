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
    static boolean follow(Work work, String leader, List<String> missing) {
        work.asked.values().removeIf(one -> work.nowMs - one.sinceMs() > FORGET_MS);
        if (work.asking(Work.Purpose.FOLLOW)) {
            return missing.isEmpty();
        }
        int most = Math.min(missing.size(), BATCH * MAX_BATCHES);
        inBatches(work, leader, missing.subList(0, most), Work.Purpose.FOLLOW);
        return most == missing.size();
    }

    /** Asks; gives back in how many batches. */
    static int inBatches(Work work, String member, List<String> keys, Work.Purpose purpose) {
        return together(work, member, keys.stream().map(List::of).toList(), purpose);
    }

    /** Asks for keys of which some are to come in one answer; gives back in how many batches. */
    static int together(Work work, String member, List<List<String>> groups, Work.Purpose purpose) {
        int batches = 0;
        int length = 0;
        List<String> batch = new ArrayList<>();
        for (List<String> group : groups) {
            int more = group.stream().mapToInt(Fetches::lengthInUrl).sum();
            if (!batch.isEmpty()
                    && (batch.size() + group.size() > BATCH || length + more > MAX_URL)) {
                work.fetch(member, batch, purpose);
                batches++;
                batch = new ArrayList<>();
                length = 0;
            }
            batch.addAll(group);
            length += more;
        }
        if (!batch.isEmpty()) {
            work.fetch(member, batch, purpose);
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

    static void onFetched(Work work, Event.Fetched fetched) {
        Work.Asked asked = work.asked.remove(fetched.fetchId());
        if (asked == null) {
            return;
        }
        List<Datum> datums =
                fetched.datums().stream()
                        .filter(datum -> asked.keys().contains(datum.key()))
                        .toList();
        switch (asked.purpose()) {
            case FOLLOW -> takeFromLeader(work, asked, datums);
            case CONFIRM -> {
                if (work.leader.equals(Optional.of(asked.member()))) {
                    Quarantine.answered(work, asked.keys(), datums);
                }
            }
            case GATHER -> takeFromVoter(work, asked, datums);
            case VERIFY -> AntiEntropy.answered(work, datums);
            case SWITCHES -> SwitchRepair.answered(work, datums);
            case COMPARE -> Outvoted.answered(work, asked, datums);
            case RENEW -> {
                if (work.leader.equals(Optional.of(asked.member()))) {
                    Outvoted.renewed(work, asked, datums);
                }
            }
        }
    }

    static void onFailed(Work work, Event.FetchFailed failed) {
        Work.Asked asked = work.asked.remove(failed.fetchId());
        Lead lead = work.lead;
        work.progress.stopsAwaiting();
        if (asked != null && asked.purpose() == Work.Purpose.GATHER && lead != null) {
            // asked again from the start when the voter is next looked at
            lead.awaited.remove(asked.member());
            work.asked.values().removeIf(one -> one.member().equals(asked.member()));
        }
    }

    /** Nothing verifies in 1.x that the sender still leads when its answer comes; here it must. */
    private static void takeFromLeader(Work work, Work.Asked asked, List<Datum> datums) {
        if (!work.leader.equals(Optional.of(asked.member()))) {
            return;
        }
        for (Datum datum : datums) {
            long own = work.held.datums().get(datum.key()).map(Datum::timestamp).orElse(0L);
            if (own >= datum.timestamp()) {
                continue;
            }
            if (own == 0 && work.touchedSince(datum.key(), asked.sinceMs())) {
                // perhaps it was deleted meanwhile; the next beat says
                work.progress.stopsAwaiting();
                continue;
            }
            Heeding.take(work, datum, work.leaderTerm);
        }
        if (datums.size() < asked.keys().size()) {
            // some were deleted since the beat; the next one says
            work.progress.stopsAwaiting();
        }
        work.progress.fetched(asked.keys());
    }

    private static void takeFromVoter(Work work, Work.Asked asked, List<Datum> datums) {
        Lead lead = work.lead;
        if (lead == null) {
            return;
        }
        boolean first = !lead.gathered.contains(asked.member());
        if (lead.serving) {
            datums.forEach(datum -> Ruling.level(work, lead, datum, first));
        } else {
            Uniting.take(work, lead, asked, datums);
        }
        Copies.compare(work, lead, asked, datums);
        int left = lead.awaited.merge(asked.member(), -1, Integer::sum);
        if (left <= 0) {
            Ruling.gathered(work, lead, asked.member());
        }
    }

    /** A member said which services it has, and ours also what was deleted. */
    static void onTold(Work work, Event.ServicesTold told) {
        work.told.put(
                told.member(),
                new Work.Told(
                        told.services().size() + told.ungrouped().size(),
                        told.whole(),
                        work.nowMs));
        Lead lead = work.lead;
        if (lead == null) {
            return;
        }
        if (!lead.serving && !work.votes.contains(told.member())) {
            Uniting.onWitness(work, lead, told);
            Ruling.serveIfGathered(work, lead);
            return;
        }
        Uniting.settle(work, lead, told);
        if (!lead.serving) {
            Uniting.onTold(work, lead, told);
        }
        if (lead.awaited.getOrDefault(told.member(), Integer.MAX_VALUE) != Integer.MAX_VALUE) {
            // asked twice, and being read already: half of it twice is not all of it
            return;
        }
        List<List<String>> keys = new ArrayList<>(List.of(List.of(LegacyKey.SWITCH_KEY)));
        Uniting.toAsk(work, told).forEach(service -> keys.add(Lives.keys(service)));
        lead.awaited.put(told.member(), together(work, told.member(), keys, Work.Purpose.GATHER));
    }
}
