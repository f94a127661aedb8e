package dev.catamaran.history.instances;

import dev.catamaran.history.instances.Recording.Expiry;
import dev.catamaran.history.instances.Recording.Listing;
import dev.catamaran.history.instances.Recording.Outage;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.Recording.Tenure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Collects a {@link Recording} from any thread. */
public class RecordingBuilder {

    private final boolean membersShareProcessors;
    private final Map<String, Lifetime> lifetimes = new LinkedHashMap<>();
    private final List<Listing> listings = new ArrayList<>();
    private final Map<String, Tenure> tenures = new LinkedHashMap<>();
    private final List<Span> steps = new ArrayList<>();
    private final List<Span> pauses = new ArrayList<>();
    private final List<Span> quiets = new ArrayList<>();
    private final Set<Long> snapshotLoads = new TreeSet<>();
    private final Set<String> consumers1x = new HashSet<>();

    /** See {@link Recording#membersShareProcessors}. */
    public RecordingBuilder(boolean membersShareProcessors) {
        this.membersShareProcessors = membersShareProcessors;
    }

    /** Adds an instance, or replaces what was known of it. */
    public synchronized void add(Lifetime lifetime) {
        lifetimes.put(lifetime.name(), lifetime);
    }

    public synchronized void add(Listing listing) {
        listings.add(listing);
    }

    /** Changes the instances at this address. */
    public synchronized void update(String address, UnaryOperator<Lifetime> change) {
        lifetimes.replaceAll(
                (name, one) -> one.address().equals(address) ? change.apply(one) : one);
    }

    /** Adds a tenure, or replaces the one of the same name. */
    public synchronized void put(Tenure tenure) {
        tenures.put(tenure.name(), tenure);
    }

    public synchronized void addStep(Span step) {
        steps.add(step);
    }

    public synchronized void addPause(Span pause) {
        pauses.add(pause);
    }

    public synchronized void addQuiet(Span quiet) {
        quiets.add(quiet);
    }

    public synchronized void addSnapshotLoad(long time) {
        snapshotLoads.add(time);
    }

    public synchronized void addConsumer1x(String name) {
        consumers1x.add(name);
    }

    /** What has been recorded until {@code end}, with what is learnt elsewhere. */
    public synchronized Recording build(long end, List<Expiry> expiries, List<Outage> outages) {
        return new Recording(
                List.copyOf(lifetimes.values()),
                List.copyOf(listings),
                List.copyOf(tenures.values()),
                List.copyOf(steps),
                List.copyOf(pauses),
                List.copyOf(quiets),
                List.copyOf(snapshotLoads),
                List.copyOf(expiries),
                List.copyOf(outages),
                Set.copyOf(consumers1x),
                membersShareProcessors,
                end);
    }
}
