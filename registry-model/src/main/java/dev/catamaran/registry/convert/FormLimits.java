package dev.catamaran.registry.convert;

import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.decode.Refusal;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.Selector;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.ServiceJson;
import dev.catamaran.registry.v2.GroupPayloads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Whether a record is within what the other world's form may hold ({@code
 * docs/members/decoder-limits.md}). Most records are so small that nothing needs to be tried;
 * others are written in that form and read again, and the reader's refusal is the answer.
 */
final class FormLimits {

    /** Bytes up to which a payload is taken whatever it holds; the limit is a little higher. */
    private static final long SMALL_PAYLOAD = 2_000_000;

    /** Characters up to which a datum is taken, a single text of four million among them. */
    private static final long SMALL_DATUM = 30_000_000;

    private static final long SMALL_TEXT = 4_000_000;
    private static final int FEW_CLUSTERS = 1_000;

    /** Bytes or characters, rounded up, of a record without its texts and of a label. */
    private static final int RECORD = 600;

    private static final int LABEL = 30;

    private FormLimits() {}

    static Optional<Refusal> inV2(InstanceRecord instance) {
        return inV2(
                size(instance),
                () -> GroupPayloads.decodeInstance(GroupPayloads.encodeInstance(instance, 0)));
    }

    static Optional<Refusal> inV2(ServiceRecord service) {
        return inV2(
                size(service),
                () -> GroupPayloads.decodeService(GroupPayloads.encodeService(service, List.of())));
    }

    /** A cluster travels with the service that it belongs to. */
    static Optional<Refusal> inV2(ServiceRecord service, ClusterRecord cluster) {
        return inV2(
                size(service) + size(cluster),
                () -> GroupPayloads.decodeService(GroupPayloads.encodeCluster(service, cluster)));
    }

    private static Optional<Refusal> inV2(long size, Supplier<Decoded<?>> trial) {
        return size <= SMALL_PAYLOAD ? Optional.empty() : trial.get().refused();
    }

    /** The service and its clusters are one datum, its instances another. */
    static Optional<Refusal> inV1(ServiceEntry entry) {
        long service = size(entry.service());
        long clusters = entry.clusters().values().stream().mapToLong(FormLimits::size).sum();
        if (service + clusters > SMALL_TEXT || entry.clusters().size() > FEW_CLUSTERS) {
            Optional<Refusal> refusal =
                    ServiceJson.decode(entry.key(), ServiceJson.encode(entry)).refused();
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        long instances = 0;
        long largest = 0;
        for (InstanceRecord instance : entry.instances().values()) {
            long size = size(instance);
            instances += size;
            largest = Math.max(largest, size);
        }
        return instances <= SMALL_DATUM && largest <= SMALL_TEXT
                ? Optional.empty()
                : InstancesJson.decode(
                                entry.key(), InstancesJson.encode(entry.instances().values()))
                        .refused();
    }

    private static long size(InstanceRecord record) {
        return RECORD
                + size(record.key().cluster())
                + size(record.metadata())
                + size(record.extras())
                + size(record.instanceId());
    }

    private static long size(ServiceRecord record) {
        long size = RECORD + size(record.metadata()) + size(record.extras());
        if (record.selector() instanceof Selector.Label selector) {
            size += size(selector.expression());
            for (String label : selector.labels()) {
                size += LABEL + size(label);
            }
        }
        return size;
    }

    private static long size(ClusterRecord record) {
        long size = RECORD + size(record.key().name());
        size += size(record.metadata()) + size(record.extras());
        if (record.checker() instanceof HealthChecker.Http http) {
            size += size(http.path()) + size(http.headers());
        } else if (record.checker() instanceof HealthChecker.Mysql mysql) {
            size += size(mysql.user()) + size(mysql.pwd()) + size(mysql.cmd());
        }
        return size;
    }

    private static long size(LegacyExtras extras) {
        return size(extras.fields());
    }

    private static long size(Map<String, String> labels) {
        long size = 0;
        for (Map.Entry<String, String> label : labels.entrySet()) {
            size += LABEL + size(label.getKey()) + size(label.getValue());
        }
        return size;
    }

    /** JSON escapes some characters in six, UTF-8 has up to three bytes for one. */
    private static long size(String text) {
        long size = 0;
        for (int i = 0; i < text.length(); i++) {
            char one = text.charAt(i);
            boolean escaped = one < ' ' || one == '"' || one == '\\';
            size += escaped ? 6 : one < 0x80 ? 1 : 3;
        }
        return size;
    }
}
