package dev.catamaran.tool.rehearse.applications;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The providers of both generations. Some run throughout; the others are replaced in turn, and
 * alternately die or deregister.
 */
final class Providers implements AutoCloseable {

    /** Providers per generation that run throughout. Each offers every service. */
    private static final int PERMANENT = 6;

    /** Providers per generation that are replaced, the oldest first. */
    private static final int REPLACEABLE = 5;

    private static final long REPLACE_EVERY_MS = 2_500;
    private static final int HOSTS = 250;

    private final Clients clients;
    private final List<String> services;
    private final Recorder recorder;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Clients::daemon);
    private final Queue<Provider> replaceable1x = new ConcurrentLinkedQueue<>();
    private final Queue<Provider> replaceable2x = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger busy = new AtomicInteger();
    private int turn;
    private boolean windingDown;

    Providers(Clients clients, List<String> services, Recorder recorder) {
        this.clients = clients;
        this.services = services;
        this.recorder = recorder;
    }

    /** Registers the first providers, all at once, and waits for them. */
    void start() throws IOException {
        List<CompletableFuture<Void>> starts = new ArrayList<>();
        for (Generation generation : Generation.values()) {
            for (int i = 0; i < PERMANENT; i++) {
                starts.add(inBackground(() -> register(generation)));
            }
            for (int i = 0; i < REPLACEABLE; i++) {
                starts.add(inBackground(() -> replaceable(generation).add(register(generation))));
            }
        }
        starts.forEach(CompletableFuture::join);
        if (!failures.isEmpty()) {
            throw new IOException(failures.peek());
        }
    }

    void beginReplacements() {
        timer.scheduleWithFixedDelay(this::replaceNext, 0, REPLACE_EVERY_MS, TimeUnit.MILLISECONDS);
    }

    /** See {@link Applications#windDown}. */
    synchronized void windDown() {
        if (!windingDown) {
            windingDown = true;
            replace(Generation.V1, true);
        }
    }

    synchronized void endReplacements() {
        windDown();
        timer.shutdownNow();
    }

    /** Whether a provider is starting or ending. */
    boolean isBusy() {
        return busy.get() > 0;
    }

    Optional<String> failure() {
        return Optional.ofNullable(failures.peek());
    }

    private synchronized void replaceNext() {
        if (timer.isShutdown()) {
            return;
        }
        Generation generation = turn % 2 == 0 ? Generation.V1 : Generation.V2;
        boolean dies = turn % 4 < 2 && !(generation == Generation.V1 && windingDown);
        turn++;
        replace(generation, dies);
    }

    private void replace(Generation generation, boolean dies) {
        inBackground(
                () -> {
                    replaceable(generation).add(register(generation));
                    Provider oldest = replaceable(generation).remove();
                    clients.forget(oldest.client());
                    if (dies) {
                        oldest.die();
                    } else {
                        oldest.stop();
                    }
                });
    }

    private Provider register(Generation generation) throws IOException {
        int number = started.getAndIncrement();
        String ip = "127.78." + number / HOSTS + "." + (1 + number % HOSTS);
        Provider provider = new Provider(generation, clients.connect(generation), ip, recorder);
        provider.register(services);
        return provider;
    }

    private Queue<Provider> replaceable(Generation generation) {
        return generation == Generation.V1 ? replaceable1x : replaceable2x;
    }

    private interface Task {
        void run() throws IOException;
    }

    /** A task that fails is noted for {@link #failure}; its future completes normally. */
    private CompletableFuture<Void> inBackground(Task task) {
        busy.incrementAndGet();
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        task.run();
                    } catch (IOException e) {
                        failures.add(String.valueOf(e.getMessage()));
                    } catch (RuntimeException | LinkageError e) {
                        failures.add("a Nacos client failed: " + e);
                    } finally {
                        busy.decrementAndGet();
                    }
                },
                work -> Clients.daemon(work).start());
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
