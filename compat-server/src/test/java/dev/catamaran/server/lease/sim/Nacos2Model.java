package dev.catamaran.server.lease.sim;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.Topology.Dialect;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.Replies;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Distro of Nacos 2.5: one message for each client, verified every five seconds by revision. */
final class Nacos2Model extends NacosModel {
    private final Set<String> connections = new HashSet<>();
    private final Map<String, Integer> revisions = new HashMap<>();
    private final Map<String, Long> renewedAt = new HashMap<>();

    Nacos2Model(SimWorld world, String address) {
        super(world, address, Dialect.GRPC);
        startingUntil = world.now + world.between(1, 45_000);
        every(5_000, this::verifyAll);
        // the first attempt often comes before the connections are up; the next is 30 s later
        later(world.random.nextBoolean() ? 1_000 : 30_000, this::loadSnapshot);
    }

    private void loadSnapshot() {
        String other = others().get(world.random.nextInt(2));
        request(other, "SNAPSHOT", "", JSON.createObjectNode())
                .thenAccept(
                        response ->
                                content(JSON.readTree(response.json()))
                                        .path("clientSyncDataList")
                                        .forEach(
                                                data ->
                                                        store(
                                                                data.path("clientId").asString(),
                                                                data)));
    }

    private static JsonNode content(JsonNode message) {
        return JSON.readTree(
                Base64.getDecoder().decode(message.at("/distroData/content").asString("")));
    }

    @Override
    String unit(InstanceKey key) {
        return key.address() + "#true";
    }

    @Override
    boolean beats(String unit) {
        return unit.endsWith("#true");
    }

    @Override
    boolean owns(String unit) {
        return beats(unit)
                ? owner(unit.substring(0, unit.indexOf('#'))).equals(address)
                : connections.contains(unit);
    }

    @Override
    String owner(InstanceKey key) {
        return owner(key.address());
    }

    @Override
    void setHealthy(String unit, Stored stored, boolean healthy) {
        if (stored.instance.healthy() != healthy) {
            super.setHealthy(unit, stored, healthy);
            replicate(unit);
        }
    }

    @Override
    void replicate(String unit) {
        // the revision follows the set of instances, not their health
        revisions.put(unit, stored(unit).keySet().hashCode() | 1);
        renewedAt.put(unit, world.now);
        later(1_000, () -> others().forEach(other -> sync(other, unit)));
    }

    /** Repeated until the server is up and takes it. */
    private void sync(String other, String unit) {
        if (!known.get(other).present()) {
            later(3_000, () -> sync(other, unit));
            return;
        }
        boolean exists = units.containsKey(unit);
        request(
                        other,
                        exists ? "CHANGE" : "DELETE",
                        unit,
                        exists ? content(unit) : JSON.createObjectNode())
                .whenComplete(
                        (response, failure) -> {
                            if (failure != null) {
                                later(3_000, () -> sync(other, unit));
                            }
                        });
    }

    private void verifyAll() {
        units.keySet()
                .removeIf(
                        unit ->
                                !owns(unit)
                                        && world.now - renewedAt.getOrDefault(unit, 0L) > 180_000);
        for (String unit : units.keySet().stream().filter(this::owns).toList()) {
            renewedAt.put(unit, world.now);
            JsonNode verification =
                    JSON.createObjectNode()
                            .put("clientId", unit)
                            .put("revision", revisions.getOrDefault(unit, 0));
            for (String other : others()) {
                request(other, "VERIFY", unit, verification)
                        .thenAccept(
                                response -> {
                                    // an ErrorResponse counts as no answer
                                    boolean differs =
                                            response.type().equals("DistroDataResponse")
                                                    && !Replies.isOk(response);
                                    if (differs && units.containsKey(unit)) {
                                        sync(other, unit);
                                    }
                                });
            }
        }
    }

    private CompletableFuture<Payload> request(
            String other, String operation, String unit, JsonNode content) {
        ObjectNode request = JSON.createObjectNode().put("dataOperation", operation);
        request.putObject("distroData")
                .put("content", JSON.writeValueAsBytes(content))
                .putObject("distroKey")
                .put("resourceKey", unit);
        byte[] json = JSON.writeValueAsBytes(request);
        return world.call(
                this,
                other,
                3_000,
                target -> CompletableFuture.completedFuture(target.rpc(this, json)));
    }

