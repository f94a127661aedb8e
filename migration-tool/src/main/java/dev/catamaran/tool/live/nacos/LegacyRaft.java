package dev.catamaran.tool.live.nacos;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.v1.FastjsonReferences;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.ServiceJson;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** The raft of Nacos 1.x, as far as a reader needs it (spec: legacy-raft 1.1). */
public record LegacyRaft(Transport transport) {

    /**
     * The state of each peer, such as {@code LEADER}; empty if the server does not run this raft.
     * Nacos 1.4 stops it after its own switch.
     */
    public Optional<List<String>> peerStates() throws IOException {
        JsonNode peers =
                transport.send(ServerCall.get("/v1/ns/raft/state")).jsonIfOk().path("peers");
        return peers.isArray()
                ? Optional.of(
                        peers.valueStream().map(one -> one.path("state").asString("")).toList())
                : Optional.empty();
    }

    /** Whether a Nacos 1.4 server says that it has changed from this raft to JRaft. */
    public boolean hasStopped() throws IOException {
        return transport
                .send(ServerCall.get("/v1/ns/raft/state"))
                .text()
                .contains("old raft protocol already stop");
    }

    /**
     * A service with its persistent instances as they are stored; empty if nothing of it is.
     *
     * @throws DecodeException if any part of it cannot be decoded
     */
    public Optional<ServiceEntry> stored(ServiceKey key) throws IOException {
        String keys = new LegacyKey.Service(key).text() + "," + new LegacyKey.Instances(key).text();
        // decoded once more than usual (legacy-raft 1.4)
        String encoded = URLEncoder.encode(keys, StandardCharsets.UTF_8);
        JsonNode data =
                transport.send(ServerCall.get("/v1/ns/raft/datum").with("keys", encoded)).json();
        FastjsonReferences.resolveAround(data);
        Optional<LegacyDatum> service = datum(data.path(0));
        Optional<LegacyDatum> instances = datum(data.path(1));
        if (service.isEmpty() && instances.isEmpty()) {
            return Optional.empty();
        }
        ServiceEntry entry =
                service.isPresent()
                        ? ServiceJson.decode(key, service.get().value()).orThrow()
                        : ServiceEntry.of(ServiceRecord.ofDefaults(key));
        SortedMap<InstanceKey, InstanceRecord> list =
                instances.isPresent()
                        ? InstancesJson.decode(key, instances.get().value()).orThrow()
                        : new TreeMap<>();
        return Optional.of(new ServiceEntry(entry.service(), entry.clusters(), list));
    }

    private static Optional<LegacyDatum> datum(JsonNode node) {
        if (!node.isObject()) {
            return Optional.empty();
        }
        LegacyDatum datum = LegacyDatum.decode(node.toString()).orThrow();
        return datum.value().isEmpty() ? Optional.empty() : Optional.of(datum);
    }
}
