package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.NodeEvent.MembersChanged;
import dev.catamaran.tool.explain.logs.LogLine;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one server wrote, in the order of its clock.
 *
 * @param node its own address where a line tells it, else the name of its log folder
 * @param entries events, repetitions folded
 * @param lines log entries read, told or not
 * @param end time of the newest of them
 */
record NodeStory(String node, List<Entry> entries, long lines, LocalDateTime end) {

    NodeStory {
        entries = List.copyOf(entries);
    }

    /** Events of one kind. */
    <E extends NodeEvent> List<Entry> all(Class<E> kind) {
        return entries.stream().filter(entry -> kind.isInstance(entry.event())).toList();
    }

    /** The newest event of a kind that was seen at or before a time. */
    <E extends NodeEvent> Optional<Entry> newest(Class<E> kind, LocalDateTime until) {
        return entries.stream()
                .filter(entry -> kind.isInstance(entry.event()))
                .filter(entry -> !entry.first().isAfter(until))
                .max(Comparator.comparing(entry -> earlier(entry.last(), until)));
    }

    /** Events of a kind after a time. */
    <E extends NodeEvent> Stream<Entry> after(Class<E> kind, LocalDateTime from) {
        return entries.stream()
                .filter(entry -> kind.isInstance(entry.event()))
                .filter(entry -> entry.last().isAfter(from));
    }

    /** The event of a kind that was seen last. */
    <E extends NodeEvent> Optional<Entry> latest(Class<E> kind) {
        return all(kind).stream().reduce(Entry::later);
    }

    /** When such an event was first known to happen after a time. */
    Optional<LocalDateTime> firstAfter(LocalDateTime from, Predicate<NodeEvent> wanted) {
        return entries.stream()
                .filter(entry -> entry.last().isAfter(from) && wanted.test(entry.event()))
                .map(entry -> entry.first().isAfter(from) ? entry.first() : entry.last())
                .min(Comparator.naturalOrder());
    }

    /**
     * When a 2.0 or 2.1 server next served from its 2.x model. A server that starts in that model
     * logs nothing about it, but neither does it run the upgrade check, which comes every 5 s.
     */
    Optional<LocalDateTime> upgradedAfter(LocalDateTime from) {
        return firstAfter(from, event -> event instanceof NodeEvent.WentUp)
                .or(
                        () ->
                                latest(NodeEvent.Booted.class)
                                        .filter(
                                                boot ->
                                                        boot.event()
                                                                .equals(
                                                                        new NodeEvent.Booted(
                                                                                false)))
                                        .map(Entry::first)
                                        .filter(
                                                at ->
                                                        at.isAfter(from)
                                                                && at.plusMinutes(1).isBefore(end))
                                        .filter(
                                                at ->
                                                        firstAfter(
                                                                        at.minusSeconds(5),
                                                                        NodeStory::isOf1xModel)
                                                                .isEmpty()));
    }

    private static boolean isOf1xModel(NodeEvent event) {
        return event instanceof NodeEvent.UpgradeChecked || event instanceof NodeEvent.WentDown;
    }

    private static LocalDateTime earlier(LocalDateTime one, LocalDateTime other) {
        return one.isBefore(other) ? one : other;
    }

    /** Collects a story line by line; bounded however long the logs are. */
    static final class Builder {

        /** An incident shows in far fewer. The newest are kept, as they tell the latest state. */
        static final int MAX_ENTRIES = 100_000;

        /** Noise alternates between a few lines, so a repetition is looked for this far back. */
        private static final int LOOK_BACK = 12;

        /** The same line after a longer silence is news. */
        private static final Duration SAME = Duration.ofMinutes(2);

        private List<Entry> entries = new ArrayList<>();
        private LocalDateTime end = LocalDateTime.MIN;
        private long lines;
        private long dropped;

        void add(LogLine line) {
            lines++;
            end = line.at().isAfter(end) ? line.at() : end;
            Grammar.read(line).ifPresent(event -> fold(entries, Entry.of(line, event)));
            if (entries.size() >= 2 * MAX_ENTRIES) {
                compact();
            }
        }

        long dropped() {
            return dropped;
        }

        /** The story, under {@code name} unless a line tells the server's address. */
        NodeStory build(String name) {
            compact();
            String node =
                    entries.stream()
                            .flatMap(entry -> selfOf(entry.event()).stream())
                            .reduce((older, newer) -> newer)
                            .orElse(name);
            return new NodeStory(node, entries, lines, end);
        }

        /** Sorts the events of all files, joins repetitions across files, and drops the oldest. */
        private void compact() {
            entries.sort(Comparator.comparing(Entry::first));
            List<Entry> folded = new ArrayList<>();
            entries.forEach(entry -> fold(folded, entry));
            int surplus = Math.max(0, folded.size() - MAX_ENTRIES);
            folded.subList(0, surplus).clear();
            dropped += surplus;
            entries = folded;
        }

        private static void fold(List<Entry> entries, Entry next) {
            int oldest = isTurn(next.event()) ? entries.size() : entries.size() - LOOK_BACK;
            for (int i = entries.size() - 1; i >= Math.max(0, oldest); i--) {
                Entry known = entries.get(i);
                if (isTurn(known.event())
                        || LegacyElections.separate(known.event(), next.event())) {
                    break;
                }
                boolean near =
                        !next.first().isBefore(known.first())
                                && !next.first().isAfter(known.last().plus(SAME));
                if (near && known.event().equals(next.event())) {
                    entries.set(i, known.and(next));
                    return;
                }
            }
            entries.add(next);
        }

        /** What turns a node's life is told each time. */
        private static boolean isTurn(NodeEvent event) {
            return event instanceof NodeEvent.Booted
                    || event instanceof NodeEvent.WentUp
                    || event instanceof NodeEvent.WentDown;
        }

        private static Optional<String> selfOf(NodeEvent event) {
            if (event instanceof MembersChanged changed) {
                return changed.members().stream()
                        .filter(NodeEvent.Member::self)
                        .map(NodeEvent.Member::address)
                        .findFirst();
            }
            return Optional.empty();
        }
    }
}
