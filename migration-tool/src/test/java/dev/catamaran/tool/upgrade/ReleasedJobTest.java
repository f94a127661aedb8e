package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.driver.Driver.Outcome;
import dev.catamaran.tool.upgrade.job.EarlierJournal;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Stores;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Resumes the journals that each released driver wrote; ORIGIN.md beside them says how. Today's
 * driver first takes the cluster to the same moment, and then gets the released files in place of
 * its own.
 */
class ReleasedJobTest {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final List<Saved<?>> FILES =
            List.of(
                    Saved.BASELINE,
                    Saved.FIRST_BASELINE,
                    Saved.FINGERPRINT,
                    Saved.CONTENT,
                    Saved.SECURITY,
                    Saved.CONFIGS,
                    Saved.CONVERTED,
                    Saved.INSTANCES);

    /** Without {@code -Pfull}, this many moments of each job are resumed. */
    private static final int SAMPLE = 4;

    @TestFactory
    Stream<DynamicTest> everyJobIsFinished() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/released-jobs"))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".gz")).sorted().toList()) {
                read(file)
                        .forEach(
                                (job, moments) ->
                                        tests.add(
                                                DynamicTest.dynamicTest(
                                                        file.getFileName() + " " + job,
                                                        () -> resume(job, moments))));
            }
        }
        assertThat(tests).hasSizeGreaterThan(30);
        return tests.stream();
    }

    private static Map<String, List<JsonNode>> read(Path file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(JSON::readTree)
                    .collect(
                            Collectors.groupingBy(
                                    line -> line.path("job").asString(),
                                    TreeMap::new,
                                    Collectors.toList()));
        }
    }

    private static void resume(String name, List<JsonNode> moments) throws IOException {
        SimulatedJob job =
                name.equals("rolling-via")
                        ? SimulatedJob.ROLLING_DOUBLE_WRITE
                        : SimulatedJob.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
        int stride =
                Boolean.getBoolean("catamaran.full") ? 1 : Math.max(1, moments.size() / SAMPLE);
        int resumed = 0;
        for (int i = stride / 2; i < moments.size(); i += stride) {
            Simulation run = job.prepare();
            run.cluster.swaps.stores = Stores.CLOSED;
            int servers = run.cluster.machines.size();
            JobProgress released = EarlierJournal.read(moments.get(i).path("progress"), servers);
            run.save(EarlierJournal.read(moments.get(0).path("progress"), servers));
            Set<String> known = commandsIn(moments);
            // the order of some commands has changed, so today's driver may never pass this moment
            if (!run.isKilledWhen(
                    () ->
                            run.hasUnfinishedJob()
                                    && moment(run.progress(), known)
                                            .equals(moment(released, known)),
                    () -> job.run(run))) {
                continue;
            }

            // the servers hold what today's driver has taken and written
            Optional<String> written = run.progress().mark(Mark.LAST_WRITE);
            run.save(
                    released.withHolds(
                            Stream.concat(
                                            released.holds().stream(),
                                            run.progress().holds().stream())
                                    .distinct()
                                    .toList()));
            if (released.has(Mark.LAST_WRITE)) {
                run.save(run.progress().with(Mark.LAST_WRITE, written.orElseThrow()));
            }
            run.files.clear();
            for (Saved<?> file : FILES) {
                JsonNode stored = moments.get(i).path("files").path(file.file());
                if (!stored.isMissingNode()) {
                    run.files.put(file, JSON.treeToValue(stored, file.type()));
                }
            }
            run.read(Saved.CONTENT).ifPresent(run.cluster.content::continueHistoryOf);
            Driver.Result result = job.run(run);
            // before 0.3.0 no driver saved the operators' edits, so none can be restored
            run.cluster.restarts.offline |= !moments.get(i).at("/files/baseline.json").has("edits");
            assertEnds(job, run, result, moment(released, known) + run.output);
            resumed++;
        }
        assertThat(resumed)
                .as("moments that were resumed")
                .isGreaterThanOrEqualTo(moments.size() / stride / 2)
                .isPositive();
    }

    /** The marks of the commands that a release has run in a job. */
    private static Set<String> commandsIn(List<JsonNode> moments) {
        return moments.stream()
                .flatMap(one -> one.at("/progress/marks").propertyNames().stream())
                .filter(key -> key.matches(".*:\\d+"))
                .collect(Collectors.toSet());
    }

    /** How many steps are done, and how far each of these commands is in the current one. */
    private static String moment(JobProgress job, Set<String> known) {
        Map<String, String> commands = new TreeMap<>(job.marks());
        commands.keySet().retainAll(known);
        return job.done().size() + " " + commands;
    }

    private static void assertEnds(
            SimulatedJob job, Simulation run, Driver.Result result, String moment) {
        switch (job) {
            case STAGED -> run.assertEndsOn(Software.NACOS_2, result, moment);
            case STAGED_ROLLBACK -> run.assertEndsOn(Software.NACOS_1, result, moment);
            case RESTART -> SwapTest.assertEnds(run, result, Outcome.RESTARTED, job.last, moment);
            case SECURE, SECURE_CONTAINERS -> {
                assertThat(result.outcome())
                        .as("%s: %s", moment, result.message())
                        .isEqualTo(Outcome.SECURED);
                SecureTest.assertSecured(run.cluster, moment);
            }
            default ->
                    SwapTest.assertEnds(
                            run,
                            result,
                            job.rollsBack() ? Outcome.ROLLED_BACK : Outcome.UPGRADED,
                            job.last,
                            moment);
        }
    }
}
