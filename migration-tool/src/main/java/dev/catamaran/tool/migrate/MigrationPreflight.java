package dev.catamaran.tool.migrate;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.config.OnConflict;
import dev.catamaran.tool.live.nacos.ParameterLimits;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.reading.LiveReading;
import dev.catamaran.tool.records.RecordSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Everything that is decided before the first write, the same for a dry run and a run. Pure.
 *
 * @param planner plans the later passes
 * @param plan the first pass
 * @param conflicts writes that may undo newer ones; not in the plan if the target's records are
 *     kept
 * @param refusal why nothing may be written, and what to do
 * @param warnings what an operator should know and what stops nothing
 */
record MigrationPreflight(
        MigrationPlanner planner,
        MigrationPlan plan,
        Conflicts conflicts,
        Optional<String> refusal,
        List<String> warnings) {

    /**
     * The target as it was found.
     *
     * @param history see {@link CopyHistory}
     */
    record Target(
            ServerKind kind,
            ParameterLimits limits,
            LiveReading reading,
            Map<String, String> history) {}

    /**
     * Decides.
     *
     * @param begun services that an interrupted run of this job has not finished
     */
    static MigrationPreflight of(
            MigrationSettings settings, Loaded.Records source, Target target, Set<String> begun) {
        RegistryTable found = target.reading().table();
        TargetRules rules = new TargetRules(target.kind(), target.limits(), found);
        Holdable holdable =
                rules.applyTo(
                        target.kind().keepsOverrides()
                                ? Holdable.of(source.records())
                                : Holdable.everything(source.records()));

        List<String> lost = new ArrayList<>();
        source.missing().forEach(record -> lost.add("missing in the source: " + record));
        RegistryTable table = holdable.records().table();
        for (ServiceKey key : rules.notCreatable(table)) {
            table = table.without(key);
            lost.add(
                    key
                            + ": Nacos before 2.2 cannot create a service for ephemeral instances,"
                            + " so its settings are left out (run migrate again once its providers"
                            + " have registered at the target)");
        }
        RecordSet records = new RecordSet(table, holdable.records().overrides());
        List<String> warnings =
                new ArrayList<>(rules.kindWarnings(table, source.records().table()));
        target.reading()
                .missing()
                .forEach(record -> warnings.add("unreadable at the target: " + record));

        MigrationPlanner planner =
                new MigrationPlanner(target.kind(), settings, records, holdable.leftBehind(), lost);
        MigrationPlan plan = planner.plan(found, false);
        Conflicts conflicts =
                settings.overwrites()
                        ? Conflicts.NONE
                        : Conflicts.of(plan, target.history(), begun);
        List<String> refusals = new ArrayList<>();
        if (!settings.leaveBehind() && !plan.leftBehind().isEmpty()) {
            refusals.add(plan.cannotBeHeld(target.kind()));
        }
        if (!conflicts.isEmpty() && settings.onConflict() == OnConflict.REFUSE) {
            refusals.add(conflicts.refusal());
        } else if (!conflicts.isEmpty()) {
            warnings.addAll(conflicts.kept());
            RecordSet rest = conflicts.removedFrom(records, plan.present());
            planner =
                    new MigrationPlanner(
                            target.kind(), settings, rest, holdable.leftBehind(), lost);
            plan = planner.plan(found, false);
        }
        return new MigrationPreflight(
                planner,
                plan,
                conflicts,
                refusals.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", refusals)),
                warnings);
    }
}
