package dev.catamaran.it.report;

import java.time.Instant;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.UniqueId;

/** Begins no test after the time that {@code release/check --minutes} allows. */
final class TimeLimit implements ExecutionCondition {

    static final String REASON = "the check reached its time limit";

    /** System property, in epoch seconds. */
    private static final String UNTIL = "catamaran.it.until";

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        // classes and templates go on, so that the report lists each of their tests
        String type = UniqueId.parse(context.getUniqueId()).getLastSegment().getType();
        boolean isTest = type.equals("method") || type.equals("test-template-invocation");
        return isTest && Instant.now().getEpochSecond() >= Long.getLong(UNTIL, Long.MAX_VALUE)
                ? ConditionEvaluationResult.disabled(REASON)
                : ConditionEvaluationResult.enabled("there is time left");
    }
}
