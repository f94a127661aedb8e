package dev.catamaran.tool.upgrade.home;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v2.GroupPayloads;
import dev.catamaran.tool.home.GoldenHomes;
import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.home.HomeInspection;
import dev.catamaran.tool.home.HomeRecords;
import dev.catamaran.tool.jraftdisk.GroupFolder;
import dev.catamaran.tool.records.RecordSet;
import dev.catamaran.tool.schema.ConfigConversion;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The later data is that of a real Nacos 2.4.1, whose records are partly in its raft logs. */
class RecordReturnTest {

    private static final InstanceKey REMOVED =
            new InstanceKey(ServiceKey.of("shop", "G", "db:main"), "127.0.0.9", 3306, "DEFAULT");
    private static final ServiceEntry OLD =
            ServiceEntry.of(InstanceRecord.persistent(REMOVED, 1, true, new TreeMap<>()));

    @TempDir Path folder;
    private Path later;
    private Path old;

    @BeforeEach
    void unpack() throws IOException {
        later = GoldenHomes.unpacked("2.4.1", folder).resolve("data");
        old = Files.createDirectories(folder.resolve("old"));
    }

    private static HomeInspection inspect(Path data) throws IOException {
        return StandaloneData.inspect(data).orElseThrow();
    }

    private static RecordSet recordsOf(Path data) throws IOException {
        HomeRecords home = inspect(data).records();
        return home.jraft().or(home::legacy).orElseThrow().records();
    }

    private void writeOldFiles() throws IOException {
        Path files = Files.createDirectories(old.resolve("naming/data/shop"));
        LegacyKey key = new LegacyKey.Instances(OLD.key());
        Files.writeString(
                files.resolve(key.fileName()),
                new LegacyDatum(key.text(), 7, InstancesJson.encode(OLD.instances().values()))
                        .encode());
    }

    private void assertReturned() throws IOException {
        RegistryTable wanted = recordsOf(later).effective();
        RegistryTable returned = recordsOf(old).effective();
        assertThat(wanted.instanceCount()).isGreaterThan(10);
        assertThat(RecordChanges.ofInstances(returned, wanted).size()).isZero();
        assertThat(RecordChanges.ofSettings(returned, wanted).size()).isZero();
    }

    @Test
    void aNacos2GetsNewGroupsUnderItsOwnAddress() throws Exception {
        StandaloneData.writeGroups(
                RecordSet.of(RegistryTable.of(List.of(OLD))),
                old.resolve(GroupFolder.RAFT),
                List.of("172.17.0.2:7848"));
        // as a run leaves it that was killed between two moves
        HomeCopy.remove(old.resolve(GroupFolder.RAFT).resolve(GroupPayloads.INSTANCE_METADATA));

        RecordReturn.run(later, old);

        assertReturned();
        assertThat(inspect(old).stores())
                .hasSize(3)
                .allSatisfy(store -> assertThat(store.peers()).hasToString("[172.17.0.2:7848]"));
        assertThat(old.resolve("records-before-1").resolve(GroupPayloads.INSTANCES)).isDirectory();
    }

    @Test
    void aNacos1GetsFiles() throws Exception {
        writeOldFiles();

        RecordReturn.run(later, old);

        assertReturned();
        assertThat(old.resolve("protocol")).doesNotExist();
        assertThat(old.resolve("records-before-1/shop")).isNotEmptyDirectory();
    }

    @Test
    void aRepetitionKeepsWhatTheOldServerHasStoredSince() throws Exception {
        RecordReturn.run(later, old);
        writeOldFiles();

        RecordReturn.run(later, old);

        assertThat(recordsOf(old).table().entry(OLD.key())).isPresent();
    }

    @Test
    void aTargetThatNeverRanChangesNothing() throws Exception {
        writeOldFiles();
        Path converted = folder.resolve("converted");
        StandaloneData.convert(
                folder.resolve("empty"),
                converted,
                8848,
                () -> RecordSet.EMPTY,
                ConfigConversion.upgrade("", "2.5.5"));

        RecordReturn.run(converted, old);

        assertThat(recordsOf(old).table().instanceCount()).isEqualTo(1);
    }

    @Test
    void theConversionGivesInstancesTheHealthThatTheServerShowed() throws Exception {
        writeOldFiles();
        InstanceRecord dead = OLD.instances().get(REMOVED).withHealthy(false);
        Path converted = folder.resolve("converted");

        StandaloneData.convert(
                old,
                converted,
                8848,
                new StandaloneData.LastReading(RecordSet.of(RegistryTable.EMPTY.with(dead))),
                ConfigConversion.upgrade("", "2.5.5"));

        assertThat(recordsOf(converted).table().entry(OLD.key()).orElseThrow().instances().values())
                .extracting(InstanceRecord::healthy)
                .containsExactly(false);
    }

    @Test
    void damagedDataIsNamedAndReturnsNothing() throws Exception {
        writeOldFiles();
        Files.writeString(
                new GroupFolder(later.resolve(GroupFolder.RAFT).resolve(GroupPayloads.INSTANCES))
                        .log()
                        .resolve("CURRENT"),
                "torn");

        assertThat(RecordReturn.run(later, old)).contains("not returned", GroupPayloads.INSTANCES);
        assertThat(recordsOf(old).table().instanceCount()).isEqualTo(1);
    }
}
