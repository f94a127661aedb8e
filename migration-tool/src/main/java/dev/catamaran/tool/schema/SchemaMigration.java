package dev.catamaran.tool.schema;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.jdbc.ConnectionSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.jspecify.annotations.Nullable;

/**
 * Runs the changes of a plan as Flyway migrations. The first change of a table makes all of that
 * table's changes in one statement, and the others find nothing left to do.
 *
 * <p>The columns decide what is to do, never the history: tables get restored from dumps and
 * altered by hand. So migrations are numbered on from the last one in the history, which is a log
 * of what was changed. MySQL does not roll DDL back, and a repeated run plans only what is left.
 */
public final class SchemaMigration implements AutoCloseable {

    /** Apart from the history of the journal of jobs, which may share the database. */
    public static final String HISTORY_TABLE = "catamaran_config_schema_history";

    /** Below the socket timeout of 3 s in Nacos's sample URL: its queries queue behind a wait. */
    public static final Duration DEFAULT_LOCK_WAIT = Duration.ofSeconds(2);

    /** Is told of each change. */
    public interface Listener {
        void starting(Change change);

        /** Concurrent writes ended a table's statement, and this one takes its place. */
        default void repeating(Change statement) {}

        void finished(Change change);
    }

    private final NacosDatabase database;
    private final Connection connection;

    private SchemaMigration(NacosDatabase database, Connection connection) {
        this.database = database;
        this.connection = connection;
    }

    /**
     * Connects, and keeps other runs out until it is closed.
     *
     * @param lockWait how long one attempt waits for a lock
     */
    public static SchemaMigration open(NacosDatabase database, Duration lockWait)
            throws SchemaException {
        database.requireMySql();
        SchemaMigration migration = new SchemaMigration(database, database.connect());
        try {
            migration.lock(lockWait.toSeconds());
            return migration;
        } catch (SQLException e) {
            migration.close();
            throw database.failure(e);
        } catch (SchemaException e) {
            migration.close();
            throw e;
        }
    }

    /**
     * DDL runs in this session, so the lock outlives a killed run until its statement has ended.
     */
    private void lock(long seconds) throws SQLException, SchemaException {
        try (Statement statement = connection.createStatement();
                PreparedStatement lock =
                        connection.prepareStatement(
                                "SELECT GET_LOCK(LEFT(CONCAT('catamaran:', DATABASE()), 64), ?)")) {
            statement.execute("SET SESSION lock_wait_timeout = " + seconds);
            // strict, so that nothing is cut; and without the modes that change how DDL is read
            statement.execute("SET SESSION sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION'");
            lock.setLong(1, seconds);
            try (ResultSet row = lock.executeQuery()) {
                if (!row.next() || row.getInt(1) != 1) {
                    throw new SchemaException(
                            "already-running",
                            "another run changes this database, or the server is finishing the"
                                    + " statement of one that was killed",
                            database.place(),
                            "Wait until it has ended (see SHOW PROCESSLIST) and run the command"
                                    + " again.");
                }
            } catch (SQLException e) {
                // the preflight refuses any change on such a server; a run with nothing to do
                // passes
                if (!SqlErrors.isNamedLockRefused(e)) {
                    throw e;
                }
            }
        }
    }

    /** The session that holds the lock. */
    public Connection connection() {
        return connection;
    }

    /**
     * Plans, and checks all that can be checked without a change.
     *
     * @throws SchemaException if the plan cannot be carried out
     */
    public SchemaPlan prepare(MemberVersion version, boolean create) throws SchemaException {
        try {
            SchemaPlan plan = SchemaPlan.of(SchemaReader.read(connection), version, create);
            if (!plan.obstacles().isEmpty()) {
                throw new SchemaException(plan.refusals(database.place()));
            }
            if (!plan.changes().isEmpty()) {
                new SchemaPreflight(database, connection).forChanges(plan.changes());
            }
            return plan;
        } catch (SQLException e) {
            throw database.failure(e);
        }
    }

    /**
     * Carries a prepared plan out, and reads the schema again at the end.
     *
     * @throws SchemaException if a change fails; those before it stand
     */
    public void run(SchemaPlan plan, Listener listener) throws SchemaException {
        if (plan.changes().isEmpty()) {
            return;
        }
        try {
            migrate(plan, listener);
            List<Gap> left = replan(plan).gaps();
            if (!left.isEmpty()) {
                throw new SchemaException(
                        "schema-changed",
                        "after the changes, " + left.get(0).problem(),
                        database.place(),
                        "Make sure that nobody else alters the tables, and run the command again.");
            }
        } catch (SQLException e) {
            throw database.failure(e);
        } catch (FlywayException e) {
            throw explain(e);
        }
    }

    /** Adds a table or column unless it is there, reads it back, and returns the change. */
    public Optional<Change> add(SchemaAddition addition) throws SchemaException {
        try {
            return applyIfNeeded(addition::changeFor);
        } catch (SQLException e) {
            throw SqlErrors.isLockTimeout(e)
                    ? SqlErrors.lockTimeout(database, addition.table())
                    : database.failure(e);
        }
    }

