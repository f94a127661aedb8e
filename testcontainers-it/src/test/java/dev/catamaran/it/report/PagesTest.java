package dev.catamaran.it.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PagesTest {

    private static final String TIME = "2026-01-02T03:04:05Z";

    @TempDir Path folder;

    @Test
    void aTestStandsUnderEveryVersionThatTookPartAndTheWorstColoursTheCell() {
        Matrix matrix =
                new Matrix(
                        List.of(
                                trial(
                                        "a",
                                        Suite.HANDOVER,
                                        Trial.Result.PASSED,
                                        "nacos 2.0.4 as 1.4.2"),
                                trial("b", Suite.HANDOVER, Trial.Result.FAILED, "nacos 2.0.4"),
                                trial("c", Suite.HANDOVER, Trial.Result.PASSED, "home of 1.4.2"),
                                trial("d", Suite.FAULTS, Trial.Result.PASSED, "client 2.0.4")));

        assertThat(matrix.columns()).containsExactly(Matrix.OURS_ALONE, "2.0.4", "home of 1.4.2");
        assertThat(matrix.cell(Suite.HANDOVER, "2.0.4").result()).isEqualTo(Trial.Result.FAILED);
        assertThat(matrix.cell(Suite.HANDOVER, "2.0.4").text()).isEqualTo("1 failed, 1 passed");
        assertThat(matrix.cell(Suite.HANDOVER, Matrix.OURS_ALONE).isEmpty()).isTrue();
        assertThat(matrix.cell(Suite.FAULTS, Matrix.OURS_ALONE).seconds()).isEqualTo(7);
    }

    @Test
    void anUpgradeHasACellForEachPlatformAndARetryShows() {
        String upgrade = "rolling, 2.2.3 to 2.5";
        Seen onHosts =
                new Seen(
                        List.of(),
                        List.of("process", UpgradePlatform.HOSTS.way(upgrade)),
                        List.of(),
                        List.of());
        Trial retried =
                new Trial(
                        "a",
                        Suite.WHOLE_UPGRADE,
                        "a",
                        Trial.Result.PASSED,
                        7,
                        "a lost write",
                        onHosts,
                        "commit abc",
                        TIME);
        Matrix matrix = new Matrix(List.of(retried));

        assertThat(MarkdownPage.of(matrix))
                .contains(
                        "0 not run, on commit abc",
                        "| "
                                + upgrade
                                + " | 1 passed, 7 s, commit abc | not run | not run | not run |",
                        "| `a` | passed | a lost write |");
        assertThat(HtmlPage.of(matrix)).contains(upgrade, "Passed after a failure", "a lost write");
    }

    @Test
    void versionsAreOrderedByNumber() {
        assertThat(Matrix.compareVersions("2.10.0", "2.9.1")).isPositive();
        assertThat(Matrix.compareVersions("2.4.0.1", "2.4.1")).isNegative();
        assertThat(Matrix.compareVersions("2.4", "2.4.0")).isNegative();
    }

    @Test
    void theNewestResultOfATestCountsAndThatOfAnotherBuildDoesNot() throws IOException {
        Pages old = new Pages(folder, "old", false);
        old.add(trial("gone", Suite.FAULTS, Trial.Result.PASSED, "nacos 2.0.4"));
        Pages pages = new Pages(folder, "new", false);
        assertThat(pages.find("gone")).isEmpty();

        pages.add(trial("new", "kept", Trial.Result.FAILED));
        pages.add(trial("new", "kept", Trial.Result.PASSED));

        assertThat(pages.all()).containsExactly(trial("new", "kept", Trial.Result.PASSED));
        assertThat(pages.find("kept")).contains(trial("new", "kept", Trial.Result.PASSED));
        assertThat(pages.summary()).startsWith("1 tests: 1 passed, 0 failed, 0 not run");
    }

    @Test
    void aSkipHidesNoFailureAndOtherBuildsCountOnlyOpenly() throws IOException {
        Pages pages = new Pages(folder, "new", true);
        pages.add(trial("old", "a", Trial.Result.PASSED));
        pages.add(trial("new", "b", Trial.Result.FAILED));
        pages.add(trial("new", "b", Trial.Result.NOT_RUN));

        assertThat(pages.summary())
                .startsWith("2 tests: 1 passed, 1 failed, 0 not run, on 2 builds")
                .containsPattern("faults +1 failed, 1 passed")
                .containsPattern("handover +not in this run");
    }

    @Test
    void theTimeLimitKeepsTheEarlierReasonForASkip() {
        Trial earlier = trial("new", "a", Trial.Result.NOT_RUN);

        assertThat(ReportListener.skipReason(TimeLimit.REASON, Optional.of(earlier)))
                .isEqualTo(earlier.because());
        assertThat(ReportListener.skipReason(TimeLimit.REASON, Optional.empty()))
                .isEqualTo(TimeLimit.REASON);
        assertThat(ReportListener.skipReason("no Docker", Optional.of(earlier)))
                .isEqualTo("no Docker");
    }

    @Test
    void thePageSaysWhyAndLetsNothingOfATestBecomeMarkup() throws IOException {
        Pages pages = new Pages(folder, "new", false);
        pages.add(trial("new", "<b>", Trial.Result.NOT_RUN));

        String html = Files.readString(folder.resolve("index.html"));

        assertThat(html)
                .contains("&lt;b>", "because &lt;of> this", "rebuild-after-address-change")
                .doesNotContain("<b>", "<script", "http://", "https://");
        assertThat(Files.readString(folder.resolve("compatibility.md")))
                .contains("| `<b>` | not run | because <of> this |");
    }

    @Test
    void runsBesideEachOtherLoseNoTrial() throws Exception {
        List<Callable<String>> runs = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            Trial trial = trial("new", "test" + i, Trial.Result.PASSED);
            runs.add(
                    () -> {
                        Pages pages = new Pages(folder, "new", false);
                        pages.add(trial);
                        return pages.summary();
                    });
        }
        ExecutorService threads = Executors.newFixedThreadPool(5);
        try {
            for (Future<String> run : threads.invokeAll(runs)) {
                run.get();
            }
        } finally {
            threads.shutdown();
        }

        assertThat(folder.resolve("compatibility.md")).content().startsWith("20 tests: 20 passed");
    }

    @Test
    void aReasonNamesNoFolderOfTheMachine() {
        Path log = Path.of(System.getProperty("java.io.tmpdir"), "node1/tmp/console.log");
        Path jar = Path.of(System.getProperty("user.home"), "a.jar");

        assertThat(ReportListener.withoutFolders("--- " + log + " file:" + jar + " /v1/ns"))
                .isEqualTo("--- $TMPDIR/node1/tmp/console.log file:~/a.jar /v1/ns");
    }

    @Test
    void figuresOfOneStoryStandSideBySide() {
        Witness.take();
        Witness.part("nacos 2.0.4");
        Witness.figure("a fall", "ours", "0 of 5 lost");
        Seen ours = Witness.take();
        Witness.figure("a fall", "nacos 2.0.4", "2 of 2 lost");
        Seen real = Witness.take();

        Matrix matrix = new Matrix(List.of(trial("a", ours), trial("b", real)));

        assertThat(matrix.stories())
                .containsExactly(
                        new Matrix.Story(
                                "a fall",
                                List.of(
                                        new Seen.Figure("a fall", "ours", "0 of 5 lost"),
                                        new Seen.Figure("a fall", "nacos 2.0.4", "2 of 2 lost"))));
        assertThat(MarkdownPage.of(matrix))
                .contains("| a fall | ours: 0 of 5 lost; nacos 2.0.4: 2 of 2 lost |");
        assertThat(Witness.take()).isEqualTo(Seen.NOTHING);
    }

    private static Trial trial(String id, Seen seen) {
        return new Trial(id, Suite.BASELINES, id, Trial.Result.PASSED, 7, "", seen, "new", TIME);
    }

    private static Trial trial(String id, Suite suite, Trial.Result result, String part) {
        Seen seen = new Seen(List.of(part), List.of("process"), List.of(), List.of());
        return new Trial(id, suite, id, result, 7, "", seen, "old", TIME);
    }

    private static Trial trial(String build, String id, Trial.Result result) {
        return new Trial(
                id,
                Suite.FAULTS,
                id,
                result,
                7,
                result == Trial.Result.PASSED ? "" : "because <of> this\nand more",
                Seen.NOTHING,
                build,
                TIME);
    }
}
