package dev.catamaran.tool.job;

import java.sql.Connection;
import java.sql.SQLException;
import org.h2.jdbc.JdbcConnection;

/** The journal's one connection, replaced when the database has dropped it. Not thread-safe. */
final class JournalConnection implements AutoCloseable {

    private static final int PING_SECONDS = 5;

    private final JournalPlace place;
    private Connection connection;
    private boolean remote;
    private boolean closed;

    JournalConnection(JournalPlace place, Connection first) {
        this.place = place;
        this.connection = first;
        this.remote = isRemote(first);
    }

    /** A file is served by the process that opened it first, and that process may end any time. */
    private static boolean isRemote(Connection connection) {
        return !(connection instanceof JdbcConnection h2) || h2.getSession().isRemote();
    }

    /** A connection that has just answered. */
    Connection get() throws SQLException {
        if (isLost()) {
            try {
                connection.close();
            } catch (SQLException alreadyBroken) {
                // it is replaced in any case
            }
            connection = JournalDoor.reconnect(place);
            remote = isRemote(connection);
        }
        return connection;
    }

    /** Whether work that failed like this may succeed on a new connection. */
    boolean mayRetryAfter(SQLException failure) {
        // outside a transaction H2 reconnects by itself, so the connection may look sound again
        return isLost() || (!closed && remote && JournalDoor.isBusy(failure));
    }

    private boolean isLost() {
        try {
            return !closed && remote && !connection.isValid(PING_SECONDS);
        } catch (SQLException e) {
            return true;
        }
    }

    @Override
    public void close() throws SQLException {
        closed = true;
        try {
            connection.close();
        } catch (SQLException e) {
            // everything was committed, so nothing is lost if the serving process has ended
            if (!remote || !JournalDoor.isBusy(e)) {
                throw e;
            }
        }
    }
}
