package dev.catamaran.tool.bridge.plan;

import dev.catamaran.registry.records.InstanceRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One service in a registry. An address has one HTTP registration, which the last writer owns and
 * which expires without heartbeats. A gRPC registration is listed beside it.
 */
final class SimulatedCluster {

    private static final long UNHEALTHY_MILLIS = 15_000;
    private static final long EXPIRY_MILLIS = 30_000;

    private record Lease(InstanceRecord instance, long lastBeat) {}

    private final Map<String, Lease> http = new TreeMap<>();
    private final Map<String, InstanceRecord> grpc = new TreeMap<>();

    void register(InstanceRecord instance, boolean overGrpc, long now) {
        if (overGrpc) {
            grpc.put(instance.key().address(), instance);
        } else {
            http.put(instance.key().address(), new Lease(instance.withHealthy(true), now));
        }
    }

    void deregister(String address, boolean overGrpc) {
        (overGrpc ? grpc : http).remove(address);
    }

    /** Returns whether the registration exists. */
    boolean beat(String address, boolean overGrpc, long now) {
        if (overGrpc) {
            return grpc.containsKey(address);
        }
        return http.computeIfPresent(
                        address,
                        (same, lease) -> new Lease(lease.instance().withHealthy(true), now))
                != null;
    }

    /** An operator's edit, which is no heartbeat. */
    void edit(InstanceRecord instance) {
        http.computeIfPresent(
                instance.key().address(), (same, lease) -> new Lease(instance, lease.lastBeat()));
    }

    void expire(long now) {
        http.values().removeIf(lease -> now - lease.lastBeat() > timeout(lease, EXPIRY_MILLIS));
        http.replaceAll(
                (address, lease) ->
                        now - lease.lastBeat() > timeout(lease, UNHEALTHY_MILLIS)
                                ? new Lease(lease.instance().withHealthy(false), lease.lastBeat())
                                : lease);
    }

    private static long timeout(Lease lease, long usual) {
        String own = lease.instance().metadata().get("preserved.ip.delete.timeout");
        return own == null ? usual : Long.parseLong(own);
    }

    void clear() {
        http.clear();
        grpc.clear();
    }

    List<InstanceRecord> list() {
        return Stream.concat(http.values().stream().map(Lease::instance), grpc.values().stream())
                .toList();
    }

    List<InstanceRecord> at(String address) {
        return Stream.concat(
                        Stream.ofNullable(http.get(address)).map(Lease::instance),
                        Stream.ofNullable(grpc.get(address)))
                .toList();
    }

    /** What a consumer gets. */
    List<InstanceRecord> served() {
        return list().stream().filter(one -> one.enabled() && one.healthy()).toList();
    }
}
