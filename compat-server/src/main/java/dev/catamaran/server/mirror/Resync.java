package dev.catamaran.server.mirror;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.reconcile.Reconcile;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.stack.RegistryStack;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;

/**
 * Copies chosen services again by an operator's order, on the mirror's own thread and under its
 * assignment: nothing else writes the target meanwhile. Between parts of a large order the mirror
 * takes its turns, and a drain is served.
 */
public final class Resync {

    /** Services of one part; bounds the time until a drain is served. */
    private static final int PART = 256;

    private static final Duration BARRIER = Duration.ofSeconds(3);
    private static final Duration COPY = Duration.ofSeconds(10);

    private static final String HELD_BACK =
            "it would remove records whose deletion the mirror holds back";

    private final Mirror mirror;
    private final Map<Stack, RegistryStack> stacks;
    private final ReconcileLimits limits;

    /**
     * A desk for such orders.
     *
     * @param mirror this member's mirror
     * @param stacks both stacks by id
     * @param limits how much may be removed at once
     */
    public Resync(Mirror mirror, Map<Stack, RegistryStack> stacks, ReconcileLimits limits) {
        this.mirror = requireNonNull(mirror, "mirror is null");
        this.stacks = Map.copyOf(stacks);
        this.limits = requireNonNull(limits, "limits is null");
    }

    /** Copies it, or says what would be copied; never fails, every end is a {@link Resynced}. */
    public CompletableFuture<Resynced> run(ResyncScope scope, boolean dryRun) {
        CompletableFuture<Resynced> answer = new CompletableFuture<>();
        later(answer, () -> begin(scope, dryRun, answer));
        return answer;
    }

    private void later(CompletableFuture<Resynced> answer, Step step) {
        try {
            mirror.betweenTurns(
                    () -> {
                        try {
                            step.run();
                        } catch (InterruptedException closing) {
                            Thread.currentThread().interrupt();
                            answer.complete(stopping());
                        } catch (Waits.NotInTime late) {
                            answer.complete(notNow(String.valueOf(late.getMessage())));
                        } catch (RuntimeException broken) {
                            answer.complete(notNow(broken.toString()));
                            throw broken;
                        }
                    });
        } catch (RejectedExecutionException closed) {
            answer.complete(stopping());
        }
    }

    private void begin(ResyncScope scope, boolean dryRun, CompletableFuture<Resynced> answer)
            throws InterruptedException, Waits.NotInTime {
        Optional<Assignment> assigned = mirror.assignment();
        if (assigned.isEmpty() || assigned.get().fenced()) {
            answer.complete(noMirror(assigned));
            return;
        }
        Work work = new Work(scope, assigned.get(), mirror.status().sourceComplete());
        mirror.waits().get(work.source().barrier(BARRIER), BARRIER);
        mirror.waits().get(work.target().barrier(BARRIER), BARRIER);
        work.services = scope.services(work.source().table(), work.target().table());
        if (work.services.stream().noneMatch(work::isKnown)) {
            answer.complete(
                    new Resynced.Refused(
                            "no-such-record",
                            "neither stack has " + scope.text(),
                            "name it as GET /catamaran/v1/diff does"));
            return;
        }
        long removals = 0;
        boolean heldBack = false;
        for (ServiceKey key : work.services) {
            ResyncPlan plan = work.plan(key);
            work.differing += plan.missing().size();
            removals += Tail.removed(plan.missing(), work.target().table());
            heldBack |= mirror.holdsBack(plan.missing(), work.source());
            if (dryRun) {
                work.count(plan.commands());
            }
        }
        if (heldBack) {
            answer.complete(
                    new Resynced.Refused(
                            "quarantine",
                            HELD_BACK,
                            "look at GET /catamaran/v1/diff; register them again, or confirm"
                                    + " with POST /catamaran/v1/mirror/confirm-deletes"));
        } else if (removals > limits.maxDeletes()) {
            answer.complete(
                    new Resynced.Refused(
                            "quarantine",
                            removals + " records would be removed from the " + work.assignment.to(),
                            "look at GET /catamaran/v1/diff, and resync less at once"));
        } else if (dryRun) {
            answer.complete(work.done(""));
        } else {
            next(work, 0, answer);
        }
    }

