package dev.catamaran.server.lease.distro;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.NameRules;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.server.lease.LeaseTimeouts;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/** The JSON and the checksum of a service's ephemeral instances in Distro over HTTP. */
final class DatumCodec {
    static final JsonMapper JSON = JsonMapper.builder().build();

    /**
     * Nacos does not replicate heartbeats: a server that inherits a service judges by the time in
     * the last datum. A time in the future makes it wait for the clients.
     */
    private static final long LAST_BEAT_LEAD_MS = 60_000;

    private DatumCodec() {}

    /** Whether Nacos 1.x takes the names. It refuses a whole message for one that it does not. */
    static boolean fits(ServiceKey service) {
        return NameRules.complaint(
                        new ServiceKey(
                                ServiceKey.DEFAULT_NAMESPACE, service.group(), service.name()))
                .isEmpty();
    }

    static boolean fits(InstanceKey key) {
        return fits(key.service()) && NameRules.isClusterName(key.cluster());
    }

    /**
     * Reads a key of an ephemeral datum.
     *
     * @throws DecodeException if it is none
     */
    static ServiceKey service(String key) {
        if (!key.startsWith(LegacyKey.EPHEMERAL_PREFIX)
                || !key.contains(ServiceKey.NAMESPACE_SEPARATOR)) {
            throw new DecodeException("is not the key of an ephemeral instance list", key);
        }
        return ServiceKey.parse(key.substring(LegacyKey.EPHEMERAL_PREFIX.length()));
    }

    /**
     * Reads the JSON object of a request, within the limit that Distro has over gRPC.
     *
     * @throws DecodeException if the body is none, or has too many values
     */
    static JsonNode object(byte[] body) {
        return object(DistroMessage.JSON, body);
    }

    private static JsonNode object(JsonMapper mapper, byte[] body) {
        try {
            JsonNode tree = mapper.readTree(body);
            if (tree.isObject()) {
                return tree;
            }
        } catch (JacksonException notJson) {
            throw new DecodeException("is not JSON: " + notJson.getOriginalMessage(), "body");
        }
        throw new DecodeException("is not a JSON object", "body");
    }

    /** Reads an answer that this member has asked for, which may hold all instances. */
    static Map<ServiceKey, Collection<InstanceRecord>> decode(byte[] body) {
        return decode(object(JSON, body));
    }

    /**
     * Reads a map of datums. Nacos 1.3 and older answer an unknown key with null, which is skipped.
     *
     * @throws DecodeException naming the datum and field that are wrong
     */
    static Map<ServiceKey, Collection<InstanceRecord>> decode(JsonNode datums) {
        Map<ServiceKey, Collection<InstanceRecord>> lists = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> datum : datums.properties()) {
            if (datum.getValue().isNull()) {
                continue;
            }
            ServiceKey service = service(datum.getKey());
            JsonNode value = datum.getValue().path("value");
            if (!value.isObject()) {
                throw new DecodeException("is missing or no object", datum.getKey() + ".value");
            }
            try {
                lists.put(
                        service,
                        InstancesJson.decode(service, value.toString()).orThrow().values());
            } catch (DecodeException wrong) {
                throw new DecodeException(wrong.refusal().in(datum.getKey() + ".value"));
            }
        }
        return lists;
    }

    static byte[] encode(Map<ServiceKey, List<InstanceRecord>> lists, long wallMs) {
        ObjectNode datums = JSON.createObjectNode();
        lists.forEach(
                (service, instances) -> {
                    String key = LegacyKey.ephemeral(service);
                    List<InstanceRecord> stamped =
                            instances.stream()
                                    .filter(instance -> fits(instance.key()))
                                    .map(instance -> withLastBeat(instance, wallMs))
                                    .toList();
                    datums.putObject(key)
                            .put("key", key)
                            .put("timestamp", 1)
                            .putRawValue("value", new RawValue(InstancesJson.encode(stamped)));
                });
        return datums.toString().getBytes(UTF_8);
    }

    private static InstanceRecord withLastBeat(InstanceRecord instance, long wallMs) {
        long lastBeat =
                instance.healthy()
                        ? wallMs + LAST_BEAT_LEAD_MS
                        : wallMs - LeaseTimeouts.of(instance.metadata()).unhealthyMs();
        return instance.withExtras(LegacyExtras.NONE.with("lastBeat", Long.toString(lastBeat)));
    }

    /** The {@code beat} parameter of a full heartbeat. */
    static String beat(InstanceRecord instance) {
        InstanceKey key = instance.key();
        return JSON.writeValueAsString(
                new FullBeat(
                        key.service().grouped(),
                        key.ip(),
                        key.port(),
                        key.cluster(),
                        instance.weight(),
                        instance.metadata()));
    }

    record FullBeat(
            String serviceName,
            String ip,
            int port,
            String cluster,
            double weight,
            Map<String, String> metadata) {}

    /** Whether a list has a checksum. Nacos 1.2 and older drop its leading zeros. */
    static boolean hasChecksum(List<InstanceRecord> instances, String checksum) {
        return checksum(instances)
                .equals("0".repeat(Math.max(0, 32 - checksum.length())) + checksum);
    }

    static String checksum(Collection<InstanceRecord> instances) {
        StringBuilder text = new StringBuilder();
        for (InstanceRecord instance :
                instances.stream().sorted(Comparator.comparing(DatumCodec::sortKey)).toList()) {
            InstanceKey key = instance.key();
            text.append(key.address())
                    .append('_')
                    .append(instance.weight())
                    .append('_')
                    .append(instance.healthy())
                    .append('_')
                    .append(instance.enabled())
                    .append('_')
                    .append(key.cluster())
                    .append('_');
            instance.metadata()
                    .forEach(
                            (name, value) ->
                                    text.append(name).append(':').append(value).append(','));
            text.append(',');
        }
        try {
            byte[] md5 = MessageDigest.getInstance("MD5").digest(text.toString().getBytes(UTF_8));
            return HexFormat.of().formatHex(md5);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has MD5", e);
        }
    }

    private static String sortKey(InstanceRecord instance) {
        return instance.key().address() + ":unknown:" + instance.key().cluster() + "_";
    }
}
