package dev.catamaran.tool.rehearse.report;

import dev.catamaran.history.Counts;
import dev.catamaran.history.Finding;
import dev.catamaran.history.instances.Allowance;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.rehearse.applications.ApplicationFinding;
import dev.catamaran.tool.rehearse.applications.ApplicationFinding.Kind;
import dev.catamaran.tool.rehearse.applications.ApplicationReport;
import dev.catamaran.tool.rehearse.applications.VisibilitySample;
import java.util.List;
import java.util.Map;

/** Two small reports: one of a rehearsal that went well, one that lost a record. */
final class Reports {

    private static final StepReport START =
            new StepReport(
                    "start three members on 1.x data",
                    "LEGACY",
                    0,
                    6_200,
                    new Counts(0, 0, 0, 0),
                    0,
                    false,
                    0,
                    0,
                    "",
                    "127 records of the homes on every member",
                    true);

    private static final StepReport SWITCH =
            new StepReport(
                    "order JRAFT",
                    "JRAFT",
                    6_200,
                    2_100,
                    new Counts(40, 1, 2, 3),
                    730,
                    true,
                    12,
                    45,
                    "abcdef0123456789",
                    "ordered once",
                    true);

    private static final Timeline TIMELINE =
            new Timeline(
                    8_300,
                    List.of(
                            new Timeline.Band("LEGACY", 0, 6_300),
                            new Timeline.Band("JRAFT", 6_300, 8_300)),
                    List.of(new Timeline.Second(0, 0, 0), new Timeline.Second(20, 1, 2)),
                    List.of(new Timeline.LagSample(6_000, 3), new Timeline.LagSample(7_000, 0)),
                    List.of(new Timeline.Mark(6_200, Timeline.Mark.Kind.ORDER, "JRAFT <&>")));

    private Reports() {}

    static RehearsalReport passed() {
        return report(RehearsalReport.Verdict.PASSED, "all is there", List.of(), List.of());
    }

    /** Two consumers missed one instance, and one listed another for too long. */
    static RehearsalReport missedAndStale() {
        return report(
                RehearsalReport.Verdict.FAILED,
                "missed 1, stale 1",
                List.of(),
                List.of(
                        new ApplicationFinding(
                                Kind.MISSED, "<a>", "c1", 7_000, "no longer listed it"),
                        new ApplicationFinding(
                                Kind.MISSED, "<a>", "c2", 7_100, "no longer listed it"),
                        new ApplicationFinding(Kind.STALE, "b", "c1", 8_000, "still listed it")));
    }

    static RehearsalReport failed() {
        InstanceKey record =
                new InstanceKey(ServiceKey.of("", "", "orders"), "10.0.0.1", 80, "DEFAULT");
        return report(
                RehearsalReport.Verdict.FAILED,
                "lost 1",
                List.of(new Finding(Finding.Kind.LOST, record, "jraft of m1", "v2", "<b>v1</b>")),
                List.of());
    }

    private static RehearsalReport report(
            RehearsalReport.Verdict verdict,
            String because,
            List<Finding> findings,
            List<ApplicationFinding> consumed) {
        return new RehearsalReport(
                verdict,
                because,
                8_300,
                127,
                new Counts(40, 1, 2, 3),
                FindingCounts.of(findings, List.of()),
                1_200,
                730,
                55,
                4,
                List.of(START, SWITCH),
                List.of(new MemberReport("127.0.0.1:8848", "/tmp/x", 7, 6_100, 6_100, 204_800)),
                findings,
                List.of(),
                new ApplicationReport(
                        230,
                        10,
                        20,
                        consumed,
                        Map.of(Allowance.CONSUMER_POLL, 4L),
                        List.of(
                                new VisibilitySample(0, 200, 200, 200),
                                new VisibilitySample(8_300, 200, 100, 150))),
                TIMELINE);
    }
}
