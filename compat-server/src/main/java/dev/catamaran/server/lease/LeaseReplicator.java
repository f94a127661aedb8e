package dev.catamaran.server.lease;

import dev.catamaran.server.lease.LeaseBatch.Reply;
import dev.catamaran.server.time.Clockwork;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the batches of the {@link LeaseExchange} to the other Catamaran members, one at a time to
 * each, and tracks who is heard from.
 */
public final class LeaseReplicator {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseReplicator.class);

    private static final long HEARTBEAT_MS = 500;
    private static final long DIGEST_MS = 2_000;
    private static final long SILENT_MS = 2_000;

    /** Nacos clients from 2.1 on ignore a push whose time is before that of the previous one. */
    private static final long SKEW_WARNING_MS = 5_000;

    private static final long SKEW_WARNING_INTERVAL_MS = 600_000;

    private final LeaseService leases;
    private final LeaseTransport transport;
    private final Clockwork clock;
    private final Map<String, Peer> peers = new ConcurrentSkipListMap<>();

    private static final class Peer {
        final AtomicBoolean sending = new AtomicBoolean();
        volatile long heardAt = Lease.NEVER;

        /** When it was last heard from or known to be absent. */
        volatile long knownAt;

        volatile boolean absent;
        volatile boolean failing;
        volatile long heartbeatAt = Lease.NEVER;
        volatile long digestAt = Lease.NEVER;
        volatile long skewWarnedAt = Lease.NEVER;

        Peer(long now) {
            knownAt = now;
        }
    }

    public LeaseReplicator(LeaseService leases, LeaseTransport transport, Clockwork clock) {
        this.leases = leases;
        this.transport = transport;
        this.clock = clock;
    }

    void setPeers(List<String> addresses) {
        peers.keySet().retainAll(addresses);
        addresses.forEach(
                address -> peers.computeIfAbsent(address, added -> new Peer(leases.nowMs())));
        leases.run(table -> table.exchange().setPeers(addresses));
    }

    /** Takes a batch from another member. */
    public Reply receive(LeaseBatch batch) {
        Peer peer = peers.get(batch.sender());
        if (peer != null) {
            long now = leases.nowMs();
            peer.heardAt = now;
            peer.knownAt = now;
            peer.absent = false;
            long ahead = batch.wallMs() - clock.wallMs();
            if (ahead > SKEW_WARNING_MS && now - peer.skewWarnedAt > SKEW_WARNING_INTERVAL_MS) {
                peer.skewWarnedAt = now;
                LOG.warn(
                        "clock-skew member={} ahead={}ms; clients that move here from it ignore"
                                + " pushes for that long: synchronise the clocks",
                        batch.sender(),
                        ahead);
            }
        }
        return leases.call(table -> table.exchange().receive(batch, leases.isLoaded()));
    }

    /** Sends every batch that is due. */
    void flush() {
        peers.forEach(this::send);
    }

    private void send(String address, Peer peer) {
        if (!peer.sending.compareAndSet(false, true)) {
            return;
        }
        long now = leases.nowMs();
        boolean heartbeat = now - peer.heartbeatAt >= HEARTBEAT_MS;
        boolean digests = !peer.failing && now - peer.digestAt >= DIGEST_MS;
        Optional<LeaseBatch> batch =
                leases.call(
                        table ->
                                heartbeat
                                                || (!peer.failing
                                                        && table.exchange().hasWritesFor(address))
                                        ? Optional.of(
                                                table.exchange()
                                                        .nextBatch(address, heartbeat, digests))
                                        : Optional.empty());
        if (batch.isEmpty()) {
            peer.sending.set(false);
            return;
        }
        peer.heartbeatAt = heartbeat ? now : peer.heartbeatAt;
        peer.digestAt = digests ? now : peer.digestAt;
        call(address, batch.get())
                .whenComplete((reply, failure) -> sent(address, peer, batch.get(), reply, failure));
    }

    /** A transport that throws must not leave the member waiting for a reply for ever. */
    private CompletableFuture<Reply> call(String address, LeaseBatch batch) {
        return CompletableFuture.completedFuture(batch)
                .thenCompose(same -> transport.send(address, same));
    }

    private void sent(
            String address,
            Peer peer,
            LeaseBatch batch,
            @Nullable Reply reply,
            @Nullable Throwable failure) {
        boolean absent = failure != null && isAbsent(failure);
        if (reply != null && !batch.digests().isEmpty()) {
            leases.run(table -> table.exchange().repair(address, reply.differing()));
        } else if (reply == null && !absent) {
            // an absent member needs nothing of this: it loads the whole table when it starts
            leases.run(table -> table.exchange().requeue(address, batch));
        }
        if (peer.failing != (reply == null)) {
            LOG.info(
                    "lease-peer member={} {}",
                    address,
                    reply == null ? "fails: " + failure : "answers");
        }
        if (absent) {
            peer.knownAt = leases.nowMs();
            peer.heardAt = Lease.NEVER;
        }
        peer.absent = absent;
        peer.failing = reply == null;
        peer.sending.set(false);
    }

    static boolean isAbsent(Throwable failure) {
        return failure instanceof LeaseTransport.AbsentException
                || failure.getCause() instanceof LeaseTransport.AbsentException;
    }

    /** Whether every member that answers has been sent all writes. */
    public boolean isFlushed() {
        return peers.entrySet().stream()
                .filter(peer -> !peer.getValue().failing)
                .noneMatch(
                        peer ->
                                peer.getValue().sending.get()
                                        || leases.call(
                                                table ->
                                                        table.exchange()
                                                                .hasWritesFor(peer.getKey())));
    }

    Set<String> heard() {
        long now = leases.nowMs();
        return matching(peer -> now - peer.heardAt < SILENT_MS);
    }

    /** The members that may still be serving clients, although they are not heard from. */
    Set<String> silent() {
        long now = leases.nowMs();
        return matching(
                peer ->
                        !peer.absent
                                && now - peer.heardAt >= SILENT_MS
                                && now - peer.knownAt < LeaseTimers.LONGEST_PAUSE_MS);
    }

    private Set<String> matching(Predicate<Peer> test) {
        return peers.entrySet().stream()
                .filter(peer -> test.test(peer.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Merges a member's whole table into this one; the result says whether it was complete. */
    CompletableFuture<Boolean> fetch(String address, int fromBucket) {
        long askedAt = leases.nowMs();
        return call(address, leases.call(table -> table.exchange().fetch(fromBucket)))
                .thenCompose(
                        page -> {
                            leases.run(
                                    table -> table.exchange().load(page, leases.nowMs() - askedAt));
                            return page.nextFetch() > fromBucket
                                    ? fetch(address, page.nextFetch())
                                    : CompletableFuture.completedFuture(page.loaded());
                        });
    }
}
