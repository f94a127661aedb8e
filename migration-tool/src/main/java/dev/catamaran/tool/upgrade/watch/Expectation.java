package dev.catamaran.tool.upgrade.watch;

import java.time.Duration;
import java.util.Optional;

/**
 * The disturbance that the current step causes on purpose.
 *
 * @param replaced the node that may be down, until it has been ready once
 * @param writeGap how long persistent writes are planned to wait
 */
public record Expectation(Optional<String> replaced, Duration writeGap) {

    public static final Expectation CALM = new Expectation(Optional.empty(), Duration.ZERO);

    boolean excuses(String address) {
        return replaced.equals(Optional.of(address));
    }
}
