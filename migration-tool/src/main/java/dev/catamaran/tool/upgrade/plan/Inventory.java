package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one node shows its clients, without the driver's own canaries.
 *
 * @param records its persistent records
 * @param hidesEmptyClusters whether it leaves out clusters without instances, as Nacos 2.x does
 * @param ephemeral its healthy ephemeral instances, each as the text of its key
 * @param overLimits the instances that the parameter check of Nacos 2.3 would refuse
 * @param registered all its ephemeral instances, also disabled and unhealthy ones
 */
public record Inventory(
        RegistryTable records,
        boolean hidesEmptyClusters,
        Set<String> ephemeral,
        Set<String> overLimits,
        List<InstanceRecord> registered) {

    private static final Pattern INSTANCE_KEY = Pattern.compile("(?s)(.+)/[^/]*:-?\\d{1,9}#.*");

    /** The instances of both kinds. */
    public Stream<InstanceRecord> instances() {
        return Stream.concat(
                registered.stream(),
                records.entries().values().stream()
                        .flatMap(entry -> entry.instances().values().stream()));
    }

    public List<ServiceRecord> services() {
        return records.entries().values().stream().map(ServiceEntry::service).toList();
    }

    public List<String> emptyServices() {
        Set<ServiceKey> used = instances().map(InstanceRecord::service).collect(Collectors.toSet());
        return services().stream()
                .map(ServiceRecord::key)
                .filter(key -> !used.contains(key))
                .map(ServiceKey::text)
                .toList();
    }

    public Set<String> persistent() {
        return records.entries().values().stream()
                .flatMap(entry -> entry.instances().keySet().stream())
                .map(Object::toString)
                .collect(Collectors.toSet());
    }

    /** The service of an instance, given the text of its key. */
    public static ServiceKey serviceOf(String instance) {
        return ServiceKey.parse(serviceTextOf(instance));
    }

    static String serviceTextOf(String instance) {
        return INSTANCE_KEY.matcher(instance).replaceFirst("$1");
    }

    /** The part that belongs to these services. */
    public Inventory only(Predicate<ServiceKey> services) {
        Predicate<String> instances = instance -> services.test(serviceOf(instance));
        var entries = records.entries().values().stream();
        return new Inventory(
                RegistryTable.of(entries.filter(entry -> services.test(entry.key())).toList()),
                hidesEmptyClusters,
                ephemeral.stream().filter(instances).collect(Collectors.toSet()),
                overLimits.stream().filter(instances).collect(Collectors.toSet()),
                registered.stream().filter(one -> services.test(one.service())).toList());
    }

    /** This inventory with a later reading of these services. */
    public Inventory updated(Set<ServiceKey> services, Inventory later) {
        Inventory rest = only(key -> !services.contains(key));
        return new Inventory(
                RegistryTable.of(
                        join(rest.records.entries().values(), later.records.entries().values())),
                hidesEmptyClusters,
                new HashSet<>(join(rest.ephemeral, later.ephemeral)),
                new HashSet<>(join(rest.overLimits, later.overLimits)),
                join(rest.registered, later.registered));
    }

    private static <T> List<T> join(Collection<T> first, Collection<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
