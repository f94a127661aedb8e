package dev.catamaran.server.stack.legacy;

import static java.util.Objects.requireNonNull;

import dev.catamaran.legacyraft.wire.WireLimits;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.LegacyKey;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads which services a member has, whatever they are called. Real servers list their names
 * without groups; only their catalog tells two of one name apart (spec: legacy-raft 8.4).
 */
final class ServiceNames {

    private static final String CATALOG =
            "/nacos/v1/ns/catalog/services?withInstances=false&hasIpCount=false";

    private static final int PAGE_SIZE = 500;

    private final Source member;
    private final TreeSet<ServiceKey> services = new TreeSet<>();
    private final TreeSet<String> unheld = new TreeSet<>();

    /** Asks a member. */
    interface Source {
        /** The answer to a {@code GET}; empty if there is none, or one that is no 200. */
        Optional<byte[]> get(String pathAndQuery);
    }

    /**
     * What a member has.
     *
     * @param services those that can be compared
     * @param unheld {@code namespace##GROUP@@name} of those that no key of ours can name
     */
    record Listed(Set<ServiceKey> services, Set<String> unheld) {}

    private ServiceNames(Source member) {
        this.member = requireNonNull(member, "member is null");
    }

    /** All services of a member; empty if it did not tell them whole. */
    static Optional<Listed> of(Source member) {
        ServiceNames names = new ServiceNames(member);
        try {
            names.read();
            return Optional.of(new Listed(names.services, names.unheld));
        } catch (IOException | JacksonException unread) {
            return Optional.empty();
        }
    }

    private void read() throws IOException {
        JsonNode all = json(RaftTransport.NAMES).path("services");
        if (!all.isObject()) {
            throw new IOException("no services");
        }
        for (Map.Entry<String, JsonNode> one : all.properties()) {
            boolean grouped =
                    one.getValue()
                            .valueStream()
                            .allMatch(
                                    name -> name.asString("").contains(ServiceKey.GROUP_SEPARATOR));
            if (grouped) {
                one.getValue().forEach(name -> add(one.getKey(), name.asString("")));
            } else {
                readCatalog(one.getKey());
            }
        }
    }

    /** Path and query of a page of a real server's catalog; the first one is 1. */
    static String catalogPage(String namespace, int size, int page) {
        return CATALOG
                + "&pageSize="
                + size
                + "&namespaceId="
                + URLEncoder.encode(namespace, StandardCharsets.UTF_8)
                + "&pageNo="
                + page;
    }

    private void readCatalog(String namespace) throws IOException {
        int read = 0;
        for (int page = 1; ; page++) {
            JsonNode answer = json(catalogPage(namespace, PAGE_SIZE, page));
            JsonNode listed = answer.path("serviceList");
            for (JsonNode service : listed) {
                add(
                        namespace,
                        service.path("groupName").asString("")
                                + ServiceKey.GROUP_SEPARATOR
                                + service.path("name").asString(""));
            }
            read += listed.size();
            if (read >= answer.path("count").asInt(Integer.MAX_VALUE)) {
                return;
            }
            if (listed.isEmpty() || read > WireLimits.MAX_KEYS) {
                throw new IOException("pages hold " + read + " services, which are not all");
            }
        }
    }

    private void add(String namespace, String grouped) {
        LegacyKey.parseListed(namespace, grouped)
                .value()
                .ifPresentOrElse(
                        services::add,
                        () -> unheld.add(namespace + ServiceKey.NAMESPACE_SEPARATOR + grouped));
    }

    private JsonNode json(String path) throws IOException {
        byte[] answer = member.get(path).orElseThrow(() -> new IOException("no answer: " + path));
        return JsonMapper.shared().readTree(answer);
    }
}
