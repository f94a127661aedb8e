package dev.catamaran.tool.rehearse.applications;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import dev.failsafe.function.CheckedRunnable;
import java.io.IOException;
import java.time.Duration;

/** Repeats a client call, which fails while the client's member is down. */
final class Retry {

    static final Duration LIMIT = Duration.ofSeconds(30);

    private static final RetryPolicy<Object> POLICY =
            RetryPolicy.builder()
                    .handle(IOException.class)
                    .withDelay(Duration.ofMillis(250))
                    .withMaxDuration(LIMIT)
                    .withMaxRetries(-1)
                    .build();

    private Retry() {}

    /**
     * Runs {@code call} until it succeeds.
     *
     * @throws IOException that begins with {@code failure}, if it has not after {@link #LIMIT}
     */
    static void run(String failure, CheckedRunnable call) throws IOException {
        try {
            Failsafe.with(POLICY).run(call);
        } catch (FailsafeException e) {
            throw new IOException(failure + ": " + e.getMessage(), e);
        }
    }
}
