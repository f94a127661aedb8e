package dev.catamaran.it.upgrade;

import dev.catamaran.it.upgrade.Recording.Expiry;
import dev.catamaran.it.upgrade.Recording.Listing;
import dev.catamaran.it.upgrade.Recording.Span;
import dev.catamaran.it.upgrade.Recording.Tenure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/** Collects a {@link Recording} from any thread. */
final class Recorder {

    /** Monotonic, yet close to the wall clock by which servers write their logs. */
    private final long originMs = System.currentTimeMillis() - System.nanoTime() / 1_000_000;

    private final Map<String, Lifetime> lifetimes = new LinkedHashMap<>();
    private final List<Listing> listings = new ArrayList<>();
    private final Map<String, Tenure> tenures = new LinkedHashMap<>();
    private final List<Span> steps = new ArrayList<>();
    private final List<Span> pauses = new ArrayList<>();
    private final List<Span> quiets = new ArrayList<>();
    private final Set<Long> snapshotLoads = new TreeSet<>();

    interface Call {
        void run() throws IOException;
    }

    long now() {
        return originMs + System.nanoTime() / 1_000_000;
    }

    /** Lets time pass, where the passing of time is what is tested. */
    void idle(Duration duration) {
        long until = now() + duration.toMillis();
        while (now() < until && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos((until - now()) * 1_000_000);
        }
    }

    /** Times a call; one that fails may still take effect, so it never ends. */
    Span timed(Call call) {
        long from = now();
        try {
            call.run();
            return new Span(from, now());
        } catch (IOException e) {
            return new Span(from, Recording.NEVER);
        }
    }

    synchronized void add(Lifetime lifetime) {
        lifetimes.put(lifetime.address(), lifetime);
    }

    synchronized void update(String address, UnaryOperator<Lifetime> change) {
        lifetimes.computeIfPresent(address, (key, lifetime) -> change.apply(lifetime));
    }

    synchronized void add(Listing listing) {
        listings.add(listing);
    }

    /** Adds a tenure, or replaces the one of the same name. */
    synchronized void put(Tenure tenure) {
        tenures.put(tenure.name(), tenure);
    }

    synchronized void addStep(Span step) {
        steps.add(step);
    }

    synchronized void addPause(Span pause) {
        pauses.add(pause);
    }

    synchronized void addQuiet(Span quiet) {
        quiets.add(quiet);
    }

    synchronized void addSnapshotLoad(long time) {
        snapshotLoads.add(time);
    }

    synchronized Recording snapshot(List<Expiry> expiries) {
        return new Recording(
                List.copyOf(lifetimes.values()),
                List.copyOf(listings),
                List.copyOf(tenures.values()),
                List.copyOf(steps),
                List.copyOf(pauses),
                List.copyOf(quiets),
                List.copyOf(snapshotLoads),
                expiries);
    }
}
