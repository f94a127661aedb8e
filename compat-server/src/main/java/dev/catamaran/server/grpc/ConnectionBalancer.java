package dev.catamaran.server.grpc;

import com.sun.management.OperatingSystemMXBean;
import dev.catamaran.server.client.ClientConnection;
import dev.catamaran.server.client.ClientConnections;
import dev.catamaran.server.member.ServerRpc;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.rpc.Replies;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Counts the gRPC clients of each server, and moves clients away at an operator's request. */
public final class ConnectionBalancer {
    /** How far a server may be from the average, and the share of its clients moved at once. */
    public static final double DEFAULT_FACTOR = 0.1;

    private static final String CLIENT_COUNT = "sdkConCount";
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ClientConnections connections;
    private final String self;
    private final Supplier<List<String>> members;
    private final ServerRpc rpc;

    /** What one server says of its load, in the texts of Nacos. */
    public record ServerLoad(String address, Map<String, String> metric) {
        int clients() {
            return Integer.parseInt(metric.getOrDefault(CLIENT_COUNT, "0"));
        }
    }

    /** The load of the servers that answered. */
    public record ClusterLoad(
            List<ServerLoad> detail,
            int memberCount,
            int metricsCount,
            boolean completed,
            int max,
            int min,
            int avg,
            double threshold,
            int total) {}

    private record Reload(int reloadCount, String reloadServer) {}

    public ConnectionBalancer(
            ClientConnections connections,
            String self,
            Supplier<List<String>> members,
            ServerRpc rpc) {
        this.connections = connections;
        this.self = self;
        this.members = members;
        this.rpc = rpc;
    }

    Map<String, String> metrics() {
        OperatingSystemMXBean system =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        String count = Integer.toString(connections.size());
        return Map.of(
                "conCount",
                count,
                CLIENT_COUNT,
                count,
                "load",
                Double.toString(system.getSystemLoadAverage()),
                "cpu",
                Double.toString(Math.max(0, system.getCpuLoad())));
    }

    /**
     * Asks one client to connect again.
     *
     * @param target the server to connect to; empty lets the client choose
     */
    public void move(String connection, String target) {
        move(connections.all().stream().filter(one -> one.id().equals(connection)), target);
    }

    /** Asks all clients beyond a number to connect again. */
    public void keep(int count, String target) {
        if (count < 0) {
            throw BadRequest.illegal("Param 'count' must not be negative");
        }
        move(connections.all().stream().skip(count), target);
    }

    /** The call needs no login, so it must not send clients to a stranger. */
    private void move(Stream<ClientConnection> clients, String target) {
        if (target.isEmpty()) {
            clients.forEach(ClientConnection::reset);
        } else if (members.get().contains(target)) {
            int colon = target.lastIndexOf(':');
            clients.forEach(
                    one -> one.reset(target.substring(0, colon), target.substring(colon + 1)));
        } else {
            throw BadRequest.illegal("Param 'redirectAddress' must be one of " + members.get());
        }
    }

    /** Takes a step towards a number of clients; false if there are no more than that. */
    boolean shed(int count, String target) {
        int now = connections.size();
        if (now > count) {
            keep(Math.max(count, (int) (now * (1 - DEFAULT_FACTOR))), target);
        }
        return now > count;
    }

    public CompletableFuture<ClusterLoad> cluster() {
        List<CompletableFuture<Optional<ServerLoad>>> asked =
                members.get().stream().sorted().map(this::load).toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(
                        all -> {
                            List<ServerLoad> loads =
                                    asked.stream().flatMap(one -> one.join().stream()).toList();
                            IntSummaryStatistics clients =
                                    loads.stream()
                                            .mapToInt(ServerLoad::clients)
                                            .summaryStatistics();
                            int average = (int) clients.getAverage();
                            return new ClusterLoad(
                                    loads,
                                    asked.size(),
                                    loads.size(),
                                    loads.size() == asked.size(),
                                    clients.getMax(),
                                    clients.getMin(),
                                    average,
                                    average * (1 + DEFAULT_FACTOR),
                                    (int) clients.getSum());
                        });
    }

    private CompletableFuture<Optional<ServerLoad>> load(String member) {
        if (member.equals(self)) {
            return CompletableFuture.completedFuture(Optional.of(new ServerLoad(self, metrics())));
        }
        return rpc.request(member, "ServerLoaderInfoRequest", "{}", TIMEOUT)
                .thenApply(
                        answer ->
                                Optional.of(
                                                new ServerLoad(
                                                        member,
                                                        Forms.readLabels(
                                                                Replies.read(answer.json())
                                                                        .path("loaderMetrics"))))
                                        .filter(
                                                load ->
                                                        load.metric()
                                                                .getOrDefault(CLIENT_COUNT, "")
                                                                .matches("\\d{1,9}")))
                .exceptionally(silent -> Optional.empty());
    }

    /** Pairs the fullest servers with the emptiest; true if each took the request. */
    public CompletableFuture<Boolean> balance(double factor) {
        return cluster()
                .thenCompose(
                        cluster -> {
                            int high = (int) (cluster.avg() * (1 + factor));
                            int low = (int) (cluster.avg() * (1 - factor));
                            Deque<ServerLoad> loads =
                                    new ArrayDeque<>(
                                            cluster.detail().stream()
                                                    .sorted(
                                                            Comparator.comparingInt(
                                                                    ServerLoad::clients))
                                                    .toList());
                            CompletableFuture<Boolean> taken =
                                    CompletableFuture.completedFuture(true);
                            while (loads.size() > 1
                                    && loads.getLast().clients() > high
                                    && loads.getFirst().clients() < low) {
                                taken =
                                        taken.thenCombine(
                                                reload(
                                                        loads.removeLast().address(),
                                                        new Reload(
                                                                high,
                                                                loads.removeFirst().address())),
                                                Boolean::logicalAnd);
                            }
                            return taken;
                        });
    }

    private CompletableFuture<Boolean> reload(String member, Reload request) {
        if (member.equals(self)) {
            shed(request.reloadCount(), request.reloadServer());
            return CompletableFuture.completedFuture(true);
        }
        return rpc.request(
                        member,
                        "ServerReloadRequest",
                        Forms.JSON.writeValueAsString(request),
                        TIMEOUT)
                .thenApply(Replies::isOk)
                .exceptionally(silent -> false);
    }
}
