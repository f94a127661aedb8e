package dev.catamaran.server.lease;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The current {@link Topology}, and whether it changed so recently that ownership may be moving.
 */
public final class TopologyWatch implements Supplier<Topology> {
    /** Servers notice a change at different times; a new owner then needs every client's beat. */
    private static final long UNSETTLED_MS = 30_000;

    private final Supplier<Topology> source;
    private final LongSupplier nowMs;
    private final Set<String> serverConnections = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> silentSince = new HashMap<>();
    private volatile Topology current;
    private volatile long changedAt;

    public TopologyWatch(String self, Supplier<Topology> source, LongSupplier nowMs) {
        this.source = source;
        this.nowMs = nowMs;
        this.current =
                new Topology(
                        self,
                        List.of(
                                new Topology.Server(
                                        self,
                                        Topology.Dialect.CATAMARAN,
                                        true,
                                        false,
                                        true,
                                        false)));
        this.changedAt = nowMs.getAsLong();
    }

    @Override
    public Topology get() {
        return current;
    }

    void refresh() {
        Topology next = source.get();
        if (!shares(next).equals(shares(current)) || isNacosStarting(next)) {
            changedAt = nowMs.getAsLong();
        }
        current = next;
        List<String> silent =
                next.servers().stream()
                        .filter(server -> server.isNacos() && server.silent())
                        .map(Topology.Server::address)
                        .toList();
        silentSince.keySet().retainAll(silent);
        silent.forEach(server -> silentSince.putIfAbsent(server, nowMs.getAsLong()));
    }

    private static List<String> shares(Topology topology) {
        return topology.present().stream()
                .map(server -> server.address() + server.dialect())
                .toList();
    }

    /**
     * A starting Nacos 2.x server speaks Distro before its HTTP port opens. It takes a share for
     * its own, hears no heartbeats, and reports live instances as expired.
     */
    public boolean isNacosStarting() {
        return isNacosStarting(current);
    }

    private boolean isNacosStarting(Topology now) {
        return serverConnections.size() > now.present(Topology.Dialect.GRPC).size();
    }

    public boolean isUnsettled() {
        return nowMs.getAsLong() - changedAt < UNSETTLED_MS || isNacosStarting(current);
    }

    /** The Nacos servers that fell silent so recently that they may still be serving clients. */
    Set<String> silentServers() {
        long now = nowMs.getAsLong();
        return silentSince.entrySet().stream()
                .filter(since -> now - since.getValue() < LeaseTimers.LONGEST_PAUSE_MS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The open gRPC connections over which Nacos 2.x servers have reported instances. */
    public Set<String> serverConnections() {
        return serverConnections;
    }
}
