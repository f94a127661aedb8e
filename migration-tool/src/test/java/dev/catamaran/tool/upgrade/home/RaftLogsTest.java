package dev.catamaran.tool.upgrade.home;

import static dev.catamaran.tool.release.NacosReleases.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.jraftdisk.AgedLog;
import dev.catamaran.tool.records.RecordSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftLogsTest {
    private static final DataCopy COPY = new DataCopy(OptionalInt.empty(), () -> RecordSet.EMPTY);

    @TempDir Path folder;

    private AgedLog aged(String name) {
        return new AgedLog(folder.resolve(name)).write();
    }

    private void assertUsable(AgedLog log, String rocksDb) throws Exception {
        log.compact(rocksDb);
        assertThat(log.read(rocksDb)).hasSize(7).isEqualTo(aged("expected").read("5.18.4"));
    }

    @Test
    void nacos25CannotCompactTheFilesOfAnAgedLog() {
        AgedLog old = aged("old");
        assertThatThrownBy(() -> old.compact("8.8.1")).hasMessageContaining("number of input keys");
    }

    @ParameterizedTest
    @CsvSource({"2.5.1, 8.8.1", "2.2.3, 7.7.3", "2.1.2, 5.18.4"})
    void eachReleaseCanUseItsCopy(String release, String rocksDb) throws Exception {
        AgedLog old = aged("old");
        Map<String, String> before = old.files();
        // as a killed run leaves it
        aged("new/data-incoming");

        COPY.toHome(old.data(), folder.resolve("new"), version(release));

        AgedLog copy = new AgedLog(folder.resolve("new/data"));
        assertUsable(copy, rocksDb);
        assertThat(copy.group().vote()).hasSameBinaryContentAs(old.group().vote());
        assertThat(copy.group().snapshot(5).resolve("data.zip")).hasBinaryContent(new byte[] {1});
        assertThat(StoppedHome.children(copy.data())).hasSize(1);
        assertThat(old.files()).isEqualTo(before);
    }

    @Test
    void aContainerGetsRebuiltLogsAndItsOldOnesBack() throws Exception {
        AgedLog log = aged("data");
        COPY.inPlace(log.data(), "2.5.1");
        log.compact("8.8.1");
        DataCopy.back(log.data(), "2.5.1");
        assertUsable(log, "5.18.4");
    }

    @Test
    void aRebuildInPlaceCanBeRepeatedAfterAKillBetweenItsRenames() throws Exception {
        AgedLog log = aged("data");
        Path group = log.group().path();
        RaftLogs.rebuildInPlace(log.data());
        Files.move(log.group().log(), group.resolve("log-verified"));
        RaftLogs.rebuildInPlace(log.data());
        assertUsable(log, "8.8.1");
        assertThat(group.resolve("log-before-1")).isNotEmptyDirectory();
    }
}
