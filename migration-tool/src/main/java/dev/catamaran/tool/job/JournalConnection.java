package dev.catamaran.tool.job;

import java.sql.Connection;
import java.sql.SQLException;

/** The journal's one connection, replaced when the database has dropped it. Not thread-safe. */
final class JournalConnection implements AutoCloseable {

    private static final int PING_SECONDS = 5;

    private final JournalPlace place;
    private Connection connection;
    private boolean closed;

    JournalConnection(JournalPlace place, Connection first) {
        this.place = place;
        this.connection = first;
    }

    /** A connection that has just answered. */
    Connection get() throws SQLException {
        if (isLost()) {
            try {
                connection.close();
            } catch (SQLException alreadyBroken) {
                // it is replaced in any case
            }
            connection = place.connect();
        }
        return connection;
    }

    /** Whether a new connection may help. H2 reconnects by itself. */
    boolean isLost() {
        try {
            return !closed && place.database() != Database.H2 && !connection.isValid(PING_SECONDS);
        } catch (SQLException e) {
            return true;
        }
    }

    @Override
    public void close() throws SQLException {
        closed = true;
        connection.close();
    }
}
