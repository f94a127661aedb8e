package dev.catamaran.it.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How long registrations of persistent instances take, and how many a second there are. */
final class WriteRate {

    private static final Duration WARM_UP = Duration.ofSeconds(4);
    private static final Duration MEASURED = Duration.ofSeconds(10);

    private static final int LOADERS = 64;

    private static final String REGISTER =
            "/nacos/v1/ns/instance?port=80&ephemeral=false&metadata="
                    + URLEncoder.encode("{\"zone\":\"east-1\"}", StandardCharsets.UTF_8);

    private final AtomicInteger made = new AtomicInteger();
    private final String name;
    private final int services;
    private final int instances;

    /** Registrations in fifty services. */
    WriteRate() {
        this("figures", 50);
    }

    /** Registrations in so many services of this name, one after the other. */
    WriteRate(String name, int services) {
        this(name, services, Integer.MAX_VALUE);
    }

    /** The same of so many instances, which are then registered again with another weight. */
    WriteRate(String name, int services, int instances) {
        this.instances = instances;
        this.name = name;
        this.services = services;
    }

    /**
     * What was measured.
     *
     * @param time for how long
     * @param tookNanos what each acknowledged registration took, sorted
     * @param failed registrations that were not acknowledged
     */
    record Result(Duration time, List<Long> tookNanos, int failed) {

        static final Result NONE = new Result(Duration.ZERO, List.of(), 0);

        Result {
            tookNanos = tookNanos.stream().sorted().toList();
        }

        /** Both as one measurement. */
        Result and(Result other) {
            return new Result(
                    time.plus(other.time),
                    Stream.concat(tookNanos.stream(), other.tookNanos.stream()).toList(),
                    failed + other.failed);
        }

        double perSecond() {
            return tookNanos.size() * 1e9 / time.toNanos();
        }

        /** What so many of a hundred took at most. */
        double ms(int percent) {
            return at(tookNanos, percent);
        }

        @Override
        public String toString() {
            return "%.1f a second, p50 %.1f ms, p90 %.1f ms, p99 %.1f ms, not acknowledged %d"
                    .formatted(perSecond(), ms(50), ms(90), ms(99), failed);
        }
    }

    /** So many clients at once, spread over the members; each registers one after the other. */
    Result measure(List<RaftSeat> seats, int clients) throws InterruptedException {
        return measure(seats, clients, WARM_UP, MEASURED);
    }

    /** The same for so long, after so long in which nothing is counted. */
    Result measure(List<RaftSeat> seats, int clients, Duration warmUp, Duration measured)
            throws InterruptedException {
        long begin = System.nanoTime() + warmUp.toNanos();
        long end = begin + measured.toNanos();
        List<Long> tookNanos = Collections.synchronizedList(new ArrayList<>());
        AtomicInteger failed = new AtomicInteger();
        List<Thread> threads = new ArrayList<>();
        for (int client = 0; client < clients; client++) {
            LoadConnection connection =
                    new LoadConnection(seats.get(client % seats.size()).address());
            Runnable work =
                    () -> {
                        while (System.nanoTime() < end) {
                            long sent = System.nanoTime();
                            boolean done = register(connection);
                            if (sent >= begin && done) {
                                tookNanos.add(System.nanoTime() - sent);
                            } else if (!done) {
                                failed.incrementAndGet();
                            }
                        }
                        connection.close();
                    };
            threads.add(new Thread(work));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(tookNanos).isNotEmpty();
        return new Result(measured, tookNanos, failed.get());
    }

    /** Registers its first instances again and again, and goes on behind them afterwards. */
    void warmUp(List<RaftSeat> seats, int clients, int first, Duration time)
            throws InterruptedException {
        new WriteRate(name, services, first).measure(seats, clients, Duration.ZERO, time);
        made.set(first);
    }

    /** Registers the next instance. */
    boolean register(LoadConnection connection) {
        int number = made.getAndIncrement();
        int n = number % instances;
        int weight = 1 + number / instances % 10_000;
        String ip = "10." + n / 62_500 + "." + n / 250 % 250 + "." + (1 + n % 250);
        return connection.post(
                REGISTER
                        + "&serviceName="
                        + service(n % services)
                        + "&ip="
                        + ip
                        + "&weight="
                        + weight);
    }

    /** Names of the services in which it registers. */
    List<String> services() {
        return IntStream.range(0, services).mapToObj(this::service).toList();
    }

    private String service(int number) {
        return name + "-" + number;
    }

    /** How many registrations were sent so far. */
    int sent() {
        return made.get();
    }

    /** Registers so many, as fast as many clients can. */
    void load(List<RaftSeat> seats, int instances) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < LOADERS; i++) {
            RaftSeat seat = seats.get(i % seats.size());
            threads.add(
                    new Thread(
                            () -> {
                                try (LoadConnection line = new LoadConnection(seat.address())) {
                                    while (made.get() < instances) {
                                        register(line);
                                    }
                                }
                            }));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private static double at(List<Long> sorted, int percent) {
        return sorted.get(Math.min(sorted.size() - 1, sorted.size() * percent / 100)) / 1e6;
    }
}
