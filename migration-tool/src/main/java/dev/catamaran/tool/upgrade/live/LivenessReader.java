package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.nacos.NamingClients;
import dev.catamaran.tool.upgrade.watch.Liveness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds out whether instances that only some nodes list are alive.
 *
 * @param lists the healthy ephemeral instances of each node that answered
 */
record LivenessReader(Function<String, NodeReader> nodes, Map<String, Set<String>> lists) {

    private static final int PARALLEL = 8;

    /** The text of an {@link InstanceKey}. */
    private static final Pattern KEY = Pattern.compile("(?s)(.+)/([^/]*):(-?\\d{1,9})#(.*)");

    Map<String, Liveness> read(Set<String> instances) throws IOException {
        List<String> nacos =
                lists.keySet().stream()
                        .filter(node -> nodes.apply(node).read().runsNacos2OrLater())
                        .toList();
        Map<String, String> serverOfConnection = new HashMap<>();
        for (String node : nacos.isEmpty() ? Set.<String>of() : lists.keySet()) {
            var api = nodes.apply(node).api();
            api.connections().forEach(one -> serverOfConnection.put(one.id(), node));
        }
        return Parallel.map(
                        instances,
                        PARALLEL,
                        instance -> Map.entry(instance, of(instance, nacos, serverOfConnection)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Empty if the text is no key. */
    static Optional<InstanceKey> parse(String instance) {
        Matcher parts = KEY.matcher(instance);
        return parts.matches()
                ? Optional.of(
                        new InstanceKey(
                                ServiceKey.parse(parts.group(1)),
                                parts.group(2),
                                Integer.parseInt(parts.group(3)),
                                parts.group(4)))
                : Optional.empty();
    }

    private Liveness of(String instance, List<String> nacos, Map<String, String> serverOfConnection)
            throws IOException {
        InstanceKey key = parse(instance).orElse(null);
        if (nacos.isEmpty() || key == null) {
            return Liveness.ASSUMED;
        }
        List<String> connections = new ArrayList<>();
        for (String node : lists.keySet()) {
            if (!isListed(instance, node) && isOffline(key, node)) {
                return Liveness.NOT_IN_SERVICE;
            }
            if (isListed(instance, node) && nacos.contains(node)) {
                connections.addAll(clients(node).connectionsOf(key));
            }
        }
        if (!connections.isEmpty()) {
            return connections.stream()
                    .map(id -> serverOfConnection.getOrDefault(id, ""))
                    .filter(server -> isListed(instance, server))
                    .findFirst()
                    .map(server -> new Liveness(true, server))
                    .orElse(Liveness.NOT_IN_SERVICE);
        }
        // the next heartbeat of a live instance would have registered it at its owner again
        String owner = clients(nacos.get(0)).ownerOf(key);
        if (!lists.containsKey(owner)) {
            throw new IOException("%s, which owns %s, does not answer".formatted(owner, instance));
        }
        if (!isListed(instance, owner)) {
            return new Liveness(false, owner);
        }
        return new Liveness(!(nacos.contains(owner) && clients(owner).isSilent(key)), owner);
    }

    private boolean isListed(String instance, String node) {
        return lists.getOrDefault(node, Set.of()).contains(instance);
    }

    private boolean isOffline(InstanceKey key, String address) throws IOException {
        return nodes.apply(address).catalog().read(key.service()).instances().stream()
                .anyMatch(one -> one.key().equals(key) && !one.enabled());
    }

    private NamingClients clients(String address) throws IOException {
        return nodes.apply(address).clients();
    }
}
