package dev.catamaran.server.health;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.server.health.Evidence.Verdict;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;

/** Logs into a database and runs the cluster's statement. */
final class MysqlProber implements Prober {

    /** With this statement real servers look for the writable one of a replicated database. */
    private static final String IS_READ_ONLY =
            "show global variables where variable_name='read_only'";

    private static final int MOST_CAUSES = 10;

    private final Executor workers;
    private final MysqlConnections connections = new MysqlConnections();

    /** A prober; {@code workers} may block and must refuse when too much waits. */
    MysqlProber(Executor workers) {
        this.workers = requireNonNull(workers, "workers is null");
    }

    @Override
    public CompletableFuture<Evidence> probe(CheckTarget target, InetAddress address) {
        try {
            return CompletableFuture.supplyAsync(() -> ask(target, address), workers);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(
                    new Evidence(Verdict.NOT_ASKED, 0, "mysql: too many checks wait"));
        }
    }

    private Evidence ask(CheckTarget target, InetAddress address) {
        long began = System.nanoTime();
        try {
            return isWritable(target, address)
                    ? new Evidence(Verdict.GOOD, TcpProber.tookMs(began), "mysql answered")
                    : new Evidence(Verdict.BAD, TcpProber.tookMs(began), "mysql: it is read-only");
        } catch (SQLException e) {
            // the message of a refused login names the user, never the password
            return new Evidence(
                    timedOut(e) ? Verdict.BAD : Verdict.DEAD,
                    TcpProber.tookMs(began),
                    "mysql: " + e.getMessage());
        }
    }

    private boolean isWritable(CheckTarget target, InetAddress address) throws SQLException {
        Optional<Connection> kept = connections.take(target);
        if (kept.isPresent()) {
            try {
                return query(target, kept.get());
            } catch (SQLException stale) {
                // a database that was restarted, or has closed an old connection, is not dead
                if (timedOut(stale)) {
                    throw stale;
                }
            }
        }
        return query(target, MysqlConnections.open(target, address));
    }

    private boolean query(CheckTarget target, Connection connection) throws SQLException {
        String sql = ((HealthChecker.Mysql) target.checker()).cmd();
        boolean readOnly;
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            readOnly =
                    sql.equals(IS_READ_ONLY) && result.next() && "ON".equals(result.getString(2));
        } catch (SQLException | RuntimeException failure) {
            MysqlConnections.discard(connection);
            throw failure;
        }
        connections.keep(target, connection);
        return !readOnly;
    }

    private static boolean timedOut(SQLException failure) {
        return causes(failure)
                .anyMatch(
                        cause ->
                                cause instanceof SQLTimeoutException
                                        || cause instanceof SocketTimeoutException);
    }

    static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES);
    }

    /** Closes the connections that checks no longer use; may block. */
    void closeIdle() {
        connections.closeIdle();
    }

    @Override
    public void close() {
        connections.close();
    }
}
