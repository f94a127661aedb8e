package dev.catamaran.server.client;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.naming.PersistentRegistry;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Clients as Nacos 2.x counts them: a gRPC connection, or an address that beats, polls or is
 * registered as persistent. Publishers are known cluster-wide, subscribers only at their member.
 */
public final class ClientDirectory {
    private static final String PERSISTENT = "#false";

    private final PersistentRegistry registry;
    private final LeaseService leases;
    private final ClientConnections connections;
    private final PushService push;

    /** Something that belongs to a client. */
    public record Owned<T>(String client, T value) {}

    public ClientDirectory(
            PersistentRegistry registry,
            LeaseService leases,
            ClientConnections connections,
            PushService push) {
        this.registry = registry;
        this.leases = leases;
        this.connections = connections;
        this.push = push;
    }

    public SortedSet<String> ids() {
        SortedSet<String> ids = new TreeSet<>(leases.call(LeaseTable::clients));
        connections.all().forEach(connection -> ids.add(connection.id()));
        persistent(registry.table().entries().values().stream())
                .forEach(one -> ids.add(one.client()));
        subscriptions().forEach(one -> ids.add(one.client()));
        return ids;
    }

    /** How many clients of each version hold a connection or a UDP subscription at this member. */
    public SortedMap<String, Long> countByVersion() {
        Stream<Subscriber> polling =
                push.subscriptions(any -> true).stream()
                        .map(Subscription::subscriber)
                        .filter(client -> client.port() != 0)
                        .distinct();
        return Stream.concat(connections.all().stream().map(ClientConnection::client), polling)
                .collect(
                        Collectors.groupingBy(
                                client -> client.agent().isEmpty() ? "unknown" : client.agent(),
                                TreeMap::new,
                                Collectors.counting()));
    }

    public static boolean isPersistent(String client) {
        return client.endsWith(PERSISTENT);
    }

    /** A client's connection, if it is to this member. */
    public Optional<ClientConnection> connection(String client) {
        return connections.all().stream().filter(one -> one.id().equals(client)).findFirst();
    }

    public List<InstanceKey> publishedBy(String client) {
        return isPersistent(client)
                ? persistent(registry.table().entries().values().stream())
                        .filter(one -> one.client().equals(client))
                        .map(Owned::value)
                        .toList()
                : leases.call(table -> table.heldBy(client)).stream()
                        .map(held -> held.instance().key())
                        .toList();
    }

    public List<Owned<InstanceKey>> publishers(ServiceKey service) {
        List<LeaseTable.Held> held =
                leases.call(
                        table ->
                                table.instances(service).stream()
                                        .flatMap(instance -> table.holders(instance.key()).stream())
                                        .toList());
        return Stream.concat(
                        held.stream().map(one -> new Owned<>(one.client(), one.instance().key())),
                        persistent(registry.table().entry(service).stream()))
                .toList();
    }

    public Stream<Owned<Subscription>> subscriptions() {
        return Stream.concat(
                connections.all().stream()
                        .flatMap(
                                connection ->
                                        connection.subscriptions().stream()
                                                .map(one -> new Owned<>(connection.id(), one))),
                push.subscriptions(any -> true).stream()
                        .filter(one -> one.subscriber().port() != 0)
                        .map(
                                one ->
                                        new Owned<>(
                                                one.subscriber().ip()
                                                        + ":"
                                                        + one.subscriber().port()
                                                        + "#true",
                                                one)));
    }

    private static Stream<Owned<InstanceKey>> persistent(Stream<ServiceEntry> services) {
        return services.flatMap(entry -> entry.instances().keySet().stream())
                .map(key -> new Owned<>(key.address() + PERSISTENT, key));
    }
}
