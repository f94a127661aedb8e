package dev.catamaran.server.lease.distro;

import static java.util.stream.Collectors.toSet;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.server.lease.ClientIds;
import dev.catamaran.server.lease.LeaseChanges;
import dev.catamaran.server.lease.LeaseNode;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseState;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.Topology.Dialect;
import dev.catamaran.server.lease.distro.DistroMessage.Operation;
import dev.catamaran.server.member.ServerRpc;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives Nacos 2.x servers the clients that this member owns: its connections, and the addresses
 * that hash to it. One step brings a server's copy of a client up to date, whatever the reason.
 */
public final class GrpcDistroExporter implements LeaseNode.Adapter {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final long VERIFY_MS = 5_000;
    private static final int MAX_IN_FLIGHT = 32;

    /** Longer than a Nacos server takes to report a write. */
    private static final long REPORT_MS = 2_000;

    /** By then a new server has its share from the clients' own heartbeats. */
    private static final long HANDOVER_MS = 30_000;

    /** Longer than a Nacos server takes from loading its snapshot to opening its port. */
    private static final long MISSED_MS = 120_000;

    /** Longer than it takes all members to notice that a server has come or gone. */
    private static final long DELEGATED_MS = 10_000;

    /**
     * Expiry is no message, and an owner with paused checks keeps the lease. Nacos drops a client
     * that nobody verifies after this time.
     */
    private static final long DELEGATED_EXPIRY_MS = 180_000;

    private final LeaseService leases;
    private final Supplier<Topology> topology;
    private final ServerRpc rpc;
    private final Executor executor;
    private final Map<String, Target> targets = new ConcurrentHashMap<>();

    /**
     * Leases that ended while a server was away, with the time. Its snapshot may still have them.
     */
    private final Map<LeaseChanges.Removal, Long> missed = new ConcurrentHashMap<>();

    /** Recent removals that were left to another member. It may stop, or see another owner. */
    private final Map<LeaseChanges.Removal, Delegated> delegated = new ConcurrentHashMap<>();

    private volatile boolean withdrawing;
    private long verifyAt;

    private record Delegated(String owner, long until) {}

    /** What a server has of a client: the revision of each part, and the instances in them. */
    private record Copy(List<Long> revisions, List<InstanceKey> keys) {
        static final Copy NONE = new Copy(List.of(), List.of());
    }

    /**
     * An exporter.
     *
     * @param executor continues after a response
     */
    public GrpcDistroExporter(
            LeaseService leases, Supplier<Topology> topology, ServerRpc rpc, Executor executor) {
        this.leases = leases;
        this.topology = topology;
        this.rpc = rpc;
        this.executor = executor;
        this.verifyAt = leases.nowMs();
        leases.onChange(this::changed);
    }

    private void changed(LeaseChanges changes) {
        Topology now = topology.get();
        boolean someAway = now.servers().stream().anyMatch(this::isAway);
        if (targets.isEmpty() && !someAway) {
            return;
        }
        List<LeaseChanges.Removal> removals =
                changes.removals().stream().filter(this::mustWithdraw).toList();
        if (someAway) {
            changes.removals().stream()
                    .filter(removal -> mustWithdraw(removal) || isDeregistration(removal))
                    .forEach(removal -> missed.put(removal, leases.nowMs()));
        }
        changes.removals().forEach(removal -> noteIfDelegated(removal, now));
        targets.values().forEach(target -> target.changed(changes.clients(), removals));
    }

    /** A server that has just joined is told nothing until {@link #tick} has given it a target. */
    private boolean isAway(Topology.Server server) {
        return !server.present()
                || server.dialect() == Dialect.UNKNOWN
                || (server.dialect() == Dialect.GRPC && !targets.containsKey(server.address()));
    }

    /** A Nacos owner takes it back when a joining server repeats an older snapshot. */
    private static boolean isDeregistration(LeaseChanges.Removal removal) {
        return removal.cause() == LeaseState.DEREGISTERED && ClientIds.isBeating(removal.client());
    }

