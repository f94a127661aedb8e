package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Stored records that a member cannot read, or that its other stack cannot hold.
 *
 * @param count how many there are
 * @param records those that its status names
 */
record RecordProblems(long count, List<Problem> records) {

    /** One record; docs/members/records.md has the rules. */
    record Problem(String rule, String record, String what, String advice) {

        boolean isUnreadable() {
            return rule.equals("record-unreadable");
        }
    }

    /** Reads the field {@code recordProblems} of a status, which older members lack. */
    static RecordProblems of(JsonNode json) {
        return new RecordProblems(
                json.path("count").asLong(0),
                json.path("records")
                        .valueStream()
                        .map(
                                one ->
                                        new Problem(
                                                one.path("rule").asString(""),
                                                one.path("record").asString(""),
                                                one.path("what").asString(""),
                                                one.path("advice").asString("")))
                        .toList());
    }

    /** Members hold the same records, so each record is named once for the cluster. */
    static List<Finding> findings(List<LiveNode> nodes) {
        List<RecordProblems> all =
                nodes.stream()
                        .flatMap(node -> node.reasons().stream())
                        .map(LiveNode.Spoken::problems)
                        .toList();
        List<Finding> found = new ArrayList<>();
        finding(
                        all,
                        Problem::isUnreadable,
                        "records-unreadable",
                        Severity.OUTAGE,
                        "stored records cannot be read",
                        "they are missing from every list and from exports")
                .ifPresent(found::add);
        finding(
                        all,
                        problem -> !problem.isUnreadable(),
                        "records-not-convertible",
                        Severity.STUCK,
                        "the other stack cannot hold some stored records",
                        "the mirror stays incomplete, so the primary cannot change")
                .ifPresent(found::add);
        return found;
    }

    private static Optional<Finding> finding(
            List<RecordProblems> all,
            Predicate<Problem> kind,
            String id,
            Severity severity,
            String what,
            String why) {
        List<Problem> named =
                all.stream()
                        .flatMap(one -> one.records().stream())
                        .filter(kind)
                        .distinct()
                        .toList();
        if (named.isEmpty()) {
            return Optional.empty();
        }
        List<String> evidence = new ArrayList<>();
        named.forEach(
                one -> evidence.add(one.record() + ": " + one.what() + " (" + one.rule() + ")"));
        long unnamed =
                all.stream().mapToLong(one -> one.count() - one.records().size()).max().orElse(0);
        if (unnamed > 0) {
            evidence.add(
                    unnamed + " more records have problems, and are named once these are repaired");
        }
        return Optional.of(
                new Finding(
                        id,
                        severity,
                        0,
                        "",
                        "now",
                        what,
                        why,
                        evidence,
                        named.stream().map(Problem::advice).distinct().toList()));
    }
}
