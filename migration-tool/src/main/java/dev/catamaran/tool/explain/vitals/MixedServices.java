package dev.catamaran.tool.explain.vitals;

import dev.catamaran.tool.explain.vitals.HttpLook.Answer;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Services that a server of 1.x holds and one of 2.x cannot: 2.x decides for a whole service
 * whether it is persistent, and knows an address once. Their counts never become equal, so an
 * upgrade of real servers waits for ever.
 *
 * @param found each with the reason
 * @param unread how many were not looked at
 */
record MixedServices(List<String> found, int unread) {

    static final MixedServices NONE = new MixedServices(List.of(), 0);

    /** One call for each: some seconds. */
    private static final int MAX_SERVICES = 2_000;

    MixedServices {
        found = List.copyOf(found);
    }

    static MixedServices of(HttpLook http, URI base) {
        List<String> found = new ArrayList<>();
        int looked = 0;
        int all = 0;
        try {
            Answer names = http.get(base, "/nacos/v1/ns/service/names");
            if (!names.ok()) {
                return NONE;
            }
            for (Map.Entry<String, JsonNode> one :
                    VitalsReader.json(names.text()).path("services").properties()) {
                for (String name : withGroups(http, base, one.getKey(), one.getValue())) {
                    if (all++ < MAX_SERVICES) {
                        looked++;
                        look(http, base, one.getKey(), name).ifPresent(found::add);
                    }
                }
            }
        } catch (IOException silent) {
            return new MixedServices(found, Math.max(1, all - looked));
        }
        return new MixedServices(found, all - looked);
    }

    /** Nacos 1.x leaves the group out of these names, but its catalog has it. */
    private static List<String> withGroups(
            HttpLook http, URI base, String namespace, JsonNode listed) throws IOException {
        List<String> names = listed.valueStream().map(name -> name.asString("")).toList();
        if (names.stream().allMatch(name -> name.contains("@@"))) {
            return names;
        }
        Answer catalog =
                http.get(
                        base,
                        "/nacos/v1/ns/catalog/services?withInstances=false&pageNo=1&serviceNameParam=&groupNameParam=&pageSize="
                                + Integer.MAX_VALUE
                                + "&namespaceId="
                                + encoded(namespace));
        JsonNode services = VitalsReader.json(catalog.text()).path("serviceList");
        return services.isEmpty()
                ? names
                : services.valueStream()
                        .map(
                                one ->
                                        one.path("groupName").asString("")
                                                + "@@"
                                                + one.path("name").asString(""))
                        .toList();
    }

    private static Optional<String> look(HttpLook http, URI base, String namespace, String name)
            throws IOException {
        Answer answer =
                http.get(
                        base,
                        "/nacos/v1/ns/instance/list?namespaceId="
                                + encoded(namespace)
                                + "&serviceName="
                                + encoded(name));
        return answer.ok()
                ? reason(VitalsReader.json(answer.text()).path("hosts"))
                        .map(why -> namespace + "##" + name + " " + why)
                : Optional.empty();
    }

    /** Why these instances cannot be one service of 2.x. */
    static Optional<String> reason(JsonNode hosts) {
        Map<Boolean, Integer> kinds = new HashMap<>();
        Map<String, List<String>> clusters = new TreeMap<>();
        for (JsonNode host : hosts) {
            kinds.merge(host.path("ephemeral").asBoolean(true), 1, Integer::sum);
            clusters.computeIfAbsent(
                            host.path("ip").asString("") + ":" + host.path("port").asInt(0),
                            any -> new ArrayList<>())
                    .add(host.path("clusterName").asString(""));
        }
        if (kinds.size() > 1) {
            return Optional.of(
                    "has "
                            + kinds.get(false)
                            + " persistent and "
                            + kinds.get(true)
                            + " ephemeral instances");
        }
        return clusters.entrySet().stream()
                .filter(address -> address.getValue().size() > 1)
                .findFirst()
                .map(twice -> "has " + twice.getKey() + " in the clusters " + twice.getValue());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
