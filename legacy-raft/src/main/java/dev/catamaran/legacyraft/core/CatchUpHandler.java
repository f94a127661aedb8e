package dev.catamaran.legacyraft.core;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Brings a follower up to its leader's version (spec: legacy-raft 4.5, made atomic). */
final class CatchUpHandler {

    /** Keys asked for at once, as in 1.x: they travel in a URL. */
    static final int BATCH = 50;

    /** A beat is answered at the latest after this time; 1.x leaders wait 5 to 10 s. */
    static final long REPLY_WITHIN_MS = 2_000;

    private CatchUpHandler() {}

    static void onTarget(StepContext context, Beat beat, Position target, long replyId) {
        boolean there = context.held.position().compareTo(target) >= 0 && whole(context.held);
        boolean behindUs = context.held.position().compareTo(target) > 0;
        // index 0: the leader is still gathering and has no version to follow
        if (target.index() == 0 || there || behindUs) {
            context.emit(new Effect.ReplyPeer(replyId, true, context.self()));
            return;
        }
        CatchUp running = context.catchUp;
        if (running != null && running.fetchId != 0 && running.ballot == context.held.ballot()) {
            // beats may come faster than what is fetched: begun anew with each, it would never end
            context.catchUp = running.goingTo(beat, replyId, context.nowMs + REPLY_WITHIN_MS);
            return;
        }
        KeyMap<Datum> fetched = running == null ? KeyMap.empty() : running.fetched;
        context.dropCatchUp();
        context.catchUp =
                new CatchUp(
                        context.held.ballot(),
                        beat,
                        fetched,
                        replyId,
                        context.nowMs + REPLY_WITHIN_MS);
        goOn(context, context.catchUp);
    }

    static void onFetched(StepContext context, Event.Fetched arrived) {
        CatchUp running = waitingFor(context, arrived.fetchId());
        if (running == null) {
            return;
        }
        for (Datum datum : arrived.datums()) {
            if (running.asked.contains(datum.key())) {
                running.fetched = running.fetched.with(datum.key(), datum);
            }
        }
        Set<String> asked = running.asked;
        List<Beat.Item> items = running.target.items();
        boolean all =
                items.subList(running.done, items.size()).stream()
                        .filter(item -> asked.contains(item.key()))
                        .limit(asked.size())
                        .allMatch(item -> matches(running.fetched, item));
        if (all) {
            goOn(context, running);
        } else {
            // a newer beat came, or the leader keeps the version no more; the next names another
            pause(context, running);
        }
    }

    static void onFetchFailed(StepContext context, Event.FetchFailed failed) {
        CatchUp running = waitingFor(context, failed.fetchId());
        if (running != null) {
            pause(context, running);
        }
    }

    static void onTick(StepContext context) {
        CatchUp running = context.catchUp;
        if (running != null && context.nowMs >= running.replyByMs) {
            context.replyTo(running);
        }
    }

    private static @Nullable CatchUp waitingFor(StepContext context, long fetchId) {
        CatchUp running = context.catchUp;
        return running != null && running.fetchId == fetchId ? running : null;
    }

    private static void pause(StepContext context, CatchUp running) {
        running.fetchId = 0;
        context.replyTo(running);
    }

    private static void goOn(StepContext context, CatchUp running) {
        Held held = context.held;
        Position target = position(running.target);
        if (held.position().compareTo(target) >= 0 && whole(held)) {
            context.dropCatchUp();
            return;
        }
        List<String> missing = new ArrayList<>();
        List<Beat.Item> items = running.target.items();
        for (Beat.Item item : items.subList(running.done, items.size())) {
            if (!matches(running.fetched, item) && !matches(held.datums(), item)) {
                missing.add(item.key());
                if (missing.size() == BATCH) {
                    break;
                }
            } else if (missing.isEmpty()) {
                running.done++;
            }
        }
        if (missing.isEmpty()) {
            arrive(context, running, target);
            return;
        }
        running.fetchId = ++context.fetchIds;
        running.asked = Set.copyOf(missing);
        context.emit(
                new Effect.Fetch(running.fetchId, running.target.peer().ip(), missing, target));
    }

    private static void arrive(StepContext context, CatchUp running, Position target) {
        Held held = context.held;
        Set<String> listed = new HashSet<>();
        Set<String> changed = new HashSet<>();
        List<Datum> puts = new ArrayList<>();
        KeyMap<Datum> datums = held.datums();
        Tombstones tombstones = held.tombstones();
        for (Beat.Item item : running.target.items()) {
            listed.add(item.key());
            if (!matches(held.datums(), item)) {
                Datum datum = running.fetched.get(item.key()).orElseThrow();
                puts.add(datum);
                datums = datums.with(item.key(), datum);
                tombstones = tombstones.without(item.key());
                // a datum that only got a position need not be read again
                if (!held.datums()
                        .get(item.key())
                        .map(Datum::value)
                        .equals(Optional.of(datum.value()))) {
                    changed.add(item.key());
                }
            }
        }
        List<Tombstone> deletes = new ArrayList<>();
        for (Datum datum : held.datums().values()) {
            if (!listed.contains(datum.key())) {
                Tombstone tombstone = new Tombstone(datum.key(), datum.timestamp(), target);
                deletes.add(tombstone);
                datums = datums.without(datum.key());
                tombstones = tombstones.with(tombstone);
                changed.add(datum.key());
            }
        }
        context.held = held.at(target, datums, tombstones);
        boolean same = puts.isEmpty() && deletes.isEmpty();
        context.emit(
                same
                        ? new Effect.SavePosition(target)
                        : new Effect.SaveVersion(puts, deletes, target));
        context.dropCatchUp();
        if (!same) {
            context.note(
                    "caught-up position="
                            + target
                            + " fetched="
                            + puts.size()
                            + " deleted="
                            + deletes.size());
        }
        if (!changed.isEmpty()) {
            context.emit(new Effect.Changed(changed));
        }
    }

    private static boolean whole(Held held) {
        return !held.mixed() && !held.damaged();
    }

    private static Position position(Beat beat) {
        return beat.peer().pledge().orElseThrow().position();
    }

    private static boolean matches(KeyMap<Datum> datums, Beat.Item item) {
        Datum datum = datums.get(item.key()).orElse(null);
        return datum != null
                && datum.timestamp() == item.timestamp()
                && datum.position().equals(item.position());
    }
}
