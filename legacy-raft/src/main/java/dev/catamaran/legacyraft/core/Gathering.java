package dev.catamaran.legacyraft.core;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The first start on homes that only ever held foreign files: the leader's own files prove nothing,
 * so it unites those of all members before anyone is made equal to it (spec: legacy-raft 9.1 D2).
 */
final class Gathering {

    private static final long ASK_AGAIN_MS = 1_000;

    /** Twice what a file took with three members on two slow cores (docs/benchmarks.md). */
    private static final long FILE_MS = 2;

    private Gathering() {}

    /**
     * How much longer than usual a member may be silent at the first start: it backs all its files
     * up, writes them again with a position, and does nothing else meanwhile. Taken for dead, it
     * would be left out, or another leader would begin the same work anew. Its files are taken to
     * be as many as those here.
     */
    static long graceMs(Draft draft) {
        return draft.held.datums().size() * FILE_MS;
    }

    /** The same for a leader that cannot serve before others have their first version; else 0. */
    static long graceMs(Draft draft, Leadership leadership) {
        boolean first =
                leadership.stage != Leadership.Stage.SERVING
                        && draft.seen.values().stream()
                                .flatMap(peer -> peer.pledge().stream())
                                .anyMatch(pledge -> pledge.position().index() == 0);
        return first ? graceMs(draft) : 0;
    }

    static void begin(Draft draft, Leadership leadership) {
        leadership.stage = Leadership.Stage.GATHERING;
        leadership.gatherSinceMs = draft.nowMs;
        leadership.inventories.put(draft.settings.self(), draft.held.datums().values());
        if (!draft.held.damaged()) {
            leadership.whole.add(draft.settings.self());
        }
        ask(draft, leadership);
        uniteIfComplete(draft, leadership);
    }

    static void onTick(Draft draft, Leadership leadership) {
        if (draft.nowMs >= leadership.gatherAgainMs) {
            ask(draft, leadership);
        }
        uniteIfComplete(draft, leadership);
    }

    static void onComes(Draft draft, Event.InventoryComes comes) {
        Leadership leadership = draft.leadership;
        if (leadership == null
                || leadership.stage != Leadership.Stage.GATHERING
                || leadership.ballot != comes.ballot()) {
            return;
        }
        Leadership.Follower follower = leadership.followers.get(comes.member());
        if (follower != null) {
            follower.lastAnswerMs = draft.nowMs;
        }
    }

    static void onArrived(Draft draft, Event.InventoryArrived arrived) {
        Leadership leadership = draft.leadership;
        if (leadership == null
                || leadership.stage != Leadership.Stage.GATHERING
                || leadership.ballot != arrived.ballot()
                || !draft.isMember(arrived.member())) {
            return;
        }
        leadership.inventories.put(arrived.member(), arrived.datums());
        uniteIfComplete(draft, leadership);
    }

    /** A member says whether files of it could not be read. */
    static void onTold(Draft draft, Event.ServicesTold told) {
        Leadership leadership = draft.leadership;
        if (leadership != null
                && leadership.stage == Leadership.Stage.GATHERING
                && told.whole()
                && draft.isMember(told.member())) {
            leadership.whole.add(told.member());
            uniteIfComplete(draft, leadership);
        }
    }

    /** Whoever answers without a pledge is a real server, which can only follow here. */
    static void onReal(Draft draft, String member) {
        Leadership leadership = draft.leadership;
        if (leadership != null && draft.isMember(member)) {
            leadership.real.add(member);
        }
    }

    private static void ask(Draft draft, Leadership leadership) {
        leadership.gatherAgainMs = draft.nowMs + ASK_AGAIN_MS;
        for (String member : draft.settings.others()) {
            if (!leadership.inventories.containsKey(member)) {
                draft.emit(new Effect.FetchInventory(member, leadership.ballot));
            }
            if (!leadership.whole.contains(member)) {
                draft.emit(new Effect.AskServices(member));
            }
        }
    }

    /**
     * All that there is will do. One that answers is waited for however long its files take: what
     * it alone holds would be deleted. Without the silent ones a majority that has lost nothing
     * holds what was acknowledged; what a broken file held may be with those that are missing.
     */
    private static boolean isEnough(Draft draft, Leadership leadership) {
        Set<String> have = leadership.inventories.keySet();
        if (have.size() == draft.settings.members().size()) {
            return true;
        }
        if (draft.nowMs - leadership.gatherSinceMs < draft.settings.gatherTimeoutMs()) {
            return false;
        }
        if (have.size() + leadership.real.size() == draft.settings.members().size()) {
            return true;
        }
        List<String> awaited = awaited(draft, leadership);
        if (!awaited.isEmpty()) {
            tell(
                    draft,
                    leadership,
                    "gathering-reads from="
                            + awaited
                            + " advice=writes wait until their files are read; if that does not"
                            + " end, see inventory-failed in the log of the leader. One that is"
                            + " stopped is left out, with the records that it alone holds");
            return false;
        }
        long whole = have.stream().filter(leadership.whole::contains).count();
        if (whole < draft.settings.majority()) {
            tell(
                    draft,
                    leadership,
                    "gathering-waits heard="
                            + have
                            + " whole="
                            + leadership.whole
                            + " advice=start the other members; what a broken file held may be with"
                            + " them alone. Take those that are gone for good from the list");
        }
        return whole >= draft.settings.majority();
    }

    /** Members whose inventory lacks and that have not been silent for long. */
    private static List<String> awaited(Draft draft, Leadership leadership) {
        long silenceMs = draft.settings.gatherTimeoutMs() + graceMs(draft);
        return leadership.followers.values().stream()
                .filter(follower -> draft.nowMs - follower.lastAnswerMs < silenceMs)
                .map(follower -> follower.member)
                .filter(member -> !leadership.inventories.containsKey(member))
                .filter(member -> !leadership.real.contains(member))
                .toList();
    }

    /** Says what is waited for, whenever that changes. */
    private static void tell(Draft draft, Leadership leadership, String wait) {
        if (!wait.equals(leadership.waitTold)) {
            leadership.waitTold = wait;
            draft.note(wait);
        }
    }

    private static void uniteIfComplete(Draft draft, Leadership leadership) {
        if (!isEnough(draft, leadership)) {
            return;
        }
        int have = leadership.inventories.size();
        Map<String, Datum> best = new TreeMap<>();
        for (Datum own : draft.held.datums().values()) {
            best.put(own.key(), own);
        }
        Set<String> differing = new HashSet<>();
        leadership.inventories.forEach(
                (member, datums) -> {
                    for (Datum datum : datums) {
                        best.merge(datum.key(), datum, (kept, other) -> newer(kept, other));
                        Datum kept = best.get(datum.key());
                        if (kept != null
                                && kept.timestamp() == datum.timestamp()
                                && !kept.value().equals(datum.value())) {
                            differing.add(datum.key());
                        }
                    }
                });
        List<String> absent = new ArrayList<>(draft.settings.members());
        absent.removeAll(leadership.inventories.keySet());
        draft.note(
                "gathered members="
                        + have
                        + " absent="
                        + absent
                        + " keys="
                        + best.size()
                        + " differing="
                        + differing.stream().sorted().limit(10).toList());
        leadership.inventories.clear();
        leadership.waitTold = "";
        leadership.stage = Leadership.Stage.STAMPING;
        Leading.stamp(draft, leadership, best.values());
    }

    private static Datum newer(Datum kept, Datum other) {
        return Datum.BY_AGE.compare(other, kept) > 0 ? other : kept;
    }
}