    /** One part; the table of the source is read anew for each. */
    private void next(Work work, int from, CompletableFuture<Resynced> answer)
            throws InterruptedException, Waits.NotInTime {
        if (!mirror.assignment().equals(Optional.of(work.assignment))) {
            answer.complete(work.done("the mirror was given other work"));
            return;
        }
        mirror.waits().get(work.target().barrier(BARRIER), BARRIER);
        int end = Math.min(work.services.size(), from + PART);
        List<RegistryCommand> commands = new ArrayList<>();
        for (ServiceKey key : work.services.subList(from, end)) {
            commands.addAll(work.plan(key).commands());
        }
        if (mirror.holdsBack(commands, work.source())) {
            answer.complete(work.done(HELD_BACK));
            return;
        }
        Copier copier = new Copier(work.target(), work.assignment, COPY, mirror.waits());
        copier.copy(commands);
        if (!copier.whole()) {
            answer.complete(work.done(copier.problem()));
            return;
        }
        work.count(commands);
        if (end == work.services.size()) {
            answer.complete(work.done(""));
        } else {
            later(answer, () -> next(work, end, answer));
        }
    }

    private static Resynced noMirror(Optional<Assignment> assigned) {
        return assigned.isPresent()
                ? new Resynced.Refused(
                        "switch-under-way",
                        "the cluster is moving from one stack to the other",
                        "try again in some seconds")
                : new Resynced.Refused(
                        "mirror-not-running",
                        "nothing is mirrored: there is no second stack to copy to",
                        "a resync belongs to MIRRORING and JRAFT");
    }

    private static Resynced notNow(String because) {
        return new Resynced.Refused(
                "resync-failed",
                "a stack did not answer: " + because,
                "look at /catamaran/v1/explain, and order it again");
    }

    private static Resynced stopping() {
        return notNow("the member is stopping");
    }

    /** Something that is done on the mirror's thread. */
    @FunctionalInterface
    private interface Step {
        void run() throws InterruptedException, Waits.NotInTime;
    }

    /** What one order has come to; touched by the mirror's thread only. */
    private final class Work {
        private final ResyncScope scope;
        private final Assignment assignment;
        private final boolean complete;
        private List<ServiceKey> services = List.of();
        private long differing;
        private long written;
        private long removed;

        private Work(ResyncScope scope, Assignment assignment, boolean complete) {
            this.scope = scope;
            this.assignment = assignment;
            this.complete = complete;
        }

        private RegistryStack source() {
            return requireNonNull(stacks.get(assignment.from()), "no such stack");
        }

        private RegistryStack target() {
            return requireNonNull(stacks.get(assignment.to()), "no such stack");
        }

        private ResyncPlan plan(ServiceKey key) {
            RegistryStack.Copy from = source().copy();
            return ResyncPlan.of(
                    scope,
                    from.table().entry(key),
                    target().table().entry(key),
                    complete && from.complete());
        }

        /** Whether one of the stacks has something of this service that the order names. */
        private boolean isKnown(ServiceKey key) {
            return Stream.of(source(), target())
                    .flatMap(
                            stack ->
                                    Reconcile.service(stack.table().entry(key), Optional.empty())
                                            .stream())
                    .anyMatch(scope::has);
        }

        private void count(List<RegistryCommand> commands) {
            long removals = commands.stream().filter(Tail::deletes).count();
            removed += removals;
            written += commands.size() - removals;
        }

        private Resynced done(String problem) {
            return new Resynced.Done(
                    assignment.from(),
                    assignment.to(),
                    assignment.epoch(),
                    services.size(),
                    differing,
                    written,
                    removed,
                    problem);
        }
    }
}
