package dev.catamaran.tool.upgrade.watch;

import java.time.Duration;
import java.util.Optional;

/**
 * The disturbance that the current step causes on purpose.
 *
 * @param replaced the node that may be down, until it has been ready once
 * @param writeGap how long persistent writes are planned to wait
 * @param pushesHeld whether the nodes' lists are frozen, each at a slightly different moment
 * @param outage whether all servers are stopped and started
 */
public record Expectation(
        Optional<String> replaced, Duration writeGap, boolean pushesHeld, boolean outage) {

    public static final Expectation CALM = new Expectation(Optional.empty(), Duration.ZERO);

    public static final Expectation OUTAGE =
            new Expectation(Optional.empty(), Duration.ZERO, false, true);

    public Expectation(Optional<String> replaced, Duration writeGap, boolean pushesHeld) {
        this(replaced, writeGap, pushesHeld, false);
    }

    public Expectation(Optional<String> replaced, Duration writeGap) {
        this(replaced, writeGap, false);
    }

    boolean excuses(String address) {
        return replaced.equals(Optional.of(address));
    }

    /** Nacos 2.x can replicate late while a peer is down, and only that peer's return cures it. */
    public boolean excusesDelay(Liveness instance) {
        return replaced.isPresent() && !instance.owner().isEmpty();
    }
}
