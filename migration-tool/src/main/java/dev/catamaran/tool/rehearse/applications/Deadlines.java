package dev.catamaran.tool.rehearse.applications;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** By when a change must show, given the outages of members. Pure. */
final class Deadlines {

    /** A registration or deregistration shows on every member within this time. */
    private static final long REPLICATION_MS = 1_000;

    /** An instance whose heartbeats have ceased is gone within this time. */
    private static final long EXPIRY_1X_MS = 31_000;

    /** An instance whose connection has closed is gone within this time. */
    private static final long EXPIRY_2X_MS = 6_000;

    /** The most that the loss of a member adds to an expiry. */
    private static final long MEMBERSHIP_CHANGE_MS = 30_000;

    /** Leases last renewed through a silent member are frozen for at most this long. */
    private static final long LONGEST_FREEZE_MS = 180_000;

    /** A client that lost its member has sent its next heartbeat, or reconnected and redone. */
    private static final long CLIENT_RECOVERY_MS = 10_000;

    /** The longest interval at which a member tells a 1.x subscriber to poll. */
    private static final long POLL_1X_MS = 10_000;

    /** Members and clients share one machine's processors, also while a member starts. */
    private static final long SCHEDULING_MS = 2_000;

    private final List<Outage> outages;

    /** Takes the outages in the order in which they began. */
    Deadlines(List<Outage> outages) {
        this.outages = List.copyOf(outages);
    }

    /** From when every member must list the instance as healthy. */
    long listedByMs(InstanceLife instance) {
        long replicatedMs = instance.registeredMs() + REPLICATION_MS + SCHEDULING_MS;
        long dueMs = replicatedMs;
        for (Outage outage : during(instance.registeringMs(), replicatedMs)) {
            // the registration may have been lost with the member; the client repeats it
            dueMs = Math.max(dueMs, outage.untilMs() + CLIENT_RECOVERY_MS + SCHEDULING_MS);
        }
        return dueMs;
    }

    /** From when no member may list the instance. */
    long removedByMs(Generation generation, InstanceLife.End end) {
        long replicatedMs = end.doneMs() + REPLICATION_MS + SCHEDULING_MS;
        if (end.deregistered() && during(end.begunMs(), replicatedMs).isEmpty()) {
            return replicatedMs;
        }
        // the instance died, or its deregistration may have been lost with a member: it expires
        long timeoutMs = generation == Generation.V1 ? EXPIRY_1X_MS : EXPIRY_2X_MS;
        long expiryMs = end.doneMs() + timeoutMs + SCHEDULING_MS;
        // A lease is last renewed through one member, so outages of different members do not add
        // up.
        Map<String, Long> byMember = new HashMap<>();
        for (Outage outage : outages) {
            long dueMs = byMember.getOrDefault(outage.member(), expiryMs);
            if (outage.fromMs() <= dueMs) {
                long frozenMs = Math.min(outage.silentMs(), LONGEST_FREEZE_MS);
                long graceMs = outage.fromMs() + frozenMs + MEMBERSHIP_CHANGE_MS;
                long extendedMs = graceMs + REPLICATION_MS + SCHEDULING_MS;
                if (outage.silentMs() > 0 && outage.untilMs() >= end.begunMs()) {
                    extendedMs = Math.max(extendedMs, dueMs + frozenMs);
                }
                byMember.put(outage.member(), Math.max(dueMs, extendedMs));
            }
        }
        return byMember.values().stream().reduce(expiryMs, Math::max);
    }

    /** From when a consumer must show what every member must show from {@code memberDueMs}. */
    long atConsumerMs(ListConsumer consumer, long memberDueMs) {
        if (!consumer.subscribes()) {
            return memberDueMs;
        }
        boolean polls = consumer.kind() == ListConsumer.Kind.SUBSCRIBER_1X;
        long undisturbedMs = memberDueMs + (polls ? POLL_1X_MS : 0);
        // A 1.x client discards the first poll after a push, so a lost push costs it two.
        long recoveryMs = polls ? 2 * POLL_1X_MS : CLIENT_RECOVERY_MS;
        long dueMs = undisturbedMs;
        for (Outage outage : during(0, undisturbedMs)) {
            dueMs = Math.max(dueMs, outage.untilMs() + recoveryMs + SCHEDULING_MS);
        }
        return dueMs;
    }

    private List<Outage> during(long fromMs, long untilMs) {
        return outages.stream()
                .filter(outage -> outage.fromMs() <= untilMs && outage.untilMs() >= fromMs)
                .toList();
    }
}
