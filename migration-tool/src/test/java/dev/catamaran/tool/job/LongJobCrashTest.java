package dev.catamaran.tool.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class LongJobCrashTest {

    @TempDir Path folder;

    /** H2 would reuse space after 45 s, so this job has to last longer. */
    @Test
    void theFileOfAnOpenJournalHoldsTheLastCommit() throws Exception {
        String plan = "";
        try (Journal journal = Journal.open(JournalPlace.file(folder.resolve("open")))) {
            String id = journal.create("upgrade", "a", "b", new TreeMap<>());
            Claim claim = ((ClaimAttempt.Claimed) journal.claim(id, Worker.here().text())).claim();
            for (int i = 0; i < 24; i++) {
                await().pollDelay(Duration.ofMillis(i % 4 == 3 ? 15_000 : 50))
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> true);
                plan = "{\"n\":" + i + ",\"x\":\"" + "y".repeat(900) + "\"}";
                claim.plan(
                        plan, new Job.Digests("", "", ""), List.of(Step.pending(0, "s", "", "d")));
            }
            // a copy of the open file is what kill -9 leaves
            Files.copy(folder.resolve("open.mv.db"), folder.resolve("killed.mv.db"));
        }

        try (Journal reopened = Journal.open(JournalPlace.file(folder.resolve("killed")))) {
            assertThat(reopened.jobs(Set.of(), 9)).extracting(Job::plan).containsExactly(plan);
        }
    }
}
