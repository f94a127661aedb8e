package dev.catamaran.tool.bridge.sync;

import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.Selector;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.bridge.cluster.BridgedCluster;
import dev.catamaran.tool.bridge.plan.CopyPlan;
import dev.catamaran.tool.live.VisibleRecords;
import dev.catamaran.tool.live.nacos.RegistryWriter;
import dev.catamaran.tool.live.nacos.ServiceState;
import java.io.IOException;

/**
 * Copies a service's protect threshold, selector, metadata and health checks to the new cluster,
 * where that has only defaults. Settings that anybody made there are left alone.
 */
final class ServiceSettings {

    private ServiceSettings() {}

    static void copy(BridgeContext context, ServiceState from, ServiceState to, CopyPlan plan) {
        BridgedCluster target = context.pair().newer();
        from.settings()
                .ifPresent(
                        source -> {
                            try {
                                copy(source, to, plan, target.member().settingsWriter());
                            } catch (IOException e) {
                                context.notices()
                                        .once(
                                                "%s has settings that are not copied: %s. Set them in the console of %s"
                                                        .formatted(
                                                                source.key(),
                                                                e.getMessage(),
                                                                target),
                                                source.key(),
                                                "settings");
                            }
                        });
    }

    private static void copy(
            ServiceEntry source, ServiceState to, CopyPlan plan, RegistryWriter writer)
            throws IOException {
        if (to.settings().isEmpty()) {
            // creating a service makes it persistent, so an ephemeral one waits for its first copy
            if (!isDefault(source.service())
                    && plan.writes().stream().anyMatch(write -> !write.copy().ephemeral())) {
                writer.put(source.service(), false);
            }
            return;
        }
        if (to.instances().isEmpty()) {
            return;
        }
        ServiceEntry target = to.settings().get();
        if (!isDefault(source.service()) && isDefault(target.service())) {
            ServiceRecord wanted = source.service();
            writer.put(
                    new ServiceRecord(
                            wanted.key(),
                            wanted.protectThreshold(),
                            wanted.metadata(),
                            wanted.selector(),
                            to.instances().get(0).ephemeral(),
                            wanted.extras()),
                    true);
        }
        for (ClusterRecord cluster : source.clusters().values()) {
            ClusterRecord there = target.clusters().get(cluster.key().name());
            if (there != null
                    && VisibleRecords.isDefault(there)
                    && !VisibleRecords.isDefault(cluster)) {
                writer.put(cluster);
            }
        }
    }

    private static boolean isDefault(ServiceRecord service) {
        return service.protectThreshold() == 0
                && service.metadata().isEmpty()
                && service.selector() instanceof Selector.None;
    }
}
