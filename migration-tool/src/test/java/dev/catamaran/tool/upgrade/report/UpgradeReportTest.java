package dev.catamaran.tool.upgrade.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Simulation;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.language.Language;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.watch.Event;
import dev.catamaran.tool.upgrade.watch.Impact;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UpgradeReportTest {

    private static final List<Event> HARMED =
            List.of(
                    new Event(1_000, Event.Kind.SAMPLE, "", 60, 60),
                    new Event(21_000, Event.Kind.SAMPLE, "", 60, 45),
                    Event.of(25_000, Event.Kind.HARM, "a does not list <b>orders</b>"));

    private static String html(Outcome outcome, List<Event> events) {
        JobProgress progress =
                new JobProgress(
                        Simulation.spec(Strategy.STAGED, "1.4.3", "2.5.2"),
                        outcome == Outcome.ROLLED_BACK,
                        List.of(Step.of(Step.Kind.SCHEMA), new Step(Step.Kind.NACOS1, 1, "", "")),
                        List.of(
                                new StepResult("schema", "", 1_000, 2_000, ""),
                                new StepResult(
                                        "nacos1-1",
                                        "a",
                                        90_000,
                                        99_000,
                                        "5 configs were compared; config writes waited or failed"
                                                + " for about 7 s")),
                        Map.of(),
                        List.of(),
                        List.of(
                                new StepResult(
                                        "catamaran-1", "a", 10_000, 80_000, "b sees a as DOWN")));
        return new UpgradeReport(
                        "job",
                        List.of("a"),
                        new Result(outcome, "", progress),
                        events,
                        List.of("A unit stays."),
                        List.of(),
                        "upgrade.yaml")
                .html("catamaran 1", Instant.EPOCH, Language.EN);
    }

    @Test
    void onlyAnUpgradeWithoutHarmIsGreen() {
        assertThat(html(Outcome.UPGRADED, List.of())).contains("verdict good");
        assertThat(html(Outcome.UPGRADED, HARMED))
                .doesNotContain("verdict good")
                .contains("Applications were affected");
        assertThat(html(Outcome.ROLLED_BACK, List.of()))
                .doesNotContain("verdict good")
                .contains("The last stop was at catamaran-1");
    }

    @Test
    void oneTimelineTellsTheHarmTheStopTheRollbackAndWhatRemains() {
        assertThat(html(Outcome.ROLLED_BACK, HARMED))
                .containsSubsequence(
                        "at worst it lacked 15",
                        "<details><summary>Timeline",
                        "<td>schema",
                        "b sees a as DOWN",
                        "does not list &lt;b&gt;orders",
                        "roll back: put Nacos 1.x back",
                        "The database keeps",
                        "A unit stays.");
    }

    @Test
    void itOpensWithTheSummaryAndALaneForEachServer() {
        String html = html(Outcome.UPGRADED, HARMED);
        assertThat(html.substring(0, html.indexOf("<details>")))
                .containsSubsequence(
                        "<dd>5 configs.",
                        "At worst, config writes waited or failed for about 7 s.",
                        "saw harm",
                        "Next",
                        ">all servers<",
                        ">a<",
                        "<title>nacos1-1",
                        "y='44'",
                        "<circle",
                        "cy='69'")
                .doesNotContain("<b>orders");
    }

    @Test
    void theTitleAndTheResultNameTheReleases() {
        assertThat(html(Outcome.UPGRADED, List.of()))
                .contains(
                        "<title>Upgrade from Nacos 1.4.3 to Nacos 2.5.2<",
                        "<h1>Upgrade from Nacos 1.4.3 to Nacos 2.5.2<",
                        "every node runs Nacos 2.5.2");
    }

    @Test
    void theSummaryAddsUpWhatServersLacked() {
        Event gap =
                new Event(
                        1,
                        Event.Kind.IMPACT,
                        "",
                        0,
                        0,
                        new Impact(2, Map.of("x", 4_000L, "y", 2_000L)));
        assertThat(html(Outcome.UPGRADED, List.of(gap, gap)))
                .contains(
                        "lacked 2 instances for up to 4 s (12 instance-seconds), and 4 of" + " the")
                .contains("within its limits")
                .doesNotContain("no harm");
    }

    @Test
    void theChartDrawsTheOutage() {
        List<Event> outage =
                List.of(
                        Event.of(50_000, Event.Kind.OUTAGE_BEGAN, ""),
                        Event.of(62_000, Event.Kind.OUTAGE_ENDED, ""));

        assertThat(html(Outcome.UPGRADED, outage)).contains("<title>outage: 12 s</title>");
    }

    @Test
    void whatChangedForUsersComesFirst() {
        JobSpec spec =
                new JobSpec(
                        JobSpec.Purpose.UPGRADE,
                        Strategy.SINGLE,
                        "2.2.3",
                        "3.3.2",
                        JobSpec.Database.NONE,
                        "",
                        Set.of("route-removed"));
        JobProgress job =
                JobProgress.of(spec, List.of(Step.of(Step.Kind.PREFLIGHT)))
                        .withDone(new StepResult("preflight", "", 0, 1, ""));
        List<Event> notes =
                List.of(
                        Event.of(0, Event.Kind.NOTE, CheckResult.ACCEPTED + "a route is gone."),
                        Event.of(0, Event.Kind.NOTE, "Something routine."));

        List<String> lines =
                RunSummary.lines(
                        new Result(Outcome.UPGRADED, "", job),
                        1,
                        notes,
                        UserVisibleChanges.lines(spec, notes, true));

        assertThat(String.join("\n", lines))
                .startsWith("Changed:")
                .containsSubsequence(
                        "8080", "v1 and v2", "route-removed", "a route is gone", "Compared:")
                .doesNotContain("routine");
        assertThat(UserVisibleChanges.lines(spec, List.of(), false))
                .noneMatch(line -> line.contains("v1"));
    }
}
