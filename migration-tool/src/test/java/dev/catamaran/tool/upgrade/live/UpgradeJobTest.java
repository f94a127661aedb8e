package dev.catamaran.tool.upgrade.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.job.Claim;
import dev.catamaran.tool.job.ClaimAttempt;
import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.JobState;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.JournalPlace;
import dev.catamaran.tool.upgrade.Driver;
import dev.catamaran.tool.upgrade.Driver.Outcome;
import dev.catamaran.tool.upgrade.Observer;
import dev.catamaran.tool.upgrade.Platform;
import dev.catamaran.tool.upgrade.Simulation;
import dev.catamaran.tool.upgrade.StepFailedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A simulated cluster under the journal that the tool uses. */
@Tag("slow")
class UpgradeJobTest {

    @TempDir Path folder;

    private final Observer observer = new Simulation(1).observer();
    private final Platform commands = (Platform) observer.cluster();

    private UpgradeJob job() {
        return new UpgradeJob(observer, folder.resolve("upgrade.yaml"), folder, "catamaran 1");
    }

    private UpgradeJob.Ending run(Journal journal, String until, boolean takeOver, Platform runner)
            throws Exception {
        Optional<Job> unfinished = job().unfinished(journal);
        return job().run(
                        journal,
                        unfinished,
                        job().admit(unfinished, false, takeOver),
                        jobFolder -> runner,
                        new Driver.Options(
                                Optional.of(until), false, takeOver, any -> true, "anna", "here"));
    }

    @Test
    void aJobKeepsOutASecondDriverAndGoesOnFromTheJournal() throws Exception {
        try (Journal journal = Journal.open(JournalPlace.file(folder.resolve("journal")))) {
            UpgradeJob.Ending abandoned = run(journal, "backup", false, commands);
            UpgradeJob.Ending failed =
                    run(
                            journal,
                            "compare",
                            true,
                            (name, address) -> {
                                assertThatThrownBy(() -> job().unfinished(journal))
                                        .hasMessageContaining("another driver has this cluster");
                                if (name.key().equals("start-catamaran")) {
                                    throw new StepFailedException("<script>said the node");
                                }
                                commands.run(name, address);
                            });
            assertThat(failed.job()).isNotEqualTo(abandoned.job());
            assertThat(journal.job(failed.job()).orElseThrow().state()).isEqualTo(JobState.FAILED);

            // a journal that has lost its last writes
            Claim claim = ((ClaimAttempt.Claimed) journal.claim(failed.job(), "test")).claim();
            claim.plan("", new Job.Digests("", "", ""), List.of());
            claim.release();

            UpgradeJob.Ending done = run(journal, "compare", false, commands);

            assertThat(done.job()).isEqualTo(failed.job());
            assertThat(done.result().outcome()).isEqualTo(Outcome.UPGRADED);
            assertThat(job().unfinished(journal)).isEmpty();
            assertThat(journal.steps(done.job())).hasSize(16).allMatch(step -> step.endedMs() > 0);
            assertThat(done.report().orElseThrow())
                    .content()
                    .contains("Upgraded", "catamaran 1", "&lt;script&gt;said the node", "0 removed")
                    .doesNotContain("<script");
        }
    }
}
