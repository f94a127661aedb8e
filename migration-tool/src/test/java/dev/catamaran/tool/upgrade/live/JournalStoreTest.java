package dev.catamaran.tool.upgrade.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.job.Claim;
import dev.catamaran.tool.job.ClaimAttempt;
import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.JournalPlace;
import dev.catamaran.tool.upgrade.JobProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class JournalStoreTest {

    @Test
    void onlyAnEndingProcessSavesWithoutTheJournal(@TempDir Path folder) throws IOException {
        Claim claim;
        Job job;
        try (Journal journal = Journal.open(JournalPlace.file(folder.resolve("journal")))) {
            String id = journal.create("upgrade", "operator", "host", new TreeMap<>());
            claim = ((ClaimAttempt.Claimed) journal.claim(id, "worker")).claim();
            job = journal.job(id).orElseThrow();
        }
        AtomicBoolean ending = new AtomicBoolean();
        JournalStore store = new JournalStore(claim, folder, "1", new AtomicLong(), ending::get);
        JobProgress progress =
                new JobProgress(
                        false,
                        List.of(),
                        List.of(),
                        Map.of(),
                        List.of("127.0.0.1:8848"),
                        List.of(),
                        "",
                        "");

        assertThatThrownBy(() -> store.save(progress)).isInstanceOf(IOException.class);
        assertThat(JournalStore.progress(job, folder)).isEmpty();

        ending.set(true);
        store.save(progress);
        assertThat(JournalStore.progress(job, folder)).contains(progress);
    }
}
