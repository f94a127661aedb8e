package dev.catamaran.server.lease;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.server.lease.LeaseBatch.Entry;
import dev.catamaran.server.lease.LeaseBatch.Renewal;
import dev.catamaran.server.lease.LeaseBatch.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Replicates the lease table between Catamaran members: what to send to each, and how to merge what
 * they send. The highest stamp and the youngest heartbeat win, so batches may be lost, repeated or
 * reordered. Digests find what a dead member had sent to only some of the others.
 */
final class LeaseExchange {
    static final int BUCKETS = 1_024;

    /** Size at which a batch or a fetched page is cut, far below the limit of an HTTP body. */
    private static final long BATCH_BYTES = 2 << 20;

    private static final int BATCH_RENEWALS = 20_000;

    /** An age grows in transit, so a heartbeat must be this much younger to count as another. */
    private static final long SLACK_MS = 1_000;

    /** More differing buckets than this are usually writes in transit; see {@link #repair}. */
    private static final int FEW_BUCKETS = 16;

    private final LeaseStore store;
    private final LeaseTimers timers;
    private final Map<String, Outbox> outboxes = new TreeMap<>();

    /** What one member has not been told yet. It holds references, so the table bounds it. */
    private static final class Outbox {
        final Set<Lease> leases = new LinkedHashSet<>();
        final Set<Lease> renewals = new LinkedHashSet<>();
        final Set<LeaseSlot> overrides = new LinkedHashSet<>();
        final Set<InstanceKey> unconfirmed = new LinkedHashSet<>();
        Set<Integer> differedBefore = Set.of();
    }

    LeaseExchange(LeaseStore store, LeaseTimers timers) {
        this.store = store;
        this.timers = timers;
    }

    void setPeers(Collection<String> peers) {
        outboxes.keySet().retainAll(peers);
        peers.forEach(peer -> outboxes.computeIfAbsent(peer, added -> new Outbox()));
    }

    /** Stamps a lease that this member has just changed, and queues it for all others. */
    void written(Lease lease) {
        store.guard(lease.slot);
        restamped(lease);
    }

    /** The same for an unchanged import. It is no write, so Nacos may still report its removal. */
    void restamped(Lease lease) {
        lease.stamp = store.nextStamp();
        lease.imported = false;
        if (lease.slot.leases.size() > 1) {
            store.changed(lease);
        }
        outboxes.values().forEach(outbox -> outbox.leases.add(lease));
    }

    void renewed(Lease lease) {
        outboxes.values().forEach(outbox -> outbox.renewals.add(lease));
    }

    /** Sets an override on this member, and queues it for all others. */
    void override(LeaseSlot slot, InstanceRecord base, InstanceRecord edited) {
        store.setOverride(slot, new LeaseOverride(base, edited, store.nextStamp()));
        store.guard(slot);
        outboxes.values().forEach(outbox -> outbox.overrides.add(slot));
    }

    void unconfirmed(LeaseSlot slot) {
        store.guard(slot);
        outboxes.values().forEach(outbox -> outbox.unconfirmed.add(slot.key));
    }

    /** Whether a member waits for a write. Heartbeats can wait for the next periodic batch. */
    boolean hasWritesFor(String peer) {
        Outbox outbox = outboxes.get(peer);
        return outbox != null && !(outbox.leases.isEmpty() && outbox.overrides.isEmpty());
    }

