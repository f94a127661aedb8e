package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.language.Language;
import dev.catamaran.tool.upgrade.plan.CheckText;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.report.RunSummary;
import dev.catamaran.tool.upgrade.report.UpgradeReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A change of an English line must not leave it without its translation. */
class ChineseTest {

    /** Two words in a row, other than those of a command. */
    private static final String ENGLISH =
            "(?s).*\\b(?!catamaran|upgrade |accept )[A-Za-z][a-z]+ [a-z]{2,}\\b.*";

    private static void assertTranslated(List<String> lines) {
        assertThat(lines.stream().map(Language.ZH::translate))
                .noneMatch(line -> line.matches(ENGLISH));
    }

    private static UpgradeReport report(Simulation run, Result result) {
        return new UpgradeReport(
                "job", run.observer().addresses(), result, run.timeline, List.of(), List.of(), "f");
    }

    @ParameterizedTest
    @EnumSource
    void thePlanAndTheSummaryOfEveryJob(SimulatedJob job) {
        Simulation run = job.prepare();
        Result result = job.run(run);

        List<String> lines = new ArrayList<>(report(run, result).summary());
        lines.add(UpgradeReport.headline(result));
        run.output.stream()
                .filter(line -> line.matches("(Plan|Then|In all): .*|  [A-Z][a-z]+: .*|\\[\\d+/.*"))
                .forEach(lines::add);

        assertThat(lines).anyMatch(line -> line.startsWith("[1/"));
        assertTranslated(lines);
    }

    @Test
    void theSummaryOfARouteThatHasStoppedNamesTheNextJobAndNoCleanup() {
        Simulation run = SimulatedJob.SINGLE.prepare();

        List<String> lines =
                RunSummary.beforeNextJob(report(run, run.upgrade()).summary(), "nacos/3.2.4");

        assertThat(lines)
                .anyMatch(line -> line.matches("Next: +the job to nacos/3.2.4 has not begun.*"))
                .noneMatch(line -> line.contains("cleanup"));
        assertThat(lines.stream().map(Language.ZH::translate))
                .anyMatch(line -> line.startsWith("下一步：升级到 nacos/3.2.4 的任务尚未开始"));
    }

    @ParameterizedTest
    @EnumSource
    void theTitleOfEveryStep(Step.Kind kind) {
        assertTranslated(List.of(new Step(kind, 1, "2.2.3", "3.2.4").title()));
    }

    @Test
    void theReport() {
        Simulation run = SimulatedJob.SINGLE.prepare();

        String html = report(run, run.upgrade()).html("0.7.0", Instant.EPOCH, Language.ZH);

        assertThat(html).contains("lang=\"zh\"", "<dt>停机</dt>", "升级完成");
        String frame =
                html.replaceAll("(?s)<style>.*</style>|<details><summary>检查的说明.*?</details>", "");
        assertThat(frame.split("<[^>]*>", -1)).noneMatch(text -> text.matches(ENGLISH));
    }

    @Test
    void aFindingKeepsItsEvidenceAndGetsItsRowOfTheManual() {
        Finding finding = new Finding("10.0.0.1:8848", "disk", "$1 <b> MB are free", "free some");

        assertThat(Language.ZH.translate(String.join("\n", CheckText.findings(List.of(finding)))))
                .containsSubsequence(
                        "disk at 10.0.0.1:8848: $1 <b> MB are free", "含义：", "办法：", "处理：free some");
    }

    @Test
    void aRemedyNamesWhatToAccept() {
        Finding finding = new Finding("", "untested-target", "3.9.9", "choose another");

        assertThat(Language.ZH.translate(String.join("\n", CheckText.findings(List.of(finding)))))
                .contains("--accept untested-target");
    }

    @Test
    void theLinesOfInit() {
        assertThat(Language.ZH.translate("The route: Nacos 1.4.8 to 2.5.5 to 3.2.4."))
                .isEqualTo("升级路线：Nacos 1.4.8 → 2.5.5 → 3.2.4。");
        assertTranslated(List.of("Wrote upgrade.yaml with 3 nodes. Read it, then run:"));
    }

    @Test
    void theLocaleChoosesTheLanguage() {
        assertThat(Language.ofLocale("zh_CN.GBK")).isEqualTo(Language.ZH);
        assertThat(Language.ofLocale("C.UTF-8")).isEqualTo(Language.EN);
    }
}
