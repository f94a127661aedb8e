package dev.catamaran.tool.upgrade.plan;

import java.util.List;
import java.util.stream.Stream;

/**
 * What is known before the first change.
 *
 * @param notes what the operator should know, but need not act on
 */
public record CheckResult(List<Finding> findings, List<String> notes) {

    public static final CheckResult NOTHING = new CheckResult(List.of(), List.of());

    public static CheckResult of(List<Finding> findings) {
        return new CheckResult(findings, List.of());
    }

    public CheckResult and(CheckResult other) {
        return new CheckResult(
                Stream.concat(findings.stream(), other.findings.stream()).toList(),
                Stream.concat(notes.stream(), other.notes.stream()).distinct().toList());
    }
}
