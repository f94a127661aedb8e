package dev.catamaran.it.calls;

import dev.catamaran.it.calls.Runner.Run;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the differences that sequences show, and shrinks each to its shortest sequence. */
public final class Search {
    private static final int CONFIRMATIONS = 2;
    private static final Comparator<Difference> SHORTEST_FIRST =
            Comparator.comparing(Difference::sequence, Sequence.SHORTEST_FIRST);

    private final Runner runner;
    private final Map<String, Comparison> comparisons = new LinkedHashMap<>();
    private final Map<Run, List<Answer>> answers = new HashMap<>();
    private final Map<List<String>, List<Difference>> known = new LinkedHashMap<>();
    private final List<Difference> unstable = new ArrayList<>();

    public Search(Runner runner, List<Comparison> comparisons) {
        this.runner = runner;
        comparisons.forEach(one -> this.comparisons.put(one.server(), one));
    }

    public List<Difference> found() {
        return known.values().stream().flatMap(List::stream).sorted(SHORTEST_FIRST).toList();
    }

    /** Differences that did not repeat, such as a write that one server showed late. */
    public List<Difference> unstable() {
        return List.copyOf(unstable);
    }

    /** Takes over those differences of an earlier search that the servers still show. */
    public void recall(List<Difference> earlier) throws IOException, InterruptedException {
        ask(earlier.stream().flatMap(one -> runs(one, one.sequence())));
        earlier.forEach(one -> shownBy(one.sequence(), one).ifPresent(this::remember));
    }

    /** Sends the sequences to every server, and returns the differences that are new. */
    public List<Difference> explore(List<Sequence> sequences)
            throws IOException, InterruptedException {
        askAll(sequences);
        List<Difference> open = new ArrayList<>();
        for (Sequence sequence : sequences) {
            comparisons.values().forEach(one -> open.addAll(differences(one, sequence)));
        }
        open.sort(SHORTEST_FIRST);
        open.removeIf(this::isKnown);
        List<Difference> added = new ArrayList<>();
        while (!open.isEmpty()) {
            // the shortest example of a kind often explains the others, so those wait
            List<Difference> examples = new ArrayList<>();
            for (Difference one : open) {
                if (examples.stream().noneMatch(example -> example.explains(one))) {
                    examples.add(one);
                }
            }
            open.removeAll(examples);
            for (Difference one : confirmed(shrunk(examples))) {
                if (!isKnown(one)) {
                    remember(one);
                    added.add(one);
                }
            }
            open.removeIf(this::isKnown);
        }
        return added;
    }

    /** Sends the sequences to each server that has not answered them yet. */
    public void askAll(Collection<Sequence> sequences) throws IOException, InterruptedException {
        List<String> servers =
                comparisons.values().stream().flatMap(Comparison::servers).distinct().toList();
        ask(sequences.stream().flatMap(one -> servers.stream().map(at -> new Run(at, one))));
    }

    /** A server's answer to the last call of a sequence that it has been sent. */
    public Answer lastAnswer(String server, Sequence sequence) {
        List<Answer> all = answers.get(new Run(server, sequence));
        return all.get(all.size() - 1);
    }

    private List<Difference> shrunk(List<Difference> examples)
            throws IOException, InterruptedException {
        List<Difference> shortest = new ArrayList<>();
        List<Difference> shrinking = examples;
        while (!shrinking.isEmpty()) {
            ask(
                    shrinking.stream()
                            .flatMap(
                                    one ->
                                            one.sequence().simpler().stream()
                                                    .flatMap(simpler -> runs(one, simpler))));
            List<Difference> next = new ArrayList<>();
            for (Difference one : shrinking) {
                one.sequence().simpler().stream()
                        .flatMap(simpler -> shownBy(simpler, one).stream())
                        .findFirst()
                        .ifPresentOrElse(next::add, () -> shortest.add(one));
            }
            shrinking = next.stream().distinct().filter(one -> !isKnown(one)).toList();
        }
        return shortest.stream().distinct().sorted(SHORTEST_FIRST).toList();
    }

    private List<Difference> confirmed(List<Difference> candidates)
            throws IOException, InterruptedException {
        List<Difference> left = new ArrayList<>(candidates);
        for (int i = 0; i < CONFIRMATIONS; i++) {
            answers.putAll(
                    runner.run(left.stream().flatMap(one -> runs(one, one.sequence())).toList()));
            left.removeIf(one -> shownBy(one.sequence(), one).isEmpty() && unstable.add(one));
        }
        return left;
    }

    /** The difference of the same kind that this sequence ends with. */
    private Optional<Difference> shownBy(Sequence sequence, Difference like) {
        return differences(comparisons.get(like.server()), sequence).stream()
                .filter(one -> one.sequence().equals(sequence) && one.kind().equals(like.kind()))
                .findFirst();
    }

    private List<Difference> differences(Comparison comparison, Sequence sequence) {
        return comparison.differences(sequence, server -> answers.get(new Run(server, sequence)));
    }

    private Stream<Run> runs(Difference difference, Sequence sequence) {
        return comparisons.get(difference.server()).servers().map(at -> new Run(at, sequence));
    }

    private void ask(Stream<Run> runs) throws IOException, InterruptedException {
        answers.putAll(runner.run(runs.filter(run -> !answers.containsKey(run)).toList()));
    }

    private boolean isKnown(Difference difference) {
        return known.getOrDefault(difference.kind(), List.of()).stream()
                .anyMatch(one -> one.explains(difference));
    }

    private void remember(Difference difference) {
        known.computeIfAbsent(difference.kind(), kind -> new ArrayList<>()).add(difference);
    }
}
