package dev.catamaran.tool.config;

import dev.catamaran.tool.jdbc.MysqlUrl;
import dev.catamaran.tool.live.RefusedException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The MySQL or MariaDB database of a live server, and the login for it. */
public final class ConfigDatabase {

    private static final Duration SOCKET_TIMEOUT = Duration.ofMinutes(2);
    private static final int LOCK_WAIT_SECONDS = 5;

    private static final int ER_LOCK_WAIT_TIMEOUT = 1205;
    private static final int ER_NO_DEFAULT_FOR_FIELD = 1364;
    private static final int ER_DUP_ENTRY = 1062;

    /** The errors about missing rights on a database, a table or a column. */
    private static final Set<Integer> DENIED = Set.of(1044, 1142, 1143);

    /** The errors about a value that is too long or outside the character set. */
    private static final Set<Integer> DOES_NOT_FIT = Set.of(1366, 1406);

    private final String text;
    private final MysqlUrl url;
    private final String user;
    private final String password;
    private final String side;

    private ConfigDatabase(String text, String side, Map<String, String> environment) {
        this.text = text;
        this.url = MysqlUrl.parse(text).withTimeout(SOCKET_TIMEOUT);
        this.user = variable(side, "USER", environment);
        this.password = variable(side, "PASSWORD", environment);
        this.side = side;
    }

    /**
     * Connects to nothing yet. The login is taken from {@code CATAMARAN_FROM_DB_USER} and its like,
     * or else from {@code CATAMARAN_DB_USER} and {@code CATAMARAN_DB_PASSWORD}.
     *
     * @param side {@code from} or {@code to}, as in the name of its option
     * @throws IllegalArgumentException if the URL is not understood, or holds a password
     */
    public static ConfigDatabase of(String url, String side, Map<String, String> environment) {
        if (url.matches("(?is).*password\\d*=.*")) {
            throw new IllegalArgumentException(
                    "a password in the URL would show in the process list and the journal. Set "
                            + login(side));
        }
        return new ConfigDatabase(url, side, environment);
    }

    private static String variable(String side, String name, Map<String, String> environment) {
        return environment.getOrDefault(
                "CATAMARAN_" + side.toUpperCase(Locale.ROOT) + "_DB_" + name,
                environment.getOrDefault("CATAMARAN_DB_" + name, ""));
    }

    private static String login(String side) {
        return "CATAMARAN_%1$s_DB_USER and CATAMARAN_%1$s_DB_PASSWORD"
                .formatted(side.toUpperCase(Locale.ROOT));
    }

    /** The URL as it was given; it holds no password. */
    public String url() {
        return text;
    }

    /** Work on one connection, in one transaction. */
    interface Work<T> {
        T run(Connection connection) throws SQLException, IOException;
    }

    /**
     * Runs the work in a transaction, which is rolled back unless the work commits it.
     *
     * @throws RefusedException if the database refuses, with the remedy
     */
    <T> T inTransaction(Work<T> work) throws IOException {
        try (Connection connection = connect()) {
            try (Statement statement = connection.createStatement()) {
                // strict, so that the database refuses a value instead of cutting it
                statement.execute(
                        ("SET SESSION sql_mode = 'STRICT_ALL_TABLES', lock_wait_timeout = %1$d,"
                                        + " innodb_lock_wait_timeout = %1$d")
                                .formatted(LOCK_WAIT_SECONDS));
            }
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setAutoCommit(false);
            T result = work.run(connection);
            connection.rollback();
            return result;
        } catch (SQLException e) {
            throw explained(e, "");
        }
    }

    private Connection connect() throws RefusedException {
        try {
            return url.open(user, password);
        } catch (SQLException e) {

            throw new RefusedException(
                    "cannot connect to %s: %s. %s"
                            .formatted(this, e.getMessage(), MysqlUrl.advice(e, login(side))));
        }
    }

    /** The failure with its remedy; {@code about} names the item, or is empty. */
    IOException explained(SQLException e, String about) {
        String what = this + " refused" + (about.isEmpty() ? "" : " " + about);
        String failure = what + ": " + e.getMessage();
        int code = e.getErrorCode();
        if (DENIED.contains(code)) {
            return new RefusedException(
                    failure
                            + ". Grant SELECT on Nacos's tables, and at a target INSERT and UPDATE"
                            + " on users, roles and permissions");
        }
        if (DOES_NOT_FIT.contains(code)) {
            return new RefusedException(failure + ". Widen that column or convert it to utf8mb4");
        }
        return switch (code) {
            case ER_LOCK_WAIT_TIMEOUT ->
                    new RefusedException(
                            failure
                                    + ". End the session that holds the lock (SHOW PROCESSLIST),"
                                    + " and try again");
            case ER_NO_DEFAULT_FOR_FIELD ->
                    new RefusedException(failure + ". Give that column a default value");
            case ER_DUP_ENTRY ->
                    new RefusedException(
                            failure
                                    + ". The table takes it for one that differs only in case or"
                                    + " accents: rename one of the two");
            default -> new IOException(failure, e);
        };
    }

    /**
     * The names of the tables that the user can see.
     *
     * @throws RefusedException if {@code config_info} is not among them
     */
    Set<String> tables(Connection connection) throws SQLException, RefusedException {
        Set<String> tables = new HashSet<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SHOW TABLES")) {
            while (row.next()) {
                tables.add(row.getString(1).toLowerCase(Locale.ROOT));
            }
        }
        if (!tables.contains("config_info")) {
            throw new RefusedException(
                    this
                            + " is not a Nacos database, or the user has no rights on its table"
                            + " config_info. Name the database of the server's db.url.0");
        }
        return tables;
    }

    String place() {
        return url.place();
    }

    @Override
    public String toString() {
        return "the database " + url.place() + " (--" + side + "-db)";
    }
}
