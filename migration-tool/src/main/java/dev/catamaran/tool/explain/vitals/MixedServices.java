package dev.catamaran.tool.explain.vitals;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.BadReplyException;
import dev.catamaran.tool.live.nacos.Catalog;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.Transport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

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

    static MixedServices of(Transport server) {
        Catalog catalog = new Catalog(server);
        List<String> found = new ArrayList<>();
        int looked = 0;
        int all = 0;
        try {
            for (Map.Entry<String, List<String>> namespace :
                    catalog.names(doubt -> {}).orElse(Map.of()).entrySet()) {
                for (ServiceKey key : keys(catalog, namespace.getKey(), namespace.getValue())) {
                    if (all++ < MAX_SERVICES) {
                        looked++;
                        look(server, key).ifPresent(why -> found.add(key.text() + " " + why));
                    }
                }
            }
        } catch (BadReplyException noList) {
            return NONE;
        } catch (IOException silent) {
            return new MixedServices(found, Math.max(1, all - looked));
        }
        return new MixedServices(found, all - looked);
    }

    /** Nacos 1.x leaves the group out of these names, but its catalog has it. */
    private static Collection<ServiceKey> keys(
            Catalog catalog, String namespace, List<String> names) {
        List<ServiceKey> named =
                names.stream().map(name -> ServiceKey.of(namespace, "", name)).toList();
        if (names.stream().allMatch(name -> name.contains(ServiceKey.GROUP_SEPARATOR))) {
            return named;
        }
        try {
            Set<ServiceKey> listed = catalog.services(namespace);
            return listed.isEmpty() ? named : listed;
        } catch (IOException noCatalog) {
            return named;
        }
    }

    private static Optional<String> look(Transport server, ServiceKey key) throws IOException {
        try {
            return reason(new Instances(server).list(key));
        } catch (BadReplyException | RefusedException notShown) {
            return Optional.empty();
        }
    }

    /** Why these instances cannot be one service of 2.x. */
    private static Optional<String> reason(List<InstanceRecord> instances) {
        Map<Boolean, Integer> kinds = new HashMap<>();
        Map<String, List<String>> clusters = new TreeMap<>();
        for (InstanceRecord instance : instances) {
            kinds.merge(instance.ephemeral(), 1, Integer::sum);
            clusters.computeIfAbsent(instance.key().address(), any -> new ArrayList<>())
                    .add(instance.key().cluster());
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
}
