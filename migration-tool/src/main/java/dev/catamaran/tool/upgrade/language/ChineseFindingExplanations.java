package dev.catamaran.tool.upgrade.language;

import dev.catamaran.tool.upgrade.process.Resources;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains a finding by its row in docs/tool/findings.zh-CN.md, which the build packs. */
final class ChineseFindingExplanations {

    private static final Pattern FINDING = Pattern.compile("  ([a-z][a-z0-9-]+)( at \\S+)?: ");
    private static final Pattern ID = Pattern.compile("`([^`]+)`");

    /** The page leaves out the value of this option where that is the finding's ID. */
    private static final String BARE_ACCEPT = "`--accept`";

    private static final Map<String, String> EXPLANATIONS = read();

    private ChineseFindingExplanations() {}

    /** The lines to add below one that names a finding; empty for any other line. */
    static String explain(String line) {
        Matcher finding = FINDING.matcher(line);
        return finding.lookingAt() ? EXPLANATIONS.getOrDefault(finding.group(1), "") : "";
    }

    private static Map<String, String> read() {
        Map<String, String> explanations = new HashMap<>();
        for (String row : Resources.text("language/findings.zh-CN.md").lines().toList()) {
            String[] cells = row.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").split(" ?\\| ?", -1);
            if (cells.length == 5) {
                String text = "\n    含义：%s\n    办法：%s".formatted(cells[2], cells[3]);
                for (String id : ID.matcher(cells[1]).results().map(one -> one.group(1)).toList()) {
                    explanations.put(
                            id, text.replace(BARE_ACCEPT, "--accept " + id).replace("`", ""));
                }
            }
        }
        return explanations;
    }
}
