package dev.catamaran.it.raft;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Registers persistent instances, as the load of a benchmark. */
final class WriteRate {

    private static final int LOADERS = 64;

    private static final String REGISTER =
            "/nacos/v1/ns/instance?port=80&ephemeral=false&metadata="
                    + URLEncoder.encode("{\"zone\":\"east-1\"}", StandardCharsets.UTF_8);

    private final AtomicInteger made = new AtomicInteger();
    private final String name;
    private final int services;
    private final int instances;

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

    /** Registers for this long with so many clients, which are spread over the members. */
    void loadFor(List<RaftSeat> seats, int clients, Duration time) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        loadWhile(seats, clients, () -> System.nanoTime() < end);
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

    private String service(int number) {
        return name + "-" + number;
    }

    /** Registers so many, as fast as many clients can. */
    void load(List<RaftSeat> seats, int instances) throws InterruptedException {
        loadWhile(seats, LOADERS, () -> made.get() < instances);
    }

    private void loadWhile(List<RaftSeat> seats, int clients, BooleanSupplier goOn)
            throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            RaftSeat seat = seats.get(i % seats.size());
            threads.add(
                    new Thread(
                            () -> {
                                try (LoadConnection line = new LoadConnection(seat.address())) {
                                    while (goOn.getAsBoolean()) {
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
}
