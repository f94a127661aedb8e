package dev.catamaran.tool.upgrade.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.tool.derby.DerbyHomes;
import dev.catamaran.tool.derby.DerbySnapshot;
import dev.catamaran.tool.home.GoldenHomes;
import dev.catamaran.tool.home.HomeRecords;
import dev.catamaran.tool.jraftdisk.ConfigGroupFixture;
import dev.catamaran.tool.jraftdisk.ConfigGroupFixture.Sql;
import dev.catamaran.tool.jraftdisk.GroupFolder;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.records.RecordSet;
import dev.catamaran.tool.schema.ConfigConversion;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterDataTest {

    private static final ConfigConversion UPGRADE = ConfigConversion.upgrade("", "2.5.5");
    private static final ConfigConversion BACK = ConfigConversion.back("", "2.5.5");

    private static final List<String> VOTERS = List.of("10.0.0.1:7848", "10.0.0.2:7848");
    private static final String PUBLISH =
            "UPDATE config_info SET content = ?, gmt_modified = ? WHERE data_id = 'small'";

    @TempDir Path folder;

    private Path pack(Path home, ConfigConversion next) throws IOException, Refusal {
        Path archive = Files.createTempFile(folder, "packed", ".zip");
        try (OutputStream out = Files.newOutputStream(archive)) {
            new ClusterData(VOTERS, ZoneId.of("America/Lima"), next)
                    .pack(
                            home.resolve("data"),
                            () -> RecordSet.EMPTY,
                            folder.resolve("scratch"),
                            out);
        }
        return archive;
    }

    /** A server whose log holds these publishes after its snapshot. */
    private Path server(String... contents) throws Exception {
        Path home = DerbyHomes.create(Files.createTempDirectory(folder, "home"));
        ConfigGroupFixture log = new ConfigGroupFixture(home).snapshotOf(home);
        for (String content : contents) {
            log.entry(new Sql(PUBLISH, content, new Timestamp(86_400_000)));
        }
        return log.write();
    }

    private static RecordSet recordsOf(Path data) throws IOException {
        HomeRecords home = StandaloneData.inspect(data).orElseThrow().records();
        return home.jraft().or(home::legacy).orElseThrow().records();
    }

    private Path unpack(Path archive) throws IOException, Refusal {
        Path data = Files.createTempDirectory(folder, "data");
        try (InputStream in = Files.newInputStream(archive)) {
            PackedGroups.unpack(in, data);
        }
        return data;
    }

    @Test
    void everyServerGetsTheWriteThatOnlyTheLongestLogHolds() throws Exception {
        List<Path> archives = new ArrayList<>();
        archives.add(pack(server("first"), BACK));
        archives.add(pack(server("first", "last"), BACK));
        archives.add(pack(server(), BACK));
        Path merged = folder.resolve("merged.zip");

        PackedGroups.merge(archives, true, merged);

        Path data = unpack(merged);
        assertThat(StandaloneData.inspect(data).orElseThrow().stores())
                .hasSize(4)
                .allSatisfy(store -> assertThat(store.peers()).hasToString(VOTERS.toString()));
        // a time in another zone could be later than the next publish, which Nacos would ignore
        assertThat(smallConfigIn(data)).isEqualTo("last at 1970-01-01 19:00:00.0");
    }

    private String smallConfigIn(Path data) throws Exception {
        GroupFolder group =
                new GroupFolder(data.resolve(GroupFolder.RAFT).resolve(DerbySnapshot.GROUP));
        try (ZipFile zip =
                new ZipFile(
                        group.snapshot(1).resolve(SnapshotArchive.CONFIG.fileName()).toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                Path file = data.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip.getInputStream(entry), file);
            }
        }
        String url = "jdbc:derby:" + data.resolve("derby_data/derby-data");
        try (Connection derby = DriverManager.getConnection(url, "nacos", "nacos");
                Statement statement = derby.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT content, gmt_modified FROM config_info WHERE id = 0")) {
            assertThat(row.next()).isTrue();
            return row.getString(1) + " at " + row.getString(2);
        }
    }

    @Test
    void aLogThatCannotBeReplayedIsRefused() throws Exception {
        Path home = DerbyHomes.create(folder.resolve("home"));
        new ConfigGroupFixture(home).snapshotOf(home).entry(new Sql("DROP TABLE users")).write();

        assertThatThrownBy(() -> pack(home, UPGRADE)).hasMessageContaining("cannot be replayed");
    }

    @Test
    void aRollbackGivesNacos1FilesWithoutItsOldLog() throws Exception {
        Path later = GoldenHomes.unpacked("2.4.1", folder);
        Path merged = folder.resolve("merged.zip");
        Path old = folder.resolve("old");
        Files.createDirectories(old.resolve("naming/data"));
        Path oldLog =
                Files.createDirectories(old.resolve("protocol/raft/naming_persistent_service"));

        Set<String> instances = PackedGroups.merge(List.of(pack(later, BACK)), true, merged);
        for (int run = 0; run < 2; run++) {
            try (InputStream in = Files.newInputStream(merged)) {
                RecordReturn.ofCluster(in, old);
            }
        }

        RecordSet wanted = recordsOf(later.resolve("data"));
        assertThat(PackedGroups.records(merged).table().entries().keySet())
                .isEqualTo(wanted.table().entries().keySet());
        assertThat(instances).hasSize(wanted.table().instanceCount()).hasSizeGreaterThan(10);
        assertThat(RecordChanges.ofInstances(recordsOf(old).effective(), wanted.effective()).size())
                .isZero();
        assertThat(oldLog).doesNotExist();
    }

    @Test
    void aServerThatHasStartedEmptyDoesNotCountInARollback() throws Exception {
        Path home = folder.resolve("home");
        ConfigGroupFixture.writeEmptyLog(home);

        assertThatThrownBy(() -> pack(home, BACK))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("has started empty");
    }

    @Test
    void aCutOffArchiveIsRefused() throws Exception {
        byte[] whole = Files.readAllBytes(pack(GoldenHomes.unpacked("2.4.1", folder), UPGRADE));
        Path cut = Files.write(folder.resolve("cut.zip"), Arrays.copyOf(whole, whole.length / 2));

        assertThatThrownBy(() -> unpack(cut)).isInstanceOf(Refusal.class);
    }
}