    private JsonNode content(String unit) {
        ObjectNode data = JSON.createObjectNode().put("clientId", unit);
        data.putObject("attributes")
                .putObject("clientAttributes")
                .put("revision", revisions.getOrDefault(unit, 0));
        ArrayNode published = data.putArray("instancePublishInfos");
        units.getOrDefault(unit, new TreeMap<>())
                .forEach(
                        (key, one) -> {
                            data.withArray("namespaces").add(key.service().namespace());
                            data.withArray("groupNames").add(key.service().group());
                            data.withArray("serviceNames").add(key.service().name());
                            published
                                    .addObject()
                                    .put("ip", key.ip())
                                    .put("port", key.port())
                                    .put("healthy", one.instance.healthy())
                                    .putObject("extendDatum")
                                    .put("publishInstanceEnable", one.instance.enabled());
                        });
        return data;
    }

    @Override
    Payload rpc(SimServer from, byte[] json) {
        JsonNode request = JSON.readTree(json);
        String unit = request.at("/distroData/distroKey/resourceKey").asString("");
        JsonNode content = content(request);
        ObjectNode response = Replies.ok(request);
        switch (request.path("dataOperation").asString()) {
            case "DELETE" -> {
                // an owner reports the end of a client, whoever caused it
                if (units.remove(unit) != null && owns(unit)) {
                    replicate(unit);
                }
            }
            case "VERIFY" -> {
                if (!units.containsKey(unit)
                        || revisions.getOrDefault(unit, 0) != content.path("revision").asInt()) {
                    return Replies.say("DistroDataResponse", response.put("resultCode", 500));
                }
                renewedAt.put(unit, world.now);
                stored(unit).values().forEach(one -> one.lastBeat = world.now);
            }
            case "QUERY" -> {
                if (units.containsKey(unit)) {
                    response.putObject("distroData")
                            .put("content", JSON.writeValueAsBytes(content(unit)));
                }
            }
            case "SNAPSHOT" ->
                    response.putObject("distroData")
                            .put(
                                    "content",
                                    JSON.writeValueAsBytes(
                                            Map.of(
                                                    "clientSyncDataList",
                                                    units.keySet().stream()
                                                            .map(this::content)
                                                            .toList())));
            default -> store(unit, content);
        }
        return Replies.say("DistroDataResponse", response);
    }

    private void store(String unit, JsonNode data) {
        SortedMap<InstanceKey, Stored> instances = new TreeMap<>();
        for (int i = 0; i < data.path("instancePublishInfos").size(); i++) {
            JsonNode one = data.path("instancePublishInfos").get(i);
            InstanceKey key =
                    new InstanceKey(
                            ServiceKey.parse(data.path("serviceNames").get(i).asString()),
                            one.path("ip").asString(),
                            80,
                            "");
            instances.put(
                    key,
                    new Stored(
                            record(
                                    key,
                                    one.at("/extendDatum/publishInstanceEnable").asBoolean(true),
                                    one.path("healthy").asBoolean()),
                            world.now));
        }
        units.put(unit, instances);
        revisions.put(unit, data.at("/attributes/clientAttributes/revision").asInt());
        renewedAt.put(unit, world.now);
    }

    @Override
    boolean takesConnections() {
        return world.now >= startingUntil;
    }

    @Override
    void connect(String connection) {
        connections.add(connection);
    }

    @Override
    void publish(String connection, InstanceRecord instance) {
        stored(connection).put(instance.key(), new Stored(instance, world.now));
        replicate(connection);
    }

    @Override
    void withdraw(String connection, InstanceKey key) {
        stored(connection).remove(key);
        replicate(connection);
    }

    @Override
    void disconnect(String connection) {
        connections.remove(connection);
        units.remove(connection);
        later(1_000, () -> others().forEach(other -> sync(other, connection)));
    }
}