    private void noteIfDelegated(LeaseChanges.Removal removal, Topology now) {
        if (removal.cause() != LeaseState.DROPPED && ClientIds.isBeating(removal.client())) {
            Topology.Server owner = now.owner(ClientIds.address(removal.client()));
            if (!owner.isNacos() && !owner.address().equals(now.self())) {
                long kept =
                        removal.cause() == LeaseState.EXPIRED ? DELEGATED_EXPIRY_MS : DELEGATED_MS;
                delegated.put(removal, new Delegated(owner.address(), leases.nowMs() + kept));
            }
        }
    }

    private void takeOverDelegated() {
        delegated.forEach(
                (removal, one) -> {
                    if (!isPresent(one.owner()) || ownsAddress(removal.client())) {
                        delegated.remove(removal);
                        targets.values().forEach(target -> target.missed(List.of(removal)));
                    }
                });
    }

    /** A member that died cannot withdraw its connections, so all others do. */
    private boolean mustWithdraw(LeaseChanges.Removal removal) {
        if (ClientIds.isBeating(removal.client())) {
            return ownsAddress(removal.client());
        }
        return removal.member().equals(topology.get().self())
                || (!removal.member().isEmpty() && !isPresent(removal.member()));
    }

    @Override
    public void tick() {
        Topology now = topology.get();
        List<String> servers = now.present(Dialect.GRPC);
        targets.keySet().retainAll(servers);
        long oldest = leases.nowMs() - MISSED_MS;
        missed.values().removeIf(endedAt -> endedAt < oldest);
        delegated.values().removeIf(one -> leases.nowMs() > one.until());
        if (servers.isEmpty()) {
            return;
        }
        boolean verify = leases.nowMs() >= verifyAt;
        if (verify || !targets.keySet().containsAll(servers)) {
            verifyAt = leases.nowMs() + VERIFY_MS;
            List<String> clients = leases.call(LeaseTable::clients);
            for (String server : servers) {
                Target target = targets.get(server);
                if (target == null) {
                    target = new Target(server, now, clients);
                    targets.put(server, target);
                    // while it started, it may have given its outdated copy to the others as well
                    targets.values().forEach(each -> each.missed(List.copyOf(missed.keySet())));
                }
                target.verify(clients);
            }
        }
        takeOverDelegated();
        targets.values().forEach(Target::resume);
    }

    /** Removes this member's connections from all servers, which would keep them for minutes. */
    public void withdrawConnections() {
        withdrawing = true;
        targets.values().forEach(Target::resendAll);
    }

    @Override
    public boolean isFlushed() {
        return targets.values().stream().allMatch(Target::isFlushed);
    }

    /** One Nacos server, and what it has been told. */
    private final class Target {
        private final String server;
        private final Map<String, Copy> copies = new HashMap<>();
        private final Set<String> changed = new LinkedHashSet<>();
        private final Set<String> unverified = new LinkedHashSet<>();
        private final Set<String> inFlight = new HashSet<>();

        /** Addresses that this member owned until the server came, and that it must be given. */
        private final Set<String> handover = new HashSet<>();

        /** Addresses that {@link #reconcile} must update, however often it fails. */
        private final Set<String> unreconciled = new HashSet<>();

        /** Reconciled addresses, and until when the server may still report an earlier write. */
        private final Map<String, Long> reportDue = new HashMap<>();

        private long handoverUntil = leases.nowMs() + HANDOVER_MS;

        /** After a failure nothing is sent until the next tick. */
        private boolean paused;

        Target(String server, Topology now, List<String> clients) {
            this.server = server;
            Topology before = now.without(server);
            for (String client : clients) {
                if (ClientIds.isBeating(client)
                        && now.owner(ClientIds.address(client)).address().equals(server)
                        && before.owner(ClientIds.address(client)).address().equals(now.self())) {
                    handover.add(client);
                }
            }
            changed.addAll(handover);
        }

        synchronized void changed(
                Collection<String> clients, Collection<LeaseChanges.Removal> removals) {
            changed.addAll(clients);
            for (LeaseChanges.Removal removal : removals) {
                Copy assumed = new Copy(List.of(0L), List.of(removal.key()));
                if (copies.putIfAbsent(removal.client(), assumed) == null
                        && ClientIds.isBeating(removal.client())) {
                    unreconciled.add(removal.client());
                }
            }
        }

