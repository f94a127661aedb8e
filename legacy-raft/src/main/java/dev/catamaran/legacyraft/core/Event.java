package dev.catamaran.legacyraft.core;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.LegacyDatum;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A fact the outside has told the core. {@code replyId} names the caller who waits for a reply. */
public sealed interface Event {

    /**
     * Time has passed.
     *
     * @param elapsedMs since the last tick
     * @param random any number; the only source of randomness
     */
    record Ticked(long elapsedMs, long random) implements Event {}

    /** A candidate asks for a vote. */
    record VoteAsked(long replyId, RaftPeer candidate) implements Event {}

    /** A member answered a vote. */
    record VoteAnswered(String member, RaftPeer peer) implements Event {}

    /** A leader's beat came. */
    record BeatArrived(long replyId, Beat beat) implements Event {}

    /** A leader of ours asks whether it is still followed; see {@link Effect.SendProbe}. */
    record ProbeArrived(long replyId, RaftPeer leader) implements Event {}

    /** A member answered the probe of a round; no answer is no event. */
    record ProbeAnswered(String member, long round, RaftPeer peer) implements Event {}

    /** A member answered the beat of a round. */
    record BeatAnswered(String member, long round, RaftPeer peer) implements Event {}

    /** A beat got no usable answer. */
    record BeatFailed(String member, long round) implements Event {}

    /**
     * A leader's change came.
     *
     * @param more changes that follow it
     */
    record CommitArrived(long replyId, RaftPeer source, Change change, List<Change> more)
            implements Event {
        public CommitArrived {
            more = List.copyOf(more);
        }

        /** One change alone. */
        public CommitArrived(long replyId, RaftPeer source, Change change) {
            this(replyId, source, change, List.of());
        }
    }

    /** A member answered a change, or several up to this position. */
    record CommitAnswered(String member, Position position, boolean accepted) implements Event {}

    /** A change got no usable answer. */
    record CommitFailed(String member, Position position) implements Event {}

    /** Datums asked for with {@link Effect.Fetch} came; unknown keys are absent. */
    record Fetched(long fetchId, List<Datum> datums) implements Event {
        public Fetched {
            datums = List.copyOf(datums);
        }
    }

    /** Datums asked for did not come. */
    record FetchFailed(long fetchId) implements Event {}

    /** A part of a member's list of datums came: it lives, though it may answer nothing else. */
    record InventoryComes(String member, long ballot) implements Event {}

    /** A member's whole list of datums came. */
    record InventoryArrived(String member, long ballot, List<Datum> datums) implements Event {
        public InventoryArrived {
            datums = List.copyOf(datums);
        }
    }

    /** A member's list of datums did not come. */
    record InventoryFailed(String member, long ballot) implements Event {}

    /**
     * Somebody here wants a change; only a leader takes it.
     *
     * @param opId names the wish in {@link Effect.Ended}
     * @param key full key
     * @param value new value as JSON text; empty to delete
     * @param senders real servers one of which sent it: it makes its next change of its own copy,
     *     so this one is done when that has it; empty if it came from elsewhere
     */
    record ChangeWanted(long opId, String key, Optional<String> value, Set<String> senders)
            implements Event {
        public ChangeWanted {
            requireNonNull(value, "value is null");
            senders = Set.copyOf(senders);
        }

        /** One that no real server sent. */
        public ChangeWanted(long opId, String key, Optional<String> value) {
            this(opId, key, value, Set.of());
        }
    }

    /**
     * Somebody here wants proof that this member leads and that all it holds now is committed.
     *
     * @param timeoutMs longest wait
     */
    record ConfirmWanted(long opId, long timeoutMs) implements Event {}

    /** A member refused a beat because it is in a higher 1.x term. */
    record BeatRefused(String member, long term) implements Event {}

    /**
     * A member said what it has, asked by {@link Effect.AskServices}.
     *
     * @param deleted last timestamps of deleted keys; only members of ours tell them
     * @param whole whether it can read all it has stored; real servers do not start otherwise
     * @param ungrouped services of which it does not say the group, as real servers do not; with
     *     the usual one
     */
    record ServicesTold(
            String member,
            List<ServiceKey> services,
            Map<String, Long> deleted,
            boolean whole,
            List<ServiceKey> ungrouped)
            implements Event {
        public ServicesTold {
            services = List.copyOf(services);
            deleted = Map.copyOf(deleted);
            ungrouped = List.copyOf(ungrouped);
        }

        /** What a real server tells. */
        public ServicesTold(String member, List<ServiceKey> services) {
            this(member, services, Map.of(), true, List.of());
        }
    }

    /** The configured list has changed. */
    record MembersChanged(List<String> members) implements Event {
        public MembersChanged {
            members = List.copyOf(members);
        }
    }

    /**
     * The group that real 1.4 servers have left the HTTP raft for was read (spec: legacy-raft 6.4).
     *
     * @param leader real server that leads it; empty while none does
     * @param datums what went through it, by key
     * @param removed keys that were deleted there
     * @param whole whether {@code datums} is all that the real servers hold
     */
    record StoreRead(
            Optional<String> leader,
            Map<String, LegacyDatum> datums,
            Set<String> removed,
            boolean whole)
            implements Event {

        /** Nobody leads it, or no majority answers. */
        public static final StoreRead NOTHING =
                new StoreRead(Optional.empty(), Map.of(), Set.of(), false);

        public StoreRead {
            requireNonNull(leader, "leader is null");
            datums = Map.copyOf(datums);
            removed = Set.copyOf(removed);
        }
    }

    /**
     * An operator wants what is held back deleted.
     *
     * @param most how many the operator has seen; if there are more by now, none is deleted
     */
    record DeletesAllowed(int most) implements Event {}

    /** This member cannot do a leader's duty; if it leads, another one is to. */
    record LeadershipGivenUp(String because) implements Event {}

    /** This member has applied a transition epoch. */
    record EpochApplied(long epoch) implements Event {}
}
