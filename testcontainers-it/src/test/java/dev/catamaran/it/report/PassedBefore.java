package dev.catamaran.it.report;

import dev.catamaran.it.upgrade.Scenario;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * With {@code -Dcatamaran.it.resume=true}, skips what has passed before on the same build with the
 * same options; with {@code any}, on any build.
 */
final class PassedBefore implements ExecutionCondition {

    /** System property. */
    private static final String RESUME = "catamaran.it.resume";

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (isToBeKept(id(context.getUniqueId(), context.getDisplayName()))) {
            return ConditionEvaluationResult.disabled("passed before");
        }
        return ConditionEvaluationResult.enabled("has not passed yet");
    }

    /** JUnit numbers the selected rows, so a scenario is known by its ID instead. */
    static String id(String uniqueId, String displayName) {
        return Scenario.named(displayName).map(row -> "scenario " + row.id()).orElse(uniqueId);
    }

    /** Whether what is known of a test stays as it is. */
    static boolean isToBeKept(String id) {
        // what stands behind a given name or address may have changed
        boolean isGiven =
                Build.options()
                        .matches(".*-D(server\\.|catamaran\\.it\\.(repository|\\w+-image)).*");
        return !isGiven
                && (Boolean.getBoolean(RESUME) || spansBuilds())
                && Build.pages()
                        .find(id + Build.options())
                        .filter(trial -> trial.result() == Trial.Result.PASSED)
                        .filter(
                                trial ->
                                        spansBuilds()
                                                || trial.build().equals(Build.pages().build()))
                        .isPresent();
    }

    /** Whether a pass on another build spares a test. */
    static boolean spansBuilds() {
        return System.getProperty(RESUME, "").equals("any");
    }
}
