package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RpcServer;
import dev.catamaran.registry.v2.LogEntries;
import dev.catamaran.server.member.RaftView;
import dev.catamaran.server.stack.GroupCommitQueue;
import dev.catamaran.server.stack.LeaderForwarder;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.stack.gate.EpochGate;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One raft group on this member: its node, its state machine, and the calls others make of it. */
final class RaftGroup implements EpochGate.Led {

    private static final Logger LOG = LoggerFactory.getLogger(RaftGroup.class);

    /** One attempt at a read index; retried while the caller's time lasts. */
    private static final long READ_INDEX_ATTEMPT_MS = 1_000;

    /** Pause between looks at the applied index, and after the first failed attempt. */
    private static final long PAUSE_MS = 20;

    /** Longest that a heartbeat out of turn is tried for; the next one in turn is as good then. */
    private static final Duration TOLD_WITHIN = Duration.ofMillis(500);

    /** Longest pause between attempts: a group without a leader is not to be hammered. */
    private static final long MAX_PAUSE_MS = 500;

    /** Time for the clients of other members to write again, whose forwarders linger too. */
    private static final Duration LINGER = LeaderForwarder.LINGER.multipliedBy(2);

    private record Entry(ByteBuffer data, long term) {}

    private final String name;
    private final GroupState state;
    private final GroupStateMachine machine;
    private final ScheduledExecutorService timer;
    private volatile @Nullable RaftGroupService service;
    private @Nullable AppendResponseThreads answers;

    /** JRaft ends every entry that it is given, at the latest when this member leads no more. */
    private final GroupCommitQueue<Entry, Proposal.Applied> queue =
            new GroupCommitQueue<>(
                    this::apply,
                    entry -> entry.data().remaining(),
                    GroupCommitQueue.after(LINGER, Runnable::run));

    private volatile @Nullable Node node;

    RaftGroup(String name, GroupState state, ScheduledExecutorService timer, Executor snapshots) {
        this.name = requireNonNull(name, "name is null");
        this.state = requireNonNull(state, "state is null");
        this.timer = requireNonNull(timer, "timer is null");
        this.machine = new GroupStateMachine(name, state, snapshots);
    }

    @Override
    public String name() {
        return name;
    }

    GroupState state() {
        return state;
    }

    GroupStateMachine machine() {
        return machine;
    }

    /**
     * Opens the group's files and starts its node; replays what a snapshot does not hold.
     *
     * @param first who votes in it if its files do not say
     */
    void start(JRaftSettings settings, Configuration first, RpcServer rpcServer)
            throws IOException {
        Path directory = settings.groupDirectory(name);
        Files.createDirectories(directory);
        NodeOptions options = GroupOptions.of(settings, directory, first);
        options.setFsm(machine);
        AppendResponseThreads own = new AppendResponseThreads(name);
        answers = own;
        options.setAppendEntriesExecutors(own.group());
        PeerId self = PeerAddresses.peer(settings.self());
        RaftGroupService starting = new RaftGroupService(name, self, options, rpcServer, true);
        service = starting;
        try {
            node = starting.start(false);
        } catch (RuntimeException e) {
            Optional<String> refusal = machine.damage().snapshotRefusal();
            if (refusal.isPresent()) {
                throw new IOException("cannot open raft group: " + refusal.get(), e);
            }
            throw e;
        }
    }

    /** Stops the node and waits until its files are closed. */
    void stop() throws InterruptedException {
        RaftGroupService stopping = service;
        if (stopping != null && stopping.isStarted()) {
            stopping.shutdown();
            stopping.join();
        }
        AppendResponseThreads ending = answers;
        if (ending != null) {
            ending.close();
        }
        answers = null;
        node = null;
        service = null;
    }

    /** Asks the member that is furthest to lead instead of this one. */
    void giveUpLeadership(String because) {
        handOver(PeerId.ANY_PEER, because);
    }

    /** Asks that member to lead instead of this one. */
    void handOver(PeerId to, String because) {
        Node current = node;
        if (current == null || leaderTerm().isEmpty()) {
            return;
        }
        Status asked = current.transferLeadershipTo(to);
        if (asked.isOk()) {
            LOG.info("leadership-given-up group={} because=\"{}\"", name, because);
        }
    }

    @Override
    public Optional<Long> leaderTerm() {
        return node == null ? Optional.empty() : machine.leaderTerm();
    }

    /** Member address of the leader, as far as this member knows. */
    Optional<String> leader() {
        Node current = node;
        PeerId leader = current == null ? null : current.getLeaderId();
        return leader == null || leader.isEmpty()
                ? Optional.empty()
                : Optional.of(PeerAddresses.member(leader));
    }

    /** The group as this member sees it. */
    RaftView view() {
        Node current = node;
        if (current == null) {
            return new RaftView("", List.of(), 0);
        }
        PeerId leader = current.getLeaderId();
        return new RaftView(
                leader == null || leader.isEmpty() ? "" : leader.toString(),
                voters(current),
                machine.lastTerm(),
                position(current::getLastCommittedIndex),
                position(current::getLastAppliedLogIndex));
    }

    /** A group that has stopped has no position any more. */
    private static OptionalLong position(LongSupplier index) {
        try {
            return OptionalLong.of(index.getAsLong());
        } catch (IllegalStateException stopped) {
            return OptionalLong.empty();
        }
    }

    /**
     * Who votes by the last configuration in the log. JRaft tells its state machine of changes
     * only, never of the configuration that a group begins or comes back with.
     */
    private static List<String> voters(Node node) {
        Configuration now = node instanceof NodeImpl core ? core.getCurrentConf() : null;
        return now == null
                ? List.of()
                : now.listPeers().stream().map(PeerId::toString).sorted().toList();
    }

