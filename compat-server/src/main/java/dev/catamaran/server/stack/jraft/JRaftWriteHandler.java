package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.judgement.Stack;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.stack.gate.EpochGate;
import dev.catamaran.server.stack.jraft.GroupState.UnreadableEntryException;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.transition.TransitionWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Handles writes at the leader of a JRaft group: decodes, admits and orders them. */
final class JRaftWriteHandler {

    /** Shorter than what a forwarding member waits. */
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(2);

    private final RaftGroup group;
    private final RegistryGroupState state;
    private final EpochGate gate;
    private final KeyedSequencer<Object, WriteResult> sequencer = new KeyedSequencer<>();

    JRaftWriteHandler(
            RaftGroup group, RegistryGroupState state, TransitionWatch watch, Clockwork clockwork) {
        this.group = requireNonNull(group, "group is null");
        this.state = requireNonNull(state, "state is null");
        this.gate = new EpochGate(Stack.JRAFT, group, watch, clockwork);
    }

    /** Takes a write of a client, a mirror or a real peer; never fails, never blocks. */
    CompletableFuture<WriteResult> take(WriteRequest request) {
        Optional<Long> term = group.leaderTerm();
        if (term.isEmpty()) {
            return done(new WriteResult.NotNow("this member does not lead " + group.name()));
        }
        Object subject;
        Optional<WriteOrigin> origin;
        try {
            subject = state.check(request);
            origin = WriteMetadata.of(request);
        } catch (UnreadableEntryException | RuntimeException e) {
            return done(new WriteResult.Rejected(String.valueOf(e.getMessage())));
        }
        return gate.admit(term.get(), () -> inSequence(subject, request, origin, term.get()));
    }

    /** What this thread has taken in {@code takes} goes into the log as one batch. */
    void together(Runnable takes) {
        group.together(takes);
    }

    private CompletableFuture<WriteResult> inSequence(
            Object subject, WriteRequest request, Optional<WriteOrigin> origin, long term) {
        return sequencer.run(
                subject,
                state.dependsOnState(request),
                () -> proposeGated(request, origin, term, false));
    }

    private CompletableFuture<WriteResult> proposeGated(
            WriteRequest request, Optional<WriteOrigin> origin, long term, boolean newest) {
        List<CompletableFuture<Proposal.Applied>> proposed = new ArrayList<>();
        try {
            List<WriteRequest> entries = state.plan(request);
            Optional<String> refusal =
                    gate.pass(
                            origin,
                            () ->
                                    entries.forEach(
                                            entry ->
                                                    proposed.add(
                                                            group.propose(
                                                                    WriteMetadata.bare(entry),
                                                                    term))));
            if (refusal.isPresent()) {
                return done(new WriteResult.NotNow(refusal.get()));
            }
            if (entries.isEmpty() && !newest) {
                return lookAgain(request, origin, term);
            }
        } catch (UnreadableEntryException e) {
            return done(new WriteResult.Rejected(String.valueOf(e.getMessage())));
        }
        return CompletableFuture.allOf(proposed.toArray(CompletableFuture[]::new))
                .thenApply(all -> combined(proposed));
    }

    /**
     * Nothing is to be done by this copy. Another may lead by now and hold what is to be deleted:
     * an entry would not get through then, but there is none. So a majority is asked first.
     */
    private CompletableFuture<WriteResult> lookAgain(
            WriteRequest request, Optional<WriteOrigin> origin, long term) {
        return group.readIndex(CONFIRM_TIMEOUT)
                .handle((index, failure) -> failure == null)
                .thenCompose(
                        confirmed ->
                                confirmed
                                        ? proposeGated(request, origin, term, true)
                                        : done(
                                                new WriteResult.NotNow(
                                                        "no majority confirms that there is nothing"
                                                                + " to do")));
    }

    private static WriteResult combined(List<CompletableFuture<Proposal.Applied>> proposed) {
        return CombinedResult.of(
                proposed.stream()
                        .map(CompletableFuture::join)
                        .map(JRaftWriteHandler::result)
                        .toList());
    }

    private static WriteResult result(Proposal.Applied applied) {
        return applied.result() instanceof WriteResult.Done && !applied.answer().isEmpty()
                ? new WriteResult.Rejected(applied.answer())
                : applied.result();
    }

    /** Takes no write of an epoch below {@code epoch} any more, see {@link EpochGate#seal}. */
    CompletableFuture<Optional<Long>> seal(long epoch, Duration timeout) {
        return gate.seal(epoch, timeout);
    }

    private static CompletableFuture<WriteResult> done(WriteResult result) {
        return CompletableFuture.completedFuture(result);
    }
}
