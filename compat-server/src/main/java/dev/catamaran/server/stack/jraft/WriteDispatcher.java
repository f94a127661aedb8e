package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.server.stack.GroupCommitQueue;
import dev.catamaran.server.stack.LeaderForwarder;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Sends each write to the leader of its group, on this member or another. */
final class WriteDispatcher {

    /** What real callers wait for a write that they lead themselves. */
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    private final String self;
    private final Map<String, RaftGroup> groups;
    private volatile Optional<Targets> targets = Optional.empty();
    private volatile Set<String> real = Set.of();

    /** What exists only once the server is started. */
    private record Targets(
            Map<String, JRaftWriteHandler> handlers,
            LeaderClient client,
            LeaderForwarder<WriteRequest, WriteResult> forwarder) {}

    WriteDispatcher(String self, Map<String, RaftGroup> groups) {
        this.self = requireNonNull(self, "self is null");
        this.groups = Map.copyOf(groups);
    }

    /** Enables writes to local and remote group leaders. */
    void open(Map<String, JRaftWriteHandler> handlers, LeaderClient client) {
        Map<String, JRaftWriteHandler> ofRegistry = new HashMap<>(handlers);
        ofRegistry.keySet().retainAll(Groups.REGISTRY);
        targets =
                Optional.of(
                        new Targets(
                                Map.copyOf(ofRegistry),
                                client,
                                new LeaderForwarder<>(
                                        client,
                                        WriteRequest::getSerializedSize,
                                        WriteResult.NotNow::new,
                                        System::nanoTime,
                                        time -> GroupCommitQueue.after(time, Runnable::run))));
    }

    /** The write handlers of the registry's groups; none before the server is started. */
    Map<String, JRaftWriteHandler> handlers() {
        return targets.map(Targets::handlers).orElse(Map.of());
    }

    /** Tells which members are real servers. */
    void real(Set<String> addresses) {
        real = Set.copyOf(addresses);
    }

    /** Whether any member is a real server. */
    boolean hasReal() {
        return !real.isEmpty();
    }

    /**
     * Whether a real server leads the group. It appends what it is sent, whatever conditions a
     * leader of ours would have looked at.
     */
    boolean isLedByReal(String group) {
        return group(group).leader().filter(real::contains).isPresent();
    }

    /** Sends a write to its leader, which decides; never fails, never blocks. */
    CompletableFuture<WriteResult> send(WriteRequest request, WriteOrigin origin) {
        String name = request.getGroup();
        Optional<Targets> open = targets;
        Optional<String> leader = group(name).leader();
        if (open.isEmpty() || leader.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new WriteResult.NotNow("group " + name + " has no leader"));
        }
        WriteRequest signed = WriteMetadata.put(request, origin);
        if (real.contains(leader.get())) {
            return open.get().client().send(leader.get(), signed);
        }
        if (!leader.get().equals(self)) {
            return open.get().forwarder().send(leader.get(), name, signed);
        }
        return requireNonNull(open.get().handlers().get(name))
                .take(signed)
                .thenApply(Function.identity())
                .completeOnTimeout(
                        new WriteResult.Unknown("no majority answered the leader in time"),
                        WRITE_TIMEOUT.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    /**
     * Passes the write of a Nacos server on to the Nacos server that leads its group. The sender
     * looks up a new leader only every 5 to 10 s. Nacos passes no write on, so this cannot loop.
     *
     * @return empty for a member's write, and unless a Nacos server leads
     */
    Optional<CompletableFuture<WriteResult>> relay(WriteRequest request) {
        if (WriteMetadata.isSigned(request)) {
            return Optional.empty();
        }
        return group(request.getGroup())
                .leader()
                .filter(real::contains)
                .flatMap(leader -> targets.map(open -> open.client().send(leader, request)));
    }

    /** What this thread sends to a group in {@code sends} reaches its leader as one batch. */
    void together(String name, Runnable sends) {
        Optional<Targets> open = targets;
        Optional<String> other = group(name).leader().filter(leader -> !leader.equals(self));
        if (open.isPresent() && other.isPresent()) {
            open.get().forwarder().together(other.get(), name, sends);
        } else {
            group(name).together(sends);
        }
    }

    private RaftGroup group(String name) {
        return requireNonNull(groups.get(name), name);
    }
}
