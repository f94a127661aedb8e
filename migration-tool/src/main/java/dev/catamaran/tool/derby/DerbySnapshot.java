package dev.catamaran.tool.derby;

import dev.catamaran.registry.v2.SnapshotArchive;
import dev.catamaran.tool.jraftdisk.GroupFolder;
import dev.catamaran.tool.jraftdisk.RocksLibraries;
import dev.catamaran.tool.jraftdisk.StoreReader;
import dev.catamaran.tool.schema.ConfigConversion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Folds the raft snapshot and log of a cluster on Derby into one new snapshot. Nacos 2.3 moved the
 * class of the log's entries, so releases on either side of it skip each other's entries. A
 * snapshot is a plain copy of the database, which all of them read.
 */
public final class DerbySnapshot {

    public static final String GROUP = "nacos_config";

    private DerbySnapshot() {}

    /**
     * Returns the snapshot's archive.
     *
     * @param copy a scratch folder. If the group has no snapshot, it must hold a copy of the
     *     server's database, which supplies the tables and the first user
     * @param zone the server's time zone
     */
    public static byte[] fold(
            GroupFolder group, Path copy, ZoneId zone, ConfigConversion conversion)
            throws IOException {
        long newest = group.newestSnapshot();
        Path archive = group.snapshot(newest).resolve(SnapshotArchive.CONFIG.fileName());
        StoreReader reader =
                new StoreReader(
                        RocksLibraries.ofThisMachine().toRead(Optional.empty()).load(),
                        copy.resolveSibling(".").normalize());
        try (DerbyCopy derby =
                newest == 0
                        ? DerbyCopy.ofFolder(group.path(), copy)
                        : DerbyCopy.ofSnapshot(group.path(), archive, copy)) {
            if (newest == 0) {
                // the replayed history then gets the IDs that the server has shown
                try (Statement statement = derby.connection().createStatement()) {
                    statement.execute("ALTER TABLE his_config_info ALTER nid RESTART WITH 1");
                }
            }
            if (!ConfigLog.apply(derby, group, reader, zone)) {
                throw new IOException(
                        "the raft log in %s cannot be replayed to its end. Nacos takes a snapshot every 30 minutes, so try again after the next one"
                                .formatted(group.path()));
            }
            DerbyConversion.convert(derby.connection(), conversion);
            derby.shutDown();
            return zip(copy);
        } catch (SQLException e) {
            throw new IOException(
                    "Derby cannot replay %s: %s".formatted(group.path(), e.getMessage()), e);
        }
    }

    private static byte[] zip(Path database) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes);
                Stream<Path> files = Files.walk(database)) {
            // all servers are down meanwhile
            zip.setLevel(Deflater.BEST_SPEED);
            List<Path> sorted = files.filter(Files::isRegularFile).sorted().toList();
            for (Path file : sorted) {
                zip.putNextEntry(
                        new ZipEntry(DerbyCopy.SNAPSHOT_FOLDER + database.relativize(file)));
                Files.copy(file, zip);
            }
        }
        return bytes.toByteArray();
    }
}
