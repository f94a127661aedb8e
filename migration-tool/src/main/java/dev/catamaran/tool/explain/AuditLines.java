package dev.catamaran.tool.explain;

import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.home.TreeManifest;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An audit as members answer it, looked at by what {@code docs/members/admin-api.md} says of its
 * lines and by nothing of the servers' code.
 *
 * @param source where the lines are from
 * @param lines by their sequence numbers, as far as they are whole
 * @param problem the first thing that is wrong; empty when nothing is
 */
public record AuditLines(String source, SortedMap<Long, String> lines, Optional<String> problem) {

    private static final Pattern FORM =
            Pattern.compile(
                    "(\\{\"sequence\":(\\d{1,18}),\"previous\":\"([0-9a-f]{64})\",\"entry\":\\{.*})"
                            + ",\"hash\":\"([0-9a-f]{64})\"}");

    private static final String NOTHING = "0".repeat(64);

    public AuditLines {
        requireNonNull(source, "source is null");
        lines = Collections.unmodifiableSortedMap(new TreeMap<>(lines));
        requireNonNull(problem, "problem is null");
    }

    /** Looks at lines in their order; stops at the first that does not fit. */
    public static AuditLines of(String source, List<String> text) {
        SortedMap<Long, String> whole = new TreeMap<>();
        String before = "";
        for (int i = 0; i < text.size(); i++) {
            Matcher line = FORM.matcher(text.get(i));
            if (!line.matches()) {
                return broken(source, whole, "line " + (i + 1) + " is no line of an audit");
            }
            long sequence = Long.parseLong(line.group(2));
            String previous = line.group(3);
            if (!sha256(line.group(1)).equals(line.group(4))) {
                return broken(source, whole, "entry " + sequence + " was changed");
            }
            boolean follows =
                    whole.isEmpty()
                            ? sequence > 1 || previous.equals(NOTHING)
                            : sequence == whole.lastKey() + 1 && previous.equals(before);
            if (!follows) {
                return broken(
                        source,
                        whole,
                        "entry "
                                + sequence
                                + " does not follow the one before: some are missing,"
                                + " or were put in");
            }
            whole.put(sequence, text.get(i));
            before = line.group(4);
        }
        return new AuditLines(source, whole, Optional.empty());
    }

    private static AuditLines broken(String source, SortedMap<Long, String> whole, String problem) {
        return new AuditLines(source, whole, Optional.of(problem));
    }

    /**
     * These lines with those of another source, whole only if both are of one chain: what both have
     * is the same, and one goes on where the other ends.
     */
    public AuditLines with(AuditLines other) {
        if (lines.isEmpty() || other.lines.isEmpty() || problem.isPresent()) {
            return lines.isEmpty() && problem.isEmpty() ? other : this;
        }
        String both = source + " and " + other.source;
        for (long sequence : lines.keySet()) {
            String theirs = other.lines.get(sequence);
            if (theirs != null && !theirs.equals(lines.get(sequence))) {
                return broken(both, lines, "entry " + sequence + " is not the same in both");
            }
        }
        SortedMap<Long, String> all = new TreeMap<>(lines);
        all.putAll(other.lines);
        AuditLines joined = of(both, List.copyOf(all.values()));
        return new AuditLines(both, joined.lines, joined.problem.or(() -> other.problem));
    }

    /** Hash of the last entry: who keeps it can prove later that nothing before it was changed. */
    public String head() {
        if (lines.isEmpty()) {
            return NOTHING;
        }
        String last = requireNonNull(lines.get(lines.lastKey()), "the last line is there");
        return last.substring(last.length() - 66, last.length() - 2);
    }

    private static String sha256(String text) {
        return TreeManifest.sha256(text.getBytes(StandardCharsets.UTF_8));
    }
}
