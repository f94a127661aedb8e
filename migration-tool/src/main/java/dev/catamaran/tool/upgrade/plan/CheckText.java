package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.release.DerbyRemedy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The result of the check as the terminal shows it. */
public final class CheckText {
    private static final String CALLERS = "What callers will notice:";
    private static final String SECURITY = "Security:";
    private static final String OTHER = "Other notes:";

    private CheckText() {}

    /** The findings, indented. Those with the same remedy stand together, above that remedy. */
    public static List<String> findings(List<Finding> findings) {
        Map<String, List<String>> byRemedy = new LinkedHashMap<>();
        for (Finding finding : findings.stream().distinct().toList()) {
            // several checks notice a cluster on Derby, and each wraps the remedy in its own words
            String remedy =
                    finding.text().contains(DerbyRemedy.TEXT)
                            ? derbyRemedy(findings)
                            : finding.remedy();
            byRemedy.computeIfAbsent(remedy, first -> new ArrayList<>())
                    .add("  " + finding.problem().replace("; " + DerbyRemedy.TEXT, ""));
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
        Map<String, List<String>> groups =
                notes.stream().collect(Collectors.groupingBy(CheckText::heading));
        List<String> lines = new ArrayList<>();
        for (String heading : List.of(CALLERS, SECURITY, OTHER)) {
            if (groups.containsKey(heading)) {
                lines.add(heading);
                for (String note : groups.get(heading)) {
                    String text = note.replace(CheckResult.CALLERS, "");
                    lines.add("  - " + text.replace(SecurityNotes.PREFIX, ""));
                }
            }
        }
        return lines;
    }

    private static String heading(String note) {
        if (note.contains(SecurityNotes.PREFIX)) {
            return SECURITY;
        }
        return note.contains(CheckResult.CALLERS) || note.startsWith("Clients") ? CALLERS : OTHER;
    }
}