    /**
     * Applies {@link TagMigrationFix} if the user may. Otherwise the report warns of tagged
     * configs.
     */
    public Optional<Change> fixTagMigration() throws SchemaException {
        try {
            return applyIfNeeded(TagMigrationFix::changeFor);
        } catch (SQLException e) {
            if (SqlErrors.isDenied(e) || SqlErrors.isReadOnly(e)) {
                return Optional.empty();
            }
            throw database.failure(e);
        }
    }

    private Optional<Change> applyIfNeeded(Function<Schema, Optional<Change>> needed)
            throws SQLException {
        try (Statement statement = connection.createStatement()) {
            Optional<Change> change = needed.apply(SchemaReader.read(connection));
            if (change.isPresent()) {
                SqlErrors.retryingLockWaits(() -> statement.execute(change.get().ddl()));
                if (needed.apply(SchemaReader.read(connection)).isPresent()) {
                    throw new SQLException(change.get().name() + " had no effect");
                }
            }
            return change;
        }
    }

    private void migrate(SchemaPlan plan, Listener listener) throws SQLException {
        boolean hasHistory = SchemaReader.read(connection).tables().containsKey(HISTORY_TABLE);
        int last = hasHistory ? repairHistory() : 0;
        List<Change> changes = plan.changes();
        JavaMigration[] migrations = new JavaMigration[changes.size()];
        for (int i = 0; i < migrations.length; i++) {
            migrations[i] = new Step(last + 1 + i, changes.get(i), plan, listener);
        }
        Flyway flyway =
                Flyway.configure()
                        .dataSource(new ConnectionSource(database::connect))
                        .table(HISTORY_TABLE)
                        .locations(new String[0])
                        .javaMigrations(migrations)
                        .ignoreMigrationPatterns("*:missing")
                        .baselineVersion("0")
                        .cleanDisabled(true)
                        .load();
        if (!hasHistory) {
            flyway.baseline();
        }
        flyway.migrate();
    }

    /** Removes failed entries, which would stop Flyway, and answers the last number in use. */
    private int repairHistory() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("DELETE FROM " + HISTORY_TABLE + " WHERE NOT success");
            try (ResultSet row =
                    statement.executeQuery(
                            "SELECT MAX(CAST(version AS UNSIGNED)) FROM " + HISTORY_TABLE)) {
                return row.next() ? row.getInt(1) : 0;
            }
        }
    }

    private SchemaPlan replan(SchemaPlan plan) throws SQLException {
        return SchemaPlan.of(SchemaReader.read(connection), plan.version(), plan.create());
    }

    private SchemaException explain(FlywayException e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof SchemaException explained) {
                return explained;
            }
            if (cause instanceof SQLException failure) {
                return database.failure(failure);
            }
        }
        return new SchemaException(
                "history-unusable",
                "Flyway stopped: " + SqlErrors.message(e),
                database.place(),
                "The table %s is only a log. Rename it and run the command again."
                        .formatted(HISTORY_TABLE));
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException broken) {
            // the server frees the lock of a broken session by itself
        }
    }

    /** One change, which looks before it alters. */
    private final class Step implements JavaMigration {

        private final int number;
        private final Change change;
        private final SchemaPlan plan;
        private final Listener listener;

        Step(int number, Change change, SchemaPlan plan, Listener listener) {
            this.number = number;
            this.change = change;
            this.plan = plan;
            this.listener = listener;
        }

        @Override
        public void migrate(Context context) throws SQLException, SchemaException {
            listener.starting(change);
            Optional<Change> needed =
                    replan(plan).statements().stream()
                            .filter(one -> one.table().equals(change.table()))
                            .findFirst();
            if (needed.isPresent()) {
                try {
                    alter(needed.get());
                } catch (SQLException e) {
                    throw SqlErrors.isLockTimeout(e)
                            ? SqlErrors.lockTimeout(database, change.table())
                            : database.failure(e);
                }
            }
            listener.finished(change);
        }

        private void alter(Change needed) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                SqlErrors.retryingLockWaits(() -> statement.execute(needed.ddl()));
            } catch (SQLException e) {
                if (needed.lock() != Change.Lock.BRIEF || !SqlErrors.isOnlineChangeBroken(e)) {
                    throw e;
                }
                Change blocking = needed.blockingWrites();
                listener.repeating(blocking);
                alter(blocking);
            }
        }

        @Override
        public MigrationVersion getVersion() {
            return MigrationVersion.fromVersion(Integer.toString(number));
        }

        @Override
        public String getDescription() {
            return change.name();
        }

        @Override
        public @Nullable Integer getChecksum() {
            return null;
        }

        @Override
        public boolean canExecuteInTransaction() {
            return false;
        }
    }
}
