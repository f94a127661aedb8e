package dev.catamaran.legacyraft.sim;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Held;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.MemberState;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.shared.SharedSettings;
import dev.catamaran.registry.v1.LegacyKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Of members that share the raft with real ones: one leader of ours in a term; no follower of ours
 * loses much at once, whatever a real leader says; what was acknowledged is not lost, and what was
 * deleted is not back, as long as no real member leads or loses its disk; at the end all are equal,
 * but for what is held back.
 */
final class SharedInvariants implements Invariants {

    private static final int MUCH = 3;

    /** Longest way of a message, and of the call it belongs to. */
    private static final long UNDER_WAY_MS = 20_000;

    /** A change somebody asked for, in the order of asking. */
    private record Wish(long opId, String key, Optional<String> value) {}

    private final Map<Long, String> leaders = new HashMap<>();
    private final Map<String, List<Wish>> wishes = new HashMap<>();
    private final Map<Long, Wish> open = new HashMap<>();

    /** Deletes of the service whose instances a key holds. */
    private final Map<String, List<Long>> swept = new HashMap<>();

    /** When changes were asked for and acknowledged, in the order of both. */
    private final Map<Long, Integer> asked = new HashMap<>();

    private final Map<Long, Integer> answered = new HashMap<>();
    private int turn;

    private final Map<String, Wish> acknowledged = new TreeMap<>();
    private final Map<String, Position> positions = new HashMap<>();
    private final Map<String, KeyMap<Datum>> before = new HashMap<>();
    private final Map<String, Integer> lives = new HashMap<>();

    /** What each member keeps because a real leader has lost much, over restarts, too. */
    private final Map<String, Set<String>> doubted = new HashMap<>();

    private int acknowledgements;
    private int looks;
    private int lostDisks;

    /** Since when no real member has led; what it sent before may still be under way. */
    private long calmSinceMs;

    private long newestTerm;

    @Override
    public void submitted(OurMember leader, long opId, String key, Optional<String> value) {
        Wish wish = new Wish(opId, key, value);
        wishes.computeIfAbsent(key, any -> new ArrayList<>()).add(wish);
        open.put(opId, wish);
        asked.put(opId, turn++);
        if (value.isEmpty()) {
            // its instances go with a service, whenever the delete gets its turn
            LegacyKey.instancesBeside(key)
                    .ifPresent(
                            list ->
                                    swept.computeIfAbsent(list, any -> new ArrayList<>())
                                            .add(opId));
        }
    }

    @Override
    public void proofWanted(long opId) {
        // a proof carries no version here
    }

    @Override
    public void acknowledged(long opId, Position position) {
        Wish wish = open.remove(opId);
        if (wish != null) {
            acknowledgements++;
            answered.put(opId, turn++);
            Wish before = acknowledged.get(wish.key());
            if (before == null || before.opId() < wish.opId()) {
                acknowledged.put(wish.key(), wish);
                positions.put(wish.key(), position);
            }
        }
    }

    @Override
    public void check(Fleet fleet, OurMember stepped) {
        if (!stepped.runs()) {
            return;
        }
        MemberState state = stepped.state();
        boolean followsReal =
                state.leader()
                        .filter(leader -> fleet.member(leader) instanceof RealMember)
                        .isPresent();
        checkNothingWiped(stepped, state, followsReal);
        checkDoubtLasts(stepped, state);
        lookAtRealOnes(fleet);
        if (fleet.real().isEmpty()) {
            acknowledged.values().stream()
                    .filter(wish -> hasReached(state, wish))
                    .forEach(wish -> checkExplained(stepped, state.held(), wish));
        }
        if (state.isLeader()) {
            long term = state.peer().term();
            String leader = leaders.computeIfAbsent(term, any -> stepped.name());
            if (!leader.equals(stepped.name())) {
                throw new AssertionError(
                        leader + " and " + stepped.name() + " lead in one term, " + term);
            }
            if (state.isServing() && term >= newestTerm) {
                newestTerm = term;
                // many deletes that only real voters have seen: it says that it is not sure
                acknowledged
                        .values()
                        .removeIf(
                                last ->
                                        state.heldBack().contains(last.key())
                                                && mayBeDeleted(last));
                checkNothingLost(stepped, state.held());
            }
        }
    }

    /** A delete may have reached a real voter without being acknowledged. */
    private boolean mayBeDeleted(Wish last) {
        return wishes.getOrDefault(last.key(), List.of()).stream()
                .anyMatch(wish -> wish.opId() >= last.opId() && wish.value().isEmpty());
    }

    private void checkNothingWiped(OurMember member, MemberState state, boolean followsReal) {
        KeyMap<Datum> now = state.held().datums();
        boolean sameLife = lives.getOrDefault(member.name(), -1) == member.life();
        KeyMap<Datum> then = sameLife ? before.getOrDefault(member.name(), now) : now;
        int lost = then.size() - now.size();
        if (followsReal && lost >= MUCH && lost * 2 > then.size()) {
            throw new AssertionError(
                    member.name() + " lost " + lost + " of " + then.size() + " keys at once");
        }
        before.put(member.name(), now);
        lives.put(member.name(), member.life());
    }

    /**
     * What a real leader has lost is kept whatever it says later. A client may remove it there, one
     * key at a time.
     */
    private void checkDoubtLasts(OurMember member, MemberState state) {
        KeyMap<Datum> datums = state.held().datums();
        if (!state.followsReal()) {
            if (state.leader().isPresent()) {
                doubted.remove(member.name());
            }
            return;
        }
        TreeSet<String> kept = new TreeSet<>(doubted.getOrDefault(member.name(), Set.of()));
        TreeSet<String> gone = new TreeSet<>(kept);
        gone.removeIf(key -> datums.get(key).isPresent());
        // a service takes its instances along
        List.copyOf(gone).forEach(key -> LegacyKey.instancesBeside(key).ifPresent(gone::remove));
        if (gone.size() > 1) {
            throw new AssertionError(member.name() + " gave up what its leader had lost: " + gone);
        }
        kept.retainAll(state.heldBack());
        if (SharedSettings.DeleteLimits.USUAL.isMuch(state.heldBack().size(), datums.size())) {
            kept.addAll(state.heldBack());
        }
        doubted.put(member.name(), kept);
    }

