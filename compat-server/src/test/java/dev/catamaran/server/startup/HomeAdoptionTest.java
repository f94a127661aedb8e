package dev.catamaran.server.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.settings.SettingKey;
import dev.catamaran.server.settings.SettingSources.Raw;
import dev.catamaran.server.settings.SettingsReader;
import dev.catamaran.server.settings.SettingsReader.Reading;
import dev.catamaran.server.startup.StartChecks.Outcome;
import dev.catamaran.server.transition.StateFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Homes of real 2.x servers, captured, become homes of members. */
class HomeAdoptionTest {

    private static final Path ZIPS =
            Path.of("..", "migration-tool", "src", "test", "resources", "rebuild");
    private static final String MEMBERS = "127.0.0.1:8848,127.0.0.2:8848,127.0.0.3:8848";
    private static final String MOVED = "127.0.0.1:8848,127.0.0.3:8848,127.0.0.9:8848";
    private static final String PROTOCOL = "data/protocol";
    private static final String BACKUP = "data/catamaran/backup/real-2.x-1";

    @TempDir private Path home;

    @Test
    void anUpgradedHomeBeginsInJRaftAndWhatTheRealServerLeftIsKept() throws IOException {
        unpack("2.0.3-node1.zip");
        Map<String, String> before = content(PROTOCOL);

        Outcome.Ready ready = ready(MEMBERS);

        assertThat(ready.notes())
                .anyMatch(note -> note.contains("real-2.x primary=jraft"))
                .anyMatch(note -> note.startsWith("adopted services=11 instances=20 "));
        StateFile.Reading.Present saved = (StateFile.Reading.Present) ready.saved();
        assertThat(saved.state().upgrade().phase()).isEqualTo(Phase.JRAFT);
        assertThat(content(BACKUP + "/protocol")).isEqualTo(before);
        assertThat(home.resolve(BACKUP + "/upgrade.state"))
                .content()
                .contains("upgraded=true")
                .doesNotContain("catamaran");
        assertThat(home.resolve(BACKUP + "/MANIFEST.txt")).content().contains("MANIFEST-000007");
        assertThat(home.resolve("data/protocol/raft/catamaran_transition/snapshot/snapshot_2"))
                .isDirectory();
        assertThat(HomeMarker.read(home).member()).isEqualTo("127.0.0.3:8848");
        ready.lock().close();
    }

    @Test
    void killedOnTheWayItIsBegunAgainWithTheSameState() throws IOException {
        unpack("2.0.3-node1.zip");
        Outcome.Ready first = ready(MEMBERS);
        first.lock().close();
        Map<String, String> backup = content(BACKUP);
        Files.delete(HomeMarker.file(home));
        Files.writeString(home.resolve("data/catamaran/adoption"), "begun\n");

        Outcome.Ready second = ready(MEMBERS);

        assertThat(second.saved()).isEqualTo(first.saved());
        assertThat(content(BACKUP)).isEqualTo(backup);
        assertThat(home.resolve("data/catamaran/backup/real-2.x-2")).doesNotExist();
        assertThat(home.resolve("data/catamaran/adoption")).doesNotExist();
        second.lock().close();
    }

    @Test
    void aRealServerThatRanAgainInBetweenIsBackedUpAgain() throws IOException {
        unpack("2.0.3-node1.zip");
        Path earlier = Files.createDirectories(home.resolve(BACKUP + "/protocol"));
        Files.writeString(home.resolve(BACKUP + "/MANIFEST.txt"), "");
        Map<String, String> before = content(PROTOCOL);

        ready(MEMBERS).lock().close();

        assertThat(earlier).isEmptyDirectory();
        assertThat(content("data/catamaran/backup/real-2.x-2/protocol")).isEqualTo(before);
    }

