package dev.catamaran.server.proof;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at something again and again, on a thread of its own. A look that takes long is followed by
 * a long rest, so that no size of a registry costs more than a share of one core.
 */
public final class Rounds implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Rounds.class);

    /** One part of work, so many of rest: 5 % of a core. */
    private static final int RESTS = 19;

    /** The same for 1 %, as far as a rest of {@link #LONG_REST} allows. */
    private static final int QUIET_RESTS = 99;

    private static final Duration LONG_REST = Duration.ofMinutes(1);

    private final String name;
    private final Duration rest;
    private final Runnable look;
    private final ScheduledExecutorService thread;

    /**
     * Rounds; call {@link #start()}.
     *
     * @param name what the thread is called
     * @param rest shortest time between two looks
     * @param look what is done; may block
     */
    public Rounds(String name, Duration rest, Runnable look) {
        this.name = requireNonNull(name, "name is null");
        this.rest = requireNonNull(rest, "rest is null");
        this.look = requireNonNull(look, "look is null");
        this.thread =
                Executors.newSingleThreadScheduledExecutor(
                        task -> {
                            Thread made = new Thread(task, name);
                            made.setDaemon(true);
                            return made;
                        });
    }

    /** Looks for the first time after the shortest rest. */
    public void start() {
        next(rest);
    }

    private void next(Duration after) {
        try {
            thread.schedule(this::round, after.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.debug("{} is closed", name);
        }
    }

    private void round() {
        long begunNanos = System.nanoTime();
        try {
            look.run();
        } catch (RuntimeException broken) {
            LOG.error("{}-failed because=\"{}\"", name, broken.toString(), broken);
        }
        next(restAfter(Duration.ofNanos(System.nanoTime() - begunNanos)));
    }

    Duration restAfter(Duration took) {
        Duration quiet = Collections.min(List.of(took.multipliedBy(QUIET_RESTS), LONG_REST));
        return Collections.max(List.of(rest, quiet, took.multipliedBy(RESTS)));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