    /** Empties a member's outbox into a batch, as far as one batch holds it. */
    LeaseBatch nextBatch(String peer, boolean withRenewals, boolean withDigests) {
        Outbox outbox = outboxes.getOrDefault(peer, new Outbox());
        List<Entry> leases = new ArrayList<>();
        long bytes = 0;
        for (Iterator<Lease> next = outbox.leases.iterator();
                next.hasNext() && bytes < BATCH_BYTES;
                next.remove()) {
            Lease lease = next.next();
            leases.add(entry(lease));
            bytes += LeaseStore.size(lease.instance);
        }
        List<LeaseOverride> overrides = new ArrayList<>();
        for (Iterator<LeaseSlot> next = outbox.overrides.iterator();
                next.hasNext() && bytes < BATCH_BYTES;
                next.remove()) {
            LeaseOverride override = next.next().override;
            if (override != null) {
                overrides.add(override);
                bytes += LeaseStore.size(override.base()) + LeaseStore.size(override.edited());
            }
        }
        List<Renewal> renewals = new ArrayList<>();
        for (Iterator<Lease> next = outbox.renewals.iterator();
                withRenewals && next.hasNext() && renewals.size() < BATCH_RENEWALS;
                next.remove()) {
            Lease lease = next.next();
            renewals.add(new Renewal(lease.slot.key, store.now - lease.provedAt));
        }
        List<InstanceKey> unconfirmed = List.copyOf(outbox.unconfirmed);
        outbox.unconfirmed.clear();
        List<Long> digests =
                withDigests && outbox.leases.isEmpty()
                        ? Arrays.stream(digests()).boxed().toList()
                        : List.of();
        return new LeaseBatch(
                store.self,
                store.logicalClock,
                store.wallMs,
                leases,
                renewals,
                overrides,
                unconfirmed,
                digests,
                LeaseBatch.NO_FETCH);
    }

    /** Queues the current state of everything in a batch that may not have arrived. */
    void requeue(String peer, LeaseBatch batch) {
        Outbox outbox = outboxes.getOrDefault(peer, new Outbox());
        // a member that stays silent must not keep forgotten tombstones in memory
        outbox.leases.removeIf(lease -> !lease.slot.leases.contains(lease));
        outbox.renewals.removeIf(lease -> !lease.isLive());
        for (Entry entry : batch.leases()) {
            Optional.ofNullable(store.find(entry.instance().key(), entry.client()))
                    .ifPresent(outbox.leases::add);
        }
        for (Renewal renewal : batch.renewals()) {
            Optional.ofNullable(store.find(renewal.key()))
                    .map(LeaseSlot::beating)
                    .ifPresent(outbox.renewals::add);
        }
        for (LeaseOverride override : batch.overrides()) {
            Optional.ofNullable(store.find(override.base().key())).ifPresent(outbox.overrides::add);
        }
    }

    /**
     * Queues the buckets in which a member differs. When many do, only those that also differed
     * last time are sent, or a busy cluster would send its whole table at every comparison.
     */
    void repair(String peer, List<Integer> differing) {
        Outbox outbox = outboxes.getOrDefault(peer, new Outbox());
        Set<Integer> buckets = new HashSet<>(differing);
        if (buckets.size() > FEW_BUCKETS) {
            buckets.retainAll(outbox.differedBefore);
        }
        outbox.differedBefore = Set.copyOf(differing);
        if (buckets.isEmpty()) {
            return;
        }
        for (LeaseSlot slot :
                store.slots().filter(slot -> buckets.contains(slot.bucket)).toList()) {
            slot.leases.stream()
                    .filter(lease -> lease.stamp.isAfter(Stamp.NONE))
                    .forEach(outbox.leases::add);
            if (slot.override != null && slot.shown() != null) {
                outbox.overrides.add(slot);
            }
        }
    }

    /** Covers the stamps of what is live. Imports are left out: Nacos owners repair those. */
    private long[] digests() {
        long[] digests = new long[BUCKETS];
        store.slots().forEach(slot -> digests[slot.bucket] += digest(slot));
        return digests;
    }

    private static long digest(LeaseSlot slot) {
        long digest = 0;
        boolean live = false;
        for (Lease lease : slot.leases) {
            live |= lease.isLive();
            digest += lease.isLive() ? digest(lease.stamp) : 0;
        }
        return live && slot.override != null ? digest + digest(slot.override.stamp()) : digest;
    }

    /** Zero for {@link Stamp#NONE}. */
    private static long digest(Stamp stamp) {
        long mixed = (stamp.time() * 31 + stamp.member().hashCode()) * 0x9E3779B97F4A7C15L;
        return (mixed ^ (mixed >>> 32)) * 0xBF58476D1CE4E5B9L;
    }

