package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.legacyraft.core.Outcome;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.legacyraft.core.Tombstone;
import dev.catamaran.registry.v1.LegacyDatum;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A member after real 1.4 servers have left the HTTP raft for a group of JRaft (spec: legacy-raft
 * 6.3). Its records are what it held then, changed by what that group says; what came from there
 * has timestamp 0, as on real servers, and is younger than anything that counts. Nobody campaigns,
 * and every message of the old raft is answered as real servers answer it.
 */
public final class LeftState implements MemberState {

    private static final String STOPPED = "caused: " + SwitchOrder.STOPPED + ";";

    private final String self;
    private final List<String> members;
    private final Held held;
    private final Optional<String> leader;

    private LeftState(String self, List<String> members, Held held, Optional<String> leader) {
        this.self = self;
        this.members = List.copyOf(members);
        this.held = held;
        this.leader = leader;
    }

    /**
     * A member that has just started with what it holds on disk.
     *
     * @throws IllegalArgumentException if the home belongs to members of ours alone
     */
    public static LeftState start(String self, List<String> members, Held held) {
        SharedRaft.refuseOwn(held);
        return new LeftState(self, members, held, Optional.empty());
    }

    @Override
    public Step step(Event event) {
        if (event instanceof Event.StoreRead read) {
            return take(read);
        }
        if (event instanceof Event.DeletesAllowed allowed) {
            return letGo(allowed.most());
        }
        return new Step(this, answer(event).stream().toList());
    }

    private static Optional<Effect> answer(Event event) {
        if (event instanceof Event.VoteAsked asked) {
            return Optional.of(new Effect.ReplyText(asked.replyId(), 500, STOPPED));
        }
        if (event instanceof Event.BeatArrived arrived) {
            return Optional.of(new Effect.ReplyText(arrived.replyId(), 500, STOPPED));
        }
        if (event instanceof Event.ProbeArrived arrived) {
            return Optional.of(new Effect.ReplyText(arrived.replyId(), 500, STOPPED));
        }
        if (event instanceof Event.CommitArrived arrived) {
            return Optional.of(new Effect.ReplyText(arrived.replyId(), 500, STOPPED));
        }
        if (event instanceof Event.ChangeWanted wanted) {
            return Optional.of(new Effect.Ended(wanted.opId(), new Outcome.NotNow(STOPPED)));
        }
        if (event instanceof Event.ConfirmWanted wanted) {
            return Optional.of(new Effect.Ended(wanted.opId(), new Outcome.NotNow(STOPPED)));
        }
        return Optional.empty();
    }

    private Step take(Event.StoreRead read) {
        if (held.datums().size() + held.tombstones().size() == 0 && !read.whole()) {
            // it would take what the group does not say for what does not exist
            return new Step(this, List.of());
        }
        List<Effect> effects = new ArrayList<>();
        KeyMap<Optional<Datum>> kept = keptBack(held, read);
        Held next = keep(kept, effects);
        if (kept.size() > held.heldBack().size()) {
            effects.add(
                    new Effect.Noted(
                            "deletes-held-back because=a snapshot of the group of Nacos 1.4 servers"
                                    + " lacks them keys="
                                    + kept.size()
                                    + " of="
                                    + held.datums().size()
                                    + " until=an operator allows them"));
        }
        for (Change change : changes(next, read)) {
            next = change(next, change, effects);
        }
        if (!leader.equals(read.leader())) {
            effects.add(new Effect.Noted("group-of-1.4 leader=" + read.leader().orElse("none")));
        }
        return new Step(new LeftState(self, members, next, read.leader()), effects);
    }

    /** An operator has looked and wants them gone: the real servers are right. */
    private Step letGo(int most) {
        if (held.heldBack().size() > most) {
            return new Step(
                    this,
                    List.of(new Effect.Noted(Quarantine.grown(held.heldBack().size(), most))));
        }
        List<Effect> effects = new ArrayList<>();
        List<String> keys = new ArrayList<>();
        held.heldBack().forEach((key, made) -> keys.add(key));
        Held next = keep(KeyMap.empty(), effects);
        for (String key : keys) {
            next = change(next, delete(held, key), effects);
        }
        return new Step(new LeftState(self, members, next, leader), effects);
    }

    private static Held change(Held from, Change change, List<Effect> effects) {
        effects.add(new Effect.SaveChange(change));
        effects.add(new Effect.Changed(Set.of(change.key())));
        return from.after(change);
    }