        /** These are withdrawn even if their addresses have another owner now. */
        synchronized void missed(List<LeaseChanges.Removal> removals) {
            // sorted, so that a seeded simulation sends them in the same order at every run
            List<String> clients =
                    removals.stream().map(LeaseChanges.Removal::client).sorted().toList();
            handover.addAll(clients);
            handoverUntil = leases.nowMs() + HANDOVER_MS;
            changed(clients, removals);
        }

        synchronized void verify(List<String> clients) {
            unverified.addAll(clients);
            unverified.addAll(copies.keySet());
        }

        synchronized void resendAll() {
            changed.addAll(copies.keySet());
        }

        synchronized boolean isFlushed() {
            return changed.isEmpty() && inFlight.isEmpty();
        }

        synchronized void resume() {
            paused = false;
            reportDue.values().removeIf(due -> leases.nowMs() >= due);
            if (leases.nowMs() >= handoverUntil) {
                handover.clear();
            }
            pump();
        }

        private void pump() {
            while (!paused && inFlight.size() < MAX_IN_FLIGHT) {
                Optional<String> next =
                        Stream.concat(changed.stream(), unverified.stream())
                                .filter(client -> !inFlight.contains(client))
                                .findFirst();
                if (next.isEmpty()) {
                    return;
                }
                boolean written = changed.remove(next.get());
                unverified.remove(next.get());
                update(next.get(), written);
            }
        }

