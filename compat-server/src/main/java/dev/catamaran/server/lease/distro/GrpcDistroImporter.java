package dev.catamaran.server.lease.distro;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.server.lease.ClientIds;
import dev.catamaran.server.lease.LeaseNode;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.OwnerReports;
import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.Topology.Dialect;
import dev.catamaran.server.lease.TopologyWatch;
import dev.catamaran.server.lease.distro.DistroMessage.Operation;
import dev.catamaran.server.member.ServerRpc;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Answers the Distro requests of Nacos 2.x servers, and takes the clients that they own. */
public final class GrpcDistroImporter implements LeaseNode.Adapter {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A revision does not change when an instance expires, so the content is read now and then. */
    private static final long QUERY_MS = 60_000;

    private static final long FORGET_MS = 180_000;

    /** In base64 this stays under the 10 MiB that Nacos takes in one message. */
    private static final long SNAPSHOT_BYTES = 7 << 20;

    private final LeaseService leases;
    private final TopologyWatch topology;
    private final ServerRpc rpc;
    private final Map<String, Imported> imported = new ConcurrentHashMap<>();
    private long forgetAt;

    /** A client whose last message was applied whole. */
    private record Imported(long revision, int instances, long readAt, long seenAt) {}

    public GrpcDistroImporter(LeaseService leases, TopologyWatch topology, ServerRpc rpc) {
        this.leases = leases;
        this.topology = topology;
        this.rpc = rpc;
        this.forgetAt = leases.nowMs();
    }

    /**
     * Answers a {@code DistroDataRequest}.
     *
     * @param connection the id of the connection that it came over
     */
    public Payload answer(byte[] json, String connection) {
        try {
            DistroMessage request = DistroMessage.read(json, DistroMessage.class, "request");
            Operation operation = ClientData.required(request.dataOperation(), "dataOperation");
            topology.serverConnections().add(connection);
            return switch (operation) {
                case ADD, CHANGE -> {
                    apply(connection, request.content(ClientData.class));
                    yield respond(null);
                }
                case DELETE -> {
                    delete(request.key());
                    yield respond(null);
                }
                case VERIFY ->
                        verify(connection, request.content(DistroMessage.Verification.class))
                                ? respond(null)
                                : verificationFailed();
                case SNAPSHOT, QUERY ->
                        leases.isLoaded()
                                ? respond(
                                        operation == Operation.QUERY
                                                ? query(request.key())
                                                : snapshot())
                                : Replies.error(
                                        Replies.FAILED,
                                        "this member has not loaded its ephemeral instances yet");
            };
        } catch (DecodeException malformed) {
            return Replies.error(Replies.FAILED, malformed.getMessage());
        }
    }

    private static Payload respond(@Nullable DistroMessage message) {
        ObjectNode response = Replies.ok(DistroMessage.JSON.missingNode());
        if (message != null) {
            response.set("distroData", DistroMessage.JSON.valueToTree(message.distroData()));
        }
        return Replies.say("DistroDataResponse", response);
    }

    /** Only this form makes the server send the client; it ignores an {@code ErrorResponse}. */
    private static Payload verificationFailed() {
        ObjectNode response = DistroMessage.JSON.createObjectNode();
        response.put("resultCode", Replies.FAILED).put("errorCode", Replies.FAILED);
        return Replies.say(
                "DistroDataResponse", response.put("message", "the client is unknown or differs"));
    }

    /** A server's connection has ended, so it no longer vouches for its clients. */
    public void disconnected(String connection) {
        topology.serverConnections().remove(connection);
    }

    private void apply(String connection, ClientData data) {
        String client = data.id();
        List<InstanceRecord> instances = data.instances();
        boolean unsettled = isUnsettled(client);
        // A starting server takes no registrations: it repeats the snapshot that it loaded.
        boolean fromSnapshot = topology.isNacosStarting() && isOwnedByMember(client);
        long now = leases.nowMs();
        leases.run(
                table -> {
                    OwnerReports reports = table.reports();
                    boolean outdated = fromSnapshot && reports.anyDeregistered(client, instances);
                    if (!outdated && reports.client(connection, client, instances, unsettled)) {
                        imported.put(
                                client,
                                new Imported(
                                        data.revision(), table.heldBy(client).size(), now, now));
                    } else {
                        // the next verification then fails, and the server sends the client again
                        imported.remove(client);
                    }
                });
    }

