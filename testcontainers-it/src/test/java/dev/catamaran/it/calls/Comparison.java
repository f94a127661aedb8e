package dev.catamaran.it.calls;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares a server with its references. Pure.
 *
 * @param references the previous release; for a member, the releases before and after it. An answer
 *     that equals any of them is no difference
 */
public record Comparison(String server, List<String> references) {

    Stream<String> servers() {
        return Stream.concat(Stream.of(server), references.stream());
    }

    /**
     * Stops where the servers' data has diverged, since later differences only follow from that.
     */
    List<Difference> differences(Sequence sequence, Function<String, List<Answer>> answers) {
        List<Difference> found = new ArrayList<>();
        List<Answer> own = answers.apply(server);
        List<List<Answer>> all = references.stream().map(answers).toList();
        List<List<Answer>> alike = new ArrayList<>(all);
        for (int i = 0; i < own.size(); i++) {
            int index = i;
            // an operation that a release adds breaks no caller
            alike.removeIf(other -> other.get(index).equals(Answer.NO_ROUTE));
            if (alike.isEmpty()) {
                break;
            }
            Answer answer = own.get(index);
            Answer reference = alike.get(0).get(index);
            List<Answer> others =
                    all.stream()
                            .filter(other -> other.size() > index)
                            .map(other -> other.get(index))
                            .toList();
            for (String aspect : aspects(reference, answer)) {
                if (others.stream()
                        .noneMatch(other -> other.get(aspect).equals(answer.get(aspect)))) {
                    String before = reference.get(aspect).orElseThrow();
                    String after = answer.get(aspect).orElseThrow();
                    found.add(new Difference(server, sequence.upTo(index), aspect, before, after));
                }
            }
            if (hasDiverged(reference, answer)) {
                break;
            }
            alike.removeIf(other -> hasDiverged(other.get(index), answer));
        }
        return found;
    }

    /** The aspects that differ. With another status or other items, the rest says nothing new. */
    private static List<String> aspects(Answer reference, Answer answer) {
        Set<String> all = new TreeSet<>(answer.aspects().keySet());
        all.addAll(reference.aspects().keySet());
        all.removeIf(aspect -> !differ(reference, answer, aspect));
        return all.stream()
                .filter(aspect -> aspect.equals(Answer.STATUS) || aspect.startsWith("length "))
                .findFirst()
                .map(List::of)
                .orElse(List.copyOf(all));
    }

    /** Two refusals change nothing, whatever their status. */
    private static boolean hasDiverged(Answer reference, Answer answer) {
        return reference.isOk() != answer.isOk()
                || aspects(reference, answer).stream().anyMatch(one -> one.startsWith("length "));
    }

    private static boolean differ(Answer reference, Answer answer, String aspect) {
        Optional<String> before = reference.get(aspect);
        Optional<String> after = answer.get(aspect);
        return before.isPresent() && after.isPresent() && !before.equals(after);
    }
}
