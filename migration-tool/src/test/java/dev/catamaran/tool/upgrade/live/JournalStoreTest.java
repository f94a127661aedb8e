package dev.catamaran.tool.upgrade.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.job.Claim;
import dev.catamaran.tool.job.ClaimAttempt;
import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.Journal;
import dev.catamaran.tool.job.JournalPlace;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Simulation;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.plan.Held;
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
                JobProgress.of(Simulation.spec(Strategy.ROLLING, "2.2.3", "2.5.5"), List.of())
                        .withHolds(
                                List.of(
                                        new Held.Checks("127.0.0.1:8848"),
                                        new Held.StoredChecks(),
                                        new Held.Pushes("a:1"),
                                        new Held.Setting("key", "a:1", 3),
                                        new Held.TokenLifetime(600)));

        assertThatThrownBy(() -> store.save(progress)).isInstanceOf(IOException.class);
        assertThat(JournalStore.progress(job, folder, 3)).isEmpty();

        ending.set(true);
        store.save(progress);
        assertThat(JournalStore.progress(job, folder, 3)).contains(progress);
    }

    @Test
    void whatARestartSavesIsReadBackWhole(@TempDir Path folder) throws IOException {
        JournalStore store = new JournalStore(null, folder, "1", new AtomicLong(), () -> false);
        InstanceKey key =
                new InstanceKey(ServiceKey.of("shop", "G", "订单"), "127.0.0.9", 80, "zone-a");
        InstanceRecord[] instances = {
            new InstanceRecord(
                    key,
                    2.5,
                    false,
                    true,
                    true,
                    new TreeMap<>(Map.of("role", "主")),
                    "id",
                    LegacyExtras.ofBareLabels(List.of("bare")))
        };
        ConfigKey[] configs = {new ConfigKey("", "G", "a.yaml")};

        store.save(Saved.INSTANCES, instances);
        store.save(Saved.CONFIGS, configs);

        assertThat(store.read(Saved.INSTANCES).orElseThrow()).isEqualTo(instances);
        assertThat(store.read(Saved.CONFIGS).orElseThrow()).isEqualTo(configs);
    }
}
