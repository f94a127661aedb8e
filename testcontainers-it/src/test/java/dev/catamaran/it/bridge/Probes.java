package dev.catamaran.it.bridge;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;

/**
 * Changes instances at a source, and times each change until a subscriber of the target is told.
 */
final class Probes {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String TIMEOUTS =
            "{\"preserved.heart.beat.timeout\":\"170000\",\"preserved.ip.delete.timeout\":\"170000\"}";

    /** Disabling changes no count, so the bridge needs a sweep to find it. */
    private enum Step {
        REGISTER("POST", true),
        DISABLE("POST", false),
        ENABLE("POST", true),
        DEREGISTER("DELETE", false);

        private final String method;
        private final boolean served;

        Step(String method, boolean served) {
            this.method = method;
            this.served = served;
        }
    }

    private record Expected(String address, boolean served, CountDownLatch seen) {}

    private record Timing(Step step, long millis) {}

    private final Registry source;
    private final Map<String, Expected> expected = new ConcurrentHashMap<>();
    private final Queue<Timing> timings = new ConcurrentLinkedQueue<>();

    Probes(Registry source) {
        this.source = source;
    }

    /** Takes each list that the target's subscriber gets. */
    void onList(String service, Set<String> served) {
        Expected waiting = expected.get(service);
        if (waiting != null && served.contains(waiting.address()) == waiting.served()) {
            waiting.seen().countDown();
        }
    }

    /** Probes these services in turn until the time is up. A change never seen counts as 30 s. */
    void run(List<String> services, String ip, long endNanos)
            throws IOException, InterruptedException {
        for (int turn = 0; System.nanoTime() < endNanos; turn++) {
            String service = services.get(turn % services.size());
            for (Step step : Step.values()) {
                // at a random moment, so that no change is in step with the polling
                Registry.idle(
                        Duration.ofMillis(ThreadLocalRandom.current().nextLong(1_000, 4_000)));
                Expected waiting = new Expected(ip + ":80", step.served, new CountDownLatch(1));
                expected.put(service, waiting);
                source.instance(
                        step.method,
                        service,
                        ip,
                        "enabled",
                        Boolean.toString(step != Step.DISABLE),
                        "metadata",
                        TIMEOUTS);
                long start = System.nanoTime();
                boolean seen = waiting.seen().await(PATIENCE.toSeconds(), SECONDS);
                timings.add(
                        new Timing(
                                step,
                                seen
                                        ? NANOSECONDS.toMillis(System.nanoTime() - start)
                                        : PATIENCE.toMillis()));
                if (!seen) {
                    source.instance("DELETE", service, ip);
                    break;
                }
            }
        }
    }

    String summary() {
        return "all %s; registrations and removals %s; disabling and enabling %s"
                .formatted(
                        percentiles(EnumSet.allOf(Step.class)),
                        percentiles(EnumSet.of(Step.REGISTER, Step.DEREGISTER)),
                        percentiles(EnumSet.of(Step.DISABLE, Step.ENABLE)));
    }

    private String percentiles(Set<Step> steps) {
        long[] millis =
                timings.stream()
                        .filter(one -> steps.contains(one.step()))
                        .mapToLong(Timing::millis)
                        .sorted()
                        .toArray();
        return millis.length == 0
                ? "none"
                : "median %d ms, p99 %d ms (%d changes, %d not seen)"
                        .formatted(
                                millis[millis.length / 2],
                                millis[(int) Math.ceil(millis.length * 0.99) - 1],
                                millis.length,
                                LongStream.of(millis)
                                        .filter(one -> one >= PATIENCE.toMillis())
                                        .count());
    }
}