    /** A real leader takes back what it does not have, and a disk that is gone had its part. */
    private void lookAtRealOnes(Fleet fleet) {
        int lost = fleet.real().stream().mapToInt(RealMember::lostDisks).sum();
        // one that has nothing left shows nothing of what was deleted last
        boolean led = fleet.real().stream().anyMatch(real -> real.leads() || real.keys().isEmpty());
        if (led || lost > lostDisks) {
            lostDisks = lost;
            acknowledged.clear();
            calmSinceMs = fleet.agenda().nowMs() + UNDER_WAY_MS;
        } else if (fleet.agenda().nowMs() < calmSinceMs) {
            acknowledged.clear();
        }
    }

    private void checkNothingLost(OurMember member, Held held) {
        acknowledged.values().forEach(last -> checkExplained(member, held, last));
        looks += acknowledged.size();
    }

    @Override
    public int looks() {
        return looks;
    }

    /** Whether the member says that its copy has come as far as an acknowledged change. */
    private boolean hasReached(MemberState state, Wish wish) {
        Position at = positions.getOrDefault(wish.key(), Position.NONE);
        return state.reached().compareTo(at) >= 0;
    }

    private void checkExplained(OurMember member, Held held, Wish last) {
        Optional<String> is = held.datums().get(last.key()).map(Datum::value);
        boolean explained =
                wishes.getOrDefault(last.key(), List.of()).stream()
                        .filter(wish -> wish.opId() >= last.opId())
                        .anyMatch(wish -> wish.value().equals(is));
        if (!explained && !(is.isEmpty() && wentWithItsService(last))) {
            throw new AssertionError(
                    last + " was acknowledged and is " + is + " at " + member.name());
        }
    }

    /** Whether a delete of the service had not ended when its instances were to change. */
    private boolean wentWithItsService(Wish last) {
        int then = asked.getOrDefault(last.opId(), 0);
        return swept.getOrDefault(last.key(), List.of()).stream()
                .anyMatch(delete -> answered.getOrDefault(delete, Integer.MAX_VALUE) > then);
    }

    @Override
    public void checkAtTheEnd(Fleet fleet) {
        Optional<OurMember> leader =
                fleet.ours().stream().filter(ours -> ours.state().isServing()).findFirst();
        if (leader.isPresent()) {
            KeyMap<Datum> truth = leader.get().state().held().datums();
            checkNothingLost(leader.get(), leader.get().state().held());
            for (OurMember member : fleet.ours()) {
                if (!member.state().held().datums().equals(truth)) {
                    throw new AssertionError(
                            member.name()
                                    + " ends with "
                                    + member.state().held().datums()
                                    + ", its leader with "
                                    + truth);
                }
            }
            fleet.real().forEach(real -> real.checkHolds(truth));
            return;
        }
        RealMember real =
                fleet.real().stream()
                        .filter(RealMember::leads)
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("nobody leads at the end"));
        for (OurMember member : fleet.ours()) {
            TreeSet<String> theirs = new TreeSet<>(real.keys());
            theirs.removeAll(member.state().heldBack());
            if (!keys(member).equals(theirs)) {
                throw new AssertionError(
                        member.name()
                                + " ends with "
                                + keys(member)
                                + ", its real leader with "
                                + real.keys());
            }
            checkNotOutvoted(fleet, member, real);
        }
    }

    /** A version that the leader lacks must be one that a majority has. */
    private static void checkNotOutvoted(Fleet fleet, OurMember member, RealMember leader) {
        if (!member.state().heldBack().isEmpty()) {
            return;
        }
        for (Datum datum : member.state().held().datums().values()) {
            long without =
                    fleet.members().stream()
                            .filter(SimMember::runs)
                            .filter(other -> lacks(other, datum))
                            .count();
            if (lacks(leader, datum) && without > fleet.names().size() / 2) {
                throw new AssertionError(
                        "%s ends with %s, which %d others do not have"
                                .formatted(member.name(), datum, without));
            }
            if (leader.count(datum.key()) > datum.timestamp()) {
                throw new AssertionError(member.name() + " ends behind its leader with " + datum);
            }
        }
    }

    /** Of the switches a real member may hold the timestamp alone (D7). */
    private static boolean lacks(SimMember member, Datum datum) {
        String key = datum.key();
        Optional<Datum> held =
                member instanceof RealMember real
                        ? real.value(key)
                                .map(value -> new Datum(key, value, real.count(key), Position.NONE))
                        : ((OurMember) member).state().held().datums().get(key);
        return held.isEmpty()
                || held.get().timestamp() < datum.timestamp()
                || (held.get().timestamp() == datum.timestamp()
                        && !held.get().value().equals(datum.value())
                        && !key.equals(LegacyKey.SWITCH_KEY));
    }

    private static SortedSet<String> keys(OurMember member) {
        TreeSet<String> keys = new TreeSet<>();
        member.state().held().datums().forEach((key, datum) -> keys.add(key));
        if (!member.state().isLeader()) {
            keys.removeAll(member.state().heldBack());
        }
        return keys;
    }

    @Override
    public boolean oursMustLead(Fleet fleet) {
        return fleet.real().isEmpty();
    }

    @Override
    public int acknowledgements() {
        return acknowledgements;
    }
}
