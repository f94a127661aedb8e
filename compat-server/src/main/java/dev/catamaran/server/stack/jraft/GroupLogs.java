package dev.catamaran.server.stack.jraft;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WALRecoveryMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How RocksDB opens the logs of the groups, real servers' as well (spec: jraft-disk 0 and 5.1).
 *
 * <p>By itself it ends a log quietly at the first byte that is broken, and a member that has lost
 * the rest votes as if nobody had ever been told that it was written. Here such a log is not
 * opened. An end that was torn off in a power cut is no damage: nobody was told of what stood
 * there.
 */
final class GroupLogs {

    private static final Logger LOG = LoggerFactory.getLogger(GroupLogs.class);
    private static final String LAST_WRITE_MAY_BE_TORN = "kTolerateCorruptedTailRecords";

    static {
        RocksDB.loadLibrary();
        StorageOptionsFactory.registerRocksDBOptions(RocksDBLogStorage.class, options());
        // JRaft's Bloom filter takes 16 MB in each of ten memtables, for logs that are read in
        // order
        StorageOptionsFactory.registerRocksDBColumnFamilyOptions(
                RocksDBLogStorage.class,
                StorageOptionsFactory.getDefaultRocksDBColumnFamilyOptions()
                        .setMemtablePrefixBloomSizeRatio(0));
    }

    private GroupLogs() {}

    /** Has all logs opened so; to be called before the first one is opened or made. */
    static void prepare() {
        // done once, when this class was loaded
    }

    /** What opens a group. */
    interface Opening {
        void run() throws IOException;
    }

    /**
     * Opens a group, and says so if the end of its log is torn off.
     *
     * @param folder the group's folder
     * @throws IOException with what to do, if its files are damaged
     */
    static void open(String group, Path folder, Opening opening) throws IOException {
        Optional<String> torn = check(folder.resolve("log"));
        try {
            opening.run();
        } catch (RuntimeException e) {
            throw new IOException(
                    "cannot open raft group "
                            + group
                            + " in "
                            + folder
                            + ": see the log above for what its files lack. 'catamaran inspect'"
                            + " tells more of a home. If a majority of the other members runs,"
                            + " start this one on an empty data folder; otherwise put a backup"
                            + " back",
                    e);
        }
        torn.ifPresent(
                because ->
                        LOG.warn(
                                "raft-log-torn group={} because=\"{}\" advice=nothing after a power"
                                        + " cut: what is missing at its end was not acknowledged;"
                                        + " if the home was copied, copy it again",
                                group,
                                because));
    }

    /**
     * Checks a log before it is opened.
     *
     * @param log the folder of the log, whose data stay as they are
     * @return what is torn off at its end, with which it can be opened; empty if nothing is
     * @throws IOException with what to do, if it would be opened shorter than it was written
     */
    static Optional<String> check(Path log) throws IOException {
        LogFiles.refuseLaterVersion(log);
        LogFiles.refuseIncomplete(log);
        if (!Files.exists(log.resolve("CURRENT"))) {
            return Optional.empty();
        }
        Optional<String> flaw = flaw(log, WALRecoveryMode.AbsoluteConsistency);
        Optional<String> damage =
                flaw.isPresent() && LogFiles.endsWithinWrite(log)
                        ? flaw(log, WALRecoveryMode.TolerateCorruptedTailRecords)
                        : flaw;
        if (damage.isPresent()) {
            throw new IOException(
                    "the raft log in "
                            + log
                            + " is damaged or cannot be read ("
                            + damage.get()
                            + "). If a majority of the other members runs, start this one on an"
                            + " empty data folder; otherwise put a backup back");
        }
        return flaw;
    }

    private static Optional<String> flaw(Path log, WALRecoveryMode mode) {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (Options any = new Options();
                ColumnFamilyOptions each = new ColumnFamilyOptions();
                DBOptions options = new DBOptions().setWalRecoveryMode(mode)) {
            List<ColumnFamilyDescriptor> families =
                    RocksDB.listColumnFamilies(any, log.toString()).stream()
                            .map(name -> new ColumnFamilyDescriptor(name, each))
                            .toList();
            try (RocksDB whole = RocksDB.openReadOnly(options, log.toString(), families, handles)) {
                // opening does not read the entries in the tables
                whole.verifyChecksum();
            }
            return Optional.empty();
        } catch (RocksDBException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** The options, for the caller to close. */
    static DBOptions options() {
        Properties byName = new Properties();
        byName.setProperty("wal_recovery_mode", LAST_WRITE_MAY_BE_TORN);
        // tables of RocksDB 5, which 2.0 to 2.2.0 have, lack a count that later ones go by: once a
        // snapshot had cut such a log, its group would stop
        byName.setProperty("compaction_verify_record_count", "false");
        DBOptions options = DBOptions.getDBOptionsFromProps(byName);
        if (options == null) {
            throw new IllegalStateException("RocksDB does not know the options " + byName);
        }
        DBOptions usual = StorageOptionsFactory.getDefaultRocksDBOptions();
        return options.setCreateIfMissing(usual.createIfMissing())
                .setCreateMissingColumnFamilies(usual.createMissingColumnFamilies())
                .setMaxOpenFiles(usual.maxOpenFiles())
                .setMaxBackgroundJobs(usual.maxBackgroundJobs())
                .setMaxLogFileSize(usual.maxLogFileSize())
                .setMaxTotalWalSize(usual.maxTotalWalSize());
    }
}
