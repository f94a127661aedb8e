package dev.catamaran.tool.upgrade.plan;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.release.UpgradePolicy.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual's findings and version pairs come from the code. */
class ManualTablesTest {
    @Test
    void theFindingsAreThoseOfTheCatalogue() throws IOException {
        Map<String, List<FindingCatalogue.Entry>> sections =
                FindingCatalogue.ENTRIES.stream()
                        .collect(groupingBy(FindingCatalogue.Entry::section));
        for (var section : sections.entrySet()) {
            StringBuilder table =
                    new StringBuilder("| Finding | Meaning | Remedy |\n|---|---|---|\n");
            for (FindingCatalogue.Entry entry : section.getValue()) {
                String ids = entry.ids().stream().collect(joining("`, `", "`", "`"));
                table.append("| %s | %s | %s |\n".formatted(ids, entry.meaning(), entry.remedy()));
            }
            assertBlock("tool/findings.md", section.getKey(), table.toString());
        }
    }

    @Test
    void aFindingOutsideTheCatalogueFailsItsTest() {
        assertThatThrownBy(() -> new Finding("", "unheard-of", "", ""))
                .hasMessageContaining("findings.txt");
    }

    @Test
    void theVersionPairsAreThoseOfThePolicy() throws IOException {
        StringBuilder table =
                new StringBuilder("| Strategy | From | To | Needs |\n|---|---|---|---|\n");
        for (Strategy method : Strategy.values()) {
            Map<List<String>, List<MemberVersion>> targets = new LinkedHashMap<>();
            for (MemberVersion to : NacosReleases.ALL) {
                String sources =
                        ranges(
                                NacosReleases.ALL.stream()
                                        .filter(one -> one.compareTo(to) < 0)
                                        .toList(),
                                from -> UpgradePolicy.obstacle(new Run(method, from, to)).isEmpty(),
                                " or later");
                String needs =
                        UpgradePolicy.untested(method, to)
                                .map(one -> "`--accept " + one.id() + "`")
                                .orElse("");
                if (!sources.isEmpty()) {
                    targets.computeIfAbsent(List.of(sources, needs), key -> new ArrayList<>())
                            .add(to);
                }
            }
            targets.forEach(
                    (key, all) ->
                            table.append(
                                    "| %s | %s | %s | %s |\n"
                                            .formatted(
                                                    method.name().toLowerCase(Locale.ROOT),
                                                    key.get(0),
                                                    ranges(NacosReleases.ALL, all::contains, ""),
                                                    key.get(1))));
        }
        assertBlock("compatibility.md", "version pairs", table.toString());
    }

    /** A range that reaches the last release ends with {@code open}, unless that is empty. */
    private static String ranges(
            List<MemberVersion> releases, Predicate<MemberVersion> included, String open) {
        List<String> ranges = new ArrayList<>();
        int first = 0;
        for (int i = 0; i < releases.size(); i++) {
            boolean isLast = i == releases.size() - 1;
            if (!included.test(releases.get(i))) {
                first = i + 1;
            } else if (isLast && !open.isEmpty()) {
                ranges.add(releases.get(first) + open);
            } else if (isLast || !included.test(releases.get(i + 1))) {
                ranges.add(releases.get(first) + (first == i ? "" : " to " + releases.get(i)));
            }
        }
        return String.join(", ", ranges);
    }

    private static void assertBlock(String name, String title, String table) throws IOException {
        Path page = Path.of("../docs", name);
        String start = "<!-- generated: " + title + " -->\n";
        String block = start + "\n" + table + "\n<!-- end -->";
        if (Boolean.getBoolean("manual.update")) {
            Files.writeString(
                    page,
                    Files.readString(page)
                            .replaceFirst(
                                    "(?s)" + Pattern.quote(start) + ".*?<!-- end -->",
                                    Matcher.quoteReplacement(block)));
        }
        assertThat(Files.readString(page))
                .withFailMessage(
                        "%s has a stale table (%s). Run this test with -Dmanual.update=true",
                        page, title)
                .contains(block);
    }
}
