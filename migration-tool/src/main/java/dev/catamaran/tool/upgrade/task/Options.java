package dev.catamaran.tool.upgrade.task;

import dev.catamaran.tool.live.admin.OrderResult;
import dev.catamaran.tool.upgrade.plan.Step;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What the operator asked of a run.
 *
 * @param until the name of the last step to take
 * @param acceptMissing whether the first step's gate tolerates any number of missing instances
 * @param takeOver whether the cluster's lock is taken from any other job
 * @param confirmsFinalize asked with the dry run of FINALIZED
 * @param accepted the settings and probes whose change the operator accepts
 * @param confirms asked before any other step that needs consent
 * @param restoreEdits whether the edits that an earlier run has named as lost are set again
 */
public record Options(
        Optional<String> until,
        boolean acceptMissing,
        boolean takeOver,
        Predicate<OrderResult> confirmsFinalize,
        String operator,
        String host,
        Set<String> accepted,
        Predicate<Step> confirms,
        boolean restoreEdits) {}
