package dev.catamaran.it.raft;

import dev.catamaran.history.Finding;
import dev.catamaran.it.writers.ServiceHistory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A client of one member with a service of its own: real servers overwrite what another wrote into
 * the same list at the same moment, and that is not what these tests are about.
 */
final class RaftWriter {

    private final RaftSeat seat;
    private final String service;
    private final Duration pause;
    private final Thread thread;
    private final Random random;
    private volatile boolean ends;
    private int made;

    private final ServiceHistory history;

    /** Instances that were acknowledged and that it has not tried to remove, the oldest first. */
    private final Queue<String> there = new ArrayDeque<>();

    private RaftWriter(RaftSeat seat, String service, Duration pause, ServiceHistory history) {
        this.history = history;
        this.seat = seat;
        this.service = service;
        this.pause = pause;
        this.random = new Random(service.hashCode());
        this.thread = new Thread(this::run, "writer-" + service);
    }

    static RaftWriter start(RaftSeat seat, String service, Duration pause) {
        RaftWriter writer = new RaftWriter(seat, service, pause, new ServiceHistory("", service));
        writer.thread.start();
        return writer;
    }

    /** The same client, which writes on after a pause. */
    static RaftWriter resume(RaftWriter before) {
        RaftWriter writer =
                new RaftWriter(before.seat, before.service, before.pause, before.history);
        writer.made = before.made;
        writer.there.addAll(before.there);
        writer.thread.start();
        return writer;
    }

    String service() {
        return service;
    }

    private void run() {
        while (!ends) {
            write();
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    private void write() {
        if (random.nextInt(4) == 0 && !there.isEmpty()) {
            String old = there.remove();
            history.note(seat.address(), old, false, () -> seat.change("DELETE", service, old));
            return;
        }
        String ip = "127.%d.%d.%d".formatted(30 + made / 62_500, made / 250 % 250, 1 + made % 250);
        made++;
        if (history.note(seat.address(), ip, true, () -> seat.change("POST", service, ip))) {
            there.add(ip);
        }
    }

    /** Changes that were acknowledged so far. */
    int acknowledgements() {
        return history.acknowledged();
    }

    /** What the history checker finds wrong with a copy of the service; empty if nothing is. */
    List<String> missedBy(Collection<String> held) {
        return history.judge(service, held).stream().map(Finding::text).toList();
    }

    /** The history checker finds nothing in what these members list, and that has one digest. */
    void assertServedBy(List<RaftSeat> seats) throws IOException {
        history.assertWhole(seats.stream().map(RaftSeat::node).toList());
    }

    /** Ends with the write that is under way. */
    void end() throws InterruptedException {
        ends = true;
        thread.join(TimeUnit.SECONDS.toMillis(30));
    }
}
