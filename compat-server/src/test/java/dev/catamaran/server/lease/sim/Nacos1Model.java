package dev.catamaran.server.lease.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.server.lease.Topology.Dialect;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.springframework.util.DigestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Distro of Nacos 1.4: whole lists by service, checksums every five seconds, no heartbeats. */
final class Nacos1Model extends NacosModel {
    private static final String DISTRO = "/nacos/v1/ns/distro/";

    Nacos1Model(SimWorld world, String address) {
        super(world, address, Dialect.HTTP);
        every(5_000, this::sendChecksums);
    }

    @Override
    String unit(InstanceKey key) {
        return LegacyKey.ephemeral(key.service());
    }

    private static ServiceKey service(String unit) {
        return ServiceKey.parse(unit.substring(LegacyKey.EPHEMERAL_PREFIX.length()));
    }

    @Override
    boolean owns(String unit) {
        return owner(service(unit).grouped()).equals(address);
    }

    @Override
    String owner(InstanceKey key) {
        return owner(key.service().grouped());
    }

    @Override
    void replicate(String unit) {
        later(
                2_000,
                () ->
                        others().forEach(
                                        other ->
                                                send(
                                                        other,
                                                        new Request(
                                                                "PUT",
                                                                DISTRO + "datum",
                                                                Map.of(),
                                                                datums(List.of(unit)),
                                                                true))));
    }

    @Override
    CompletableFuture<MemberResponse> http(Request request) {
        if (!request.path().startsWith(DISTRO)) {
            return super.http(request);
        }
        String route = request.method() + " " + request.path().substring(DISTRO.length());
        if (route.equals("PUT datum")) {
            store(request.body());
        } else if (route.equals("PUT checksum")) {
            verify(request.params().get("source"), JSON.readTree(request.body()));
        } else {
            Collection<String> keys =
                    route.equals("GET datums")
                            ? units.keySet()
                            : List.of(
                                    JSON.readTree(request.body())
                                            .path("keys")
                                            .asString()
                                            .split(",", -1));
            return CompletableFuture.completedFuture(new MemberResponse(200, datums(keys)));
        }
        return answer(200, "ok");
    }

    private byte[] datums(Collection<String> keys) {
        ObjectNode datums = JSON.createObjectNode();
        for (String key : keys) {
            ArrayNode list =
                    datums.putObject(key)
                            .put("key", key)
                            .putObject("value")
                            .putArray("instanceList");
            stored(key)
                    .forEach(
                            (at, one) ->
                                    list.addObject()
                                            .put("ip", at.ip())
                                            .put("port", at.port())
                                            .put("weight", 1.0)
                                            .put("healthy", one.instance.healthy())
                                            .put("enabled", one.instance.enabled())
                                            .put("lastBeat", EPOCH_MS + one.lastBeat));
        }
        return JSON.writeValueAsBytes(datums);
    }

    /** A datum does not change the health of an instance that is known. */
    private void store(byte[] body) {
        for (Map.Entry<String, JsonNode> datum : JSON.readTree(body).properties()) {
            SortedMap<InstanceKey, Stored> list = new TreeMap<>();
            for (JsonNode one : datum.getValue().at("/value/instanceList")) {
                InstanceKey key =
                        new InstanceKey(service(datum.getKey()), one.path("ip").asString(), 80, "");
                Stored known = stored(datum.getKey()).get(key);
                boolean healthy =
                        known == null ? one.path("healthy").asBoolean() : known.instance.healthy();
                list.put(
                        key,
                        new Stored(
                                record(key, one.path("enabled").asBoolean(), healthy),
                                one.path("lastBeat").asLong() - EPOCH_MS));
            }
            units.put(datum.getKey(), list);
        }
    }

    private void sendChecksums() {
        ObjectNode checksums = JSON.createObjectNode();
        List.copyOf(units.keySet()).stream()
                .filter(this::owns)
                .forEach(unit -> checksums.put(unit, checksum(unit)));
        if (!checksums.isEmpty()) {
            Request request =
                    new Request(
                            "PUT",
                            DISTRO + "checksum",
                            Map.of("source", address),
                            JSON.writeValueAsBytes(checksums),
                            true);
            others().forEach(other -> send(other, request));
        }
    }

    private void verify(String source, JsonNode checksums) {
        if (checksums.propertyNames().stream().anyMatch(this::owns)) {
            return;
        }
        units.keySet()
                .removeIf(
                        unit ->
                                owner(service(unit).grouped()).equals(source)
                                        && !checksums.has(unit));
        String differing =
                checksums.propertyNames().stream()
                        .filter(unit -> !checksum(unit).equals(checksums.path(unit).asString()))
                        .collect(Collectors.joining(","));
        if (!differing.isEmpty()) {
            send(
                            source,
                            new Request(
                                    "GET",
                                    DISTRO + "datum",
                                    Map.of(),
                                    JSON.writeValueAsBytes(Map.of("keys", differing)),
                                    true))
                    .thenAccept(response -> store(response.body()));
        }
    }

    private String checksum(String unit) {
        String text =
                stored(unit).values().stream()
                        .map(
                                one ->
                                        "%s_1.0_%s_%s_DEFAULT_,"
                                                .formatted(
                                                        one.instance.key().address(),
                                                        one.instance.healthy(),
                                                        one.instance.enabled()))
                        .sorted()
                        .collect(Collectors.joining());
        return DigestUtils.md5DigestAsHex(text.getBytes(UTF_8));
    }
}
