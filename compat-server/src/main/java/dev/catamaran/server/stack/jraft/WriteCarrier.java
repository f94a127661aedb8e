package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.server.stack.Convoy;
import dev.catamaran.server.stack.Courier;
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

/** Carries writes to the leaders of their groups, whichever members those are. */
final class WriteCarrier {

    /** What real callers wait for a write that they lead themselves. */
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    private final String self;
    private final Map<String, RaftGroup> groups;
    private volatile Optional<Door> door = Optional.empty();
    private volatile Set<String> real = Set.of();

    /** What exists only once the server is started. */
    private record Door(
            Map<String, LeaderDesk> desks,
            LeaderClient client,
            Courier<WriteRequest, WriteResult> courier) {}

    WriteCarrier(String self, Map<String, RaftGroup> groups) {
        this.self = requireNonNull(self, "self is null");
        this.groups = Map.copyOf(groups);
    }

    /** Lets writes through, to the leaders' desks here and to those of other members. */
    void open(Map<String, LeaderDesk> desks, LeaderClient client) {
        Map<String, LeaderDesk> ofRegistry = new HashMap<>(desks);
        ofRegistry.keySet().retainAll(Groups.REGISTRY);
        door =
                Optional.of(
                        new Door(
                                Map.copyOf(ofRegistry),
                                client,
                                new Courier<>(
                                        client,
                                        WriteRequest::getSerializedSize,
                                        WriteResult.NotNow::new,
                                        System::nanoTime,
                                        time -> Convoy.after(time, Runnable::run))));
    }

    /** The desks of the registry's groups; none before the server is started. */
    Map<String, LeaderDesk> desks() {
        return door.map(Door::desks).orElse(Map.of());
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
        Optional<Door> open = door;
        Optional<String> leader = group(name).leader();
        if (open.isEmpty() || leader.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new WriteResult.NotNow("group " + name + " has no leader"));
        }
        WriteRequest signed = Origins.put(request, origin);
        if (real.contains(leader.get())) {
            return open.get().client().send(leader.get(), signed);
        }
        if (!leader.get().equals(self)) {
            return open.get().courier().send(leader.get(), name, signed);
        }
        return requireNonNull(open.get().desks().get(name))
                .take(signed)
                .thenApply(Function.identity())
                .completeOnTimeout(
                        new WriteResult.Unknown("no majority answered the leader in time"),
                        WRITE_TIMEOUT.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    /** What this thread sends to a group in {@code sends} reaches its leader as one load. */
    void together(String name, Runnable sends) {
        Optional<Door> open = door;
        Optional<String> other = group(name).leader().filter(leader -> !leader.equals(self));
        if (open.isPresent() && other.isPresent()) {
            open.get().courier().together(other.get(), name, sends);
        } else {
            group(name).together(sends);
        }
    }

    private RaftGroup group(String name) {
        return requireNonNull(groups.get(name), name);
    }
}