    /** Index of the last entry applied here; 0 while stopped. */
    long appliedIndex() {
        Node current = node;
        return current == null ? 0 : current.getLastAppliedLogIndex();
    }

    Optional<Node> node() {
        return Optional.ofNullable(node);
    }

    /** Proposes an entry that is dropped unless this member still leads in {@code term}. */
    CompletableFuture<Proposal.Applied> propose(WriteRequest request, long term) {
        return queue.send(new Entry(ByteBuffer.wrap(LogEntries.encode(request)), term));
    }

    /** What this thread proposes in {@code proposals} goes into the log as one batch. */
    void together(Runnable proposals) {
        queue.together(proposals);
    }

    private CompletableFuture<List<Proposal.Applied>> apply(List<Entry> batch) {
        List<CompletableFuture<Proposal.Applied>> ends = new ArrayList<>();
        for (Entry entry : batch) {
            Proposal proposal = new Proposal();
            apply(entry, proposal);
            ends.add(proposal.done());
        }
        return GroupCommitQueue.allOf(ends);
    }

    private void apply(Entry entry, Proposal proposal) {
        Node current = node;
        if (current == null) {
            proposal.refuse(new WriteResult.NotNow("group " + name + " is stopped"));
            return;
        }
        try {
            current.apply(new Task(entry.data(), proposal, entry.term()));
        } catch (IllegalStateException e) {
            // JRaft throws this while it shuts down, before the entry is queued.
            proposal.refuse(new WriteResult.NotNow("group " + name + " is stopping"));
        }
    }

    /**
     * Lets the other members know now what is committed. They learn it with the next entry or
     * heartbeat, which in a quiet group may be half a second away; a question for the index takes a
     * heartbeat to each of them at once.
     */
    void tellCommitted() {
        readIndex(TOLD_WITHIN);
        hurried(new CompletableFuture<>());
    }

    /**
     * Asks for a few more heartbeats until {@code wait} is over. One tells a member only of entries
     * that it has acknowledged by then, and the slowest would wait for the next in turn.
     */
    private <T> CompletableFuture<T> hurried(CompletableFuture<T> wait) {
        for (long afterMs = PAUSE_MS; afterMs < MAX_PAUSE_MS; afterMs *= 2) {
            later(
                    () -> {
                        if (!wait.isDone()) {
                            readIndex(TOLD_WITHIN);
                        }
                    },
                    afterMs,
                    wait);
        }
        return wait;
    }

    /**
     * Completes with the index that was committed when a majority last confirmed the leader, after
     * this member's copy has come that far. Fails with {@link TimeoutException} when no majority
     * confirms within {@code timeout}.
     */
    @Override
    public CompletableFuture<Long> readIndex(Duration timeout) {
        CompletableFuture<Long> result = new CompletableFuture<>();
        attemptReadIndex(System.nanoTime() + timeout.toNanos(), PAUSE_MS, result);
        return result;
    }

    /** As {@link #readIndex}, for a caller behind whom clients may wait. */
    CompletableFuture<Long> barrier(Duration timeout) {
        return hurried(readIndex(timeout));
    }

    private void attemptReadIndex(
            long deadlineNanos, long pauseMs, CompletableFuture<Long> result) {
        long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
        if (leftMs <= 0) {
            String what = "no majority of " + name + " answered in time";
            result.completeExceptionally(new TimeoutException(what));
            return;
        }
        Node current = node;
        if (current == null) {
            result.completeExceptionally(new IllegalStateException("group " + name + " stopped"));
            return;
        }
        ReadAttempt attempt =
                new ReadAttempt(
                        result,
                        () -> {
                            long nextPauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
                            later(
                                    () -> attemptReadIndex(deadlineNanos, nextPauseMs, result),
                                    pauseMs,
                                    result);
                        });
        later(attempt::expire, Math.min(leftMs, READ_INDEX_ATTEMPT_MS), result);
        try {
            current.readIndex(new byte[0], attempt);
        } catch (IllegalStateException e) {
            result.completeExceptionally(e);
        }
    }

    /** One question for the index, answered or given up, whichever is first. */
    private static final class ReadAttempt extends ReadIndexClosure {

        private final AtomicBoolean ended = new AtomicBoolean();
        private final CompletableFuture<Long> result;
        private final Runnable again;

        private ReadAttempt(CompletableFuture<Long> result, Runnable again) {
            // no time limit of JRaft's, for which it would start a thread that wakes every ms
            super(-1);
            this.result = result;
            this.again = again;
        }

        @Override
        public void run(Status status, long index, byte[] context) {
            if (status.isOk()) {
                ended.set(true);
                result.complete(index);
            } else {
                expire();
            }
        }

        private void expire() {
            if (ended.compareAndSet(false, true)) {
                again.run();
            }
        }
    }

    /** Completes when this member has applied {@code index}. */
    CompletableFuture<Void> awaitApplied(long index, Duration timeout) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        lookAtApplied(index, System.nanoTime() + timeout.toNanos(), result);
        return hurried(result);
    }

    private void lookAtApplied(long index, long deadlineNanos, CompletableFuture<Void> result) {
        long applied = appliedIndex();
        if (applied >= index) {
            result.complete(null);
        } else if (System.nanoTime() - deadlineNanos > 0) {
            String what = name + " applied " + applied + " of " + index + " in time";
            result.completeExceptionally(new TimeoutException(what));
        } else {
            later(() -> lookAtApplied(index, deadlineNanos, result), PAUSE_MS, result);
        }
    }

    private void later(Runnable step, long pauseMs, CompletableFuture<?> result) {
        try {
            timer.schedule(step, pauseMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new IllegalStateException("the member is stopping", e));
        }
    }
}
