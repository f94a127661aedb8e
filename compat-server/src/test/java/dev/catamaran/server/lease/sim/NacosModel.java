package dev.catamaran.server.lease.sim;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.Topology.Dialect;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * What both generations of Nacos have in common: one server owns each instance, alone hears its
 * heartbeats, and deletes it by the last one that it knows of.
 */
abstract class NacosModel extends SimServer {
    static final long EPOCH_MS = 1_800_000_000_000L;

    /** Instances by unit of replication: a service in 1.x, a client in 2.x. */
    final Map<String, SortedMap<InstanceKey, Stored>> units = new TreeMap<>();

    boolean checksPaused;

    static final class Stored {
        InstanceRecord instance;
        long lastBeat;

        Stored(InstanceRecord instance, long lastBeat) {
            this.instance = instance;
            this.lastBeat = lastBeat;
        }
    }

    NacosModel(SimWorld world, String address, Dialect dialect) {
        super(world, address, dialect, 4_000);
        every(5_000, this::checkBeats);
    }

    /** The unit of an instance that beats. */
    abstract String unit(InstanceKey key);

    abstract boolean owns(String unit);

    abstract String owner(InstanceKey key);

    /** Sends a unit to the other servers, after the delay of that generation. */
    abstract void replicate(String unit);

    SortedMap<InstanceKey, Stored> stored(String unit) {
        return units.computeIfAbsent(unit, added -> new TreeMap<>());
    }

    @Override
    CompletableFuture<MemberResponse> http(Request request) {
        if (world.now < startingUntil) {
            return CompletableFuture.failedFuture(new ConnectException());
        }
        InstanceRecord instance = request.instance();
        String owner = owner(instance.key());
        if (!owner.equals(address)) {
            return request.fromServer()
                    ? answer(400, "receive invalid redirect request from peer")
                    : send(owner, request.forwarded());
        }
        String unit = unit(instance.key());
        if (request.method().equals("PUT")) {
            Stored known = stored(unit).get(instance.key());
            if (known != null) {
                known.lastBeat = world.now;
                setHealthy(unit, known, true);
            }
            return beatAnswer(known != null);
        }
        if (request.method().equals("POST")) {
            stored(unit).put(instance.key(), new Stored(instance, world.now));
        } else {
            stored(unit).remove(instance.key());
        }
        replicate(unit);
        return answer(200, "ok");
    }

    void setHealthy(String unit, Stored stored, boolean healthy) {
        stored.instance = stored.instance.withHealthy(healthy);
    }

    private void checkBeats() {
        units.forEach(
                (unit, instances) -> {
                    if (checksPaused || !owns(unit) || !beats(unit)) {
                        return;
                    }
                    instances.values().stream()
                            .filter(one -> world.now - one.lastBeat > 15_000)
                            .forEach(one -> setHealthy(unit, one, false));
                    if (instances.values().removeIf(one -> world.now - one.lastBeat > 30_000)) {
                        replicate(unit);
                    }
                });
    }

    boolean beats(String unit) {
        return true;
    }

    @Override
    Optional<List<InstanceRecord>> list(ServiceKey service) {
        return Optional.of(
                units.values().stream()
                        .flatMap(instances -> instances.values().stream())
                        .map(stored -> stored.instance)
                        .filter(instance -> instance.service().equals(service))
                        .toList());
    }
}
