package dev.catamaran.server.stack;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.convert.LossReport;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One of the two stores, seen from any member. Implementations never block the caller, never throw
 * for what a peer or the network did (that is a {@link WriteResult} or a failed future), and never
 * report {@link WriteResult.NotNow} for a command that may still be executed.
 */
public interface RegistryStack {

    /** Which of the two this is. */
    Stack stack();

    /**
     * Carries a command to the stack's leader, which checks {@code origin} against the epoch and
     * phase <em>it</em> has applied and confirmed since it became leader: a client's write is taken
     * only while this stack is the primary, a mirror's only while this stack is the mirror's target
     * or the fence drains into it.
     */
    CompletableFuture<WriteResult> submit(RegistryCommand command, WriteOrigin origin);

    /**
     * Runs {@code submits} on this thread, and lets the commands that it submits share their
     * messages and syncs as far as they can. Each is taken or refused by itself. They may not leave
     * before it has ended, so it must not wait for them.
     */
    default void together(Runnable submits) {
        submits.run();
    }

    /**
     * Lets an instance's registration be seen whole, and forgets what an operator had set for it
     * before; does nothing where nobody has.
     */
    default CompletableFuture<WriteResult> uncover(InstanceRecord instance, WriteOrigin origin) {
        return CompletableFuture.completedFuture(new WriteResult.Done());
    }

    /**
     * This member's copy as clients are answered, an immutable snapshot; may trail the leader's.
     */
    RegistryTable table();

    /**
     * Whether {@link #table()} shows all that this member's copy holds; false while some of it
     * cannot be decoded. What is absent from an incomplete table is not known to be absent.
     */
    default boolean complete() {
        return true;
    }

    /**
     * Whether clients may be answered from {@link #table()}. False while this member, which began
     * with nothing, does not know yet what the others hold: an empty list would tell them that
     * nobody is there. Once true, it stays so.
     */
    default boolean loaded() {
        return true;
    }

    /**
     * {@link #table()} and {@link #complete()} of one moment. Whoever concludes anything from what
     * is absent needs both together.
     */
    default Copy copy() {
        return new Copy(table(), complete(), 0);
    }

    /**
     * What a member holds.
     *
     * @param table as {@link #table()}
     * @param complete as {@link #complete()}
     * @param loads how often it was replaced as a whole, from a snapshot or from files; what is
     *     gone after that need not have been removed by anybody
     */
    record Copy(RegistryTable table, boolean complete, long loads) {
        public Copy {
            requireNonNull(table, "table is null");
        }
    }

    /**
     * Why this member takes no part in the stack until it begins anew, as after a full disk; empty
     * while it does, elections included.
     */
    default Optional<String> broken() {
        return Optional.empty();
    }

    /**
     * The cluster's switches as this member's copy has them; empty where nobody has set any, or
     * where they cannot be read. No part of {@link #table()}.
     */
    Optional<SwitchRecord> switches();

    /**
     * Records on this member's disk that the stack cannot hold, and that are therefore in no table:
     * whoever copies reports them.
     */
    default LossReport leftBehind() {
        return LossReport.NONE;
    }

    /** The records that make {@link #complete()} false. */
    default List<Loss> unreadable() {
        return List.of();
    }

    /** The raft log entries and snapshots that this member could not decode. */
    default List<Loss> logDamage() {
        return List.of();
    }

    /**
     * Completes when this member's copy holds everything that was committed before the call, as
     * confirmed by the leader with a majority.
     */
    CompletableFuture<StackPosition> barrier(Duration timeout);

    /** Completes when this member's copy has come at least as far as {@code position}. */
    CompletableFuture<Void> awaitPosition(StackPosition position, Duration timeout);

    /**
     * For the groups of this stack that <em>this member</em> leads: takes no write of an epoch
     * below {@code epoch} any more, neither a client's nor a mirror's, waits until those in flight
     * have ended, confirms its leadership with a majority, and completes with the positions
     * reached. Groups led by others are absent from the answer. Called on every member while the
     * fence is up; may be called twice.
     */
    CompletableFuture<StackPosition> seal(long epoch, Duration timeout);

    /**
     * Gives up whatever this member leads in this stack, where there is another one to lead it. It
     * may be elected again; whoever cannot lead for a time calls this again and again. Returns at
     * once.
     *
     * @param because what the log says of it
     */
    void giveUpLeadership(String because);

    /** Calls {@code listener} with the service of every change that this member's copy applied. */
    void onChange(Consumer<ServiceKey> listener);

    /** What an operator may know. */
    StackStatus status();
}
