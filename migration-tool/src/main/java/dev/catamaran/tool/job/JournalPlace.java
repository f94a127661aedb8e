package dev.catamaran.tool.job;

import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.jdbc.MysqlUrl;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;

/** Where a journal lives and how to get in. Shows no password. */
public final class JournalPlace {

    private static final String ENDING = ".mv.db";

    /** Short enough to connect again within a lease. */
    private static final Duration SOCKET_TIMEOUT = Duration.ofMillis(Journal.LEASE_MS / 4);

    private final Database database;
    private final String jdbcUrl;
    private final String user;
    private final String password;
    private final String shown;

    /** Of H2, the file without its ending. */
    private final Optional<Path> file;

    private JournalPlace(
            Database database,
            String jdbcUrl,
            String user,
            String password,
            String shown,
            Optional<Path> file) {
        this.database = database;
        this.jdbcUrl = jdbcUrl;
        this.user = user;
        this.password = password;
        this.shown = shown;
        this.file = file;
    }

    /**
     * A journal in a file of this machine; several processes may use it at once. Touches nothing.
     *
     * @param file path, with or without the ending of the file
     * @throws JournalException if no file can have this name
     */
    public static JournalPlace file(Path file) throws JournalException {
        String text = file.toAbsolutePath().normalize().toString();
        if (text.endsWith(ENDING)) {
            text = text.substring(0, text.length() - ENDING.length());
        }
        Path absolute = Path.of(text);
        if (text.contains(";") || Files.isDirectory(absolute)) {
            throw new JournalException(
                    "the journal cannot be "
                            + text
                            + (text.contains(";") ? ": its path holds ';'" : ": that is a folder")
                            + ". Name a file by --journal");
        }
        // the first process serves the others; the key in the lock file lets only them in
        System.setProperty("h2.bindAddress", "127.0.0.1");
        // Without WRITE_DELAY a commit stays in memory for half a second. Where H2 has reused
        // space, it can reopen at a much older commit after a kill.
        String url =
                "jdbc:h2:file:"
                        + absolute
                        + ";AUTO_SERVER=TRUE;WRITE_DELAY=0;REUSE_SPACE=FALSE;TRACE_LEVEL_FILE=0";
        return new JournalPlace(
                Database.H2, url, "catamaran", "", absolute + ENDING, Optional.of(absolute));
    }

    /** Whether it is a file that is not there. */
    boolean isMissingFile() {
        return file.isPresent() && !Files.exists(Path.of(file.get() + ENDING));
    }

    /**
     * Waits until no other process of this machine opens the same file: H2 lets only one in while
     * nobody serves it, and turns the others away. Give it back by closing it.
     *
     * @throws IOException if the file system has no locks
     */
    Closeable turn() throws IOException {
        if (file.isEmpty() || !Files.isWritable(file.get().getParent())) {
            return () -> {};
        }
        FileChannel door =
                FileChannel.open(
                        Path.of(file.get() + ".opening"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
        try {
            door.lock();
            return door;
        } catch (IOException | RuntimeException e) {
            door.close();
            throw e;
        }
    }

    /**
     * Makes the folder of a file, for its owner only.
     *
     * @throws JournalException if it cannot be made
     */
    void makeFolder() throws JournalException {
        if (file.isEmpty()) {
            return;
        }
        Path folder = requireNonNull(file.get().getParent(), "a file lies in a folder");
        try {
            if (Files.isDirectory(folder)) {
                return;
            }
            if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.createDirectories(
                        folder,
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
            } else {
                Files.createDirectories(folder);
            }
        } catch (IOException e) {
            throw new JournalException(
                    "the folder of the journal of jobs cannot be made ("
                            + folder
                            + "). Name a file that can be written by --journal, or a database by"
                            + " --journal-url",
                    e);
        }
    }

    /**
     * A journal in a shared database.
     *
     * @param url {@code jdbc:postgresql:…}, {@code jdbc:mysql:…} or {@code jdbc:mariadb:…}, without
     *     a user or password in it
     * @param user database user; may be empty
     * @param password its password; may be empty
     * @return empty if the URL is none of these or holds credentials
     */
    public static Optional<JournalPlace> url(String url, String user, String password) {
        String lower = url.toLowerCase(Locale.ROOT);
        if (lower.contains("password=") || lower.contains("user=") || lower.contains("@")) {
            return Optional.empty();
        }
        if (lower.startsWith("jdbc:postgresql:")) {
            return Optional.of(
                    new JournalPlace(
                            Database.POSTGRESQL, url, user, password, url, Optional.empty()));
        }
        if (lower.startsWith("jdbc:mariadb:") || lower.startsWith("jdbc:mysql:")) {
            return Optional.of(
                    new JournalPlace(Database.MYSQL, url, user, password, url, Optional.empty()));
        }
        return Optional.empty();
    }

    Database database() {
        return database;
    }

    /** Opens a connection on which a silent database cannot block a job for good. */
    Connection connect() throws SQLException {
        Connection connection = database == Database.MYSQL ? connectToMysql() : connectByUrl();
        try {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private Connection connectToMysql() throws SQLException {
        MysqlUrl url;
        try {
            url = MysqlUrl.parse(jdbcUrl);
        } catch (IllegalArgumentException e) {
            throw new SQLException(e.getMessage(), e);
        }
        String timeout = Long.toString(SOCKET_TIMEOUT.toMillis());
        return (url.hasTimeout() ? url : url.with("socketTimeout", timeout)).open(user, password);
    }

    private Connection connectByUrl() throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", password);
        if (database == Database.POSTGRESQL) {
            // a timeout in the URL wins over this one
            properties.setProperty("socketTimeout", Long.toString(SOCKET_TIMEOUT.toSeconds()));
        }
        return DriverManager.getConnection(jdbcUrl, properties);
    }

    /** The place as an operator names it. */
    @Override
    public String toString() {
        return shown;
    }
}