    @Test
    void aHomeWhoseVotersAreOthersIsSentToRebuildAndNotTouched() throws IOException {
        unpack("2.0.3-node1.zip");
        Map<String, String> before = content(PROTOCOL);

        StartRefusal refusal = refused(MOVED);

        assertThat(refusal.what()).contains("127.0.0.2:8848").contains("no group would elect");
        assertThat(refusal.todo()).contains("catamaran rebuild plan --map");
        assertThat(content(PROTOCOL)).isEqualTo(before);
        assertThat(home.resolve(BACKUP)).doesNotExist();
        assertThat(HomeMarker.file(home)).doesNotExist();
    }

    @Test
    void aHomeWithSettingsOfSingleInstancesIsTakenWithThem() throws IOException {
        unpack("2.4.1-node1.zip");

        Outcome.Ready ready = ready(MEMBERS);

        assertThat(ready.notes()).anyMatch(note -> note.contains("settings=4"));
        ready.lock().close();
    }

    @Test
    void aClusterThatKeepsItsConfigurationsItselfIsNotTakenUnasked() throws IOException {
        unpack("2.4.1-node1.zip");
        Files.createDirectories(home.resolve("data/protocol/raft/nacos_config"));

        Outcome outcome = StartChecks.run(settings(MEMBERS, Map.of()));

        assertThat(((Outcome.Refused) outcome).refusal().what()).contains("embedded storage");
        assertThat(HomeMarker.file(home)).doesNotExist();
    }

