package dev.catamaran.tool.derby;

import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.schema.SchemaException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * An opened copy of a home's Derby database. Derby writes to every database that it opens, if only
 * to recover it, so the original is never opened.
 */
final class DerbyCopy implements Closeable {

    /** The user of Nacos, whose name is also that of its schema. */
    private static final String USER = "nacos";

    private static final String CLEAN_SHUTDOWN = "08006";

    static final String SNAPSHOT_FOLDER = "derby_data/derby-data/";

    /** Each server of a cluster writes to these tables directly, without raft. */
    private static final Set<String> UNREPLICATED = Set.of("group_capacity", "tenant_capacity");

    private record FileState(Path file, long size, long modified) {}

    private final Path home;
    private final Path copy;
    private final List<FileState> original;
    private final Connection connection;

    private DerbyCopy(Path home, Path copy, List<FileState> original, Connection connection) {
        this.home = home;
        this.copy = copy;
        this.original = original;
        this.connection = connection;
    }

    /**
     * Copies the database and opens the copy.
     *
     * @param copy a folder that does not exist yet
     * @throws SchemaException if there is no database, it is in use, or it is damaged
     */
    static DerbyCopy open(Path home, Path copy) throws IOException {
        Path folder = folder(home);
        requireSelfContained(home);
        List<FileState> files = list(home);
        for (FileState state : files) {
            Path to = copy.resolve(folder.relativize(state.file()).toString());
            Files.createDirectories(to.getParent());
            // not Files.copy of a path, which would keep a read-only mode
            try (InputStream in = Files.newInputStream(state.file())) {
                Files.copy(in, to);
            }
        }
        requireUnchanged(home, files);
        return boot(home, copy, files);
    }

    /** Unpacks and opens the backup of the database that a raft snapshot of this home holds. */
    static DerbyCopy ofSnapshot(Path home, Path archive, Path copy) throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : zip.stream().filter(one -> !one.isDirectory()).toList()) {
                // a server on Windows writes backslashes
                String name = entry.getName().replace('\\', '/').replace(SNAPSHOT_FOLDER, "");
                Path to = copy.resolve(name).normalize();
                if (!to.startsWith(copy.normalize())) {
                    throw new IOException(archive + " has an entry outside its database: " + name);
                }
                Files.createDirectories(to.getParent());
                try (InputStream in = zip.getInputStream(entry)) {
                    Files.copy(in, to);
                }
            }
        }
        return boot(home, copy, List.of());
    }

    /** Opens a copy that the caller has made. */
    static DerbyCopy ofFolder(Path home, Path copy) throws IOException {
        return boot(home, copy, List.of());
    }

    private static DerbyCopy boot(Path home, Path copy, List<FileState> files) throws IOException {
        // or Derby writes derby.log into the working directory
        System.setProperty("derby.stream.error.method", "java.io.OutputStream.nullOutputStream");
        try {
            return new DerbyCopy(
                    home,
                    copy,
                    files,
                    DriverManager.getConnection("jdbc:derby:" + copy, USER, USER));
        } catch (SQLException e) {
            throw damaged(home, e);
        }
    }

    static SchemaException damaged(Path home, SQLException e) {
        SQLException cause = e.getNextException() == null ? e : e.getNextException();
        return new SchemaException(
                "derby-damaged",
                "Derby cannot read the database: " + cause.getMessage(),
                folder(home).toString(),
                "Use the home of another server or a backup, with the whole folder.");
    }

    private static Path folder(Path home) {
        return home.resolve(DatabaseSettings.DERBY_FOLDER);
    }

    private static void requireSelfContained(Path home) throws IOException {
        Path service = folder(home).resolve("service.properties");
        if (!Files.isRegularFile(service)) {
            throw new SchemaException(
                    "no-derby",
                    "there is no embedded database in " + DatabaseSettings.DERBY_FOLDER,
                    home.toString(),
                    "Name the home of a server that ran on embedded Derby, the folder that holds"
                            + " data.");
        }
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(service)) {
            properties.load(in);
        } catch (IllegalArgumentException malformed) {
            throw damaged(home, new SQLException("service.properties is malformed"));
        }
        if (properties.containsKey("logDevice")) {
            throw new SchemaException(
                    "derby-log-elsewhere",
                    "the database keeps its log in another folder, which a copy would write to",
                    service.toString(),
                    "Copy the home, put that log into its derby-data/log, remove the line"
                            + " logDevice, and name the copy.");
        }
    }

    /** The files of a database that no process has open, without its locks. */
    private static List<FileState> list(Path home) throws IOException {
        Path lock = folder(home).resolve("dbex.lck");
        if (Files.exists(lock) && isHeld(lock)) {
            throw inUse(home);
        }
        try (Stream<Path> files = Files.walk(folder(home), FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(
                            file -> Files.isRegularFile(file) && !file.toString().endsWith(".lck"))
                    .sorted()
                    .map(
                            file ->
                                    new FileState(
                                            file,
                                            file.toFile().length(),
                                            file.toFile().lastModified()))
                    .toList();
        } catch (UncheckedIOException e) {
            throw new IOException(String.valueOf(e.getMessage()), e);
        }
    }

    private static boolean isHeld(Path lock) throws IOException {
        try (FileChannel channel = FileChannel.open(lock)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (OverlappingFileLockException byThisProcess) {
            return true;
        }
    }

    private static void requireUnchanged(Path home, List<FileState> before) throws IOException {
        if (!list(home).equals(before)) {
            throw inUse(home);
        }
    }

    private static SchemaException inUse(Path home) {
        return new SchemaException(
                "derby-in-use",
                "a server uses this database",
                folder(home).toString(),
                "Stop it, since its later writes would be left behind. To copy from a running"
                        + " server, without history, use catamaran migrate --include all.");
    }

    /** Refuses if a server has opened the original since it was copied. */
    void requireUnchanged() throws IOException {
        requireUnchanged(home, original);
    }

    /** The digests of the tables that raft replicates and that have rows, by name. */
    Map<String, RowDigest> replicatedDigests() throws SQLException {
        Map<String, RowDigest> digests = new HashMap<>();
        for (DerbyTable table : DerbyTable.all(connection)) {
            RowDigest digest = table.replicatedDigest(connection);
            if (digest.rows() > 0 && !UNREPLICATED.contains(table.name())) {
                digests.put(table.name(), digest);
            }
        }
        return digests;
    }

    Path home() {
        return home;
    }

    Connection connection() {
        return connection;
    }

    /** Writes all changes to the copy's files, and releases them. */
    void shutDown() throws SQLException {
        connection.close();
        try {
            DriverManager.getConnection("jdbc:derby:" + copy + ";shutdown=true", USER, USER)
                    .close();
        } catch (SQLException e) {
            // Derby reports even a clean shutdown as an exception
            if (!CLEAN_SHUTDOWN.equals(e.getSQLState())) {
                throw e;
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            shutDown();
        } catch (SQLException ignored) {
            // the copy is thrown away
        }
        HomeCopy.remove(copy);
    }
}
