package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.release.DerbyRemedy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of the check as the terminal shows it. */
public final class CheckText {
    /** The notes that have none of the other prefixes are routine. */
    private enum Group {
        LEFTOVERS("What is paused or held:", CheckResult.LEFTOVERS),
        CALLERS("What applications will notice:", CheckResult.CALLERS),
        SECURITY("Security:", SecurityNotes.PREFIX),
        DEPLOYMENT("What changes in the deployment:", CheckResult.DEPLOYMENT),
        ROUTINE("Routine notes:", ""),
        NOT_COMPARED("What could not be compared:", CheckResult.NOT_COMPARED);

        private final String heading;
        private final String prefix;

        Group(String heading, String prefix) {
            this.heading = heading;
            this.prefix = prefix;
        }

        static Group of(String note) {
            return Stream.of(values())
                    .filter(one -> one != ROUTINE && note.contains(one.prefix))
                    .findFirst()
                    .orElse(ROUTINE);
        }
    }

    /** Three lines of a wide terminal. */
    private static final int MAX_NOTE = 350;

    private static final String MORE = " ... (--verbose has the rest)";

    private static final Pattern DETAILS =
            Pattern.compile("public##(DEFAULT_GROUP@@)?|, last seen \\S+Z");

    /** How Nacos and Java begin the text of an exception. */
    private static final Pattern EXCEPTION =
            Pattern.compile("(?s)[:(]? ?(caused: |([a-z]\\w*\\.)+\\w+(Exception|Error)\\b).*");

    private CheckText() {}

    /** The findings, indented. Those with the same remedy stand together, above that remedy. */
    public static List<String> findings(List<Finding> findings) {
        Map<String, List<String>> byRemedy = new LinkedHashMap<>();
        for (Finding finding : findings.stream().distinct().toList()) {
            // several checks notice a cluster on Derby at each server, so the first one is enough
            boolean isDerby = finding.text().contains(DerbyRemedy.TEXT);
            List<String> problems =
                    byRemedy.computeIfAbsent(
                            isDerby ? derbyRemedy(findings) : finding.remedy(),
                            first -> new ArrayList<>());
            if (!isDerby || problems.isEmpty()) {
                problems.add("  " + finding.problem().replace("; " + DerbyRemedy.TEXT, ""));
            }
        }
        List<String> lines = new ArrayList<>();
        byRemedy.forEach(
                (remedy, problems) -> {
                    lines.addAll(problems);
                    lines.add("    Do: " + remedy);
                });
        return lines;
    }

    private static String derbyRemedy(List<Finding> findings) {
        return findings.stream()
                .map(Finding::remedy)
                .filter(remedy -> remedy.contains(DerbyRemedy.TEXT))
                .findFirst()
                .orElse(DerbyRemedy.TEXT);
    }

    /** The notes under their headings. */
    public static List<String> notes(List<String> notes) {
        Map<Group, List<String>> groups =
                notes.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Group::of, TreeMap::new, Collectors.toList()));
        List<String> lines = new ArrayList<>();
        groups.forEach(
                (group, members) -> {
                    lines.add(group.heading);
                    for (String note : members) {
                        lines.addAll(("  - " + note.replace(group.prefix, "")).lines().toList());
                    }
                });
        return lines;
    }

    /** The notes that the terminal shows without {@code --verbose}. */
    public static List<String> withoutRoutine(List<String> notes) {
        return notes.stream()
                .filter(note -> Group.of(note) != Group.ROUTINE)
                .map(CheckText::shorten)
                .toList();
    }

    /** A note without the details that only {@code --verbose} shows. */
    public static String shorten(String note) {
        String whole = DETAILS.matcher(note).replaceAll("");
        String text = EXCEPTION.matcher(whole).replaceFirst("");
        int room = MAX_NOTE + Group.of(note).prefix.length();
        if (text.length() > room) {
            text =
                    text.substring(
                            0, Math.max(text.lastIndexOf(' ', room - MORE.length()), room / 2));
        }
        return text.equals(whole) ? whole : text + MORE;
    }
}
