package dev.catamaran.tool.upgrade.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.job.Claim;
import dev.catamaran.tool.job.ClaimAttempt;
import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.JobState;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.JournalPlace;
import dev.catamaran.tool.upgrade.Git;
import dev.catamaran.tool.upgrade.Simulation;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.platform.Cleanup;
import dev.catamaran.tool.upgrade.platform.Cleanup.Leftover;
import dev.catamaran.tool.upgrade.platform.JobFolders;
import dev.catamaran.tool.upgrade.port.ClusterClient;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.task.Options;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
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
        return new UpgradeJob(
                observer,
                (ClusterClient) commands,
                folder.resolve("upgrade.yaml"),
                folder,
                "catamaran 1");
    }

    private UpgradeJob.Ending run(Journal journal, String until, boolean takeOver, Platform runner)
            throws Exception {
        Optional<Job> unfinished = job().unfinished(journal);
        return job().run(
                        journal,
                        unfinished,
                        job().admission(
                                        unfinished,
                                        takeOver
                                                ? Optional.of(
                                                        job().inheritance(
                                                                        unfinished,
                                                                        runner,
                                                                        Set.of()))
                                                : Optional.empty(),
                                        (name, address, step) -> {},
                                        Set.of(TrafficControl.NO_FILTER))
                                .begin(JobSpec.Purpose.UPGRADE)
                                .orElseThrow(),
                        jobFolder -> runner,
                        new Options(
                                Optional.of(until),
                                false,
                                takeOver,
                                any -> true,
                                "anna",
                                "here",
                                Set.of(TrafficControl.NO_FILTER),
                                step -> false,
                                false),
                        "upgrade.yaml");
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
                            (name, address, step) -> {
                                assertThatThrownBy(() -> job().unfinished(journal))
                                        .hasMessageContaining(
                                                "another driver has locked this cluster");
                                if (name.key().equals("start-catamaran")) {
                                    throw new StepFailedException("<script>said the node");
                                }
                                commands.run(name, address, step);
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
                    .contains("Upgraded", "catamaran 1", "&lt;script&gt;said the node", "removed 0")
                    .doesNotContain("<script");
        }
    }

    /** Release 6cde4387 wrote these files when the first member of a simulation did not start. */
    @Test
    void theFileAndTheUnfinishedJobOfAReleaseGoOn() throws Exception {
        Path released = Path.of(getClass().getResource("job-6cde4387").toURI());
        UpgradeFile file = UpgradeFileReader.read(released.resolve("upgrade.yaml"));
        String node = "10.0.0.2:8848";
        commands.run(CommandName.SCHEMA, node, Step.of(Step.Kind.PREFLIGHT));
        commands.run(CommandName.START_COMPANION, "10.0.0.1:8858", Step.of(Step.Kind.PREFLIGHT));
        for (int i = 0; i < 3; i++) {
            observer.ticker().pause(Duration.ofSeconds(30));
        }
        commands.run(CommandName.STOP_NACOS1, node, Step.of(Step.Kind.PREFLIGHT));
        UpgradeJob job =
                new UpgradeJob(
                        new Observer(file, observer.cluster(), observer.ticker(), line -> {}),
                        (ClusterClient) commands,
                        released,
                        folder,
                        "2");
        try (Journal journal = Journal.open(JournalPlace.file(folder.resolve("journal")))) {
            String id =
                    journal.create(
                            "upgrade",
                            "anna",
                            "here",
                            new TreeMap<>(
                                    Map.of(
                                            "cluster",
                                            String.join(",", file.addresses()),
                                            "folder",
                                            folder.toString())));
            Files.createDirectory(folder.resolve(id));
            for (String name : List.of("progress.json", "baseline.json", "before.jsonl")) {
                Files.copy(released.resolve(name), folder.resolve(id).resolve(name));
            }
            Optional<Job> unfinished = job.unfinished(journal);

            UpgradeJob.Ending ending =
                    job.run(
                            journal,
                            unfinished,
                            job.admission(
                                            unfinished,
                                            Optional.empty(),
                                            (name, address, step) -> {},
                                            Set.of(TrafficControl.NO_FILTER))
                                    .begin(JobSpec.Purpose.UPGRADE)
                                    .orElseThrow(),
                            jobFolder -> commands,
                            new Options(
                                    Optional.empty(),
                                    false,
                                    false,
                                    any -> true,
                                    "anna",
                                    "here",
                                    Set.of(TrafficControl.NO_FILTER),
                                    step -> false,
                                    false),
                            "upgrade.yaml");

            assertThat(ending.job()).isEqualTo(id);
            assertThat(ending.result().outcome())
                    .as(ending.result().message())
                    .isEqualTo(Outcome.UPGRADED);
            assertThat(ending.result().progress().done().get(4).node()).isEqualTo(node);
            assertThat(ending.report().orElseThrow()).content().contains("ended with exit code 1");
        }
    }

    @Test
    void gitTakesNothingOfAJobAndACleanupRemovesItsCopiesOfData() throws Exception {
        Git git = Git.init(folder);
        try (Journal journal = Journal.open(JournalPlace.file(folder.resolve(".git/journal")))) {
            Path earlier = folder.resolve(run(journal, "backup", false, commands).job());
            Files.delete(earlier.resolve(".gitignore"));
            run(journal, "backup", true, commands);
            assertThat(git.untracked()).isEmpty();

            assertThat(earlier.resolve("before.jsonl")).exists();
            Cleanup cleanup = new JobFolders(job().folders(journal), new NothingLeft());
            cleanup.remove(
                    cleanup.list().stream()
                            .filter(one -> one.isRemovable(Set.of(Cleanup.Kind.BACKUPS)))
                            .toList(),
                    line -> {});
            assertThat(earlier.toFile().list())
                    .containsExactlyInAnyOrder(
                            ".gitignore",
                            "driver.log",
                            "progress.json",
                            "report.html",
                            "timeline.jsonl");
            assertThat(cleanup.list()).isEmpty();
        }
    }

    private record NothingLeft() implements Cleanup {
        @Override
        public List<Leftover> list() {
            return List.of();
        }

        @Override
        public void remove(List<Leftover> chosen, Consumer<String> log) {
            assertThat(chosen).isEmpty();
        }
    }

    @Test
    void aJobKeepsItsLayout() throws Exception {
        try (Journal journal = Journal.open(JournalPlace.file(folder.resolve("journal")))) {
            String id =
                    journal.create(
                            "upgrade", "anna", "here", new TreeMap<>(Map.of("layout", "in-place")));
            assertThatThrownBy(
                            () ->
                                    job().admission(
                                                    journal.job(id),
                                                    Optional.empty(),
                                                    (name, address, step) -> {},
                                                    Set.of()))
                    .hasMessageContaining("layout: in-place");
        }
    }
}