    private Entry entry(Lease lease) {
        return new Entry(
                lease.instance,
                lease.client,
                lease.member,
                lease.stamp,
                lease.state,
                lease.imported,
                store.now - lease.provedAt,
                lease.unhealthyAt - store.now,
                lease.expiresAt - store.now,
                lease.isOmitted());
    }

    /** A batch that asks a member for its table. */
    LeaseBatch fetch(int fromBucket) {
        return new LeaseBatch(
                store.self,
                store.logicalClock,
                store.wallMs,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                fromBucket);
    }

    /** Merges a member's batch and answers it. */
    Reply receive(LeaseBatch batch, boolean loaded) {
        store.observe(batch.clock());
        batch.leases().forEach(entry -> merge(entry, false));
        batch.overrides().forEach(this::merge);
        for (Renewal renewal : batch.renewals()) {
            Optional.ofNullable(store.find(renewal.key()))
                    .map(LeaseSlot::beating)
                    .ifPresent(lease -> renew(lease, store.now - Math.max(0, renewal.ageMs())));
        }
        for (InstanceKey key : batch.unconfirmed()) {
            Optional.ofNullable(store.find(key)).ifPresent(store::guard);
        }
        if (batch.fetchFrom() != LeaseBatch.NO_FETCH) {
            return page(batch.fetchFrom(), loaded);
        }
        List<Integer> differing = List.of();
        if (batch.digests().size() == BUCKETS) {
            long[] own = digests();
            differing =
                    IntStream.range(0, BUCKETS)
                            .filter(i -> own[i] != batch.digests().get(i))
                            .boxed()
                            .toList();
        }
        return new Reply(loaded, differing, List.of(), List.of(), LeaseBatch.NO_FETCH);
    }

    private Reply page(int fromBucket, boolean loaded) {
        SortedMap<Integer, List<LeaseSlot>> buckets =
                store.slots()
                        .filter(slot -> slot.bucket >= fromBucket)
                        .collect(
                                Collectors.groupingBy(
                                        slot -> slot.bucket, TreeMap::new, Collectors.toList()));
        List<Entry> leases = new ArrayList<>();
        List<LeaseOverride> overrides = new ArrayList<>();
        long bytes = 0;
        for (Map.Entry<Integer, List<LeaseSlot>> bucket : buckets.entrySet()) {
            if (bytes >= BATCH_BYTES) {
                return new Reply(loaded, List.of(), leases, overrides, bucket.getKey());
            }
            for (LeaseSlot slot : bucket.getValue()) {
                Optional.ofNullable(slot.override).ifPresent(overrides::add);
                for (Lease lease : slot.leases) {
                    leases.add(entry(lease));
                    bytes += LeaseStore.size(lease.instance);
                }
            }
        }
        return new Reply(loaded, List.of(), leases, overrides, LeaseBatch.NO_FETCH);
    }

    /**
     * Merges a page of another member's table into that of a starting member.
     *
     * @param roundTripMs how old the page may be; a cold JVM takes seconds to read it
     */
    void load(Reply page, long roundTripMs) {
        page.leases().forEach(entry -> merge(entry.aged(roundTripMs), true));
        page.overrides().forEach(this::merge);
    }

    void merge(LeaseOverride override) {
        store.observe(override.stamp().time());
        LeaseSlot slot = store.slot(override.base().key());
        if (slot.override == null || override.stamp().isAfter(slot.override.stamp())) {
            store.setOverride(slot, override);
            store.guard(slot);
        }
    }

