package dev.catamaran.tool.bridge.plan;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides when a cluster's omissions are in doubt. A restarted server answers with empty lists
 * until its clients have registered again, and behind a load balancer the only sign of that is a
 * sudden drop in the number of instances. Times are milliseconds on a monotonic clock.
 */
public final class RemovalHold {

    static final long AFTER_OUTAGE_MILLIS = 45_000;
    static final long AFTER_DROP_MILLIS = 180_000;
    private static final long WINDOW_MILLIS = 60_000;

    /** Listings lag behind the bridge's withdrawals, so those are credited for this much longer. */
    private static final long LAG_MILLIS = 10_000;

    private record Sample(long time, long instances, long withdrawn) {}

    private final Deque<Sample> samples = new ArrayDeque<>();
    private boolean answering;
    private long outageHoldEnd = Long.MIN_VALUE;
    private long dropHoldEnd = Long.MIN_VALUE;
    private long beforeDrop;
    private long withdrawn;

    /** A listing failed. A bridge that has just started is in the same state. */
    public synchronized void failed() {
        answering = false;
    }

    /** The member list changed, or another member answers now. */
    public synchronized void disturbed(long now) {
        outageHoldEnd = now + AFTER_OUTAGE_MILLIS;
    }

    /** The bridge itself is removing an instance from this cluster, which is no loss. */
    public synchronized void withdrawing() {
        withdrawn++;
    }

    /** A listing counted this many instances. */
    public synchronized void counted(long instances, long now) {
        if (!answering) {
            answering = true;
            disturbed(now);
        }
        // the last sample stays however old it is, so that a drop across an outage is seen
        while (samples.size() > 1 && now - samples.getFirst().time() > WINDOW_MILLIS + LAG_MILLIS) {
            samples.removeFirst();
        }
        long credited = samples.isEmpty() ? 0 : withdrawn - samples.getFirst().withdrawn();
        long peak = samples.isEmpty() ? 0 : samples.getLast().instances();
        for (Sample sample : samples) {
            if (now - sample.time() <= WINDOW_MILLIS) {
                peak = Math.max(peak, sample.instances());
            }
        }
        if (isDrop(peak, instances + credited)) {
            beforeDrop = now < dropHoldEnd ? Math.max(beforeDrop, peak) : peak;
            dropHoldEnd = now + AFTER_DROP_MILLIS;
            samples.clear();
        } else if (now < dropHoldEnd && !isDrop(beforeDrop, instances)) {
            dropHoldEnd = Math.min(dropHoldEnd, now + AFTER_OUTAGE_MILLIS);
        }
        samples.addLast(new Sample(now, instances, withdrawn));
    }

    /** Whether so many are lost at once that a restart is the likelier cause. */
    public static boolean isDrop(long before, long after) {
        long lost = before - after;
        return lost >= 10 && (lost > 1_000 || lost * 5 > before);
    }

    public synchronized boolean isAnswering() {
        return answering;
    }

    /** Whether the hold is for a sudden drop in the number of instances. */
    public synchronized boolean isAfterDrop(long now) {
        return now < dropHoldEnd;
    }

    /** Whether copies of this cluster's instances must stay although it no longer lists them. */
    public synchronized boolean isOn(long now) {
        return !answering || now < outageHoldEnd || now < dropHoldEnd;
    }
}
