package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceRecord;
import java.util.List;
import java.util.Set;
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

    /** The instances of both kinds. */
    public Stream<InstanceRecord> instances() {
        return Stream.concat(
                registered.stream(),
                records.entries().values().stream()
                        .flatMap(entry -> entry.instances().values().stream()));
    }

    Set<String> persistent() {
        return records.entries().values().stream()
                .flatMap(entry -> entry.instances().keySet().stream())
                .map(Object::toString)
                .collect(Collectors.toSet());
    }
}
