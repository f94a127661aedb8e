package dev.catamaran.server.boot;

import dev.catamaran.server.lease.Topology;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a stopped member's process alive until each Nacos server has found its port closed.
 *
 * <p>They forward writes to the member until their reports to it have failed. A container's address
 * vanishes with its process, so both would otherwise wait for timeouts. The time is fixed, because
 * a closed port shows nothing of who has tried it.
 */
final class StopDelay implements Runnable {
    /** A Nacos server reports to one peer after the other, at this interval. */
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);

    /** With the drain, the stop must fit into the 30 s that Kubernetes allows by default. */
    private static final Duration LIMIT = Duration.ofSeconds(13);

    private final MemberLives.Pause pause;
    private volatile @Nullable Supplier<Topology> topology;

    StopDelay(MemberLives.Pause pause) {
        this.pause = pause;
    }

    /** Turns the delay on, for a member that has started. */
    void enable(Supplier<Topology> topology) {
        this.topology = topology;
    }

    private Duration duration() {
        Supplier<Topology> source = topology;
        if (source == null
                || source.get().servers().stream()
                        .noneMatch(one -> one.present() && one.isNacos())) {
            return Duration.ZERO;
        }
        Duration round =
                REPORT_INTERVAL.multipliedBy(source.get().servers().size() - 1).plusSeconds(1);
        return round.compareTo(LIMIT) < 0 ? round : LIMIT;
    }

    @Override
    public void run() {
        try {
            pause.take(duration());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
