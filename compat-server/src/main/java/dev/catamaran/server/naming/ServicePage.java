package dev.catamaran.server.naming;

import dev.catamaran.registry.records.ServiceKey;
import java.util.Collection;
import java.util.List;

/**
 * One page of the names of a group's services.
 *
 * @param count the number of services on all pages
 */
public record ServicePage(List<String> names, int count) {
    /**
     * Selects a page.
     *
     * @param services in order
     * @param page counted from 1
     */
    public static ServicePage of(
            Collection<ServiceKey> services, String namespace, String group, int page, int size) {
        List<String> names =
                services.stream()
                        .filter(
                                key ->
                                        key.namespace().equals(namespace)
                                                && key.group().equals(group))
                        .map(ServiceKey::name)
                        .toList();
        return of(names, page, size);
    }

    /** A page of the services of all groups, each named with its group. */
    public static ServicePage ofAllGroups(
            Collection<ServiceKey> services, String namespace, int page, int size) {
        return of(
                services.stream()
                        .filter(key -> key.namespace().equals(namespace))
                        .map(ServiceKey::grouped)
                        .toList(),
                page,
                size);
    }

    private static ServicePage of(List<String> names, int page, int size) {
        long length = Math.max(0, size);
        return new ServicePage(
                names.stream().skip((Math.max(1, page) - 1) * length).limit(length).toList(),
                names.size());
    }
}
