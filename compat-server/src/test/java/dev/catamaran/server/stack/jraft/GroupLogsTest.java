package dev.catamaran.server.stack.jraft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class GroupLogsTest {

    private static final int ENTRIES = 200;

    @TempDir Path folder;

    @BeforeEach
    void write() {
        GroupLogs.prepare();
        LogStorage log = storage();
        assertThat(log.init(options())).isTrue();
        for (int index = 1; index <= ENTRIES; index++) {
            LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
            entry.setId(new LogId(index, 1));
            entry.setData(ByteBuffer.wrap(new byte[200]));
            log.appendEntry(entry);
        }
        log.shutdown();
    }

    /** Half of the acknowledged writes would be gone without a word. */
    @Test
    void aLogWithABrokenByteInItIsNotOpened() throws IOException {
        Path file = newest();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);

        assertThat(storage().init(options())).isFalse();
    }

    @Test
    void anEndThatAPowerCutToreOffIsNoDamage() throws IOException {
        Path file = newest();
        byte[] bytes = Files.readAllBytes(file);
        assertThat(GroupLogs.check(folder.resolve("log"))).isEmpty();
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 20));

        assertThat(GroupLogs.check(folder.resolve("log"))).isPresent();

        LogStorage log = storage();
        assertThat(log.init(options())).isTrue();
        assertThat(log.getLastLogIndex()).isEqualTo(ENTRIES - 1);
        log.shutdown();
    }

    /** RocksDB notices it only when that entry is read, and the member has voted by then. */
    @Test
    void aLogWithABrokenByteInATableIsNotOpened() throws IOException {
        assertThat(lastIndex()).isEqualTo(ENTRIES);
        for (Path table : files("*.sst")) {
            byte[] bytes = Files.readAllBytes(table);
            for (int at = 0; at < bytes.length / 2; at++) {
                bytes[at] ^= 1;
            }
            Files.write(table, bytes);
        }

        assertRefused("is damaged");
    }

    /** RocksDB takes a record that is longer than its file for a torn end. */
    @Test
    void aBrokenLengthBeforeWholeEntriesIsNoTornEnd() throws IOException {
        int lastBlock = 32 * 1024;
        byte[] bytes = Files.readAllBytes(newest());
        bytes[lastBlock + 5] ^= 0x40;
        Files.write(newest(), bytes);

        assertRefused("is damaged");
    }

    @Test
    void aLogIsOpenedWhereverItsLastWriteWasTorn() throws IOException {
        byte[] bytes = Files.readAllBytes(newest());
        for (int length : List.of(bytes.length - 1, 32 * 1024 + 3, 32 * 1024, 7, 3, 0)) {
            Files.write(newest(), Arrays.copyOf(bytes, length));
            AtomicBoolean opened = new AtomicBoolean();
            GroupLogs.open("group", folder, () -> opened.set(true));
            assertThat(opened).isTrue();
        }
    }

    @Test
    void aLogWithoutTheFileThatNamesItsPartsIsNotBegunAnew() throws IOException {
        assertThat(lastIndex()).isEqualTo(ENTRIES);
        Files.delete(folder.resolve("log/CURRENT"));

        assertRefused("no file CURRENT");
    }

    /** What copies a home may take a folder of this name for one of texts. */
    @Test
    void aGroupThatHasVotedIsNotOpenedWithoutItsLog() throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve("meta-data")).resolve("raft_meta"));
        Files.move(folder.resolve("log"), folder.resolve("elsewhere"));

        assertRefused("no folder");
    }

    @Test
    void aLogOfALaterRocksDbIsRefusedWithBothVersions() throws IOException {
        for (Path options : files("OPTIONS-*")) {
            Files.writeString(
                    options,
                    Files.readString(options)
                            .replaceAll("rocksdb_version=.*", "rocksdb_version=10.2.1"));
        }

        assertRefused("RocksDB 10.2.1", RocksDB.rocksdbVersion().toString());
    }

    private void assertRefused(String... words) {
        assertThatThrownBy(
                        () -> {
                            throw new AssertionError("opened, ending at " + lastIndex());
                        })
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(words);
    }

    /** Opens the log as a member does, which moves its newest entries into a table. */
    private long lastIndex() throws IOException {
        LogStorage log = storage();
        GroupLogs.open("group", folder, () -> assertThat(log.init(options())).isTrue());
        try {
            return log.getLastLogIndex();
        } finally {
            log.shutdown();
        }
    }

    private List<Path> files(String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve("log"), glob)) {
            files.forEach(found::add);
        }
        return found;
    }

    /** What cleans up by file names takes them for text. */
    @Test
    void aLogWithoutItsNewestFileIsNotOpened() throws IOException {
        GroupLogs.check(folder.resolve("log"));
        Files.delete(newest());

        assertThatThrownBy(() -> GroupLogs.open("group", folder, () -> {}))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no *.log file");
    }

    /**
     * The log of a group that a real 2.1.2 server wrote and cut at two snapshots: by the usual
     * options RocksDB gives it up as soon as it is cut once more.
     */
    @Test
    void theLogOfAnOlderServerCanBeCut() throws Exception {
        unzip("/real/log-of-2.1.2.zip", folder.resolve("usual"));
        unzip("/real/log-of-2.1.2.zip", folder.resolve("ours"));
        assertThat(GroupLogs.check(folder.resolve("ours"))).isEmpty();

        try (DBOptions usual = new DBOptions();
                DBOptions ours = GroupLogs.options()) {
            assertThatThrownBy(() -> cut(folder.resolve("usual"), usual))
                    .hasMessageContaining("number of input keys");
            cut(folder.resolve("ours"), ours);
        }
    }

    private static void unzip(String resource, Path into) throws IOException {
        Files.createDirectories(into);
        try (ZipInputStream zip =
                new ZipInputStream(GroupLogsTest.class.getResourceAsStream(resource))) {
            for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
                Files.write(into.resolve(file.getName()), zip.readAllBytes());
            }
        }
    }

    /** What a snapshot does to a log in the end. */
    private static void cut(Path log, DBOptions options) throws RocksDBException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (ColumnFamilyOptions each =
                        StorageOptionsFactory.getRocksDBColumnFamilyOptions(
                                "any", RocksDBLogStorage.class);
                RocksDB database =
                        RocksDB.open(
                                options,
                                log.toString(),
                                List.of(
                                        new ColumnFamilyDescriptor(
                                                "Configuration".getBytes(UTF_8), each),
                                        new ColumnFamilyDescriptor(
                                                RocksDB.DEFAULT_COLUMN_FAMILY, each)),
                                handles);
                FlushOptions flush = new FlushOptions()) {
            for (ColumnFamilyHandle handle : handles) {
                database.deleteRange(handle, new byte[8], new byte[] {0, 0, 0, 0, 0, 0, 0, 1});
                database.flush(flush, handle);
                database.compactRange(handle);
            }
        }
    }

    private LogStorage storage() {
        return new RocksDBLogStorage(folder.resolve("log").toString(), new RaftOptions());
    }

    private static LogStorageOptions options() {
        LogStorageOptions options = new LogStorageOptions();
        options.setGroupId("any");
        options.setConfigurationManager(new ConfigurationManager());
        options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        return options;
    }

    private Path newest() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("log"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .max(Comparator.comparing(Path::getFileName))
                    .orElseThrow();
        }
    }
}
