package dev.catamaran.tool.live.nacos;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The answers of the catalog. The v1 and v3 APIs differ only in their envelopes. */
final class CatalogJson {

    static final JsonMapper JSON =
            JsonMapper.builder()
                    .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .build();

    private CatalogJson() {}

    /** An instance. A listing of services leaves out the kind and has {@code valid} for health. */
    record Host(
            @Nullable String ip,
            int port,
            @Nullable String clusterName,
            double weight,
            boolean enabled,
            boolean healthy,
            boolean valid,
            @Nullable Boolean ephemeral,
            @Nullable Map<String, @Nullable String> metadata) {

        SortedMap<String, String> labels() {
            SortedMap<String, String> labels = new TreeMap<>();
            if (metadata != null) {
                metadata.forEach((key, value) -> labels.put(key, requireNonNullElse(value, "")));
            }
            return labels;
        }

        InstanceRecord toRecord(InstanceKey key, boolean isEphemeral) {
            return new InstanceRecord(
                    key, weight, enabled, healthy, isEphemeral, labels(), "", LegacyExtras.NONE);
        }
    }

    record Hosts(@Nullable List<Host> hosts) {}

    /** A service in a listing: with {@code name} and counts, or {@code serviceName} and hosts. */
    record Listed(
            @Nullable String name,
            @Nullable String serviceName,
            @Nullable String groupName,
            int ipCount,
            int healthyInstanceCount,
            @Nullable Map<String, Hosts> clusterMap) {

        ServiceKey key(String namespace, ServerReply reply) throws BadReplyException {
            String either = required(name == null ? serviceName : name, reply);
            return ServiceKey.of(namespace, requireNonNullElse(groupName, ""), either);
        }
    }

    record Subscriber(@Nullable String ip, @Nullable String serviceName, @Nullable String agent) {}

    /** Any answer with a list, whatever the route calls that list. */
    record Page<T>(
            @JsonAlias({"serviceList", "subscribers", "pageItems", "data"}) @Nullable List<T> list,
            @JsonAlias("totalCount") @Nullable Integer count) {}

    /** The MD5 that each client has, by its IP. The misspelling is Nacos's. */
    record Listeners(@Nullable Map<String, String> lisentersGroupkeyStatus) {}

    record Envelope<T>(@Nullable T data) {}

    static final TypeReference<JsonNode> TREE = new TypeReference<>() {};
    static final TypeReference<Page<Host>> HOSTS = new TypeReference<>() {};
    static final TypeReference<Page<Listed>> COUNTS = new TypeReference<>() {};
    static final TypeReference<List<Listed>> DETAILS = new TypeReference<>() {};
    static final TypeReference<Envelope<Page<Listed>>> V3_SERVICES = new TypeReference<>() {};
    static final TypeReference<Page<Subscriber>> SUBSCRIBERS = new TypeReference<>() {};
    static final TypeReference<Listeners> LISTENERS = new TypeReference<>() {};
    static final TypeReference<Page<JsonNode>> RAW = new TypeReference<>() {};
    static final TypeReference<Hosts> SERVED = new TypeReference<>() {};

    static <T> T parse(ServerReply reply, TypeReference<T> type) throws IOException {
        if (!reply.isOk()) {
            throw BadReplyException.of(reply);
        }
        try {
            return required(JSON.readValue(reply.text(), type), reply);
        } catch (JacksonException e) {
            throw new BadReplyException(reply, "broken JSON");
        }
    }

    /** A missing field makes the whole answer unusable: it must never read as an empty list. */
    static <T> T required(@Nullable T field, ServerReply reply) throws BadReplyException {
        if (field == null) {
            throw new BadReplyException(reply, "only in part");
        }
        return field;
    }

    /** The list of an answer that was asked for all its items. */
    static <T> List<T> whole(ServerReply reply, TypeReference<Page<T>> type) throws IOException {
        Page<T> page = parse(reply, type);
        List<T> list = required(page.list(), reply);
        if (page.count() != null && page.count() > list.size()) {
            throw new BadReplyException(reply, list.size() + " of " + page.count() + " items");
        }
        return list;
    }
}
