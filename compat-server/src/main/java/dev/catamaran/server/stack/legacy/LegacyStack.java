package dev.catamaran.server.stack.legacy;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.legacyraft.core.Beat;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.legacyraft.store.FileLegacyStore;
import dev.catamaran.legacyraft.wire.CommitForm;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.convert.LossReport;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.identity.SourceAddress;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.stack.StackStatus;
import dev.catamaran.server.stack.StoreOf14;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.transition.TransitionView;
import dev.catamaran.server.transition.TransitionWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The 1.x stack of this member. Commands travel to the leader, which makes datums of them; reads
 * come from this member's copy. Start it once, close it once; {@link #archive} ends it for good.
 */
public final class LegacyStack implements RegistryStack, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LegacyStack.class);

    /** Name of the one group in positions and in the status. */
    public static final String GROUP = "legacy";

    /** Why a member {@linkplain #awaitsSnapshotFrom awaits a snapshot}. */
    public static final String SNAPSHOT_REASON =
            "this member has no records, and the log of naming_persistent_service may lack older"
                    + " ones; it serves nothing before a snapshot";

    /**
     * JRaft sends a snapshot only for entries that it has dropped, and keeps those since the last
     * but one.
     */
    public static final String SNAPSHOT_REMEDY =
            "start it on the home of the server that it replaces; or stop it, twice make a"
                + " persistent write and send the Nacos leader doSnapshot, and start it on an empty"
                + " home (docs/members/mixed-clusters.md)";

    /** Longest wait for the last changes of the mirror before the files are archived. */
    private static final Duration LAST_CHANGES = Duration.ofSeconds(3);

    private static final Duration ASK_AGAIN = Duration.ofMillis(250);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(3);

    private final String self;
    private final FileLegacyStore store;
    private final TransitionWatch watch;
    private final LegacyTable table = new LegacyTable();
    private final RaftLoop loop;
    private final RaftTransport calls;
    private final LegacyWriteHandler writeHandler;
    private final LegacyLeaderClient leaderClient;
    private final BesideReal besideReal;
    private final ForwardedCommandHandler forwarded;

    /**
     * The last ballot whose leader has told this member that it takes writes. Written by the loop.
     */
    private volatile long servingBallot;

    private long askedNanos = System.nanoTime() - ASK_AGAIN.toNanos();

    /**
     * A stack; touches nothing before {@link #start()}.
     *
     * @param settings addresses and waits
     * @param home the home directory
     * @param client calls to other members
     * @param watch what this member knows of the transition
     * @param ours members of ours that are heard now, sorted, self included
     * @param clockwork clock and failpoints of the epoch gate
     */
    public LegacyStack(
            LegacySettings settings,
            Path home,
            MemberClient client,
            TransitionWatch watch,
            Supplier<List<String>> ours,
            Clockwork clockwork) {
        this.self = settings.self();
        this.store = new FileLegacyStore(home);
        this.watch = requireNonNull(watch, "watch is null");
        this.loop = new RaftLoop(settings, store, new Inside());
        this.calls =
                new RaftTransport(
                        client,
                        loop::post,
                        () -> loop.current().map(MemberState::held).orElse(Held.EMPTY));
        this.writeHandler = new LegacyWriteHandler(loop, table, watch, clockwork);
        this.leaderClient = new LegacyLeaderClient(client, System::nanoTime);
        this.besideReal = new BesideReal(loop, client, leaderClient, watch, ours);
        this.forwarded = new ForwardedCommandHandler(loop, writeHandler, besideReal);
    }

    /** Where this member goes with real 1.4 servers that leave the HTTP raft; before the start. */
    public void accompany(StoreOf14 store) {
        besideReal.accompany(store);
    }

    /** Reads the home and takes part from now on; throws when the home cannot be read. */
    public void start() throws IOException {
        loop.start(watch.view().upgrade().epoch());
        watch.onChange(view -> loop.post(new Event.EpochApplied(view.upgrade().epoch())));
        // a move between the two lines above
        loop.post(new Event.EpochApplied(watch.view().upgrade().epoch()));
    }

    @Override
    public Stack stack() {
        return Stack.LEGACY;
    }

    @Override
    public CompletableFuture<WriteResult> submit(RegistryCommand command, WriteOrigin origin) {
        Optional<String> leader = leader();
        if (leader.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new WriteResult.NotNow("the legacy raft has no leader that is known here"));
        }
        if (leader.get().equals(self)) {
            return writeHandler.submit(command, origin).thenApply(CommandCodec.Result::result);
        }
        if (followsReal()) {
            return besideReal.submit(leader.get(), command, origin);
        }
        CompletableFuture<CommandCodec.Result> end =
                leaderClient.submit(leader.get(), command, origin);
        // the mirror reads behind barriers
        return origin.kind() == WriteOrigin.Kind.MIRROR
                ? end.thenApply(CommandCodec.Result::result)
                : end.thenCompose(this::seenHere);
    }

    @Override
    public void together(Runnable submits) {
        leader().filter(other -> !other.equals(self))
                .ifPresentOrElse(
                        to -> leaderClient.together(to, submits),
                        () -> writeHandler.together(submits));
    }

    private boolean followsReal() {
        return loop.state().filter(MemberState::followsReal).isPresent();
    }

    /** Waits a little for this member's copy, so that its clients see what they wrote. */
    private CompletableFuture<WriteResult> seenHere(CommandCodec.Result result) {
        if (!(result.result() instanceof WriteResult.Done) || result.position() == 0) {
            return CompletableFuture.completedFuture(result.result());
        }
        return awaitPacked(result.position(), Duration.ofMillis(500))
                .handle((done, failure) -> result.result());
    }

    @Override
    public boolean complete() {
        return table.unreadable().isEmpty();
    }

    @Override
    public boolean loaded() {
        return table.loaded();
    }

    @Override
    public Copy copy() {
        return table.copy();
    }

    @Override
    public LossReport leftBehind() {
        return store.leftBehind();
    }

    @Override
    public List<Loss> unreadable() {
        return table.unreadableRecords();
    }

    @Override
    public RegistryTable table() {
        return table.table();
    }

    @Override
    public Optional<SwitchRecord> switches() {
        return table.switches();
    }

    @Override
    public CompletableFuture<StackPosition> barrier(Duration timeout) {
        Optional<String> leader = leader();
        if (leader.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("the legacy raft has no leader that is known here"));
        }
        if (followsReal()) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException(
                            "a Nacos server leads the legacy raft: " + leader.get()));
        }
        CompletableFuture<Long> reached =
                leader.get().equals(self)
                        ? writeHandler.confirm(timeout)
                        : leaderClient.barrier(leader.get(), timeout);
        return reached.thenCompose(
                packed -> awaitPacked(packed, timeout).thenApply(done -> position(packed)));
    }

    @Override
    public CompletableFuture<Void> awaitPosition(StackPosition position, Duration timeout) {
        Long packed = position.groups().get(GROUP);
        return packed == null
                ? CompletableFuture.completedFuture(null)
                : awaitPacked(packed, timeout);
    }

    private CompletableFuture<Void> awaitPacked(long packed, Duration timeout) {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        loop.run(() -> loop.await(packed, reached));
        return reached.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletableFuture<StackPosition> seal(long epoch, Duration timeout) {
        return writeHandler
                .seal(epoch, timeout)
                .thenApply(packed -> packed.map(LegacyStack::position).orElse(StackPosition.NONE));
    }

    @Override
    public void giveUpLeadership(String because) {
        loop.post(new Event.LeadershipGivenUp(because));
    }

    @Override
    public void onChange(Consumer<ServiceKey> listener) {
        table.onChange(requireNonNull(listener, "listener is null"));
    }

    /** The beats that this member sent as leader and that failed or were refused. */
    public long failedBeats() {
        return loop.failedBeats();
    }

    /** How often the raft's files could not be written. */
    public long failedSaves() {
        return loop.failedSaves();
    }

    @Override
    public StackStatus status() {
        TreeMap<String, String> leaders = new TreeMap<>();
        leaders.put(GROUP, leader().orElse(""));
        return new StackStatus(
                leaders,
                loop.state().filter(this::takesWrites).isPresent(),
                StackDetail.of(this, loop, table));
    }

    /**
     * A leader that is elected may still be uniting the members' files, or bringing a majority to
     * its version. Its followers ask it; by the rules of 1.x they have no way to.
     */
    private boolean takesWrites(MemberState state) {
        if (state.leader().isEmpty() || state.isLeader()) {
            return state.isServing();
        }
        return rules() != LegacySettings.Rules.OWN || servingBallot == state.held().ballot();
    }

    /** Loop thread. */
    private void askWhetherLeaderServes(MemberState state) {
        long ballot = state.held().ballot();
        boolean hasLeadersVersion = state.reached().ballot() == ballot;
        if (state.isLeader()
                || state.leader().isEmpty()
                || !hasLeadersVersion
                || takesWrites(state)
                || System.nanoTime() - askedNanos < ASK_AGAIN.toNanos()) {
            return;
        }
        askedNanos = System.nanoTime();
        leaderClient
                .barrier(state.leader().get(), ASK_TIMEOUT)
                .thenRun(() -> loop.run(() -> servingBallot = Math.max(servingBallot, ballot)));
    }

    @Override
    public Optional<String> broken() {
        return loop.broken();
    }

    /** Ends the legacy stack of a finalized cluster: stops the raft and archives its files. */
    public CompletableFuture<Void> archive(TransitionView last) {
        CompletableFuture<Void> archived = new CompletableFuture<>();
        barrier(LAST_CHANGES)
                .whenComplete(
                        (position, failure) ->
                                loop.run(() -> archive(last.upgrade().epoch(), archived)));
        return archived;
    }

    private void archive(long epoch, CompletableFuture<Void> archived) {
        loop.stop();
        try {
            store.archive(epoch)
                    .ifPresent(folder -> LOG.info("legacy-files-archived folder={}", folder));
            archived.complete(null);
        } catch (IOException e) {
            archived.completeExceptionally(e);
        }
    }

    @Override
    public void close() {
        loop.close();
    }

    /** Address of the leader this member follows or is. */
    public Optional<String> leader() {
        return loop.state().flatMap(MemberState::leader);
    }

    /** What the raft holds now; empty while it does not run. */
    public Optional<MemberState> state() {
        return loop.state();
    }

    /** Whether an address is that of a member of the raft. */
    public boolean isMember(String address) {
        return loop.settings().members().contains(address);
    }

    /** Whether it has gone with real servers that left the HTTP raft, and is in none. */
    public boolean hasLeft() {
        return rules() == LegacySettings.Rules.LEFT;
    }

    /** The Nacos 1.4 leader whose snapshot this member waits for; empty if it waits for none. */
    public Optional<String> awaitsSnapshotFrom() {
        return hasLeft() ? besideReal.awaitsSnapshotFrom() : Optional.empty();
    }

    /** By which rules its raft plays. */
    public LegacySettings.Rules rules() {
        return loop.settings().rules();
    }

    /** Whether this member's files were written under the rules of members of ours alone. */
    public boolean bound() {
        return loop.state().filter(now -> now.held().position().index() != 0).isPresent();
    }

    /** Runs by these settings from now on, and campaigns only if nothing speaks against it. */
    void playBy(LegacySettings next, Optional<String> heldBack) {
        loop.playBy(next, heldBack);
    }

    /** What it does where a real server leads. */
    BesideReal besideReal() {
        return besideReal;
    }

    /** Writes that real servers had overwritten and that this member wrote again. */
    public long writtenAgain() {
        return besideReal.repairs();
    }

    /** An operator wants what is held back deleted, unless it has become more than that. */
    public void allowDeletes(int most) {
        loop.post(new Event.DeletesAllowed(most));
    }

    /** A candidate's vote, from another member. */
    public CompletableFuture<RaftReply> onVote(RaftPeer candidate) {
        return loop.ask(id -> new Event.VoteAsked(id, candidate));
    }

    /** A leader's beat, from another member. */
    public CompletableFuture<RaftReply> onBeat(Beat beat) {
        return loop.ask(id -> new Event.BeatArrived(id, beat));
    }

    /** A leader's question whether it is still followed, from another member of ours. */
    public CompletableFuture<RaftReply> onProbe(RaftPeer leader) {
        return loop.ask(id -> new Event.ProbeArrived(id, leader));
    }

    /** A leader's change, from another member. */
    public CompletableFuture<RaftReply> onCommit(CommitForm.Commit commit) {
        return loop.ask(commit::arrived);
    }

    /** A command another member carried here because this one writes it; the answer as JSON. */
    public CompletableFuture<RaftReply> onCommand(byte[] body, Optional<String> deadline) {
        return leaderClient.inTime(deadline, () -> forwarded.take(body));
    }

    /** A proof of leadership for another member's barrier; the position as text. */
    public CompletableFuture<RaftReply> onBarrier(Duration timeout) {
        return writeHandler
                .confirm(timeout)
                .handle(
                        (packed, failure) ->
                                failure == null
                                        ? new RaftReply(200, Long.toString(packed))
                                        : new RaftReply(503, String.valueOf(failure.getMessage())));
    }

    /**
     * A datum as real members and old tools send it ({@code POST} and {@code DELETE /datum}); the
     * leader is given it.
     *
     * @param sender IP address it first came from
     */
    public CompletableFuture<RaftReply> onDatum(String key, Optional<String> value, String sender) {
        Optional<String> leader = leader().filter(other -> !hasLeft() && !other.equals(self));
        return leader.isPresent()
                ? leaderClient.passOn(leader.get(), key, value, sender, followsReal())
                : writeHandler.onDatum(
                        key, value, SourceAddress.membersAt(loop.settings().members(), sender));
    }

    private static StackPosition position(long packed) {
        TreeMap<String, Long> groups = new TreeMap<>();
        groups.put(GROUP, packed);
        return new StackPosition(groups);
    }

    private final class Inside implements RaftLoop.Outside {
        @Override
        public void perform(Effect effect) {
            if (effect instanceof Effect.Changed changed) {
                loop.state().ifPresent(now -> table.update(now.held(), changed.keys()));
            } else if (effect instanceof Effect.LeadershipReady ready) {
                writeHandler.onReady(ready.ballot());
            } else {
                calls.send(effect);
            }
        }

        @Override
        public void opened(MemberState state) {
            table.load(state.held());
            table.shows(state);
        }

        @Override
        public void performed(MemberState state) {
            table.shows(state);
            askWhetherLeaderServes(state);
        }
    }
}