    private void merge(Entry entry, boolean loading) {
        store.observe(entry.stamp().time());
        Lease known = store.find(entry.instance().key(), entry.client());
        long provedAt = store.now - entry.proofAgeMs();
        if (known == null) {
            // a member that stood still for minutes may offer what all others have long forgotten
            long longest =
                    LeaseTimers.LONGEST_PAUSE_MS
                            + LeaseTimeouts.of(entry.instance().metadata()).expiryMs();
            if (loading || !entry.state().isLive() || entry.proofAgeMs() < longest) {
                replace(entry, loading);
            }
        } else if (entry.state() == LeaseState.CLOSING && !known.isLive()) {
            // the news that a connection has closed brings nothing back
            known.stamp = entry.stamp().isAfter(known.stamp) ? entry.stamp() : known.stamp;
            store.setState(known, LeaseState.CLOSED);
        } else if (entry.stamp().isAfter(known.stamp)
                && entry.state() == LeaseState.CLOSING
                && known.slot.isRemovedAfter(known)) {
            // the client's next connection has removed the instance, so no grace period is due
            known.stamp = entry.stamp();
            store.end(known, LeaseState.CLOSED);
        } else if (entry.stamp().isAfter(known.stamp)) {
            long knownProof = known.provedAt;
            Lease lease = replace(entry, loading);
            if (lease.beats() && knownProof > provedAt + SLACK_MS) {
                renew(lease, knownProof);
            }
        } else if (entry.state() == LeaseState.ACTIVE && provedAt > known.provedAt + SLACK_MS) {
            if (known.beats()) {
                renew(known, provedAt);
            } else if (known.state != LeaseState.DEREGISTERED
                    && entry.stamp().equals(known.stamp)
                    && entry.proofAgeMs() < SLACK_MS) {
                // the connection has outlived a partition in which it was given up here
                replace(entry, loading);
            }
        }
    }

    private Lease replace(Entry entry, boolean loading) {
        boolean restamp = isRestamp(entry);
        // a batch can overtake the table that a starting member has asked for
        boolean unknown = store.find(entry.instance().key(), entry.client()) == null;
        Lease lease = store.put(entry.client(), entry.instance(), entry.state());
        lease.member = entry.member().intern();
        lease.stamp = new Stamp(entry.stamp().time(), entry.stamp().member().intern());
        lease.imported = entry.imported();
        lease.provedAt = store.now - entry.proofAgeMs();
        lease.unhealthyAt = store.now + entry.unhealthyInMs();
        lease.expiresAt = store.now + entry.expiresInMs();
        if (lease.slot.leases.size() > 1) {
            store.changed(lease);
        }
        Lease echo = lease.member.isEmpty() ? null : lease.slot.beating();
        if (echo != null
                && echo.isLive()
                && echo.stamp.equals(Stamp.NONE)
                && echo.provedAt < store.now - LeaseTimers.LONGEST_PAUSE_MS
                && (lease.isLive() || store.now - lease.expiresAt < LeaseStore.GUARD_MS)) {
            // Nacos 1.x listed the proxied instance before this member heard of the connection
            store.end(echo, LeaseState.DROPPED);
        }
        if ((loading || unknown) && Boolean.TRUE.equals(entry.omitted())) {
            // Nacos does not repeat the removal, and paused checks would keep the lease
            lease.omittedAt = store.now;
        }
        if (loading) {
            if (lease.isLive() && lease.imported) {
                OwnerReports.awaitOwner(lease, store.now);
            }
            if (!lease.isLive() && store.now - lease.expiresAt < LeaseStore.GUARD_MS) {
                store.guard(lease.slot);
            }
        } else if (!restamp) {
            store.guard(lease.slot);
            if (entry.state() == LeaseState.DEREGISTERED) {
                store.endLingering(lease.slot);
            }
        }
        return lease;
    }

    private boolean isRestamp(Entry entry) {
        Lease known = store.find(entry.instance().key(), entry.client());
        return known != null
                && known.imported
                && known.beats()
                && known.state == LeaseState.ACTIVE
                && entry.state() == LeaseState.ACTIVE
                && LeaseOverride.sameSettings(known.instance, entry.instance());
    }

    /**
     * Takes a heartbeat that another member heard, unless it is older than the lease's end or its
     * removal by a Nacos owner.
     */
    private void renew(Lease lease, long at) {
        boolean counts =
                switch (lease.state) {
                    case ACTIVE -> true;
                    case EXPIRED -> at > lease.provedAt + SLACK_MS;
                    case DROPPED -> at > lease.expiresAt + SLACK_MS;
                    case CLOSING, CLOSED, DEREGISTERED -> false;
                };
        if (counts && at > lease.omittedAt) {
            timers.renew(lease, at);
        }
    }
}
