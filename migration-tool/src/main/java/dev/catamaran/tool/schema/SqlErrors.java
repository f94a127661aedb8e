package dev.catamaran.tool.schema;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import dev.failsafe.function.CheckedRunnable;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;

/** What the error codes of MySQL and MariaDB mean. */
final class SqlErrors {

    private static final Set<Integer> DENIED = Set.of(1044, 1142, 1143, 1227);
    private static final Set<Integer> READ_ONLY = Set.of(1290, 1792, 1836);
    private static final int LOCK_WAIT_TIMEOUT = 1205;

    /** A duplicate key, named or not, and an overflow of the log of concurrent writes. */
    private static final Set<Integer> CONCURRENT_WRITES = Set.of(1062, 1859, 1799);

    /** While a statement waits for a lock, queries queue behind it; the pause lets them pass. */
    private static final RetryPolicy<Object> LOCK_WAITS =
            RetryPolicy.builder()
                    .handleIf(failure -> failure instanceof SQLException e && isLockTimeout(e))
                    .withDelay(Duration.ofMillis(500))
                    .withMaxAttempts(3)
                    .build();

    private SqlErrors() {}

    static boolean isDenied(SQLException e) {
        return DENIED.contains(e.getErrorCode());
    }

    static boolean isReadOnly(SQLException e) {
        return READ_ONLY.contains(e.getErrorCode());
    }

    static boolean isLockTimeout(SQLException e) {
        return e.getErrorCode() == LOCK_WAIT_TIMEOUT;
    }

    /**
     * Whether other sessions' writes may have ended an online ALTER. MySQL replays even an insert
     * that a unique key refused, and Nacos begins every publish with an insert.
     */
    static boolean isOnlineChangeBroken(SQLException e) {
        return CONCURRENT_WRITES.contains(e.getErrorCode());
    }

    /** Galera clusters refuse GET_LOCK with a general error code, and name it in the message. */
    static boolean isNamedLockRefused(SQLException e) {
        return String.valueOf(e.getMessage()).contains("GET_LOCK");
    }

    static boolean isConnectionLost(SQLException e) {
        return String.valueOf(e.getSQLState()).startsWith("08");
    }

    static void retryingLockWaits(CheckedRunnable statement) throws SQLException {
        try {
            Failsafe.with(LOCK_WAITS).run(statement);
        } catch (FailsafeException e) {
            if (e.getCause() instanceof SQLException failure) {
                throw failure;
            }
            throw e;
        }
    }

    static SchemaException lockTimeout(NacosDatabase database, String table) {
        return new SchemaException(
                "lock-timeout",
                "another session holds a lock on " + table,
                database.place(),
                "End the open transaction or wait for the backup (see SHOW PROCESSLIST and"
                        + " information_schema.INNODB_TRX) and run the command again.");
    }

    /** The server's message on one line, without the driver's prefix. */
    static String message(Throwable e) {
        return String.valueOf(e.getMessage())
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("^\\(conn=\\d+\\) ", "")
                .replaceFirst("\\.$", "");
    }
}
