package dev.catamaran.server.proof;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Diff;
import dev.catamaran.registry.reconcile.Difference;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.stack.legacy.LoadedHome.Loaded;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Whether a 1.x server that is started on this member's home would hold what the cluster holds now.
 * Pure: each look makes the next one.
 *
 * @param epoch epoch it is about
 * @param lookedAtMs when the home was last looked at, in epoch milliseconds; empty before the first
 *     look
 * @param verifiedAtMs the last moment of which it is known to hold everything, or something newer
 * @param records how many records the primary had then
 * @param verified how many of them the home held to the letter
 * @param first the first difference that has come to stay; empty if there is none
 * @param since when it was first seen, in epoch milliseconds
 * @param troubles what a 1.x server would stumble over, by file
 * @param differing what the home held where it differed in the last look, by record and field
 */
public record WayBack(
        long epoch,
        OptionalLong lookedAtMs,
        OptionalLong verifiedAtMs,
        int records,
        int verified,
        Optional<Difference> first,
        OptionalLong since,
        SortedMap<String, String> troubles,
        Lasting<String> differing) {

    /** More differences are not followed, and nothing is verified while there are so many. */
    private static final int MOST = 50_000;

    private static final String SWITCHES = "switches";

    public WayBack {
        requireNonNull(lookedAtMs, "lookedAtMs is null");
        requireNonNull(verifiedAtMs, "verifiedAtMs is null");
        requireNonNull(first, "first is null");
        requireNonNull(since, "since is null");
        troubles = Collections.unmodifiableSortedMap(new TreeMap<>(troubles));
        requireNonNull(differing, "differing is null");
    }

    /** Nobody has looked under this epoch. */
    static WayBack unseen(long epoch) {
        return new WayBack(
                epoch,
                OptionalLong.empty(),
                OptionalLong.empty(),
                0,
                0,
                Optional.empty(),
                OptionalLong.empty(),
                new TreeMap<>(),
                Lasting.nothing());
    }

    /**
     * One look.
     *
     * @param home what was read
     * @param after the primary afterwards
     * @param switches the primary's switches
     */
    record Look(Loaded home, RegistryTable after, Optional<SwitchRecord> switches) {}

    /**
     * What is known after a look that ended at {@code nowMs}. While clients write, the home is
     * always a little behind. Then a look proves the one before it: each record that differed has
     * moved on in the home since.
     */
    WayBack next(Look look, long nowMs) {
        List<Difference> found = differences(look);
        Map<String, String> inHome = new HashMap<>();
        found.forEach(one -> inHome.put(place(one), one.left()));
        Lasting<String> now = differing.next(inHome, nowMs);
        SortedMap<String, Long> staying = now.counting();
        Optional<Difference> stays =
                found.stream().filter(one -> staying.containsKey(place(one))).findFirst();
        int total = look.after().recordCount();
        int most = total + look.home().table().recordCount();
        int wrong = look.home().table().differingRecords(look.after(), most).size();
        return new WayBack(
                epoch,
                OptionalLong.of(nowMs),
                look.home().troubles().isEmpty() ? verifiedAt(now, nowMs) : verifiedAtMs,
                total,
                Math.max(0, total - wrong),
                stays,
                stays.stream().mapToLong(one -> requireNonNull(staying.get(place(one)))).findAny(),
                look.home().troubles(),
                now);
    }

    private OptionalLong verifiedAt(Lasting<String> now, long nowMs) {
        if (now.seen().isEmpty()) {
            return OptionalLong.of(nowMs);
        }
        boolean allFollowed = Math.max(now.seen().size(), differing.seen().size()) < MOST;
        boolean movedOn = now.seen().values().stream().allMatch(one -> one.looks() == 1);
        return allFollowed && movedOn && troubles.isEmpty() ? lookedAtMs : verifiedAtMs;
    }

    private static String place(Difference one) {
        return one.service() + " " + one.record() + " " + one.kind() + " " + one.field();
    }

    private static List<Difference> differences(Look look) {
        List<Difference> found =
                new ArrayList<>(Diff.between(look.home().table(), look.after(), MOST));
        SwitchRecord home = look.home().switches().orElse(SwitchRecord.DEFAULTS);
        if (look.switches().filter(wanted -> !wanted.sameAs(home)).isPresent()) {
            found.add(
                    new Difference(
                            SwitchRecord.KEY,
                            SWITCHES,
                            Difference.Kind.CHANGED,
                            "",
                            home.toString(),
                            ""));
        }
        // a service that is missing says more than its first instance
        found.sort(Comparator.comparing(one -> !one.record().equals("service")));
        return found;
    }

    /** Whether everything was there once, and nothing has come to be missing since. */
    public boolean good() {
        return verifiedAtMs.isPresent() && trouble().isEmpty();
    }

    /** One line for people on what is wrong; empty if nothing is known to be. */
    public String trouble() {
        if (first.isPresent()) {
            Difference found = first.get();
            if (found.record().equals(SWITCHES)) {
                return "the cluster's switches are others than those in the home";
            }
            String what =
                    switch (found.kind()) {
                        case ADDED -> "is missing in the home";
                        case REMOVED -> "is in the home only";
                        case CHANGED ->
                                "differs in %s: '%s' in the home, '%s' in the cluster"
                                        .formatted(found.field(), found.left(), found.right());
                    };
            return found.record() + " of " + found.service() + " " + what;
        }
        return troubles.entrySet().stream()
                .findFirst()
                .map(file -> file.getKey() + " " + file.getValue())
                .orElse("");
    }

    /** What others are told of it. */
    public Word word(long nowMs) {
        return new Word(
                verifiedAtMs.isPresent()
                        ? OptionalLong.of(Math.max(0, nowMs - verifiedAtMs.getAsLong()))
                        : OptionalLong.empty(),
                verified,
                records,
                trouble());
    }

    /**
     * What is known of the way back on a member, for others.
     *
     * @param ageMs how long ago the home last held everything; empty if it never did
     * @param verified records the home held to the letter in the last look
     * @param records records there were then
     * @param trouble what is wrong; empty if nothing is known to be
     */
    public record Word(OptionalLong ageMs, int verified, int records, String trouble) {
        public Word {
            requireNonNull(ageMs, "ageMs is null");
            requireNonNull(trouble, "trouble is null");
        }

        /** {@code way back verified 4 s ago, 31 of 31 records}. */
        public String text() {
            String when =
                    ageMs.isPresent()
                            ? "verified " + ageMs.getAsLong() / 1_000 + " s ago"
                            : "not verified yet";
            return "way back %s, %d of %d records".formatted(when, verified, records);
        }
    }
}
