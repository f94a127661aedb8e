package dev.catamaran.server.health;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.HealthChecker;
import java.net.InetAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;
import org.mariadb.jdbc.Driver;

/**
 * The connections of the MySQL checks. As in Nacos, each stays open from one check to the next, and
 * has TLS if the database offers it, without a check of the certificate.
 */
final class MysqlConnections implements AutoCloseable {
    /** What Nacos gives a database to accept, and again to answer. */
    private static final String STEP_MS = "500";

    /** A connection that no check has used for this long is no longer wanted. */
    private static final Duration MAX_IDLE = Duration.ofMinutes(1);

    private static final int MAX_KEPT = 1_000;

    private final Map<CheckTarget, Idle> idle = new ConcurrentHashMap<>();
    private volatile boolean closed;

    private record Idle(Connection connection, long sinceNanos) {}

    /** The connection that the last check of this target left open; the caller owns it now. */
    Optional<Connection> take(CheckTarget target) {
        return Optional.ofNullable(idle.remove(target)).map(Idle::connection);
    }

    /** Keeps a connection for the next check. */
    void keep(CheckTarget target, Connection connection) {
        if (idle.size() >= MAX_KEPT
                || idle.putIfAbsent(target, new Idle(connection, System.nanoTime())) != null) {
            discard(connection);
        } else if (closed) {
            close();
        }
    }

    /** Closes the connections of instances that are no longer checked here. */
    void closeIdle() {
        long now = System.nanoTime();
        idle.forEach(
                (target, kept) -> {
                    if (now - kept.sinceNanos() > MAX_IDLE.toNanos() && idle.remove(target, kept)) {
                        discard(kept.connection());
                    }
                });
    }

    static Connection open(CheckTarget target, InetAddress address) throws SQLException {
        try {
            return open(target, address, "trust");
        } catch (SQLException failure) {
            // the driver has no mode that prefers TLS
            if (!lacksTls(failure)) {
                throw failure;
            }
            return open(target, address, "disable");
        }
    }

    /** Whether the database offers no TLS, or only versions that this Java refuses. */
    private static boolean lacksTls(SQLException failure) {
        return MysqlProber.causes(failure)
                .anyMatch(
                        cause ->
                                cause instanceof SSLException
                                        || String.valueOf(cause.getMessage())
                                                .contains("ssl not enabled"));
    }

    private static Connection open(CheckTarget target, InetAddress address, String sslMode)
            throws SQLException {
        HealthChecker.Mysql wanted = (HealthChecker.Mysql) target.checker();
        Properties options = new Properties();
        options.setProperty("user", wanted.user());
        options.setProperty("password", wanted.pwd());
        options.setProperty("sslMode", sslMode);
        options.setProperty("connectTimeout", STEP_MS);
        options.setProperty("socketTimeout", STEP_MS);
        // whoever registers an instance says where this goes: it must not read files of this host
        options.setProperty("allowLocalInfile", "false");
        options.setProperty("allowMultiQueries", "false");
        // the usual login of MySQL 8 needs the server's key where there is no TLS
        options.setProperty("allowPublicKeyRetrieval", "true");
        String url =
                "jdbc:mariadb://address=(host="
                        + address.getHostAddress()
                        + ")(port="
                        + target.port()
                        + ")/";
        return requireNonNull(new Driver().connect(url, options), "no connection");
    }

    static void discard(Connection connection) {
        try {
            connection.close();
        } catch (SQLException broken) {
            // the driver has released the socket all the same
        }
    }

    @Override
    public void close() {
        closed = true;
        idle.keySet().forEach(target -> take(target).ifPresent(MysqlConnections::discard));
    }
}
