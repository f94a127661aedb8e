package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Beat;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.KeyMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keys a leader's beats do not list and that are not deleted yet (spec: legacy-raft 9.1 D2, D8).
 * Few of them go when the same leader has said so in several beats and answers that it does not
 * have them; many only when an operator says so, however few of all they become. As long as that is
 * open, what the leader makes anew of keys that are kept is kept beside them: it may know nothing
 * of what was there before.
 *
 * @param keys what is kept
 * @param beats how many in a row
 * @param absent those the leader was asked for and does not have
 * @param never whether only an operator can end it
 * @param beside what the leader has made of some of the keys
 */
record Quarantine(
        SortedSet<String> keys,
        int beats,
        Set<String> absent,
        boolean never,
        KeyMap<Datum> beside) {

    Quarantine {
        keys = Collections.unmodifiableSortedSet(new TreeSet<>(keys));
        absent = Set.copyOf(absent);
    }

    /** What was held back when this member was stopped; null if nothing was. */
    static @Nullable Quarantine restored(KeyMap<Optional<Datum>> saved) {
        TreeSet<String> keys = new TreeSet<>();
        List<Datum> made = new ArrayList<>();
        saved.forEach(
                (key, datum) -> {
                    keys.add(key);
                    datum.ifPresent(made::add);
                });
        KeyMap<Datum> beside = KeyMap.empty();
        for (Datum datum : made) {
            beside = beside.with(datum.key(), datum);
        }
        return keys.isEmpty() ? null : new Quarantine(keys, 0, Set.of(), true, beside);
    }

    /** The next one; what only an operator can end outlives a restart. */
    private static void set(StepContext context, @Nullable Quarantine next) {
        context.heldBack = next;
        KeyMap<Optional<Datum>> saved = context.held.heldBack();
        KeyMap<Optional<Datum>> now = saved;
        SortedMap<String, Optional<Datum>> kept = new TreeMap<>();
        if (next != null && next.never) {
            for (String key : next.keys) {
                Optional<Datum> made = next.beside.get(key);
                if (!saved.get(key).equals(Optional.of(made))) {
                    kept.put(key, made);
                    now = now.with(key, made);
                }
            }
        }
        List<String> over = new ArrayList<>();
        saved.forEach(
                (key, made) -> {
                    if (next == null || !next.never || !next.keys.contains(key)) {
                        over.add(key);
                    }
                });
        for (String key : over) {
            now = now.without(key);
        }
        if (!kept.isEmpty() || !over.isEmpty()) {
            context.held = context.held.withHeldBack(now);
            context.emit(new Effect.SaveHeldBack(kept, over));
        }
    }

    /** Another leader is followed. A real one may have taken over what the last one had lost. */
    static void follows(StepContext context, boolean real) {
        Quarantine before = context.heldBack;
        set(
                context,
                real && before != null
                        ? new Quarantine(before.keys, 0, Set.of(), before.never, before.beside)
                        : null);
    }

    static void consider(StepContext context, Beat beat, SortedSet<String> unlisted) {
        Quarantine before = context.heldBack;
        KeyMap<Datum> beside = before == null ? KeyMap.empty() : before.stillBeside(beat);
        TreeSet<String> kept = new TreeSet<>(unlisted);
        beside.forEach((key, datum) -> kept.add(key));
        if (kept.isEmpty()) {
            set(context, null);
            return;
        }
        // one of ours does not lead before it has read what a majority holds
        boolean real = beat.peer().pledge().isEmpty();
        boolean noKeys = beat.items().isEmpty();
        boolean much = isMuch(context, kept.size(), context.held.datums().size());
        boolean believed =
                noKeys
                        ? !context.has(Defence.EMPTY_BEAT)
                        : !(real || much) || !context.has(Defence.QUARANTINE);
        if (believed) {
            deleteAll(context, kept);
            return;
        }
        // what clients make there meanwhile does not bring back what it has lost
        boolean stays = before != null && before.never && context.has(Defence.LASTING_DOUBT);
        boolean never = real && (noKeys || much || stays);
        boolean again = before != null && before.keys.equals(kept);
        Quarantine now =
                new Quarantine(
                        kept,
                        again && before != null ? before.beats + 1 : 1,
                        again && before != null ? before.absent : Set.of(),
                        never,
                        beside);
        set(context, now);
        if (!now.never && beside.size() > 0) {
            // it lacks so little that it can be believed
            beside.values()
                    .forEach(made -> context.put(made.key(), made.value(), made.timestamp()));
            return;
        }
        if (!again) {
            context.note(
                    "deletes-held-back leader="
                            + beat.peer().ip()
                            + " keys="
                            + kept.size()
                            + " of="
                            + context.held.datums().size()
                            + " until="
                            + (now.never ? "an operator allows them" : "the leader confirms them"));
        }
        if (!now.never
                && now.beats >= context.settings.limits().beats()
                && !context.asking(StepContext.Purpose.CONFIRM)) {
            List<String> open = new ArrayList<>(kept);
            open.removeAll(now.absent);
            Fetches.inBatches(context, beat.peer().ip(), open, StepContext.Purpose.CONFIRM);
        }
    }

    /** What a leader still lists as it was kept beside what is held. */
    private KeyMap<Datum> stillBeside(Beat beat) {
        KeyMap<Datum> still = KeyMap.empty();
        if (beside.size() > 0) {
            for (Beat.Item item : beat.items()) {
                Optional<Datum> made = beside.get(item.key());
                if (made.isPresent() && made.get().timestamp() == item.timestamp()) {
                    still = still.with(item.key(), made.get());
                }
            }
        }
        return still;
    }

    /** Whether so many of all are more than one may lose without anybody looking. */
    static boolean isMuch(StepContext context, int some, int all) {
        return context.settings.limits().isMuch(some, all);
    }

    /** Whether the leader may have lost what is kept here. */
    static boolean distrusts(StepContext context) {
        return context.heldBack != null && context.heldBack.never;
    }

    /**
     * Whether a leader that may have lost much made something of a key that it may not know: then
     * it does not replace what is held.
     */
    static boolean isUnaware(StepContext context, Datum made) {
        Quarantine held = context.heldBack;
        Optional<Datum> own = context.held.datums().get(made.key());
        if (held == null || !held.never || own.isEmpty()) {
            return false;
        }
        Optional<Datum> service = Lives.serviceOf(made.key(), held.beside);
        boolean isService = Lives.serviceOf(made.key(), context.held.datums()).equals(own);
        return held.keys.contains(made.key())
                || service.isPresent()
                || (isService && Lives.isMadeAgain(own, made));
    }

    /** Whether this is kept beside what is held, and in memory only. */
    static boolean isBeside(StepContext context, Datum made) {
        return context.heldBack != null
                && context.heldBack.beside.get(made.key()).equals(Optional.of(made));
    }

    /** Keeps what the leader has made of a key beside what is held. */
    static void keepBeside(StepContext context, Datum datum) {
        Quarantine held = context.heldBack;
        if (held != null) {
            TreeSet<String> keys = new TreeSet<>(held.keys);
            keys.add(datum.key());
            set(
                    context,
                    new Quarantine(
                            keys,
                            held.beats,
                            held.absent,
                            held.never,
                            held.beside.with(datum.key(), datum)));
        }
    }

    /** The leader answered for some of the keys. */
    static void answered(StepContext context, List<String> asked, Collection<Datum> has) {
        Quarantine held = context.heldBack;
        if (held == null) {
            return;
        }
        Set<String> absent = new TreeSet<>(held.absent);
        absent.addAll(asked);
        has.forEach(datum -> absent.remove(datum.key()));
        if (!held.never && absent.containsAll(held.keys)) {
            context.note("deletes-confirmed keys=" + held.keys.size());
            deleteAll(context, held.keys);
        } else {
            set(context, new Quarantine(held.keys, held.beats, absent, held.never, held.beside));
        }
    }

    /** A key was put or deleted: an answer from before that must not do it again. */
    static void settled(StepContext context, String key) {
        Quarantine held = context.heldBack;
        if (held == null || !held.keys.contains(key)) {
            return;
        }
        TreeSet<String> rest = new TreeSet<>(held.keys);
        rest.remove(key);
        set(
                context,
                rest.isEmpty()
                        ? null
                        : new Quarantine(
                                rest,
                                held.beats,
                                held.absent,
                                held.never,
                                held.beside.without(key)));
    }

    /** What is held back, or doubted by this leader. */
    static SortedSet<String> keys(StepContext context) {
        if (context.lead != null) {
            return LeaderRecovery.doubted(context, context.lead);
        }
        return context.heldBack == null ? new TreeSet<>() : new TreeSet<>(context.heldBack.keys);
    }

    /** Why an operator's word deletes nothing. */
    static String grown(int held, int allowed) {
        return "deletes-not-allowed keys=%d allowed=%d advice=look at them and allow them again"
                .formatted(held, allowed);
    }

    /** An operator has looked and wants them gone: the leader is right. */
    static void allow(StepContext context, int most) {
        SortedSet<String> doubted = keys(context);
        if (doubted.size() > most) {
            context.note(grown(doubted.size(), most));
            return;
        }
        if (context.lead != null) {
            context.note("deletes-allowed keys=" + doubted.size());
            doubted.forEach(
                    key ->
                            context.delete(
                                    key,
                                    ProposalHandler.nextTimestamp(context, context.lead, key)));
            return;
        }
        Quarantine held = context.heldBack;
        if (held != null) {
            context.note("deletes-allowed keys=" + held.keys.size());
            set(context, null);
            for (String key : held.keys) {
                held.beside
                        .get(key)
                        .ifPresentOrElse(
                                datum -> context.put(key, datum.value(), datum.timestamp()),
                                () -> context.delete(key, 0));
            }
        }
    }

    /** This member leads: nothing of what was kept goes, and what was made meanwhile is added. */
    static void unite(StepContext context, LeaderState lead) {
        Quarantine held = context.heldBack;
        if (held == null) {
            return;
        }
        context.note("held-back-kept keys=" + held.keys.size());
        // known on disk until this member serves: it may lose the lead before
        context.heldBack = null;
        held.beside.forEach(
                (key, made) ->
                        context.held
                                .datums()
                                .get(key)
                                .ifPresent(
                                        own ->
                                                LeaderRecovery.put(
                                                        context,
                                                        lead,
                                                        key,
                                                        LeaderRecovery.both(own, made))));
    }

    /** This member has lost the lead before all had its version: others lack what they lacked. */
    static void goesOn(StepContext context) {
        context.heldBack = restored(context.held.heldBack());
    }

    /** This member gives its version to all. */
    static void isOver(StepContext context) {
        set(context, null);
    }

    private static void deleteAll(StepContext context, Collection<String> keys) {
        set(context, null);
        for (String key : List.copyOf(keys)) {
            context.delete(key, 0);
        }
    }
}
