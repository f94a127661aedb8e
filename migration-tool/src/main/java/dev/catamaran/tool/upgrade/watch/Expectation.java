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

    public static final Expectation CALM =
            new Expectation(Optional.empty(), Duration.ZERO, false, false);

    public static final Expectation OUTAGE =
            new Expectation(Optional.empty(), Duration.ZERO, false, true);

    /** This node may be down, and persistent writes may wait that long. */
    public static Expectation replacing(String node, Duration writeGap) {
        return new Expectation(Optional.of(node), writeGap, false, false);
    }

    public Expectation withHeldPushes() {
        return new Expectation(replaced, writeGap, true, outage);
    }

    public Expectation withResumedPushes() {
        return new Expectation(replaced, writeGap, false, outage);
    }

    boolean excuses(String address) {
        return replaced.equals(Optional.of(address));
    }

    /** Nacos 2.x can replicate late while a peer is down, and only that peer's return cures it. */
    public boolean excusesDelay(Liveness instance) {
        return replaced.isPresent() && !instance.owner().isEmpty();
    }
}
