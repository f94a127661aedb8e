package dev.catamaran.server.client;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.naming.ServiceSnapshot;
import dev.catamaran.server.naming.ServiceSnapshot.Hosts;
import dev.catamaran.server.naming.ServiceSnapshot.Selection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One client's interest in one service. The client is told the service's state, not its changes: a
 * change that another follows is never sent, and a push that is not acknowledged is repeated with
 * the state of that time.
 */
public final class Subscription {
    /** A push that is not acknowledged within this time is repeated. */
    private static final long ACK_MS = 5_000;

    /**
     * A push can overtake the answer to the call that subscribed, and clients keep whichever list
     * comes last. A push within this time after that call is therefore repeated.
     */
    private static final long ANSWER_MS = 1_000;

    private static final int BASE_BYTES = 500;

    private final ServiceKey service;
    private final Selection selection;
    private final Subscriber subscriber;
    private final Channel channel;
    private @Nullable Hosts told;
    private long answeredAt;
    private long lastRefTime;

    /** The push that awaits its acknowledgement; empty if none does. */
    private String awaited = "";

    private @Nullable PushCounts countedIn;
    private long sentAt;
    private int repeats;
    private boolean overtaking;

    /** The way to a client. */
    interface Channel {
        /** Pushes a state and returns the id of the push; empty if it cannot be sent now. */
        Optional<String> push(
                Subscription subscription, ServiceSnapshot snapshot, long lastRefTime);

        /** No acknowledgement is expected for this push any more. */
        void forget(String id);

        /** How often a push is repeated without an acknowledgement. */
        int maxRepeats();
    }

    Subscription(ServiceKey service, Selection selection, Subscriber subscriber, Channel channel) {
        this.service = service;
        this.selection = selection;
        this.subscriber = subscriber;
        this.channel = channel;
    }

    public ServiceKey service() {
        return service;
    }

    public Selection selection() {
        return selection;
    }

    public Subscriber subscriber() {
        return subscriber;
    }

    /** An estimate of the heap that it takes. */
    long bytes() {
        return BASE_BYTES + 2L * (service.text().length() + selection.clusters().length());
    }

    /** Notes the state that the client is answered with, and returns the time to put in it. */
    synchronized long answered(ServiceSnapshot snapshot, long nowMs, long wallMs) {
        told = snapshot.hosts(selection);
        answeredAt = nowMs;
        return nextRefTime(wallMs);
    }

    /**
     * Notes a poll whose answer the client may drop, as 1.x clients do after a push.
     *
     * @return whether that answer has news, which must then be pushed as well
     */
    synchronized boolean polled(ServiceSnapshot snapshot, long nowMs) {
        answeredAt = nowMs;
        if (!snapshot.hosts(selection).equals(told)) {
            told = null;
        }
        return told == null;
    }

    /** Clients from 2.1 on call no listener for a list that is older than the previous one. */
    private long nextRefTime(long wallMs) {
        lastRefTime = Math.max(lastRefTime + 1, wallMs);
        return lastRefTime;
    }

    /**
     * Pushes the state if the client may not have it.
     *
     * @return whether the subscription must be looked at again although nothing changes
     */
    synchronized boolean update(
            ServiceSnapshot snapshot, long nowMs, long wallMs, PushCounts counts) {
        Hosts hosts = snapshot.hosts(selection);
        boolean late = !awaited.isEmpty() && nowMs - sentAt >= ACK_MS;
        if (late) {
            counts.late();
            cancel();
        }
        boolean changed = !hosts.equals(told);
        repeats = changed ? 0 : repeats + (late ? 1 : 0);
        boolean repeat =
                (late && repeats <= channel.maxRepeats())
                        || (overtaking && nowMs - answeredAt >= ANSWER_MS);
        if (changed || repeat) {
            Optional<String> id = channel.push(this, snapshot, nextRefTime(wallMs));
            if (id.isEmpty()) {
                told = null;
                return true;
            }
            counts.sent();
            cancel();
            told = hosts;
            awaited = id.get();
            countedIn = counts;
            sentAt = nowMs;
            overtaking = nowMs - answeredAt < ANSWER_MS;
        }
        return overtaking || !awaited.isEmpty();
    }

    synchronized void acknowledged(String id) {
        if (awaited.equals(id) && countedIn != null) {
            countedIn.acknowledged(sentAt);
            cancel();
        }
    }

    /** Stops waiting for an acknowledgement. */
    synchronized void cancel() {
        if (!awaited.isEmpty()) {
            channel.forget(awaited);
            awaited = "";
        }
    }
}
