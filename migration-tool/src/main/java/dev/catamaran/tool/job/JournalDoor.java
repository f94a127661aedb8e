package dev.catamaran.tool.job;

import dev.catamaran.tool.jdbc.ConnectionSource;
import dev.catamaran.tool.jdbc.MysqlUrl;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import dev.failsafe.function.CheckedSupplier;
import java.io.Closeable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.h2.api.ErrorCode;
import org.h2.message.DbException;

/** Opens the database of a journal, and says in a line why it cannot be opened. */
final class JournalDoor {

    /** As MySQL and MariaDB, H2 (two states), and PostgreSQL say it. */
    private static final Set<String> NO_SUCH_TABLE = Set.of("42S02", "42S03", "42S04", "42P01");

    /**
     * What H2 says of a file that another process is just opening or closing: locked, "lock file
     * recently modified", closed meanwhile.
     */
    private static final Set<Integer> BUSY =
            Set.of(
                    ErrorCode.DATABASE_ALREADY_OPEN_1,
                    ErrorCode.ERROR_OPENING_DATABASE_1,
                    ErrorCode.DATABASE_IS_CLOSED,
                    ErrorCode.DATABASE_CALLED_AT_SHUTDOWN,
                    ErrorCode.CONNECTION_BROKEN_1);

    private static final RetryPolicy<Object> WHILE_BUSY =
            RetryPolicy.builder()
                    .handleIf(JournalDoor::isBusy)
                    .withDelay(Duration.ofMillis(100), Duration.ofMillis(900))
                    .withMaxDuration(Duration.ofSeconds(20))
                    .withMaxAttempts(-1)
                    .build();

    private static final String LOGIN = "CATAMARAN_JOURNAL_USER and CATAMARAN_JOURNAL_PASSWORD";

    private JournalDoor() {}

    static boolean hasTables(JournalPlace place) throws JournalException {
        return patiently(place, () -> look(place));
    }

    /** Brings the schema up to date and connects. */
    static Connection open(JournalPlace place) throws JournalException {
        place.makeFolder();
        return patiently(place, () -> enter(place));
    }

    /** Connects to a journal that was open before, waiting for a file like {@link #open}. */
    static Connection reconnect(JournalPlace place) throws SQLException {
        if (place.database() != Database.H2) {
            return place.connect();
        }
        try {
            return patiently(place, () -> connect(place));
        } catch (JournalException e) {
            throw new SQLException(e.getMessage(), e);
        }
    }

    private static Connection connect(JournalPlace place) throws JournalException {
        try {
            return place.connect();
        } catch (SQLException | DbException e) {
            throw unusable(place, e);
        }
    }

    /** Commands that begin at the same time take turns at the file. */
    private static synchronized <T> T patiently(JournalPlace place, CheckedSupplier<T> opening)
            throws JournalException {
        try {
            Closeable turn = place.turn();
            try {
                return Failsafe.with(WHILE_BUSY).get(opening);
            } finally {
                turn.close();
            }
        } catch (IOException e) {
            throw unusable(place, e);
        } catch (FailsafeException e) {
            if (e.getCause() instanceof JournalException unusable) {
                throw unusable;
            }
            throw e;
        }
    }

    static boolean isBusy(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            boolean busy =
                    cause instanceof SQLException sql
                            ? BUSY.contains(sql.getErrorCode())
                            : cause instanceof DbException h2 && BUSY.contains(h2.getErrorCode());
            if (busy) {
                return true;
            }
        }
        return false;
    }

    private static boolean look(JournalPlace place) throws JournalException {
        try (Connection connection = place.connect();
                PreparedStatement look =
                        connection.prepareStatement("SELECT id FROM catamaran_job WHERE 1 = 0")) {
            look.executeQuery().close();
            return true;
        } catch (SQLException e) {
            String state = e.getSQLState();
            if (state != null && NO_SUCH_TABLE.contains(state)) {
                return false;
            }
            throw unusable(place, e);
        } catch (DbException e) {
            throw unusable(place, e);
        }
    }

    private static Connection enter(JournalPlace place) throws JournalException {
        try {
            Flyway.configure()
                    .dataSource(new ConnectionSource(place::connect))
                    .locations("classpath:dev/catamaran/tool/job/schema")
                    .table("catamaran_schema_history")
                    .placeholders(
                            Map.of(
                                    "text",
                                    place.database().textType(),
                                    "tail",
                                    place.database().tableTail()))
                    // the journal may share a database with other tables
                    .baselineOnMigrate(true)
                    .baselineVersion("0")
                    .load()
                    .migrate();
            return place.connect();
        } catch (FlywayException e) {
            // Flyway's own first line does not say why a connection failed
            boolean isDrivers = place.database() != Database.H2;
            throw unusable(place, isDrivers && e.getCause() instanceof SQLException sql ? sql : e);
        } catch (SQLException | DbException e) {
            throw unusable(place, e);
        }
    }

    private static JournalException unusable(JournalPlace place, Exception e) {
        String check =
                place.database() == Database.H2
                        ? "Check that the file is a journal and that you may write it and its"
                                + " folder"
                        : place.database() == Database.MYSQL && e instanceof SQLException sql
                                ? MysqlUrl.advice(sql, LOGIN)
                                : "Check that the database runs and that " + LOGIN + " are right";
        return new JournalException(
                "the journal of jobs cannot be opened ("
                        + place
                        + "): "
                        + Journal.firstLine(e)
                        + ". "
                        + check
                        + ", or name another journal by --journal or --journal-url",
                e);
    }
}
