package dev.catamaran.tool.live.nacos.replay;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.Selector;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.RegistryWriter;
import dev.catamaran.tool.live.nacos.ServerKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Two services with the settings of another: one has a healthy and a dead instance, and the other
 * only a dead one. What consumers get from them shows the effect of those settings.
 */
public final class ServiceSettingsProbe implements AutoCloseable {
    /** The thresholds that the generated table has. Each stands for those up to the next. */
    public static final List<Float> THRESHOLDS = List.of(-1f, 0f, 0.1f, 0.5f, 1f);

    private static final List<String> CASES =
            List.of("a healthy and a dead instance", "only a dead instance");

    private final ServiceRecord settings;
    private final Instances instances;
    private final RegistryWriter writer;
    private final List<ServiceKey> services = new ArrayList<>();
    private final List<InstanceRecord> members;

    /** Calls no server yet. The services will be in this group. */
    public ServiceSettingsProbe(
            LiveServer server, ServerKind kind, String group, ServiceRecord settings) {
        this.settings = settings;
        this.instances = new Instances(server::once, kind);
        this.writer = new RegistryWriter(server, kind);
        CASES.forEach(one -> services.add(ServiceKey.of("", group, "copy-" + UUID.randomUUID())));
        this.members =
                List.of(
                        instance(services.get(0), 1, true),
                        instance(services.get(0), 2, false),
                        instance(services.get(1), 2, false));
    }

    /** The name of the generated table's row for such settings. */
    public static String rowOf(ServiceRecord service) {
        float own = service.protectThreshold();
        float threshold =
                THRESHOLDS.stream()
                        .filter(one -> one <= (own > 0 ? Math.max(own, 0.1f) : own))
                        .reduce(-1f, Math::max);
        return "threshold=%s selector=%s"
                .formatted(
                        threshold, service.selector() instanceof Selector.None ? "none" : "label");
    }

    private static InstanceRecord instance(ServiceKey service, int number, boolean healthy) {
        InstanceKey key = new InstanceKey(service, "127.0.2." + number, 9, "");
        return new InstanceRecord(
                key, 1, true, healthy, true, new TreeMap<>(), "", LegacyExtras.NONE);
    }

    /** Creates the services, or keeps their instances from expiring. */
    public void write() throws IOException {
        for (InstanceRecord member : members) {
            instances.register(member);
        }
        for (ServiceKey service : services) {
            writer.put(
                    new ServiceRecord(
                            service,
                            settings.protectThreshold(),
                            settings.metadata(),
                            settings.selector(),
                            true,
                            LegacyExtras.NONE),
                    true);
        }
    }

    /** For each service, the instances that are listed as healthy, of all listed: 1of2/0of1. */
    public String served() throws IOException {
        List<String> counts = new ArrayList<>();
        for (ServiceKey service : services) {
            List<InstanceRecord> listed = instances.list(service);
            counts.add(
                    listed.stream().filter(InstanceRecord::healthy).count() + "of" + listed.size());
        }
        return String.join("/", counts);
    }

    /** The first difference between two results of {@link #served}, in words. */
    public static String describe(String before, String after) {
        String[] earlier = before.replace("of", " of ").split("/", -1);
        String[] later = after.replace("of", " of ").split("/", -1);
        int which = earlier[0].equals(later[0]) ? 1 : 0;
        return "with %s, consumers get %s listed instances as healthy, instead of %s"
                .formatted(CASES.get(which), later[which], earlier[which]);
    }

    @Override
    public void close() throws IOException {
        for (InstanceRecord member : members) {
            instances.deregister(member);
        }
        for (ServiceKey service : services) {
            writer.remove(service);
        }
    }
}
