package dev.catamaran.tool.schema;

import dev.catamaran.tool.model.Finding;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds missing rights and held locks before the first change. A right is tried with a statement
 * that is invalid on purpose: the server checks rights first, so its error tells which it was. That
 * is exact for roles and grants on single tables, which parsing SHOW GRANTS would not be.
 */
public final class SchemaPreflight {

    private static final String NO_COLUMN = "catamaran_no_such_column";

    private final NacosDatabase database;
    private final Connection connection;
    private final Set<String> missing = new TreeSet<>();

    public SchemaPreflight(NacosDatabase database, Connection connection) {
        this.database = database;
        this.connection = connection;
    }

    /**
     * Every lasting reason for which {@code schema apply} would refuse or fail on this plan. It
     * changes nothing, and takes no lock that a server's query would wait for.
     */
    public static List<Finding> blockers(NacosDatabase database, SchemaPlan plan) {
        List<Finding> found = new ArrayList<>(plan.refusals(database.place()));
        try {
            database.requireMySql();
            if (!plan.changes().isEmpty()) {
                try (Connection connection = database.connect();
                        Statement statement = connection.createStatement()) {
                    statement.execute(
                            "SET SESSION lock_wait_timeout = "
                                    + SchemaMigration.DEFAULT_LOCK_WAIT.toSeconds());
                    new SchemaPreflight(database, connection).requireRightsFor(plan.changes());
                }
            }
        } catch (SchemaException e) {
            found.addAll(e.findings());
        } catch (SQLException e) {
            found.addAll(database.failure(e).findings());
        }
        return found;
    }

    /**
     * Checks the rights for these changes and for the history table, and that no other session
     * holds their tables.
     */
    void forChanges(List<Change> changes) throws SQLException, SchemaException {
        for (String table : requireRightsFor(changes)) {
            awaitLock(table);
        }
    }

    /** Returns the tables that the changes alter. */
    private Set<String> requireRightsFor(List<Change> changes)
            throws SQLException, SchemaException {
        String history = SchemaMigration.HISTORY_TABLE;
        create(history);
        probe("INDEX", "CREATE INDEX probe ON %s (%s)".formatted(history, NO_COLUMN));
        probe("DELETE", "DELETE FROM %s WHERE %s = 0".formatted(history, NO_COLUMN));
        readAndInsert(history);
        Set<String> altered = new TreeSet<>();
        for (Change change : changes) {
            if (change.lock() == Change.Lock.NONE) {
                create(change.table());
            } else {
                altered.add(change.table());
            }
        }
        for (String table : altered) {
            probe("ALTER", "ALTER TABLE %s ALTER %s SET DEFAULT 0".formatted(table, NO_COLUMN));
        }
        requireRights();
        return altered;
    }

    /** Checks the rights to read and fill these tables, which need not exist yet. */
    public void forFilling(Collection<String> tables) throws SQLException, SchemaException {
        for (String table : tables) {
            readAndInsert(table);
        }
        requireRights();
    }

    private void create(String table) throws SQLException {
        probe("CREATE", "CREATE TABLE %s (twice int, twice int)".formatted(table));
    }

    private void readAndInsert(String table) throws SQLException {
        probe("SELECT", "SELECT %s FROM %s".formatted(NO_COLUMN, table));
        probe("INSERT", "INSERT INTO %s (%s) VALUES (0)".formatted(table, NO_COLUMN));
    }

    private void probe(String right, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            if (SqlErrors.isDenied(e)) {
                missing.add(right);
            } else if (SqlErrors.isReadOnly(e) || SqlErrors.isConnectionLost(e)) {
                throw e;
            }
        }
    }

    private void requireRights() throws SQLException, SchemaException {
        List<Finding> found = new ArrayList<>();
        if (!missing.isEmpty()) {
            String rights = String.join(", ", missing);
            found.add(
                    Finding.refuses(
                            "missing-rights",
                            "user %s lacks the rights %s".formatted(database.user(), rights),
                            database.place(),
                            ("Grant them on the database, or use --url with another user in %s. A"
                                 + " DBA can also run the DDL that catamaran schema plan prints.")
                                    .formatted(NacosDatabase.USER_VARIABLE)));
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute(
                    "SELECT GET_LOCK('catamaran:probe', 0), RELEASE_LOCK('catamaran:probe')");
        } catch (SQLException e) {
            if (!SqlErrors.isNamedLockRefused(e)) {
                throw e;
            }
            found.add(
                    Finding.refuses(
                            "no-named-locks",
                            "the server refuses the lock that keeps two runs apart: "
                                    + SqlErrors.message(e),
                            database.place(),
                            "Run the DDL that catamaran schema plan prints; apply then has nothing"
                                    + " to do."));
        }
        if (!found.isEmpty()) {
            throw new SchemaException(found);
        }
    }

    /** A user who may not lock tables learns of a held lock at the change itself. */
    private void awaitLock(String table) throws SQLException, SchemaException {
        try (Statement statement = connection.createStatement()) {
            SqlErrors.retryingLockWaits(() -> statement.execute("LOCK TABLES " + table + " WRITE"));
            statement.execute("UNLOCK TABLES");
        } catch (SQLException e) {
            if (SqlErrors.isLockTimeout(e)) {
                throw SqlErrors.lockTimeout(database, table);
            }
            if (SqlErrors.isConnectionLost(e)) {
                throw e;
            }
        }
    }
}