    private Held keep(KeyMap<Optional<Datum>> kept, List<Effect> effects) {
        TreeMap<String, Optional<Datum>> more = new TreeMap<>();
        kept.forEach(
                (key, made) -> {
                    if (held.heldBack().get(key).isEmpty()) {
                        more.put(key, made);
                    }
                });
        List<String> over = new ArrayList<>();
        held.heldBack()
                .forEach(
                        (key, made) -> {
                            if (kept.get(key).isEmpty()) {
                                over.add(key);
                            }
                        });
        if (!more.isEmpty() || !over.isEmpty()) {
            effects.add(new Effect.SaveHeldBack(more, over));
        }
        return held.withHeldBack(kept);
    }

    /**
     * What a snapshot lacks and stays here: a real server whose files are gone takes one without
     * them, and all others replace theirs by it (spec: legacy-raft 6.3). What the group says was
     * deleted goes.
     */
    private static KeyMap<Optional<Datum>> keptBack(Held held, Event.StoreRead read) {
        List<String> missing = missing(held, read);
        boolean much =
                SharedSettings.DeleteLimits.USUAL.isMuch(missing.size(), held.datums().size());
        KeyMap<Optional<Datum>> kept = KeyMap.empty();
        for (String key : missing) {
            // what clients make there meanwhile does not bring back what it has lost
            if (held.heldBack().get(key).isPresent() || (much && read.whole())) {
                kept = kept.with(key, held.heldBack().get(key).orElse(Optional.empty()));
            }
        }
        return kept;
    }

    /** Held, and neither stored nor deleted in the group. */
    private static List<String> missing(Held held, Event.StoreRead read) {
        List<String> missing = new ArrayList<>();
        held.datums()
                .forEach(
                        (key, own) -> {
                            if (!read.datums().containsKey(key) && !read.removed().contains(key)) {
                                missing.add(key);
                            }
                        });
        return missing;
    }

    /** What makes the records those of the group; nothing when they are. */
    static List<Change> changes(Held held, Event.StoreRead read) {
        List<Change> changes = new ArrayList<>();
        for (LegacyDatum datum : read.datums().values()) {
            if (isNews(held.datums().get(datum.key()), datum, read.whole())) {
                changes.add(
                        new Change.Put(
                                new Datum(
                                        datum.key(),
                                        datum.value(),
                                        datum.timestamp(),
                                        Position.NONE)));
            }
        }
        if (read.whole()) {
            for (String key : missing(held, read)) {
                if (held.heldBack().get(key).isEmpty()) {
                    changes.add(delete(held, key));
                }
            }
        }
        for (String key : read.removed()) {
            if (held.datums().get(key).isPresent()) {
                changes.add(delete(held, key));
            }
        }
        return changes;
    }

    private static Change delete(Held held, String key) {
        return new Change.Delete(new Tombstone(key, held.lastTimestamp(key), Position.NONE));
    }

    private static boolean isNews(Optional<Datum> own, LegacyDatum datum, boolean whole) {
        if (own.isEmpty()) {
            // one that counts is of a snapshot, which may be older than a delete of the HTTP raft
            return whole || datum.timestamp() == 0;
        }
        long theirs = LegacyDatum.recency(datum.timestamp());
        long ours = LegacyDatum.recency(own.get().timestamp());
        return theirs > ours
                || (datum.timestamp() == 0 && !datum.value().equals(own.get().value()));
    }

    @Override
    public SortedSet<String> heldBack() {
        TreeSet<String> keys = new TreeSet<>();
        held.heldBack().forEach((key, made) -> keys.add(key));
        return keys;
    }

    @Override
    public Held held() {
        return held;
    }

    @Override
    public RaftPeer peer() {
        return peer(self, RaftPeer.State.FOLLOWER);
    }

    private RaftPeer peer(String address, RaftPeer.State state) {
        return new RaftPeer(address, Optional.empty(), held.term(), 0, 0, state, Optional.empty());
    }

    @Override
    public Optional<String> leader() {
        return leader;
    }

    @Override
    public boolean isLeader() {
        return false;
    }

    @Override
    public boolean isServing() {
        return false;
    }

    @Override
    public long leadership() {
        return 0;
    }

    @Override
    public boolean followsReal() {
        return leader.isPresent();
    }

    @Override
    public Position reached() {
        return Position.NONE;
    }

    /** One without records takes nothing, its leader included, before a whole snapshot. */
    @Override
    public boolean isLoaded() {
        return leader.isPresent() || held.datums().size() > 0;
    }

    @Override
    public List<RaftPeer> peers() {
        return members.stream()
                .sorted()
                .map(
                        member ->
                                peer(
                                        member,
                                        leader.equals(Optional.of(member))
                                                ? RaftPeer.State.LEADER
                                                : RaftPeer.State.FOLLOWER))
                .toList();
    }
}
