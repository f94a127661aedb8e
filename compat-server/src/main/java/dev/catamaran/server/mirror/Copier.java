package dev.catamaran.server.mirror;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.convert.LossRule;
import dev.catamaran.registry.convert.RecordLimits;
import dev.catamaran.registry.records.NameRules;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Failpoint;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Submits commands to a target stack, as many at a time as its {@link Pace} lets go: services side
 * by side, and within a service what is of one kind, for that needs no order. A leader makes one
 * change, or one sync of its disk, of what reaches it together.
 */
final class Copier {

    /** Commands of one service that are under way at once, and those that fill a load. */
    private static final int TOGETHER = 256;

    private final RegistryStack target;
    private final WriteOrigin origin;
    private final Waits waits;
    private final long lastBeginNanos;
    private final long deadlineNanos;
    private final Pace pace = new Pace();
    private final Set<ServiceKey> failed = new ConcurrentSkipListSet<>();
    private final Map<ServiceKey, String> refused = new ConcurrentHashMap<>();
    private final Set<ServiceKey> left = new LinkedHashSet<>();
    private final AtomicReference<String> problem = new AtomicReference<>("");
    private final AtomicLong done = new AtomicLong();
    private volatile boolean late;
    private boolean skipped;

    /**
     * A copier.
     *
     * @param timeout time for all; in its second half nothing is begun any more, so that what is
     *     under way can end
     */
    Copier(RegistryStack target, Assignment assignment, Duration timeout, Waits waits) {
        this.target = requireNonNull(target, "target is null");
        this.origin =
                new WriteOrigin(WriteOrigin.Kind.MIRROR, assignment.epoch(), assignment.term());
        this.waits = requireNonNull(waits, "waits is null");
        this.lastBeginNanos = waits.nowNanos() + timeout.toNanos() / 2;
        this.deadlineNanos = waits.nowNanos() + timeout.toNanos();
    }

    /**
     * Submits all that there is time for; services with a command that did not succeed are in
     * {@link #failed()}, those that were not begun in {@link #left()}.
     */
    void copy(List<RegistryCommand> commands) throws InterruptedException {
        Deque<List<RegistryCommand>> open = new ArrayDeque<>(byService(commands).values());
        List<CompletableFuture<Void>> begun = new ArrayList<>();
        while (!open.isEmpty()
                && !late
                && waits.nowNanos() - lastBeginNanos < 0
                && await(pace.room())) {
            target.together(() -> beginLoad(open, begun));
            waits.reach(Failpoint.COPY_SENT);
        }
        for (List<RegistryCommand> service : open) {
            left.add(service.get(0).service());
            problem.compareAndSet("", "there was no time for all");
        }
        await(CompletableFuture.allOf(begun.toArray(CompletableFuture[]::new)));
    }

    /** Begins the next service, and as many more as the load and the pace have room for. */
    private void beginLoad(Deque<List<RegistryCommand>> open, List<CompletableFuture<Void>> begun) {
        int load = 0;
        do {
            List<RegistryCommand> service = open.remove();
            load += service.size();
            pace.begin(service.size());
            begun.add(inOrder(service.get(0).service(), service));
        } while (!open.isEmpty() && load < TOGETHER && pace.hasRoom());
    }

    private Map<ServiceKey, List<RegistryCommand>> byService(List<RegistryCommand> commands) {
        Map<ServiceKey, List<RegistryCommand>> byService = new LinkedHashMap<>();
        for (RegistryCommand command : commands) {
            if (isBeyondTarget(command)) {
                problem.set(
                        command.service()
                                + " has a record with an illegal port, or one that is too large");
                skipped = true;
                continue;
            }
            byService.computeIfAbsent(command.service(), key -> new ArrayList<>()).add(command);
        }
        return byService;
    }

    /**
     * Whether the target can never take it. It is among the findings, and must not hold back what
     * comes after it.
     */
    private boolean isBeyondTarget(RegistryCommand command) {
        return target.stack() == Stack.JRAFT
                && ((command instanceof RegistryCommand.PutInstance put
                                && !NameRules.isPort(put.record().key().port()))
                        || !RecordLimits.fitsIn2x(command));
    }

