package dev.catamaran.server.client;

import java.util.LongSummaryStatistics;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** What clients were told without having asked, counted until somebody begins anew. */
public final class PushCounts {

    private final LongAdder sent = new LongAdder();
    private final LongAdder late = new LongAdder();
    private final LongSupplier nowMs;

    private long minute;
    private LongSummaryStatistics thisMinute = new LongSummaryStatistics();
    private LongSummaryStatistics lastMinute = new LongSummaryStatistics();

    public PushCounts(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    public void sent() {
        sent.increment();
    }

    synchronized void acknowledged(long sentAtMs) {
        rotate();
        thisMinute.accept(nowMs.getAsLong() - sentAtMs);
    }

    /** The milliseconds from push to acknowledgement, over this minute and the one before. */
    public synchronized LongSummaryStatistics recentLatency() {
        rotate();
        LongSummaryStatistics both = new LongSummaryStatistics();
        both.combine(lastMinute);
        both.combine(thisMinute);
        return both;
    }

    private void rotate() {
        long now = Math.floorDiv(nowMs.getAsLong(), 60_000);
        if (now != minute) {
            lastMinute = now == minute + 1 ? thisMinute : new LongSummaryStatistics();
            thisMinute = new LongSummaryStatistics();
            minute = now;
        }
    }

    /** One was not acknowledged in time; it is sent again, and counts once more. */
    public void late() {
        late.increment();
    }

    public long total() {
        return sent.sum();
    }

    public long failed() {
        return late.sum();
    }

    public void reset() {
        sent.reset();
        late.reset();
    }
}
