package dev.catamaran.server.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand.MarkHealth;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.stack.WriteResult;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Notes the health of persistent instances: in the {@link HealthOverlay} while Nacos 1.x servers
 * share the raft, in the primary stack otherwise. When the last of them has left, what the overlay
 * holds is written to the stack.
 */
public final class HealthWriter {
    /** Calls of {@link #reconcile} for which a member waits for another to write its share. */
    private static final int ROUNDS_TO_WAIT = 15;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final HealthOverlay overlay;
    private final BooleanSupplier raftIsShared;
    private final Supplier<Optional<CheckDuty>> duties;
    private final Function<MarkHealth, CompletableFuture<WriteResult>> writes;
    private final MemberClient client;
    private int roundsUnshared;

    /**
     * A writer.
     *
     * @param raftIsShared whether Nacos 1.x servers may write to the primary stack
     * @param writes executes a command on the primary stack
     */
    public HealthWriter(
            HealthOverlay overlay,
            BooleanSupplier raftIsShared,
            Supplier<Optional<CheckDuty>> duties,
            Function<MarkHealth, CompletableFuture<WriteResult>> writes,
            MemberClient client) {
        this.overlay = overlay;
        this.raftIsShared = raftIsShared;
        this.duties = duties;
        this.writes = writes;
        this.client = client;
    }

    /** The health of a stored instance, wherever it is noted. */
    public boolean isHealthy(InstanceRecord stored) {
        return overlay.isHealthy(stored);
    }

    /** Notes what a check has found. */
    public CompletableFuture<WriteResult> mark(MarkHealth mark) {
        if (raftIsShared.getAsBoolean()) {
            overlay.put(mark.key(), mark.healthy());
            return CompletableFuture.completedFuture(new WriteResult.Done());
        }
        return writes.apply(mark)
                .thenApply(
                        result -> {
                            if (result instanceof WriteResult.Done) {
                                overlay.remove(mark.key());
                            }
                            return result;
                        });
    }

    /**
     * Notes what an operator has set. In a shared raft only the owner of the service is believed,
     * so the call goes there, unless a server has forwarded it already.
     */
    public CompletableFuture<WriteResult> set(MarkHealth mark, boolean forwarded) {
        if (forwarded || !raftIsShared.getAsBoolean()) {
            return mark(mark);
        }
        Optional<CheckDuty> duty = duties.get();
        if (duty.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new WriteResult.NotNow("this member is not ready; retry"));
        }
        InstanceKey key = mark.key();
        String owner = CheckShare.owner(duty.get(), key);
        if (owner.equals(duty.get().self())) {
            return mark(mark);
        }
        String path =
                "/nacos/v1/ns/health/instance?namespaceId=%s&serviceName=%s&ip=%s&port=%d&clusterName=%s&healthy=%s"
                        .formatted(
                                encode(key.service().namespace()),
                                encode(key.service().grouped()),
                                encode(key.ip()),
                                key.port(),
                                encode(key.cluster()),
                                mark.healthy());
        return client.send("PUT", owner, path, "text/plain", new byte[0], TIMEOUT)
                .thenCompose(
                        response ->
                                response.status() == 200
                                        ? mark(mark)
                                        : CompletableFuture.completedFuture(
                                                new WriteResult.NotNow(
                                                        owner
                                                                + " owns the service and answered "
                                                                + response.status()
                                                                + "; retry")))
                .exceptionally(
                        failure ->
                                new WriteResult.Unknown(
                                        owner + " owns the service and did not answer"));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    /** Drops what the overlay no longer needs, and writes it to the stack once that is safe. */
    public void reconcile() {
        Optional<CheckDuty> duty = duties.get();
        if (duty.isEmpty()) {
            return;
        }
        boolean shared = raftIsShared.getAsBoolean();
        roundsUnshared = shared ? 0 : Math.min(roundsUnshared + 1, ROUNDS_TO_WAIT);
        int room = HealthChecks.MOST_CHANGES;
        for (Map.Entry<InstanceKey, Boolean> known : overlay.all().entrySet()) {
            InstanceKey key = known.getKey();
            Optional<InstanceRecord> stored =
                    duty.get()
                            .table()
                            .entry(key.service())
                            .map(entry -> entry.instances().get(key));
            if (stored.isEmpty() || (!shared && stored.get().healthy() == known.getValue())) {
                overlay.remove(key);
            } else if (!shared && CheckShare.isOwn(duty.get(), key)) {
                if (room-- > 0) {
                    mark(new MarkHealth(key, known.getValue()));
                }
            } else if (roundsUnshared == ROUNDS_TO_WAIT) {
                overlay.remove(key);
            }
        }
    }
}
