package dev.catamaran.server.lease;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one member tells another. An empty batch is a heartbeat, by which the sender vouches for all
 * its connections. Times travel as ages, never as clock readings.
 *
 * @param sender the sender's address
 * @param clock the sender's hybrid logical clock
 * @param wallMs the sender's wall clock, only to warn of skew
 * @param leases registrations, removals and closed connections
 * @param renewals heartbeats of clients
 * @param overrides operators' changes
 * @param unconfirmed instances whose last write a Nacos owner has not taken yet
 * @param digests one hash for each bucket of the sender's table; empty in most batches
 * @param fetchFrom the first bucket that a starting sender wants back, or {@link #NO_FETCH}
 */
public record LeaseBatch(
        String sender,
        long clock,
        long wallMs,
        List<Entry> leases,
        List<Renewal> renewals,
        List<LeaseOverride> overrides,
        List<InstanceKey> unconfirmed,
        List<Long> digests,
        int fetchFrom) {
    public static final int NO_FETCH = -1;

    public LeaseBatch {
        requireNonNull(sender, "sender is null");
        leases = List.copyOf(leases);
        renewals = List.copyOf(renewals);
        overrides = List.copyOf(overrides);
        unconfirmed = List.copyOf(unconfirmed);
        digests = List.copyOf(digests);
    }

    /**
     * A lease; the fields are those of {@link Lease}. A negative time lies in the past.
     *
     * @param omitted see {@link Lease#isOmitted}; null from a member of an earlier release
     */
    public record Entry(
            InstanceRecord instance,
            String client,
            String member,
            Stamp stamp,
            LeaseState state,
            boolean imported,
            long proofAgeMs,
            long unhealthyInMs,
            long expiresInMs,
            @Nullable Boolean omitted) {
        public Entry {
            requireNonNull(instance, "instance is null");
            requireNonNull(client, "client is null");
            requireNonNull(member, "member is null");
            requireNonNull(stamp, "stamp is null");
            requireNonNull(state, "state is null");
        }

        /**
         * The same lease after that time in transit. A healthy instance loses none of its time as
         * healthy, because the receiver has missed its heartbeats meanwhile.
         */
        Entry aged(long ms) {
            boolean removed = Boolean.TRUE.equals(omitted);
            if (!removed && !(state == LeaseState.ACTIVE && ClientIds.isBeating(client))) {
                return this;
            }
            long healthyMs = Math.min(unhealthyInMs, expiresInMs);
            return new Entry(
                    instance,
                    client,
                    member,
                    stamp,
                    state,
                    imported,
                    proofAgeMs + ms,
                    unhealthyInMs,
                    removed ? expiresInMs - ms : Math.max(expiresInMs - ms, healthyMs),
                    omitted);
        }
    }

    /** A client's latest heartbeat. */
    public record Renewal(InstanceKey key, long ageMs) {
        public Renewal {
            requireNonNull(key, "key is null");
        }
    }

    /**
     * The answer to a batch.
     *
     * @param loaded whether the receiver's table is complete
     * @param differing the buckets whose digests differ
     * @param leases the fetched leases
     * @param overrides the fetched overrides
     * @param nextFetch the bucket to fetch from next, or {@link #NO_FETCH}
     */
    public record Reply(
            boolean loaded,
            List<Integer> differing,
            List<Entry> leases,
            List<LeaseOverride> overrides,
            int nextFetch) {
        public Reply {
            differing = List.copyOf(differing);
            leases = List.copyOf(leases);
            overrides = List.copyOf(overrides);
        }
    }
}
