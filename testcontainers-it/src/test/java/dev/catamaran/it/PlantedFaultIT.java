package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.server.boot.FaultPlanter;
import dev.catamaran.tool.home.HomeContents;
import dev.catamaran.tool.home.HomeReader;
import dev.catamaran.tool.home.SampleHome;
import dev.catamaran.tool.members.LocalCluster;
import dev.catamaran.tool.members.PortAllocator;
import dev.catamaran.tool.rehearse.Rehearsal;
import dev.catamaran.tool.rehearse.RehearsalSettings;
import dev.catamaran.tool.rehearse.plan.Step;
import dev.catamaran.tool.rehearse.report.RehearsalReport;
import dev.catamaran.tool.rehearse.report.StepReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that are broken on purpose turn the rehearsal red. */
@InSuite(Suite.PLANTED_FAULTS)
class PlantedFaultIT {

    private static final int WRITES_PER_SECOND = 40;

    @TempDir Path folder;

    @Test
    @Tag("full")
    void aMirrorThatDropsEveryHundredthRecordIsNotLetThrough() throws Exception {
        RehearsalReport report = rehearse(FaultPlanter.MIRROR_DROPS, new Step.Checkpoint(true));

        assertThat(report.verdict()).isEqualTo(RehearsalReport.Verdict.FAILED);
        // the hundredth record may be one of the homes or one of the writers
        assertThat(report.tally().isClean())
                .as("%s%n%s", report.because(), report.steps())
                .isFalse();
    }

    @Test
    @Tag("full")
    void aMirrorThatForgetsDeletesIsNotLetThrough() throws Exception {
        RehearsalReport report =
                rehearse(
                        FaultPlanter.MIRROR_FORGETS_DELETES,
                        // the first copy deletes nothing, so clients must go on writing after it
                        new Step.Checkpoint(false),
                        new Step.KillMember(Step.Victim.FOLLOWER),
                        new Step.Checkpoint(true));

        assertThat(report.verdict()).isEqualTo(RehearsalReport.Verdict.FAILED);
        assertThat(report.tally().isClean())
                .as("%s%n%s", report.because(), report.steps())
                .isFalse();
    }

    @Test
    @Tag("full")
    void aJudgeThatIgnoresDigestsLosesRecordsAndIsCaught() throws Exception {
        RehearsalReport report =
                rehearse(
                        FaultPlanter.JUDGE_IGNORES_DIGESTS,
                        new Step.Move(Phase.JRAFT, false, false),
                        new Step.Checkpoint(true));

        assertThat(report.verdict()).isEqualTo(RehearsalReport.Verdict.FAILED);
        // the hundredth record may be one of the homes or one of the writers
        assertThat(report.tally().isClean())
                .as("%s%n%s", report.because(), report.steps())
                .isFalse();
    }

    @Test
    @Tag("full")
    void membersThatServeWritesWithoutKnowingTheEpochAreCaught() throws Exception {
        RehearsalReport report =
                rehearse(
                        FaultPlanter.SERVES_WITHOUT_EPOCH,
                        new Step.Move(Phase.JRAFT, false, false),
                        new Step.KillMember(Step.Victim.FOLLOWER),
                        new Step.Checkpoint(true));

        assertThat(report.verdict()).isEqualTo(RehearsalReport.Verdict.FAILED);
        assertThat(report.tally().lost() + report.tally().resurrected())
                .as("%s%n%s", report.because(), report.steps())
                .isPositive();
    }

    /**
     * A 1.x client beats at a random member, so a given member misses three beats in a row, and the
     * 15 s timeout, about three times in ten. The last step watches over 100 such instances on all
     * three members for at least 30 s.
     */
    @Test
    @Tag("full")
    void membersThatDoNotPassOnBeatsMakeConsumersMissLiveInstances() throws Exception {
        RehearsalReport report =
                rehearse(
                        FaultPlanter.BEATS_NOT_PASSED_ON,
                        new Step.StartApplications(),
                        new Step.Checkpoint(true),
                        new Step.JudgeApplications());

        assertThat(report.steps()).as(report.because()).allMatch(StepReport::ok);
        assertThat(report.tally().isClean()).as(report.because()).isTrue();
        assertThat(report.verdict()).isEqualTo(RehearsalReport.Verdict.FAILED);
        assertThat(report.applications().missed()).as(report.because()).isGreaterThan(10);
        assertThat(report.because()).contains("MISSED 1.x instance 127.");
    }

    /** Plays the beginning of the ladder on broken members. */
    private RehearsalReport rehearse(String fault, Step... rest) throws IOException {
        List<Step> steps =
                new ArrayList<>(
                        List.of(
                                new Step.StartMembers(),
                                new Step.StartLoad(),
                                new Step.Move(Phase.MIRRORING, false, false)));
        steps.addAll(List.of(rest));
        try (LocalCluster fleet =
                LocalCluster.prepare(
                        Distribution.here().brokenServer(fault),
                        folder,
                        PortAllocator.choose(3),
                        List.of())) {
            RehearsalSettings settings =
                    new RehearsalSettings(
                            sample(), WRITES_PER_SECOND, 1_000, folder.resolve("clients"));
            return new Rehearsal(settings, fleet, line -> {}).play(steps);
        }
    }

    private RegistryTable sample() throws IOException {
        Path home = folder.resolve("sample");
        SampleHome.writeTo(home);
        return ((HomeContents.Records) HomeReader.read(List.of(home))).records();
    }
}