    @Test
    void aHomeWithoutItsNewestEntriesIsRefused() throws IOException {
        unpack("2.4.1-node1.zip");
        Path log = home.resolve("data/protocol/raft/naming_persistent_service_v2/log");
        try (Stream<Path> files = Files.list(log)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".log")).toList()) {
                Files.delete(file);
            }
        }

        assertThat(refused(MEMBERS).what()).contains("no *.log file");
    }

    @Test
    void aHomeWhoseLogWasCutIsRefused() throws IOException {
        unpack("2.4.1-node1.zip");
        Path log = home.resolve("data/protocol/raft/naming_persistent_service_v2/log");
        try (Stream<Path> files = Files.list(log)) {
            Path file =
                    files.filter(one -> one.toString().endsWith(".log"))
                            .max(Comparator.naturalOrder())
                            .orElseThrow();
            byte[] bytes = Files.readAllBytes(file);
            Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
        }

        assertThat(refused(MEMBERS).what()).contains("ends within an entry");
    }

    @Test
    void aHomeWhoseLogOfSwitchesWasCutIsRefused() throws IOException {
        unpack("2.4.1-node1.zip");
        Path file = home.resolve(PROTOCOL + "/raft/naming_persistent_service/log/000004.log");
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 100));

        assertThat(refused(MEMBERS).what()).contains("naming_persistent_service ends within");
    }

    @Test
    void aHomeOfALaterRocksDbIsRefusedAndNotTouched() throws IOException {
        unpack("2.4.1-node1.zip");
        Path log = home.resolve(PROTOCOL + "/raft/naming_service_metadata/log");
        Files.writeString(log.resolve("OPTIONS-000009"), "[Version]\n  rocksdb_version=10.2.1\n");
        Map<String, String> before = content(PROTOCOL);

        assertThat(refused(MEMBERS).what()).contains("RocksDB 10.2.1", log.toString());
        assertThat(content(PROTOCOL)).isEqualTo(before);
        assertThat(HomeMarker.file(home)).doesNotExist();
    }

    @Test
    void groupsThatAreLinkedFromAnotherDiskAreBackedUp(@TempDir Path disk) throws IOException {
        unpack("2.4.1-node1.zip");
        Map<String, String> before = content(PROTOCOL);
        Path raft = home.resolve(PROTOCOL + "/raft");
        Files.createSymbolicLink(raft, Files.move(raft, disk.resolve("raft")));

        ready(MEMBERS).lock().close();

        assertThat(content(BACKUP + "/protocol")).isEqualTo(before);
    }

    @Test
    void aHomeThatARealServerRunsOnIsRefused() throws IOException {
        unpack("2.0.3-node1.zip");
        Path file = home.resolve("data/protocol/raft/naming_service_metadata/log/LOCK");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
                FileLock lock = channel.lock()) {
            assertThat(lock.isValid()).isTrue();
            // a lock of this very process is told by an exception, which is as good
            assertThat(refused(MEMBERS).what()).contains("a server runs on this home");
        }
    }

    @Test
    void recordsOf1xBesideThoseOf22AreNotPassedOver() throws IOException {
        unpack("2.0.3-node1.zip");
        Files.delete(home.resolve("data/upgrade.state"));

        StartRefusal refusal = refused(MEMBERS);

        assertThat(refusal.what()).contains("lie unread");
        assertThat(refusal.todo()).contains("catamaran migrate");
    }

    @Test
    void aServerThatNeverMovedLeavesOnlyADateWhichDoesWhereNoRecordOf1xLies() throws IOException {
        unpack("2.0.3-node1.zip");
        Files.writeString(home.resolve("data/upgrade.state"), "#Mon Jan 05 10:00:00 UTC 2026\n");
        assertThat(refused(MEMBERS).what()).contains("does not say whether");

        HomeBackup.remove(home.resolve("data/naming"));
        Outcome.Ready ready = ready(MEMBERS);

        assertThat(ready.notes()).anyMatch(note -> note.contains("real-2.x primary=jraft"));
        ready.lock().close();
    }

    @Test
    void anEmptyStoreOf1xIsNotAdoptedBesideGroupsWithRecords() throws IOException {
        unpack("2.0.3-node1.zip");
        Files.writeString(home.resolve("data/upgrade.state"), "upgraded=false\n");
        HomeBackup.remove(home.resolve("data/naming"));

        assertThat(refused(MEMBERS).what()).contains("records that a start would erase");
    }

    @Test
    void aLaterServerIgnoresTheFlagThat20LeftInItsHome() throws IOException {
        unpack("2.4.1-node1.zip");
        Files.writeString(home.resolve("data/upgrade.state"), "upgraded=false\n");

        assertThat(HomeCheck.classify(home)).isEqualTo(new HomeKind.Real2x(true));
    }

    private void unpack(String name) throws IOException {
        try (InputStream in = Files.newInputStream(ZIPS.resolve(name));
                ZipInputStream zip = new ZipInputStream(in)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = home.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.createDirectories(path.getParent());
                    Files.write(path, zip.readAllBytes());
                }
            }
        }
    }

    private Map<String, String> content(String directory) throws IOException {
        Map<String, String> content = new TreeMap<>();
        try (Stream<Path> files = Files.walk(home.resolve(directory))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                content.put(
                        home.resolve(directory).relativize(file).toString(),
                        java.util.HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return content;
    }

    private Outcome.Ready ready(String members) {
        Outcome outcome = StartChecks.run(settings(members));
        assertThat(outcome).isInstanceOf(Outcome.Ready.class);
        return (Outcome.Ready) outcome;
    }

    private StartRefusal refused(String members) {
        Outcome outcome = StartChecks.run(settings(members));
        assertThat(outcome).isInstanceOf(Outcome.Refused.class);
        return ((Outcome.Refused) outcome).refusal();
    }

    private ServerSettings settings(String members) {
        return settings(members, Map.of(SettingKey.CONFIG_GROUP.key(), "give-up"));
    }

    private ServerSettings settings(String members, Map<String, String> more) {
        Reading reading =
                SettingsReader.read(
                        Map.of(
                                SettingKey.HOME,
                                new Raw(home.toString(), "test"),
                                SettingKey.ADDRESS,
                                new Raw("127.0.0.3:8848", "test"),
                                SettingKey.MEMBERS,
                                new Raw(members, "test")),
                        more,
                        Map.of(),
                        Map.of());
        return ((Reading.Usable) reading).settings();
    }
}
