package dev.catamaran.style;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** References into the manual resolve, and its Chinese pages follow the English. */
class ManualTest {

    private static final String CHINESE = ".zh-CN.md";

    private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```.*?```");
    private static final Pattern LINK_TO_HEADING = Pattern.compile("\\]\\(([^):#]*)#([^)]+)\\)");
    private static final Pattern CITATION =
            Pattern.compile("\\b(docs/[\\w/.-]+\\.md)(?:#([\\w-]+))?");

    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| `[^|]*");
    private static final Pattern SHARED =
            Pattern.compile("(?sm)^<!-- shared: (\\S+) -->(.*?)<!-- end -->");

    private static final List<Path> PAGES = Sources.files(".md");

    @Test
    void everyLinkToAHeadingFindsIt() {
        List<String> broken = new ArrayList<>();
        for (Path page : PAGES) {
            for (MatchResult link : matches(LINK_TO_HEADING, Sources.text(page))) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                if (!anchors(target).contains(link.group(2))) {
                    broken.add(Sources.root().relativize(page) + ": " + link.group());
                }
            }
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void everyPageThatTheCodeCitesExists() {
        List<String> broken = new ArrayList<>();
        for (Path file : Sources.java()) {
            for (MatchResult citation : matches(CITATION, Sources.text(file))) {
                Path page = Sources.root().resolve(citation.group(1));
                String anchor = citation.group(2);
                if (!Files.exists(page) || (anchor != null && !anchors(page).contains(anchor))) {
                    broken.add(file.getFileName() + ": " + citation.group());
                }
            }
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void everyChinesePageHasTheCommandsOfItsEnglishTwin() {
        assertThat(PAGES)
                .filteredOn(ManualTest::isChinese)
                .isNotEmpty()
                .allSatisfy(page -> assertThat(commands(page)).isEqualTo(commands(english(page))));
    }

    @Test
    void theChineseFindingsAreTheEnglishOnes() {
        Path page = Sources.root().resolve("docs/tool/findings" + CHINESE);

        assertThat(names(page)).hasSizeGreaterThan(100).isEqualTo(names(english(page)));
    }

    /** The first cells of a page's tables. */
    private static List<String> names(Path page) {
        return matches(FIRST_CELL, Sources.text(page)).stream().map(MatchResult::group).toList();
    }

    @Test
    void theSharedPartsOfTheRunbooksAreEqual() {
        Map<String, List<String>> copies = new TreeMap<>();
        for (Path page : PAGES) {
            for (MatchResult part : matches(SHARED, Sources.text(page))) {
                copies.computeIfAbsent(
                                part.group(1) + (isChinese(page) ? CHINESE : ""),
                                first -> new ArrayList<>())
                        .add(part.group(2));
            }
        }

        assertThat(copies)
                .isNotEmpty()
                .allSatisfy(
                        (name, texts) ->
                                assertThat(texts)
                                        .as(name)
                                        .hasSizeGreaterThan(1)
                                        .containsOnly(texts.get(0)));
    }

    private static Path english(Path page) {
        return Path.of(page.toString().replace(CHINESE, ".md"));
    }

    private static boolean isChinese(Path page) {
        return page.toString().endsWith(CHINESE);
    }

    /** The page's code blocks without their comments, which are translated. */
    private static List<String> commands(Path page) {
        return matches(CODE_BLOCK, Sources.text(page)).stream()
                .map(block -> block.group().replaceAll(" +# .*", ""))
                .toList();
    }

    /** The anchors that GitHub gives to the page's headings. */
    private static List<String> anchors(Path page) {
        return CODE_BLOCK
                .matcher(Sources.text(page))
                .replaceAll("")
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(heading -> heading.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
                .toList();
    }

    private static List<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }
}
