package dev.catamaran.server.lease;

import dev.catamaran.registry.records.InstanceRecord;
import org.jspecify.annotations.Nullable;

/**
 * One holder's claim on an instance. Times are milliseconds on this member's monotonic clock. Only
 * {@link LeaseStore} changes {@link #instance} and {@link #state}, because it indexes them.
 */
final class Lease {
    /** Earlier than any reading of the clock, and safe to subtract from one. */
    static final long NEVER = Long.MIN_VALUE / 4;

    final LeaseSlot slot;

    /** The holder; see {@link ClientIds}. */
    final String client;

    /** The Catamaran member that holds the connection; empty for every other holder. */
    String member = "";

    /** As declared by the client, with the current health. */
    InstanceRecord instance;

    LeaseState state = LeaseState.DEREGISTERED;
    Stamp stamp = Stamp.NONE;
    LeaseTimeouts timeouts = LeaseTimeouts.DEFAULT;

    /** Whether a Nacos server reported the content after the last stamped write. */
    boolean imported;

    /** Whether the server that holds the connection is not heard from. */
    boolean inDoubt;

    /** Who vouches for it: a Nacos server, or that server's connection to this member. */
    @Nullable String voucher;

    /** The last sign of life that a Catamaran member saw itself. */
    long provedAt = NEVER;

    /** When a Nacos server last listed it as healthy. */
    long vouchedAt = NEVER;

    /** When its Nacos owner first left it out after the last sign of life. */
    long omittedAt = NEVER;

    long unhealthyAt;

    /** When it will end or, once it has, when it did. */
    long expiresAt;

    Lease(LeaseSlot slot, String client, InstanceRecord instance) {
        this.slot = slot;
        this.client = client;
        this.instance = instance;
    }

    boolean isLive() {
        return state.isLive();
    }

    boolean beats() {
        return ClientIds.isBeating(client);
    }

    long evidenceAt() {
        return Math.max(provedAt, vouchedAt);
    }

    /** Whether a Nacos server has removed it, and there has been no sign of life since. */
    boolean isOmitted() {
        return omittedAt != NEVER && omittedAt >= evidenceAt();
    }

    /** The instance with the operator's override. */
    InstanceRecord effective() {
        return slot.effective(instance);
    }
}
