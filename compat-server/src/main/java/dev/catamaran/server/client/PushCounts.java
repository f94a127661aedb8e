package dev.catamaran.server.client;

import java.util.concurrent.atomic.LongAdder;

/** What clients were told without having asked, counted until somebody begins anew. */
public final class PushCounts {

    private final LongAdder sent = new LongAdder();
    private final LongAdder late = new LongAdder();

    public void sent() {
        sent.increment();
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
