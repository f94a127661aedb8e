package dev.catamaran.tool.bridge.plan;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * The metadata that identifies the copies of one direction. It is the bridge's only durable state.
 * The first four keys are those of nacos-sync, so that neither tool copies the other's copies.
 */
public record CopyMarks(String sourceId, String targetId) {

    /** How long a copy lives without renewal. Nacos 2.x drops any HTTP client after 180 s. */
    public static final Duration LEASE = Duration.ofSeconds(170);

    /** Leaves every copy at least two minutes when the bridge stops. */
    public static final Duration RENEWAL = Duration.ofSeconds(50);

    private static final String SOURCE = "sourceClusterId";
    private static final String TARGET = "destClusterId";
    private static final String TYPE = "syncSource";
    private static final String TAG = "sync.instance.tag";
    private static final String CHECKSUM = "catamaran.bridge.sum";
    private static final String BEAT_TIMEOUT = "preserved.heart.beat.timeout";
    private static final String DELETE_TIMEOUT = "preserved.ip.delete.timeout";
    private static final String BEAT_INTERVAL = "preserved.heart.beat.interval";

    /** Every key that a bridge adds to a copy. */
    public static final List<String> KEYS =
            List.of(SOURCE, TARGET, TYPE, TAG, CHECKSUM, BEAT_TIMEOUT, DELETE_TIMEOUT);

    /** Nacos 1.x raises a smaller positive weight to this, which would look like an edit. */
    private static final double MIN_WEIGHT = 0.01;

    /** The marks of the opposite direction. */
    public CopyMarks reversed() {
        return new CopyMarks(targetId, sourceId);
    }

    /** Whether an application registered the instance, and not a bridge or nacos-sync. */
    public static boolean isOriginal(InstanceRecord instance) {
        return instance.metadata().getOrDefault(SOURCE, "").isBlank()
                && instance.metadata().getOrDefault(TAG, "").isBlank();
    }

    /** Whether an instance with this metadata is a copy of this direction. */
    public boolean owns(Map<String, String> metadata) {
        return metadata.containsKey(CHECKSUM) && sourceId.equals(metadata.get(SOURCE));
    }

    /** Whether somebody changed a copy after a bridge wrote it. */
    public static boolean isEdited(InstanceRecord copy) {
        return !checksum(copy.weight(), copy.enabled(), copy.metadata())
                .equals(copy.metadata().get(CHECKSUM));
    }

    /** The copy to register for an original. */
    public InstanceRecord copyOf(InstanceRecord original) {
        SortedMap<String, String> metadata = new TreeMap<>(original.metadata());
        metadata.put(SOURCE, sourceId);
        metadata.put(TARGET, targetId);
        metadata.put(TYPE, "NACOS");
        metadata.put(TAG, sourceId + "@@0");
        if (original.ephemeral()) {
            // the server would pass the interval on to an application that beats at this address
            metadata.remove(BEAT_INTERVAL);
            metadata.put(BEAT_TIMEOUT, Long.toString(LEASE.toMillis()));
            metadata.put(DELETE_TIMEOUT, Long.toString(LEASE.toMillis()));
        }
        double weight = original.weight() > 0 ? Math.max(original.weight(), MIN_WEIGHT) : 0;
        metadata.put(CHECKSUM, checksum(weight, original.enabled(), metadata));
        return new InstanceRecord(
                original.key(),
                weight,
                original.enabled(),
                original.healthy(),
                original.ephemeral(),
                metadata,
                "",
                LegacyExtras.NONE);
    }

    /** A copy without its marks: an original. */
    public static InstanceRecord stripped(InstanceRecord copy) {
        SortedMap<String, String> metadata = new TreeMap<>(copy.metadata());
        KEYS.forEach(metadata.keySet()::remove);
        return copy.withMetadata(metadata);
    }

    private static String checksum(
            double weight, boolean enabled, SortedMap<String, String> metadata) {
        StringBuilder text = new StringBuilder().append(weight).append(enabled);
        metadata.forEach(
                (key, value) -> {
                    if (!key.equals(CHECKSUM)) {
                        text.append('\0').append(key).append('\0').append(value);
                    }
                });
        CRC32 crc = new CRC32();
        crc.update(text.toString().getBytes(UTF_8));
        return Long.toHexString(crc.getValue());
    }
}
