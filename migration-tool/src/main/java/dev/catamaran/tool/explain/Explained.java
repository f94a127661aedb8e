package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.LiveNode.Moved;
import dev.catamaran.tool.live.nacos.ClusterAccess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The whole answer of {@code catamaran explain}.
 *
 * @param stories what the logs tell, empty for a live cluster
 * @param live what a live cluster answered, empty for logs
 * @param findings the worst first, then by time
 * @param notes what was left out and why
 */
record Explained(
        List<NodeStory> stories, List<LiveNode> live, List<Finding> findings, List<String> notes) {

    private static final String NO_HISTORY =
            "Nacos servers tell only how they stand now: for what moved them give the logs of each"
                    + " node, catamaran explain NODE/logs...";

    Explained {
        stories = List.copyOf(stories);
        live = List.copyOf(live);
        findings = List.copyOf(findings);
        notes = List.copyOf(notes);
    }

    static Explained ofLogs(List<NodeStory> stories, List<String> notes) {
        List<Finding> found = new ArrayList<>();
        for (NodeStory story : stories) {
            found.addAll(new ModeRules(story).findings());
            found.addAll(new RaftRules(story).findings());
        }
        found.addAll(new ClusterRules(stories).findings());
        return new Explained(stories, List.of(), sorted(found), notes);
    }

    static Explained ofLive(List<LiveNode> live) {
        List<String> notes = new ArrayList<>(raft(live));
        if (live.stream().anyMatch(node -> node.trouble().isEmpty() && node.reasons().isEmpty())) {
            notes.add(NO_HISTORY);
        }
        return new Explained(List.of(), live, sorted(new LiveRules(live).findings()), notes);
    }

    /** The same with the cluster's context path in what the findings tell to call. */
    Explained in(ClusterAccess access) {
        UnaryOperator<String> rewrite =
                text -> text.replace("/nacos/v1/", access.context() + "/v1/");
        return new Explained(
                stories,
                live,
                findings.stream().map(one -> one.withPaths(rewrite)).toList(),
                notes);
    }

    /** The same with more findings. */
    Explained with(List<Finding> more) {
        List<Finding> all = new ArrayList<>(findings);
        all.addAll(more);
        return new Explained(stories, live, sorted(all), notes);
    }

    /** Whether the raft groups are well, as a member of ours says, or who leads them elsewhere. */
    private static List<String> raft(List<LiveNode> live) {
        List<String> said =
                live.stream()
                        .flatMap(node -> node.reasons().stream())
                        .map(LiveNode.Spoken::raft)
                        .filter(answer -> !answer.isEmpty())
                        .limit(1)
                        .toList();
        TreeMap<String, String> leaders = new TreeMap<>();
        live.forEach(
                node ->
                        node.groups()
                                .forEach(
                                        (name, group) ->
                                                group.leader()
                                                        .ifPresent(it -> leaders.put(name, it))));
        if (!said.isEmpty() || leaders.isEmpty()) {
            return said;
        }
        return List.of(
                "every raft group elects a leader of its own: different leaders are all right, and"
                        + " so is one for all. Now "
                        + leaders.entrySet().stream()
                                .map(led -> led.getKey() + " is led by " + led.getValue())
                                .collect(Collectors.joining(", ")));
    }

    /** What moved a running cluster of ours, oldest first; each move once, whoever told it. */
    List<Moved> moves() {
        TreeMap<Long, Moved> moves = new TreeMap<>();
        live.stream()
                .flatMap(node -> node.reasons().stream())
                .flatMap(spoken -> spoken.moves().stream())
                .forEach(move -> moves.putIfAbsent(move.revision(), move));
        return List.copyOf(moves.values());
    }

    /** Whether everything that was named could be looked at. */
    boolean isComplete() {
        return findings.stream().noneMatch(Gaps::isGap);
    }

    /** True if something is worse than worth knowing. */
    boolean needsAction() {
        return findings.stream()
                .anyMatch(
                        finding ->
                                finding.severity() == Finding.Severity.OUTAGE
                                        || finding.severity() == Finding.Severity.STUCK);
    }

    private static List<Finding> sorted(List<Finding> findings) {
        return findings.stream()
                .sorted(Comparator.comparing(Finding::severity).thenComparing(Finding::when))
                .toList();
    }
}
