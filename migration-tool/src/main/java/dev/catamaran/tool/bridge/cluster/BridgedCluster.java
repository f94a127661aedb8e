package dev.catamaran.tool.bridge.cluster;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.plan.RemovalHold;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ServiceState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The old or the new cluster. All calls go to one member until it fails, so that a change seen in a
 * listing is also in the read that follows.
 */
public final class BridgedCluster implements AutoCloseable {

    private static final long AVOID_FAILED_NANOS = SECONDS.toNanos(30);

    private final String side;
    private final List<BridgedServer> members;
    private final RemovalHold hold = new RemovalHold();
    private final Map<BridgedServer, Long> failedAt = new ConcurrentHashMap<>();
    private volatile BridgedServer current;

    /**
     * Connects to nobody yet.
     *
     * @param side {@code old} or {@code new}, as in the names of the options
     */
    public BridgedCluster(String side, List<ServerAddress> addresses, Credentials credentials) {
        this.side = side;
        members =
                addresses.stream()
                        .distinct()
                        .map(one -> new BridgedServer(one, credentials))
                        .toList();
        current = members.get(0);
    }

    public String side() {
        return side;
    }

    public List<BridgedServer> members() {
        return members;
    }

    public BridgedServer member() {
        return current;
    }

    public RemovalHold hold() {
        return hold;
    }

    /** Turns to the next member, unless another thread already has. */
    public synchronized void failOver(BridgedServer failed) {
        failedAt.put(failed, System.nanoTime());
        if (failed.equals(current)) {
            current = members.get((members.indexOf(failed) + 1) % members.size());
        }
    }

    /** Makes a member that answers the current one. */
    public void connect() throws IOException {
        for (int left = members.size(); ; left--) {
            BridgedServer member = current;
            try {
                member.kind();
                return;
            } catch (IOException e) {
                failOver(member);
                if (left == 1 || e instanceof RefusedException) {
                    throw e;
                }
            }
        }
    }

    /** A service as another member has it; empty if no other member answers. */
    public Optional<ServiceState> readElsewhere(ServiceKey key) {
        for (BridgedServer member : members) {
            Long failed = failedAt.get(member);
            if (member.equals(current)
                    || (failed != null && System.nanoTime() - failed < AVOID_FAILED_NANOS)) {
                continue;
            }
            try {
                return Optional.of(member.catalog().read(key));
            } catch (IOException e) {
                failedAt.put(member, System.nanoTime());
            }
        }
        return Optional.empty();
    }

    /** How many naming calls were sent to all members. */
    public long calls() {
        return members.stream().mapToLong(BridgedServer::calls).sum();
    }

    /** What went wrong with a call to this cluster, and what to do. */
    public String explain(IOException failure) {
        String cause = requireNonNullElse(failure.getMessage(), failure.toString());
        if (failure instanceof RefusedException) {
            return this + ": " + cause.replace("--from-user or --to-user", "--" + side + "-user");
        }
        return "%s does not answer properly (%s). Check --%s and that its servers run"
                .formatted(this, cause, side);
    }

    @Override
    public String toString() {
        return "the " + side + " cluster";
    }

    @Override
    public void close() {
        members.forEach(BridgedServer::close);
    }
}
