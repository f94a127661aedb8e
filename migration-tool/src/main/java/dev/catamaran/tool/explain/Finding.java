package dev.catamaran.tool.explain;

import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One cause that was found, for an operator to read and for a program to act on.
 *
 * @param id stable name, told in {@code docs/tool/diagnose.md}
 * @param severity how bad
 * @param incident number of the kind of incident in that page; 0 when it is none
 * @param node whose log or answer shows it, empty for the whole cluster
 * @param when first and last time, or "now" for a live cluster
 * @param what what happened
 * @param why the rule of that version that made it happen
 * @param evidence lines or answers to look up
 * @param remedy what to do, most careful first
 */
record Finding(
        String id,
        Severity severity,
        int incident,
        String node,
        String when,
        String what,
        String why,
        List<String> evidence,
        List<String> remedy) {

    Finding {
        evidence = List.copyOf(evidence);
        remedy = List.copyOf(remedy);
    }

    /**
     * This finding as a warning about the past, if the logs show that it has ended.
     *
     * @param end when they first show that
     */
    Finding endedAt(Optional<LocalDateTime> end) {
        return end.map(
                        at ->
                                new Finding(
                                        id,
                                        Severity.WARNING,
                                        incident,
                                        node,
                                        when,
                                        what + "; this was over by " + Times.of(at),
                                        why,
                                        evidence,
                                        List.of(
                                                "check that no record was lost meanwhile: catamaran"
                                                        + " verify http://NODE1:8848"
                                                        + " http://NODE2:8848")))
                .orElse(this);
    }

    /** This finding with the paths in its evidence and remedy rewritten. */
    Finding withPaths(UnaryOperator<String> rewrite) {
        return new Finding(
                id,
                severity,
                incident,
                node,
                when,
                what,
                why,
                evidence.stream().map(rewrite).toList(),
                remedy.stream().map(rewrite).toList());
    }

    /** Ordered from bad to harmless. */
    enum Severity {
        /** Records were or can be lost, or clients are refused. */
        OUTAGE,
        /** The cluster does not go on by itself. */
        STUCK,
        /** Worth knowing before the next step. */
        WARNING,
        /** Tells what moved the cluster. */
        NOTE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
