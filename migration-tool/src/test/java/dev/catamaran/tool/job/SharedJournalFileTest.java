package dev.catamaran.tool.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Statement;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The process that opens a journal file first serves it to the others, and may end before them. */
@Tag("full")
class SharedJournalFileTest {
    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJobGoesOnWhenTheServingProcessEnds(boolean killed) throws Exception {
        Process first = startFirst();
        try (Journal journal = Journal.open(JournalPlace.file(folder.resolve("journal")))) {
            String id = journal.create("schema import-derby", "a", "b", new TreeMap<>());
            Claim claim = ((ClaimAttempt.Claimed) journal.claim(id, Worker.here().text())).claim();
            Step step = Step.pending(0, "users", "", "");
            claim.plan("{}", Job.Digests.NONE, List.of(step));

            end(first, killed);
            claim.ended(List.of(step.ended(Step.State.DONE, "done")));
            claim.finish(JobState.DONE, "", "done");

            assertThat(journal.steps(id)).extracting(Step::state).containsExactly(Step.State.DONE);
            assertThat(journal.job(id).map(Job::state)).contains(JobState.DONE);
        } finally {
            first.destroyForcibly();
        }
    }

    @Test
    void writesSurviveAServingProcessThatEndsAmongThem() throws Exception {
        Process first = startFirst();
        try (Journal journal = Journal.open(JournalPlace.file(folder.resolve("journal")))) {
            String id = journal.create("migrate", "a", "b", new TreeMap<>());
            Claim claim = ((ClaimAttempt.Claimed) journal.claim(id, Worker.here().text())).claim();

            first.getOutputStream().close();
            while (first.isAlive()) {
                claim.renew();
            }
            claim.finish(JobState.DONE, "", "done");

            assertThat(journal.job(id).map(Job::state)).contains(JobState.DONE);
        } finally {
            first.destroyForcibly();
        }
    }

    /** H2 does not reconnect within a transaction, and the connection then stays closed. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionIsRepeatedWhenTheServingProcessEndsWithinIt(boolean killed) throws Exception {
        Process first = startFirst();
        try (Journal journal = Journal.open(JournalPlace.file(folder.resolve("journal")))) {
            String id = journal.create("migrate", "a", "b", new TreeMap<>());
            Claim claim = ((ClaimAttempt.Claimed) journal.claim(id, Worker.here().text())).claim();

            journal.fenced(
                    claim,
                    connection -> {
                        end(first, killed);
                        try (Statement update = connection.createStatement()) {
                            update.executeUpdate("UPDATE catamaran_job SET plan = 'written'");
                        }
                    });

            assertThat(journal.job(id).map(Job::plan)).contains("written");
        } finally {
            first.destroyForcibly();
        }
    }

    private Process startFirst() throws IOException {
        Process first =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                First.class.getName(),
                                folder.resolve("journal").toString())
                        .redirectErrorStream(true)
                        .start();
        assertThat(first.inputReader(UTF_8).lines().anyMatch("open"::equals)).isTrue();
        return first;
    }

    private static void end(Process first, boolean killed) {
        if (killed) {
            first.destroyForcibly();
        } else {
            assertThatCode(first.getOutputStream()::close).doesNotThrowAnyException();
        }
        first.onExit().join();
    }

    /** Holds a journal open until its input ends. */
    public static final class First {
        private First() {}

        public static void main(String[] args) throws IOException {
            Journal journal = Journal.open(JournalPlace.file(Path.of(args[0])));
            System.out.println("open");
            System.in.readAllBytes();
            journal.close();
        }
    }
}
