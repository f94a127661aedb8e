package dev.catamaran.server.meter;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.mirror.Mirror;
import dev.catamaran.server.mirror.MirrorStatus;
import dev.catamaran.server.mirror.PassReport;
import java.util.function.LongSupplier;

/** Figures of the mirror; those of its state are there only on the member that runs it. */
public final class MirrorMeter implements GaugeSource {

    private static final double MILLIS = 1e3;

    private final Mirror mirror;
    private final LongSupplier wallMs;

    /**
     * A meter.
     *
     * @param mirror this member's mirror
     * @param wallMs what the clock on the wall says, in epoch milliseconds
     */
    public MirrorMeter(Mirror mirror, LongSupplier wallMs) {
        this.mirror = requireNonNull(mirror, "mirror is null");
        this.wallMs = requireNonNull(wallMs, "wallMs is null");
    }

    @Override
    public void read(GaugeValues gauges) {
        MirrorStatus status = mirror.status();
        gauges.put(Metric.MIRROR_RUNNING, status.running());
        if (!status.running()) {
            return;
        }
        gauges.put(Metric.MIRROR_LAG_RECORDS, mirror.lagRecords());
        gauges.put(Metric.MIRROR_LAG_SERVICES, status.lagServices());
        gauges.put(Metric.MIRROR_LAG_SECONDS, status.lagMs() / MILLIS);
        PassReport pass = mirror.lastPass();
        pass.heldBack()
                .forEach(
                        (kind, held) ->
                                gauges.put(Metric.MIRROR_QUARANTINED, held, "record", kind.word()));
        pass.took()
                .ifPresent(
                        took -> gauges.put(Metric.MIRROR_FULL_PASS_SECONDS, took.toNanos() / 1e9));
        status.fullPassAtMs()
                .ifPresent(
                        atMs ->
                                gauges.put(
                                        Metric.MIRROR_FULL_PASS_AGE_SECONDS,
                                        Math.max(0, wallMs.getAsLong() - atMs) / MILLIS));
    }
}
