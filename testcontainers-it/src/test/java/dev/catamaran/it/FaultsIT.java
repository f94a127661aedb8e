package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.home.HomeContents;
import dev.catamaran.tool.home.HomeReader;
import dev.catamaran.tool.home.SampleHome;
import dev.catamaran.tool.members.LaunchSpec;
import dev.catamaran.tool.members.LocalCluster;
import dev.catamaran.tool.members.PortAllocator;
import dev.catamaran.tool.rehearse.Rehearsal;
import dev.catamaran.tool.rehearse.RehearsalSettings;
import dev.catamaran.tool.rehearse.plan.Step;
import dev.catamaran.tool.rehearse.plan.Step.Victim;
import dev.catamaran.tool.rehearse.report.RehearsalReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three members on the groups of 2.x lose nothing that they acknowledged while one of them is
 * killed, halted, without disk or out of time, and each of them serves again afterwards.
 */
@InSuite(Suite.FAULTS)
@Tag("full")
class FaultsIT {

    private static final int WRITES_PER_SECOND = 40;

    /** Longer than an election and than a client waits. */
    private static final long HURT_MS = 12_000;

    @TempDir Path folder;

    /** Clients have long asked others, and written again, when it reads what they had sent it. */
    @Test
    void aLeaderThatWasHaltedBringsNothingOldBack() throws Exception {
        assertNothingIsLost(
                Distribution.here().server(),
                List.of(
                        new Step.Move(Phase.MIRRORING, false, false),
                        new Step.Move(Phase.JRAFT, false, false),
                        hurt(Victim.PRIMARY_LEADER, "halt", Harms.halt())));
    }

    @Test
    void nothingIsLostWhateverAMemberSuffers() throws Exception {
        List<Step> steps =
                new ArrayList<>(
                        List.of(
                                new Step.Move(Phase.MIRRORING, false, false),
                                new Step.Move(Phase.JRAFT, false, false),
                                new Step.Move(Phase.FINALIZED, false, false)));
        for (Victim victim : Victim.values()) {
            steps.add(new Step.KillMember(victim));
            steps.add(hurt(victim, "halt", Harms.halt()));
            steps.add(hurt(victim, "fill the disk of", Harms.fullDisk()));
        }
        LaunchSpec server = Distribution.here().server();
        Optional<LaunchSpec> withClocks = Harms.withOwnClocks(server, folder);
        if (withClocks.isPresent()) {
            for (Victim victim : Victim.values()) {
                steps.add(hurt(victim, "set an hour ahead", Harms.clockStep(3_600)));
                steps.add(hurt(victim, "set back by an hour", Harms.clockStep(-3_600)));
            }
        }
        assertNothingIsLost(withClocks.orElse(server), steps);
        Assumptions.assumeTrue(
                withClocks.isPresent(), "all passed but steps of clocks, which need gcc");
    }

    private void assertNothingIsLost(LaunchSpec server, List<Step> steps) throws IOException {
        List<Step> all = new ArrayList<>(List.of(new Step.StartMembers(), new Step.StartLoad()));
        all.addAll(steps);
        all.add(new Step.Checkpoint(true));
        RehearsalReport report = play(server, all);

        assertThat(report.verdict())
                .as("%s%n%s%n%s", report.because(), report.steps(), report.findings())
                .isEqualTo(RehearsalReport.Verdict.PASSED);
    }

    private static Step hurt(Victim victim, String what, Step.Harm harm) {
        String whom = victim == Victim.FOLLOWER ? " one member" : " the leader";
        return new Step.HurtMember(victim, what + whom, harm, HURT_MS);
    }

    private RehearsalReport play(LaunchSpec server, List<Step> steps) throws IOException {
        Path home = folder.resolve("sample");
        SampleHome.writeTo(home);
        RegistryTable sample = ((HomeContents.Records) HomeReader.read(List.of(home))).records();
        try (LocalCluster fleet =
                LocalCluster.prepare(server, folder, PortAllocator.choose(3), List.of())) {
            RehearsalSettings settings =
                    new RehearsalSettings(
                            sample, WRITES_PER_SECOND, 1_000, folder.resolve("clients"));
            return new Rehearsal(settings, fleet, System.err::println).play(steps);
        }
    }
}
