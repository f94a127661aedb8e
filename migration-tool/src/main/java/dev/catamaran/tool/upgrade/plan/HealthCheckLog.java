package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;

/** The lines in which a Nacos has logged that one of its probes changed an instance's health. */
public record HealthCheckLog(String text) {

    /** Whether a probe has taken this health away from its instance. */
    public boolean hasChanged(InstanceRecord before) {
        InstanceKey key = before.key();
        return text.contains(
                "serviceName: %s@@%s {POS} %s: %s:%d@%s,"
                        .formatted(
                                key.service().group(),
                                key.service().name(),
                                before.healthy() ? "{IP-DISABLED} invalid" : "{IP-ENABLED} valid",
                                key.ip(),
                                key.port(),
                                key.cluster()));
    }
}
