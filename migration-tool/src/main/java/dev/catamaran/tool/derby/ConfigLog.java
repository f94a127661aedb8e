package dev.catamaran.tool.derby;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.v2.LogEntries;
import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.tool.jraftdisk.GroupFolder;
import dev.catamaran.tool.jraftdisk.LogEntry;
import dev.catamaran.tool.jraftdisk.StoreReader;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Replays the raft log of a cluster on embedded storage. Such a server empties Derby at each start,
 * restores its snapshot, and applies its log only once there is a leader. So the Derby of a stopped
 * home can lack acknowledged writes, and the replay shows what it should hold.
 */
final class ConfigLog {

    /** Nacos's schema file puts the first admin into these tables, so no log entry does. */
    private static final Set<String> SEEDED = Set.of("users", "roles");

    /** The SQL states of bad data, a violated constraint and bad grammar, which Nacos skips. */
    private static final String REJECTED = "(07|21|22|23|42).*";

    private final Connection derby;
    private final ZoneId zone;
    private long applied;
    private boolean unreadable;

    private ConfigLog(Connection derby, long applied, ZoneId zone) {
        this.zone = zone;
        this.derby = derby;
        this.applied = applied;
    }

    /**
     * The {@link DerbyCopy#replicatedDigests} after the last entry; empty if one cannot be applied.
     *
     * @param folder for the temporary database; it must not exist yet
     */
    static Optional<Map<String, RowDigest>> replay(
            Path home, GroupFolder group, StoreReader reader, Path folder)
            throws IOException, SQLException {
        long snapshot = group.newestSnapshot();
        Path archive = group.snapshot(snapshot).resolve(SnapshotArchive.CONFIG.fileName());
        try (DerbyCopy copy =
                snapshot == 0
                        ? DerbyCopy.open(home, folder)
                        : DerbyCopy.ofSnapshot(home, archive, folder)) {
            return apply(copy, group, reader, ZoneId.systemDefault())
                    ? Optional.of(copy.replicatedDigests())
                    : Optional.empty();
        }
    }

    /**
     * Applies the log to a copy of the group's newest snapshot, or of the database if there is no
     * snapshot. Returns false if an entry cannot be applied.
     */
    static boolean apply(DerbyCopy copy, GroupFolder group, StoreReader reader, ZoneId zone)
            throws IOException, SQLException {
        long snapshot = group.newestSnapshot();
        Connection derby = copy.connection();
        if (snapshot == 0) {
            for (DerbyTable table : DerbyTable.all(derby)) {
                if (!SEEDED.contains(table.name())) {
                    table.deleteRows(derby);
                }
            }
        }
        ConfigLog log = new ConfigLog(derby, snapshot, zone);
        derby.setAutoCommit(false);
        boolean whole = reader.read(group, false, log::accept).isWhole();
        derby.setAutoCommit(true);
        return whole && !log.unreadable;
    }

    private void accept(LogEntry entry) {
        if (entry.type() != LogEntry.Type.DATA || entry.index() <= applied) {
            return;
        }
        applied = entry.index();
        try {
            byte[] data = entry.data();
            // The decoder's limit suits the registry's groups. Only a large publish exceeds it.
            if (data.length > LogEntries.MAX_BYTES) {
                apply(WriteRequest.parseFrom(data));
            } else if (LogEntries.decode(data).orThrow() instanceof LogEntries.Write write) {
                apply(write.request());
            }
        } catch (DecodeException | IOException | SQLException e) {
            unreadable = true;
        }
    }

    /** The log also holds the writes that Nacos rejected, which are rolled back here as well. */
    private void apply(WriteRequest write) throws IOException, SQLException {
        List<LoggedStatement> statements = LoggedStatement.decode(write.getData().newInput());
        try {
            for (LoggedStatement statement : statements) {
                if (statement.execute(derby, zone) == 0 && statement.mustChangeRow()) {
                    derby.rollback();
                    return;
                }
            }
            derby.commit();
        } catch (SQLException e) {
            derby.rollback();
            if (!String.valueOf(e.getSQLState()).matches(REJECTED)) {
                throw e;
            }
        }
    }
}
