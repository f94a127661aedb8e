package dev.catamaran.tool.upgrade.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Simulation;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.driver.Driver.Result;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.watch.Event;
import dev.catamaran.tool.upgrade.watch.Impact;
import java.time.Instant;
import java.util.List;
import java.util.Map;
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
                        List.of())
                .html("catamaran 1", Instant.EPOCH);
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
                        "nacos1-1: ",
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
    void anInterruptIsUrgentOnlyInAStepThatCanStopAServer() {
        assertThat(afterInterruptOf(Step.Kind.RESTART)).contains("a server may be stopped");
        assertThat(afterInterruptOf(Step.Kind.AWAIT_TOKENS)).contains("when you are ready");
    }

    private static String afterInterruptOf(Step.Kind kind) {
        JobProgress progress =
                JobProgress.of(
                                Simulation.spec(Strategy.ROLLING, "", ""),
                                List.of(Step.of(Step.Kind.PREFLIGHT), Step.of(kind)))
                        .withDone(new StepResult("preflight", "", 0, 1, ""));
        return String.join(
                "\n",
                RunSummary.lines(
                        new Result(Outcome.INTERRUPTED, "", progress), List.of(), List.of()));
    }
}
