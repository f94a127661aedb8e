package dev.catamaran.tool.live;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import dev.failsafe.RetryPolicyBuilder;
import dev.failsafe.function.CheckedPredicate;
import dev.failsafe.function.CheckedSupplier;
import java.io.IOException;
import java.util.function.UnaryOperator;

/** Asks a server again while its answer may still change. */
public final class Polling {

    private Polling() {}

    /**
     * The first answer that needs no other try, or else the last. A failure to ask ends it at once.
     *
     * @param pace sets the delay, and a limit of time or attempts
     */
    public static <T> T repeat(
            CheckedSupplier<T> ask,
            CheckedPredicate<T> again,
            UnaryOperator<RetryPolicyBuilder<T>> pace)
            throws IOException {
        RetryPolicyBuilder<T> policy =
                RetryPolicy.<T>builder().abortOn(IOException.class).handleResultIf(again);
        try {
            return Failsafe.with(pace.apply(policy.withMaxAttempts(-1)).build()).get(ask);
        } catch (FailsafeException e) {
            throw e.getCause() instanceof IOException failed ? failed : new IOException(e);
        }
    }
}
