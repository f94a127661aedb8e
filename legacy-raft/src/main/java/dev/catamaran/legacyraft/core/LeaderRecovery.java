package dev.catamaran.legacyraft.core;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Recovery at the first start on homes that only Nacos servers have written. The leader's own files
 * may be incomplete, so it merges those of all members before it replicates (spec: legacy-raft 9.1
 * D2).
 */
final class LeaderRecovery {

    private static final long ASK_AGAIN_MS = 1_000;

    /** Twice what a file took with three members on two slow cores (docs/benchmarks.md). */
    private static final long FILE_MS = 2;

    private LeaderRecovery() {}

    /**
     * How much longer than usual a member may be silent at the first start: it backs all its files
     * up, writes them again with a position, and does nothing else meanwhile. Taken for dead, it
     * would be left out, or another leader would begin the same work anew. Its files are taken to
     * be as many as those here.
     */
    static long graceMs(StepContext context) {
        return context.held.datums().size() * FILE_MS;
    }

    /** The same for a leader that cannot serve before others have their first version; else 0. */
    static long graceMs(StepContext context, LeaderState leadership) {
        boolean first =
                leadership.stage != LeaderState.Stage.SERVING
                        && context.seen.values().stream()
                                .flatMap(peer -> peer.pledge().stream())
                                .anyMatch(pledge -> pledge.position().index() == 0);
        return first ? graceMs(context) : 0;
    }

    static void begin(StepContext context, LeaderState leadership) {
        leadership.stage = LeaderState.Stage.GATHERING;
        leadership.gatherSinceMs = context.nowMs;
        leadership.inventories.put(context.settings.self(), context.held.datums().values());
        if (!context.held.damaged()) {
            leadership.whole.add(context.settings.self());
        }
        ask(context, leadership);
        uniteIfComplete(context, leadership);
    }

    static void onTick(StepContext context, LeaderState leadership) {
        if (context.nowMs >= leadership.gatherAgainMs) {
            ask(context, leadership);
        }
        uniteIfComplete(context, leadership);
    }

    static void onComes(StepContext context, Event.InventoryComes comes) {
        LeaderState leadership = context.leadership;
        if (leadership == null
                || leadership.stage != LeaderState.Stage.GATHERING
                || leadership.ballot != comes.ballot()) {
            return;
        }
        LeaderState.Follower follower = leadership.followers.get(comes.member());
        if (follower != null) {
            follower.lastAnswerMs = context.nowMs;
        }
    }

    static void onArrived(StepContext context, Event.InventoryArrived arrived) {
        LeaderState leadership = context.leadership;
        if (leadership == null
                || leadership.stage != LeaderState.Stage.GATHERING
                || leadership.ballot != arrived.ballot()
                || !context.isMember(arrived.member())) {
            return;
        }
        leadership.inventories.put(arrived.member(), arrived.datums());
        uniteIfComplete(context, leadership);
    }

    /** A member says whether files of it could not be read. */
    static void onTold(StepContext context, Event.ServicesTold told) {
        LeaderState leadership = context.leadership;
        if (leadership != null
                && leadership.stage == LeaderState.Stage.GATHERING
                && told.whole()
                && context.isMember(told.member())) {
            leadership.whole.add(told.member());
            uniteIfComplete(context, leadership);
        }
    }

    /** Whoever answers without a pledge is a real server, which can only follow here. */
    static void onReal(StepContext context, String member) {
        LeaderState leadership = context.leadership;
        if (leadership != null && context.isMember(member)) {
            leadership.real.add(member);
        }
    }

    private static void ask(StepContext context, LeaderState leadership) {
        leadership.gatherAgainMs = context.nowMs + ASK_AGAIN_MS;
        for (String member : context.settings.others()) {
            if (!leadership.inventories.containsKey(member)) {
                context.emit(new Effect.FetchInventory(member, leadership.ballot));
            }
            if (!leadership.whole.contains(member)) {
                context.emit(new Effect.AskServices(member));
            }
        }
    }

    /**
     * All that there is will do. One that answers is waited for however long its files take: what
     * it alone holds would be deleted. Without the silent ones a majority that has lost nothing
     * holds what was acknowledged; what a broken file held may be with those that are missing.
     */
    private static boolean isEnough(StepContext context, LeaderState leadership) {
        Set<String> have = leadership.inventories.keySet();
        if (have.size() == context.settings.members().size()) {
            return true;
        }
        if (context.nowMs - leadership.gatherSinceMs < context.settings.gatherTimeoutMs()) {
            return false;
        }
        if (have.size() + leadership.real.size() == context.settings.members().size()) {
            return true;
        }
        List<String> awaited = awaited(context, leadership);
        if (!awaited.isEmpty()) {
            tell(
                    context,
                    leadership,
                    "gathering-reads from="
                            + awaited
                            + " advice=writes wait until their files are read; if that does not"
                            + " end, see inventory-failed in the log of the leader. One that is"
                            + " stopped is left out, with the records that it alone holds");
            return false;
        }
        long whole = have.stream().filter(leadership.whole::contains).count();
        if (whole < context.settings.majority()) {
            tell(
                    context,
                    leadership,
                    "gathering-waits heard="
                            + have
                            + " whole="
                            + leadership.whole
                            + " advice=start the other members; what a broken file held may be with"
                            + " them alone. Take those that are gone for good from the list");
        }
        return whole >= context.settings.majority();
    }

    /** Members whose inventory lacks and that have not been silent for long. */
    private static List<String> awaited(StepContext context, LeaderState leadership) {
        long silenceMs = context.settings.gatherTimeoutMs() + graceMs(context);
        return leadership.followers.values().stream()
                .filter(follower -> context.nowMs - follower.lastAnswerMs < silenceMs)
                .map(follower -> follower.member)
                .filter(member -> !leadership.inventories.containsKey(member))
                .filter(member -> !leadership.real.contains(member))
                .toList();
    }

    /** Says what is waited for, whenever that changes. */
    private static void tell(StepContext context, LeaderState leadership, String wait) {
        if (!wait.equals(leadership.waitTold)) {
            leadership.waitTold = wait;
            context.note(wait);
        }
    }

    private static void uniteIfComplete(StepContext context, LeaderState leadership) {
        if (!isEnough(context, leadership)) {
            return;
        }
        int have = leadership.inventories.size();
        Map<String, Datum> best = new TreeMap<>();
        for (Datum own : context.held.datums().values()) {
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
        List<String> absent = new ArrayList<>(context.settings.members());
        absent.removeAll(leadership.inventories.keySet());
        context.note(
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
        leadership.stage = LeaderState.Stage.STAMPING;
        LeaderHandler.stamp(context, leadership, best.values());
    }

    private static Datum newer(Datum kept, Datum other) {
        return Datum.BY_AGE.compare(other, kept) > 0 ? other : kept;
    }
}