        private void update(String client, boolean written) {
            String self = topology.get().self();
            List<LeaseTable.Held> held = leases.call(table -> table.heldBy(client));
            boolean beats = ClientIds.isBeating(client);
            if (beats
                    ? !ownsAddress(client) && !handover.contains(client)
                    : held.stream().anyMatch(lease -> !lease.member().equals(self))) {
                copies.remove(client);
                unreconciled.remove(client);
                return;
            }
            if (beats && (!ownsAddress(client) || (!written && !copies.containsKey(client)))) {
                unreconciled.add(client);
            }
            List<InstanceRecord> instances = withdrawing && !beats ? List.of() : exportable(held);
            List<ClientData> parts = ClientData.of(client, instances);
            Copy copy = copies.getOrDefault(client, Copy.NONE);
            List<InstanceKey> keys = instances.stream().map(InstanceRecord::key).toList();
            // a new registration does not wait for the report
            boolean moving =
                    unreconciled.contains(client)
                            || (reportDue.containsKey(client) && copy.keys().containsAll(keys));
            List<CompletableFuture<Boolean>> calls = new ArrayList<>();
            for (int i = 0; i < Math.max(parts.size(), copy.revisions().size()); i++) {
                if (i >= parts.size()) {
                    calls.add(withdraw(ClientData.partId(client, i), livesOn(client, copy)));
                } else if (moving) {
                    calls.add(reconcile(client));
                } else if (i < copy.revisions().size()
                        && copy.revisions().get(i) == parts.get(i).revision()) {
                    calls.add(verify(parts.get(i)));
                } else {
                    calls.add(send(Operation.CHANGE, parts.get(i).id(), parts.get(i)));
                }
            }
            if (calls.isEmpty()) {
                unreconciled.remove(client);
                return;
            }
            Copy sent = new Copy(parts.stream().map(ClientData::revision).toList(), keys);
            inFlight.add(client);
            CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new))
                    .handleAsync(
                            (done, failure) ->
                                    updated(
                                            client,
                                            sent,
                                            failure == null
                                                    && calls.stream()
                                                            .allMatch(CompletableFuture::join)),
                            executor);
        }

        private synchronized boolean updated(String client, Copy sent, boolean taken) {
            inFlight.remove(client);
            if (taken && unreconciled.remove(client)) {
                reportDue.put(client, leases.nowMs() + REPORT_MS);
            }
            if (!taken) {
                // the server may have applied any part, so none is taken for current or absent
                Copy before = copies.getOrDefault(client, Copy.NONE);
                int parts = Math.max(before.revisions().size(), sent.revisions().size());
                copies.put(
                        client,
                        new Copy(
                                Collections.nCopies(parts, 0L),
                                sent.keys().isEmpty() ? before.keys() : sent.keys()));
                changed.add(client);
                paused = true;
            } else if (sent.revisions().isEmpty()) {
                copies.remove(client);
                handover.remove(client);
            } else {
                copies.put(client, sent);
                handover.remove(client);
            }
            pump();
            return taken;
        }

        /**
         * Updates an address whose owner is changing. The server may have taken a deregistration
         * that it reports only a second later, so no instance is added to a client that it knows. A
         * live one returns with its next heartbeat, or the next verification.
         */
        private CompletableFuture<Boolean> reconcile(String client) {
            return DistroMessage.of(Operation.QUERY, client, null)
                    .send(rpc, server, TIMEOUT)
                    .thenComposeAsync(response -> reconcile(client, response), executor);
        }

        private CompletableFuture<Boolean> reconcile(String client, Payload response) {
            if (!Replies.isOk(response)) {
                return CompletableFuture.completedFuture(false);
            }
            DistroMessage answer =
                    DistroMessage.read(response.json(), DistroMessage.class, "response");
            List<InstanceRecord> local = exportable(leases.call(table -> table.heldBy(client)));
            if (answer.distroData() == null) {
                return send(Operation.CHANGE, client, ClientData.first(client, local));
            }
            ClientData remote = answer.content(ClientData.class);
            Set<InstanceRecord> listed = Set.copyOf(remote.instances());
            Set<InstanceKey> keys = listed.stream().map(InstanceRecord::key).collect(toSet());
            ClientData common =
                    ClientData.first(
                            client,
                            local.stream().filter(one -> keys.contains(one.key())).toList());
            // a verification renews the heartbeats, and cannot overwrite a write
            return listed.equals(Set.copyOf(common.instances()))
                    ? send(
                                    Operation.VERIFY,
                                    client,
                                    new DistroMessage.Verification(client, remote.revision()))
                            .thenApply(unchanged -> true)
                    : send(Operation.CHANGE, client, common);
        }

        private boolean livesOn(String client, Copy copy) {
            return leases.call(
                    table ->
                            copy.keys().stream()
                                    .flatMap(key -> table.holders(key).stream())
                                    .anyMatch(other -> !other.client().equals(client)));
        }

        /**
         * Nacos deletes an operator's override a minute after a client that holds the instance is
         * deleted, even if the instance has another holder by then. An empty client holds nothing.
         */
        private CompletableFuture<Boolean> withdraw(String id, boolean emptyFirst) {
            CompletableFuture<Boolean> emptied =
                    emptyFirst
                            ? send(Operation.CHANGE, id, ClientData.single(id, List.of()))
                            : CompletableFuture.completedFuture(true);
            return emptied.thenCompose(done -> done ? send(Operation.DELETE, id, null) : emptied);
        }

        private CompletableFuture<Boolean> verify(ClientData part) {
            return send(
                            Operation.VERIFY,
                            part.id(),
                            new DistroMessage.Verification(part.id(), part.revision()))
                    .thenCompose(
                            same ->
                                    same
                                            ? CompletableFuture.completedFuture(true)
                                            : send(Operation.ADD, part.id(), part));
        }

        private CompletableFuture<Boolean> send(
                Operation operation, String id, @Nullable Object content) {
            return DistroMessage.of(operation, id, content)
                    .send(rpc, server, TIMEOUT)
                    .thenApply(Replies::isOk);
        }
    }

    /** A removal that this member doubts may be a deregistration, which must not be undone. */
    private static List<InstanceRecord> exportable(List<LeaseTable.Held> held) {
        return held.stream()
                .filter(lease -> !ClientIds.isBeating(lease.client()) || lease.confirmed())
                .map(LeaseTable.Held::instance)
                .toList();
    }

    private boolean ownsAddress(String client) {
        Topology now = topology.get();
        return now.owner(ClientIds.address(client)).address().equals(now.self());
    }

    private boolean isPresent(String member) {
        return topology.get().present(Dialect.CATAMARAN).contains(member);
    }
}
