package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.explain.NodeEvent.LegacyElection;
import dev.catamaran.tool.explain.NodeEvent.LegacyLeader;
import dev.catamaran.tool.explain.NodeEvent.LegacyLed;
import dev.catamaran.tool.explain.NodeEvent.LegacyLoaded;
import dev.catamaran.tool.explain.NodeEvent.LegacyNoLeader;
import dev.catamaran.tool.explain.NodeEvent.LegacyStopped;
import dev.catamaran.tool.explain.NodeEvent.LegacyVote;
import dev.catamaran.tool.explain.NodeEvent.StandaloneElection;
import dev.catamaran.tool.explain.NodeEvent.WentDown;
import dev.catamaran.tool.explain.NodeEvent.WentUp;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the latest time in one server's log during which the 1.x raft had no leader. Pure. */
final class LegacyElections {

    /** An election begins after 15 to 20 s, so this is the third in a row. */
    private static final Duration TOO_LONG = Duration.ofSeconds(30);

    /**
     * A server without a leader votes every 20 s at most. Silence is the only sign of an election
     * that the former leader wins, because Nacos logs a leader only when it is another one.
     */
    private static final Duration SILENCE = Duration.ofMinutes(2);

    /** The first or the last time of an entry: repetitions may straddle other events. */
    private record Moment(LocalDateTime at, Entry entry) {}

    private final NodeStory story;

    LegacyElections(NodeStory story) {
        this.story = story;
    }

    static boolean isLed(NodeEvent event) {
        return event instanceof LegacyLeader
                || event instanceof LegacyLed
                || event instanceof StandaloneElection;
    }

    /**
     * Whether repetitions of one must not be joined across the other, which would hide a change.
     */
    static boolean separate(NodeEvent one, NodeEvent other) {
        return (isUnled(one) && endsElections(other)) || (endsElections(one) && isUnled(other));
    }

    private static boolean isUnled(NodeEvent event) {
        return isElection(event) || event instanceof LegacyNoLeader;
    }

    private static boolean endsElections(NodeEvent event) {
        return isLed(event) || isStop(event);
    }

    private static boolean isElection(NodeEvent event) {
        return event instanceof LegacyElection || event instanceof LegacyVote;
    }

    /** After these a server needs no 1.x raft, or {@link ModeRules} reports that it is gone. */
    private static boolean isStop(NodeEvent event) {
        return event instanceof LegacyStopped
                || event instanceof WentUp
                || event instanceof WentDown;
    }

    Optional<Finding> finding() {
        Optional<Finding> past = Optional.empty();
        List<Moment> run = new ArrayList<>();
        boolean running = true;
        for (Moment moment : moments()) {
            NodeEvent event = moment.entry().event();
            boolean sign = running && isUnled(event);
            if (endsElections(event) || (sign && isOver(run, moment))) {
                if (isLong(run)) {
                    past = Optional.of(finding(run).endedAt(Optional.of(moment.at())));
                }
                run.clear();
            }
            if (sign) {
                run.add(moment);
            }
            running = event instanceof LegacyLoaded || (running && !isStop(event));
        }
        if (!isLong(run)) {
            return past;
        }
        // logs of one server are seldom copied at one moment, so the silence must be a long one
        Optional<LocalDateTime> silent =
                Optional.of(last(run).at().plus(SILENCE.multipliedBy(5)))
                        .filter(at -> story.end().isAfter(at) && hasElection(run));
        return Optional.of(finding(run).endedAt(silent));
    }

    private List<Moment> moments() {
        List<Moment> moments = new ArrayList<>();
        for (Entry entry : story.entries()) {
            moments.add(new Moment(entry.first(), entry));
            if (entry.count() > 1) {
                moments.add(new Moment(entry.last(), entry));
            }
        }
        moments.sort(Comparator.comparing(Moment::at));
        return moments;
    }

    /** Whether the elections of a run had stopped well before this one began. */
    private static boolean isOver(List<Moment> run, Moment next) {
        return !run.isEmpty()
                && isElection(next.entry().event())
                && next.entry().first().isAfter(last(run).at().plus(SILENCE));
    }

    private static boolean isLong(List<Moment> run) {
        return !run.isEmpty() && !run.get(0).at().plus(TOO_LONG).isAfter(last(run).at());
    }

    private static boolean hasElection(List<Moment> run) {
        return run.stream().anyMatch(moment -> isElection(moment.entry().event()));
    }

    private static Moment last(List<Moment> run) {
        return run.get(run.size() - 1);
    }

    private Finding finding(List<Moment> run) {
        LocalDateTime from = run.get(0).at();
        LocalDateTime to = last(run).at();
        return new Finding(
                "legacy-raft-without-leader",
                Severity.STUCK,
                8,
                story.node(),
                Times.between(from, to),
                "the 1.x raft had no leader for "
                        + Times.span(from, to)
                        + ": persistent instances and services could not be written",
                "a leader needs the votes of more than half of cluster.conf, which it asks for on"
                        + " the HTTP port",
                run.stream()
                        .map(Moment::entry)
                        .distinct()
                        .limit(3)
                        .map(
                                e ->
                                        e.place()
                                                + ": "
                                                + Words.of(e.event())
                                                + ", "
                                                + e.count()
                                                + " times")
                        .toList(),
                List.of(
                        "start the missing members, and open the HTTP port between them",
                        "make cluster.conf the same on every node, with the address that each"
                                + " server has now",
                        "do not delete data/naming: it holds the persistent records"));
    }
}
