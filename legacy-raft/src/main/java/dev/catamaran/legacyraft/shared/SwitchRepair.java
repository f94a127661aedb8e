package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.SwitchesJson;
import java.util.List;
import java.util.Optional;

/**
 * Brings the switches to real followers that missed them. One that fetches them stores a service in
 * their place (spec: legacy-raft 9.1 D7), so beats of ours give it no reason to; the leader reads
 * its copy once in each beat interval instead, and commits them again.
 */
final class SwitchRepair {

    /** The number of a change that nobody waits for. */
    private static final long NOBODY = -1;

    private SwitchRepair() {}

    static void onTick(StepContext context, LeaderState lead) {
        if (!lead.serving || context.nowMs < lead.switchesDueMs) {
            return;
        }
        lead.switchesDueMs = context.nowMs + context.core().beatIntervalMs();
        if (own(context).isEmpty()) {
            return;
        }
        context.asked.values().removeIf(one -> one.purpose() == StepContext.Purpose.SWITCHES);
        LeaderHandler.realFollowers(context, lead, Copies.lively(context)).stream()
                .sorted()
                .forEach(
                        member ->
                                context.fetch(
                                        member,
                                        List.of(LegacyKey.SWITCH_KEY),
                                        StepContext.Purpose.SWITCHES));
    }

    static void answered(StepContext context, List<Datum> theirs) {
        LeaderState lead = context.lead;
        Optional<Datum> own = own(context);
        // behind a change that is under way it would undo that one
        if (lead == null
                || own.isEmpty()
                || ProposalHandler.mustWait(context, lead, LegacyKey.SWITCH_KEY)) {
            return;
        }
        boolean has =
                theirs.stream()
                        .anyMatch(
                                copy -> copy.timestamp() >= own.get().timestamp() && isWhole(copy));
        if (!has) {
            ProposalHandler.onWanted(
                    context,
                    new Event.ChangeWanted(NOBODY, LegacyKey.SWITCH_KEY, own.map(Datum::value)));
        }
    }

    private static Optional<Datum> own(StepContext context) {
        return context.held.datums().get(LegacyKey.SWITCH_KEY).filter(SwitchRepair::isWhole);
    }

    private static boolean isWhole(Datum switches) {
        return !SwitchesJson.isService(switches.value());
    }
}