    private void delete(String client) {
        // A connection has no owner that could move: its server knows that it has closed.
        boolean unsettled =
                ClientIds.isBeating(client) ? isUnsettled(client) : topology.isNacosStarting();
        imported.remove(client);
        leases.run(table -> table.reports().disconnected(client, unsettled));
    }

    private boolean isUnsettled(String client) {
        return topology.isUnsettled() || isOwnedByMember(client);
    }

    private boolean isOwnedByMember(String client) {
        return ClientIds.isBeating(client)
                && !topology.get().owner(ClientIds.address(client)).isNacos();
    }

    private boolean verify(String connection, DistroMessage.Verification verification) {
        String client = ClientData.required(verification.clientId(), "clientId");
        long revision = requireNonNullElse(verification.revision(), 0L);
        Imported known = imported.get(client);
        if (known == null || (revision != 0 && revision != known.revision())) {
            return false;
        }
        boolean same =
                leases.call(
                        table -> {
                            if (table.heldBy(client).size() != known.instances()) {
                                return false;
                            }
                            table.reports().verified(connection, client);
                            return true;
                        });
        long now = leases.nowMs();
        boolean read =
                same
                        && ClientIds.isBeating(client)
                        && known.instances() > 0
                        && now - known.readAt() >= QUERY_MS;
        imported.replace(
                client,
                known,
                new Imported(
                        known.revision(), known.instances(), read ? now : known.readAt(), now));
        if (read) {
            readAgain(connection, client);
        }
        return same;
    }

    private void readAgain(String connection, String client) {
        Topology.Server owner = topology.get().owner(ClientIds.address(client));
        if (owner.dialect() == Dialect.GRPC) {
            ask(owner.address(), DistroMessage.of(Operation.QUERY, client, null), ClientData.class)
                    .thenAccept(data -> apply(connection, data));
        }
    }

    private <T> CompletableFuture<T> ask(String server, DistroMessage request, Class<T> type) {
        return request.send(rpc, server, TIMEOUT)
                .thenApply(
                        response ->
                                DistroMessage.read(response.json(), DistroMessage.class, "response")
                                        .content(type));
    }

    private DistroMessage query(String client) {
        return DistroMessage.of(
                Operation.QUERY, client, ClientData.first(client, confirmed(client)));
    }

    /** What does not fit reaches the server when the owners next verify their clients. */
    private DistroMessage snapshot() {
        List<ClientData> clients = new ArrayList<>();
        long bytes = 0;
        for (String client : leases.call(LeaseTable::clients)) {
            for (ClientData part : ClientData.of(client, confirmed(client))) {
                bytes += DistroMessage.JSON.writeValueAsString(part).getBytes(UTF_8).length + 1;
                if (bytes <= SNAPSHOT_BYTES) {
                    clients.add(part);
                }
            }
            if (bytes > SNAPSHOT_BYTES) {
                break;
            }
        }
        return DistroMessage.of(
                Operation.SNAPSHOT, Operation.SNAPSHOT.name(), new DistroMessage.Snapshot(clients));
    }

    /** Nobody would tell the server when a lease ends that only lingers. */
    private List<InstanceRecord> confirmed(String client) {
        return leases.call(table -> table.heldBy(client)).stream()
                .filter(LeaseTable.Held::confirmed)
                .map(LeaseTable.Held::instance)
                .toList();
    }

    @Override
    public CompletableFuture<Boolean> load() {
        DistroMessage request = new DistroMessage(Operation.SNAPSHOT, null);
        return LeaseNode.any(
                topology.get().present(Dialect.GRPC).stream()
                        .map(
                                server ->
                                        ask(server, request, DistroMessage.Snapshot.class)
                                                .thenApply(this::loaded))
                        .toList());
    }

    private boolean loaded(DistroMessage.Snapshot snapshot) {
        for (ClientData data :
                ClientData.required(snapshot.clientSyncDataList(), "clientSyncDataList")) {
            List<InstanceRecord> instances = data.instances();
            leases.run(
                    table ->
                            instances.forEach(
                                    instance -> table.reports().loaded(data.id(), instance)));
        }
        return true;
    }

    @Override
    public void tick() {
        long now = leases.nowMs();
        if (now >= forgetAt) {
            forgetAt = now + QUERY_MS;
            imported.values().removeIf(known -> now - known.seenAt() > FORGET_MS);
        }
    }

    @Override
    public boolean isFlushed() {
        return true;
    }
}
