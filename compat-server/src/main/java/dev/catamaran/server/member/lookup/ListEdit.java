package dev.catamaran.server.member.lookup;

import dev.catamaran.registry.settings.SavedText;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a member into the text of a {@code cluster.conf}, or takes it out. Everything else stays
 * as people wrote it. Pure.
 *
 * @param defaultPort port of addresses that name none
 */
record ListEdit(int defaultPort) {

    /** The text with the address in a line of its own at the end; the same if it is there. */
    String with(String text, String member) {
        if (!without(text, member).equals(text)) {
            return text;
        }
        String gap = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
        return text + gap + member + "\n";
    }

    /** The text without the address; a line that held nothing else goes with it. */
    String without(String text, String member) {
        StringBuilder kept = new StringBuilder();
        for (String line : text.split("(?<=\n)", -1)) {
            kept.append(line(line, member));
        }
        return kept.toString();
    }

    private String line(String line, String member) {
        int comment = line.indexOf('#');
        String said = comment < 0 ? line : line.substring(0, comment);
        List<String> parts = new ArrayList<>(List.of(said.split(",", -1)));
        if (!parts.removeIf(part -> names(SavedText.strip(part), member))) {
            return line;
        }
        String rest = SavedText.strip(String.join(",", parts));
        if (rest.isEmpty() && comment < 0) {
            return "";
        }
        return rest
                + (rest.isEmpty() || comment < 0 ? "" : " ")
                + (comment < 0 ? (line.endsWith("\n") ? "\n" : "") : line.substring(comment));
    }

    private boolean names(String part, String member) {
        return part.equals(member) || (part + ":" + defaultPort).equals(member);
    }
}
