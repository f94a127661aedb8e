package dev.catamaran.tool.upgrade.home;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.home.HomeInspector;
import dev.catamaran.tool.home.HomeRecords;
import dev.catamaran.tool.records.RecordSet;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.schema.ConfigConversion;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataCopyTest {
    private static final DataCopy PLAIN = new DataCopy(OptionalInt.empty(), () -> RecordSet.EMPTY);
    private static final String LOG = "protocol/raft/g/log/1.sst";

    @TempDir Path folder;

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @Test
    void anotherHomeGetsACopyAndKeepsWhatItHeld() throws Exception {
        write(folder.resolve("old/" + LOG), "old");
        write(folder.resolve("old/config-data/G/cached"), "cache");
        write(folder.resolve("new/data/" + LOG), "an undone attempt");
        PLAIN.toHome(folder.resolve("old"), folder.resolve("new"), NacosReleases.version("2.5.1"));
        assertThat(folder.resolve("new/data/" + LOG)).hasContent("old");
        assertThat(folder.resolve("new/data/config-data")).doesNotExist();
        assertThat(folder.resolve("new/data-1/" + LOG)).hasContent("an undone attempt");
        assertThat(folder.resolve("old/" + LOG)).hasContent("old");
    }

    @Test
    void aContainerGetsItsOldFilesBackHoweverOftenEachPartRuns() throws Exception {
        write(folder.resolve(LOG), "first");
        for (String old : List.of("first", "second")) {
            write(folder.resolve(LOG), old);
            PLAIN.inPlace(folder, "2.5.1");
            PLAIN.inPlace(folder, "2.5.1");
            assertThat(folder.resolve(LOG)).hasContent(old);
            write(folder.resolve(LOG), "unreadable for the old release");
            DataCopy.back(folder, "2.5.1");
            DataCopy.back(folder, "2.5.1");
            assertThat(folder.resolve(LOG)).hasContent(old);
        }
    }

    @Test
    void filesThatAKilledRunHasMovedReturn() throws Exception {
        write(folder.resolve("naming/a"), "not moved yet");
        write(folder.resolve("catamaran-releases/before-2.5.1.partial/" + LOG), "moved");
        DataCopy.back(folder, "2.5.1");
        assertThat(folder.resolve(LOG)).hasContent("moved");
        assertThat(folder.resolve("naming/a")).hasContent("not moved yet");
    }

    @Test
    void aSingleServerKeepsItsLimits() throws Exception {
        write(folder.resolve("old/tps/ConfigQuery"), "calls");
        write(folder.resolve("old/connection/limitRule"), "connections");

        Path rules = rulesAfterConversion();

        assertThat(rules.resolve("tps/ConfigQuery")).hasContent("calls");
        assertThat(rules.resolve("connection/limitRule")).hasContent("connections");
    }

    @Test
    void aSecondUpgradeKeepsTheLimitsWithoutTheRuleThatStopsOldReleases() throws Exception {
        write(folder.resolve("old/upgraded-rules/data/connection/limitRule"), "connections");
        write(folder.resolve("old/tps/CONFIG_PUSH_COUNT"), "stops old releases");

        Path rules = rulesAfterConversion();

        assertThat(rules.resolve("connection/limitRule")).hasContent("connections");
        assertThat(rules.resolve("tps/CONFIG_PUSH_COUNT")).doesNotExist();
    }

    private Path rulesAfterConversion() throws Exception {
        Path home = folder.resolve("new");
        new DataCopy(OptionalInt.of(8848), () -> RecordSet.EMPTY)
                .toHome(folder.resolve("old"), home, NacosReleases.version("2.5.1"));
        return home.resolve("data/upgraded-rules/data");
    }

    @Test
    void theLaterDerbyReturnsAndTheOldOneIsKept() throws Exception {
        write(folder.resolve("old/derby-data/seg0/c1.dat"), "before");
        write(folder.resolve("later/derby-data/seg0/c1.dat"), "since");
        write(folder.resolve("later/derby-data/db.lck"), "lock");
        DataCopy.returnDerby(
                folder.resolve("later"),
                folder.resolve("old"),
                ConfigConversion.back("2.2.3", "2.5.5"));
        assertThat(folder.resolve("old/derby-data/seg0/c1.dat")).hasContent("since");
        assertThat(folder.resolve("old/derby-data/db.lck")).doesNotExist();
        assertThat(folder.resolve("old/derby-data-before-1/seg0/c1.dat")).hasContent("before");
    }

    @Test
    void theRecordsThatNacos13OnlyServedBecomeSnapshots() throws Exception {
        write(folder.resolve("old/naming/meta.properties"), "term=300\n");
        InstanceKey key =
                new InstanceKey(ServiceKey.of("shop", "G", "db"), "127.0.0.9", 3306, "DEFAULT");
        RegistryTable served =
                RegistryTable.EMPTY.with(
                        InstanceRecord.persistent(
                                key, 7, true, new TreeMap<>(Map.of("role", "主"))));
        Path home = Files.createDirectory(folder.resolve("new"));
        new DataCopy(OptionalInt.of(8848), () -> RecordSet.of(served))
                .toHome(folder.resolve("old"), home, NacosReleases.version("2.5.1"));
        try (HomeInspector inspector = HomeInspector.open(Optional.empty())) {
            HomeRecords read =
                    ((HomeInspector.Answer.Inspected) inspector.inspect(home))
                            .inspection()
                            .records();
            RegistryTable stored = read.jraft().orElseThrow().records().table();
            assertThat(stored.instanceCount()).isEqualTo(1);
            assertThat(RecordChanges.ofInstances(stored, served).size()).isZero();
        }
    }
}