    /** Whether something was not copied that another try would not copy either. */
    boolean metObstacle() {
        return skipped || !refused.isEmpty();
    }

    /** The services of which the target has refused a record for good, with its reason. */
    List<Loss> refusals() {
        return refused.entrySet().stream()
                .map(
                        one ->
                                LossRule.REFUSED.of(
                                        one.getKey().text(),
                                        "the "
                                                + target.stack()
                                                + " stack refuses it: "
                                                + one.getValue()))
                .toList();
    }

    SortedSet<ServiceKey> failed() {
        return new TreeSet<>(failed);
    }

    /** Whether all was copied. */
    boolean whole() {
        return settled() && refused.isEmpty();
    }

    /** Whether all was copied that the target will ever take. */
    boolean settled() {
        return !late && failed.isEmpty() && left.isEmpty();
    }

    /** Those there was no time for. */
    Set<ServiceKey> left() {
        return Set.copyOf(left);
    }

    /** What stood in the way of one of the failed services. */
    String problem() {
        return requireNonNull(problem.get(), "problem is null");
    }

    /**
     * Whether the target was still busy when the time was up; then nothing is known to be copied.
     */
    boolean late() {
        return late;
    }

    long copied() {
        return done.get();
    }

    private CompletableFuture<Void> inOrder(ServiceKey key, List<RegistryCommand> commands) {
        CompletableFuture<Boolean> chain = CompletableFuture.completedFuture(true);
        for (List<RegistryCommand> group : groups(commands)) {
            // once it is given up, the next copier sends newer records
            chain = chain.thenCompose(fine -> fine && !late ? together(key, group) : drop(group));
        }
        return chain.thenAccept(
                fine -> {
                    if (!fine) {
                        failed.add(key);
                    }
                });
    }

    private CompletableFuture<Boolean> drop(List<RegistryCommand> group) {
        pace.drop(group.size());
        return CompletableFuture.completedFuture(false);
    }

    /** Neighbours of one kind, in their order. */
    private static List<List<RegistryCommand>> groups(List<RegistryCommand> commands) {
        List<List<RegistryCommand>> groups = new ArrayList<>();
        for (RegistryCommand command : commands) {
            List<RegistryCommand> last =
                    groups.isEmpty() ? List.of() : groups.get(groups.size() - 1);
            if (last.isEmpty()
                    || last.size() == TOGETHER
                    || !last.get(0).getClass().equals(command.getClass())) {
                groups.add(new ArrayList<>());
            }
            groups.get(groups.size() - 1).add(command);
        }
        return groups;
    }

    private CompletableFuture<Boolean> together(ServiceKey key, List<RegistryCommand> commands) {
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (RegistryCommand command : commands) {
            all =
                    all.thenCombine(
                            submit(command)
                                    .handle((result, failure) -> succeeded(key, result, failure)),
                            Boolean::logicalAnd);
        }
        return all;
    }

    private CompletableFuture<WriteResult> submit(RegistryCommand command) {
        waits.reach(Failpoint.COPY_SENDING);
        long sentNanos = waits.nowNanos();
        return target.submit(command, origin)
                .whenComplete((end, failure) -> pace.end(waits.nowNanos() - sentNanos));
    }

    private boolean succeeded(
            ServiceKey key, @Nullable WriteResult result, @Nullable Throwable failure) {
        waits.reach(Failpoint.COPY_ANSWERED);
        if (result instanceof WriteResult.Done) {
            done.incrementAndGet();
            return true;
        }
        problem.set(key + ": " + (failure == null ? result : failure));
        if (result instanceof WriteResult.Rejected rejected) {
            // another try would not help, and would hold back everything else
            refused.putIfAbsent(key, rejected.because());
            return true;
        }
        return false;
    }

    /** False if it did not end while there was time. */
    private boolean await(CompletableFuture<Void> end) throws InterruptedException {
        try {
            waits.get(end, waits.left(deadlineNanos));
        } catch (Waits.NotInTime outOfTime) {
            problem.set("commands did not end in time");
            late = true;
        }
        return !late;
    }
}
