package dev.catamaran.tool.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.MemberVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReleaseDifferencesTest {
    private static final String TABLE_HEAD =
            "| Calls | Answer, from each release on | At a member |\n|---|---|---|\n";

    private static final String CHANGES_HEAD =
            "| Finding | From | Effect | What changes | Remedy |\n|---|---|---|---|---|\n";

    @Test
    void thePreconditionsNameOnlyWhatAnUpgradeCrosses() {
        assertThat(ReleaseDifferences.preconditions("2.5.2", "3.0.3").toString())
                .contains("/v1/console/namespaces", "permission")
                .doesNotContain("/v1/ns/raft");
        assertThat(ReleaseDifferences.preconditions("1.4.3", "2.5.1").toString())
                .contains("read configs over HTTP", "/v1/auth/users without the parameter search");
        assertThat(ReleaseDifferences.preconditions("1.4.3", "2.5.2").toString())
                .doesNotContain("read configs over HTTP");
        assertThat(ReleaseDifferences.preconditions("2.5.2", "2.5.2")).isEmpty();
    }

    @Test
    void theManualShowsTheTable() throws IOException {
        assertTable("../docs/reference/release-differences.md", CHANGES_HEAD, changes());
        assertTable("../testcontainers-it/differences.md", TABLE_HEAD, table());
    }

    private static void assertTable(String file, String head, String table) throws IOException {
        Path page = Path.of(file);
        String text = Files.readString(page);
        int end = text.indexOf("\n\n", text.indexOf(head));
        String expected =
                text.substring(0, text.indexOf(head))
                        + table
                        + (end < 0 ? "" : text.substring(end + 1));
        if (Boolean.getBoolean("manual.update")) {
            Files.writeString(page, expected);
        }
        assertThat(Files.readString(page))
                .as("rewrite it with -Dmanual.update=true")
                .isEqualTo(expected);
    }

    private static String changes() {
        StringBuilder table = new StringBuilder(CHANGES_HEAD);
        for (BehaviorChange change : BehaviorChange.ALL) {
            String first =
                    Stream.of("2.0.3", "2.2.3", "2.5.2", "3.1.1")
                            .filter(
                                    to ->
                                            Stream.of("1.4.3", "2.0.3")
                                                    .anyMatch(
                                                            from ->
                                                                    new GeneratedDifferences(
                                                                                    from, to)
                                                                            .introduces(change)))
                            .findFirst()
                            .orElseThrow(
                                    () -> new AssertionError("no release has " + change.name()));
            boolean blocks =
                    Stream.of(change.calls(), change.instances())
                            .anyMatch(one -> !one.pattern().equals("(?!)"));
            table.append(
                    "| `%s` | %s | %s | %s | %s |\n"
                            .formatted(
                                    change.name(),
                                    first,
                                    blocks ? "blocks" : "note",
                                    change.change().replace("*", "\\*"),
                                    change.remedy()));
        }
        return table.toString();
    }

    /** One row for all calls that changed alike. */
    private static String table() {
        List<String> releases =
                Stream.concat(
                                NacosReleases.ALL.stream().map(MemberVersion::text),
                                Stream.of("2.5.2", "3.1.1"))
                        .distinct()
                        .sorted()
                        .toList();
        Map<String, List<String>> rows = new LinkedHashMap<>();
        for (String probe : ReleaseDifferences.probes()) {
            List<String> changes = new ArrayList<>();
            String last = ReleaseDifferences.MISSING;
            for (String release : releases) {
                String answer = ReleaseDifferences.answer(probe, release);
                if (!answer.equals(last)) {
                    changes.add(release + " `" + answer + "`");
                }
                last = answer;
            }
            String member = ReleaseDifferences.answer(probe, ReleaseDifferences.MEMBER);
            if (changes.size() > 1 || !member.equals(last)) {
                rows.computeIfAbsent(
                                String.join("<br>", changes) + " | `" + member + "`",
                                same -> new ArrayList<>())
                        .add("`" + probe + "`");
            }
        }
        StringBuilder table = new StringBuilder(TABLE_HEAD);
        rows.forEach(
                (answers, probes) ->
                        table.append(
                                "| %s | %s |\n".formatted(String.join("<br>", probes), answers)));
        return table.toString();
    }
}
