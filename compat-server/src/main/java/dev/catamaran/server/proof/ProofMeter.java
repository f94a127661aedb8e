package dev.catamaran.server.proof;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.Stack;
import dev.catamaran.server.meter.GaugeSource;
import dev.catamaran.server.meter.GaugeValues;
import dev.catamaran.server.meter.Metric;
import java.util.function.LongSupplier;

/** Figures of what is compared in the background; each is there only where it is compared. */
public final class ProofMeter implements GaugeSource {

    private static final double MILLIS = 1e3;

    private final WayBackCheck wayBack;
    private final CopiesCheck copies;
    private final LongSupplier wallMs;

    /**
     * A meter.
     *
     * @param wayBack this member's home
     * @param copies the members' copies
     * @param wallMs what the clock on the wall says, in epoch milliseconds
     */
    public ProofMeter(WayBackCheck wayBack, CopiesCheck copies, LongSupplier wallMs) {
        this.wayBack = requireNonNull(wayBack, "wayBack is null");
        this.copies = requireNonNull(copies, "copies is null");
        this.wallMs = requireNonNull(wallMs, "wallMs is null");
    }

    @Override
    public void read(GaugeValues gauges) {
        wayBack.known()
                .filter(known -> known.lookedAtMs().isPresent())
                .ifPresent(known -> read(known, gauges));
        Copies known = copies.report().copies();
        if (known.lookedAtMs().isEmpty()) {
            return;
        }
        gauges.put(Metric.COPIES_AGE_SECONDS, age(known.lookedAtMs().getAsLong()));
        for (String member : known.members()) {
            for (Stack stack : Stack.values()) {
                long differing =
                        known.counting().keySet().stream()
                                .filter(place -> place.member().equals(member))
                                .filter(place -> place.stack() == stack)
                                .count();
                gauges.put(
                        Metric.COPIES_DIFFERING,
                        differing,
                        "member",
                        member,
                        "stack",
                        CopyForm.word(stack));
            }
        }
    }

    private void read(WayBack known, GaugeValues gauges) {
        gauges.put(Metric.WAY_BACK_GOOD, known.good());
        gauges.put(Metric.WAY_BACK_RECORDS, known.records());
        gauges.put(Metric.WAY_BACK_VERIFIED_RECORDS, known.verified());
        known.verifiedAtMs().ifPresent(atMs -> gauges.put(Metric.WAY_BACK_AGE_SECONDS, age(atMs)));
    }

    private double age(long atMs) {
        return Math.max(0, wallMs.getAsLong() - atMs) / MILLIS;
    }
}
