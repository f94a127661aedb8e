package dev.catamaran.tool.derby;

import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.schema.NacosTables;
import dev.catamaran.tool.schema.Schema;
import dev.catamaran.tool.schema.Schema.Column;
import dev.catamaran.tool.schema.Schema.Table;
import dev.catamaran.tool.schema.SchemaException;
import dev.catamaran.tool.schema.SchemaMigration;
import dev.catamaran.tool.schema.SchemaPlan;
import dev.catamaran.tool.schema.SchemaPreflight;
import dev.catamaran.tool.schema.SchemaReader;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * Copies all rows of a Derby database into empty MySQL tables. The rows go in one transaction,
 * which commits only after they have been read back, so the tables are empty or complete.
 */
public final class DerbyImport {

    private static final int DUPLICATE_KEY = 1062;

    /** Clocks differ by less than this, and time zones by more. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

    private final DerbySource source;
    private final NacosDatabase database;
    private final Connection mysql;
    private final SchemaPlan plan;
    private final Map<TableCopy, RowDigest> tables = new LinkedHashMap<>();
    private final List<Finding> findings = new ArrayList<>();
    private boolean alreadyImported;

    private DerbyImport(
            DerbySource source, NacosDatabase database, Connection mysql, SchemaPlan plan) {
        this.source = source;
        this.database = database;
        this.mysql = mysql;
        this.plan = plan;
    }

    /**
     * Reads both sides and changes nothing.
     *
     * @param zone the time zone in which the Nacos server ran
     * @param allowStale whether a home that may lack writes is only warned of
     * @throws SchemaException with all reasons against the import
     */
    public static DerbyImport prepare(
            DerbySource source,
            NacosDatabase database,
            SchemaMigration migration,
            ZoneId zone,
            boolean allowStale)
            throws IOException {
        List<DerbyTable> found = source.tables();
        DerbyImport job =
                new DerbyImport(
                        source,
                        database,
                        migration.connection(),
                        migration.prepare(NacosTables.LATEST, true));
        for (Finding doubt : source.doubts()) {
            job.findings.add(
                    allowStale
                            ? Finding.warns(
                                    doubt.code(),
                                    doubt.what(),
                                    doubt.where(),
                                    "Check the configs that changed last.")
                            : doubt);
        }
        try {
            Schema schema = SchemaReader.read(job.mysql);
            new SchemaPreflight(database, job.mysql).forFilling(NacosTables.names());
            job.survey(found, schema, zone);
            if (!Finding.anyRefuses(job.findings)) {
                job.checkTarget(schema);
            }
        } catch (SQLException e) {
            throw job.failure(e);
        }
        if (Finding.anyRefuses(job.findings)) {
            throw new SchemaException(job.findings);
        }
        return job;
    }

    private void survey(List<DerbyTable> found, Schema schema, ZoneId zone) throws SQLException {
        Instant now = Instant.now();
        int offset = (int) number("SELECT TIMESTAMPDIFF(SECOND, UTC_TIMESTAMP(), NOW())");
        Duration shift =
                Duration.ofSeconds(
                        offset - (long) zone.getRules().getOffset(now).getTotalSeconds());
        long maxPacket = number("SELECT @@max_allowed_packet");
        LocalDateTime newest = LocalDateTime.MIN;
        for (DerbyTable table : found) {
            if (!NacosTables.names().contains(table.name())) {
                leaveBehind(table);
                continue;
            }
            List<Column> columns = new ArrayList<>();
            table.columns().forEach(name -> target(schema, table, name).ifPresent(columns::add));
            if (columns.size() == table.columns().size()) {
                TableCopy copy = new TableCopy(table, columns, shift);
                TableCopy.Survey survey = copy.survey(source.connection(), maxPacket);
                tables.put(copy, survey.digest());
                findings.addAll(survey.refusals());
                newest = survey.newest().isAfter(newest) ? survey.newest() : newest;
            }
        }
        // from 2.3 on, a cache ignores every update that looks older than the row it holds
        LocalDateTime latest = LocalDateTime.ofInstant(now, ZoneOffset.ofTotalSeconds(offset));
        if (newest.isAfter(latest.plus(CLOCK_SKEW))) {
            refuse(
                    "time-zone",
                    "read in the time zone %s, the newest row lies %d minutes in the future"
                            .formatted(zone, Duration.between(latest, newest).toMinutes()),
                    source.home().toString(),
                    "Name the zone in which the server ran, such as --time-zone Asia/Shanghai.");
        }
    }

    private void leaveBehind(DerbyTable table) throws SQLException {
        long rows = table.replicatedDigest(source.connection()).rows();
        if (rows > 0) {
            findings.add(
                    Finding.warns(
                            "table-left-behind",
                            "the %d rows of %s are not copied: %s"
                                    .formatted(
                                            rows,
                                            table.name(),
                                            NacosTables.isAiTable(table.name())
                                                    ? "the import leaves out the AI registry"
                                                    : "Nacos has no such table in MySQL"),
                            source.home().toString(),
                            "They stay in the home."));
        }
    }

    /** The MySQL column as it will be once the plan has run. */
    private Optional<Column> target(Schema schema, DerbyTable source, String name) {
        Table table = schema.tables().get(source.name());
        Optional<Column> column =
                table == null
                        ? NacosTables.newColumn(source.name(), name, schema.collationOfNewTables())
                        : Optional.ofNullable(table.columns().get(name))
                                // the plan widens it, and the strict insert checks the new width
                                .filter(found -> !plan.widens(source.name(), name))
                                .or(
                                        () ->
                                                NacosTables.newColumn(
                                                        source.name(), name, table.collation()));
        if (column.isEmpty()) {
            refuse(
                    "foreign-column",
                    "Derby has the column %s.%s, which is not Nacos's"
                            .formatted(source.name(), name),
                    database.place(),
                    "Create the tables with catamaran schema apply --create, and add that column"
                            + " with a default.");
        }
        return column;
    }

    private void checkTarget(Schema schema) throws SQLException {
        List<String> filled = new ArrayList<>();
        for (String name : NacosTables.names()) {
            Table table = schema.tables().get(name);
            if (table != null && !table.isTransactional()) {
                refuse(
                        "not-innodb",
                        name + " is not an InnoDB table, so a failed import could not be undone",
                        database.place(),
                        "Run ALTER TABLE %s ENGINE=InnoDB.".formatted(name));
            }
            if (table != null && number("SELECT EXISTS (SELECT 1 FROM " + name + ")") == 1) {
                filled.add(name);
            }
        }
        if (filled.isEmpty()) {
            return;
        }
        alreadyImported = plan.changes().isEmpty() && firstDifference().isEmpty();
        if (!alreadyImported) {
            refuse(
                    "not-empty",
                    "the database holds other rows, in " + String.join(", ", filled),
                    database.place(),
                    List.of("users", "roles").containsAll(filled)
                            ? "Nacos's schema file seeds a user. Delete the rows of users and"
                                    + " roles, or name a database without tables."
                            : "Name an empty database. To merge configs into one that is in use,"
                                    + " see catamaran migrate --include all.");
        }
    }

    private Optional<String> firstDifference() throws SQLException {
        for (Map.Entry<TableCopy, RowDigest> table : tables.entrySet()) {
            if (!table.getKey().readBack(mysql).equals(table.getValue())) {
                return Optional.of(table.getKey().name());
            }
        }
        return Optional.empty();
    }

    /** The changes that have to run before {@link #copy}. */
    public SchemaPlan plan() {
        return plan;
    }

    public List<Finding> warnings() {
        return List.copyOf(findings);
    }

    /** Whether the database holds exactly these rows, from an earlier run. */
    public boolean isAlreadyImported() {
        return alreadyImported;
    }

    /** The number of rows by table. */
    public SortedMap<String, Long> rows() {
        SortedMap<String, Long> rows = new TreeMap<>();
        tables.forEach((table, digest) -> rows.put(table.name(), digest.rows()));
        return rows;
    }

    /** A checksum of all rows. */
    public String digest() {
        return tables.values().stream().reduce(RowDigest.EMPTY, RowDigest::plus).hex();
    }

    /**
     * Inserts the rows, reads them back and commits.
     *
     * @param progress is told the number of rows of each batch
     */
    public void copy(LongConsumer progress) throws IOException {
        try (Statement statement = mysql.createStatement()) {
            statement.execute(
                    "SET SESSION sql_mode = CONCAT(@@sql_mode, ',NO_AUTO_VALUE_ON_ZERO')");
            // closing the session rolls back whatever fails below
            mysql.setAutoCommit(false);
            for (TableCopy table : tables.keySet()) {
                table.insert(source.connection(), mysql, progress);
            }
            Optional<String> different = firstDifference();
            if (different.isPresent()) {
                throw new SchemaException(
                        "read-back-differs",
                        different.get() + " does not hold the rows that were written",
                        database.place(),
                        "Stop whatever else writes to it, remove its triggers, and run the command"
                                + " again.");
            }
            source.requireUnchanged();
            mysql.commit();
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** Only Derby has SQL states that begin with XJ or XS. */
    private SchemaException failure(SQLException e) {
        if (String.valueOf(e.getSQLState()).matches("X[JS].*")) {
            return DerbyCopy.damaged(source.home(), e);
        }
        return e.getErrorCode() == DUPLICATE_KEY
                ? new SchemaException(
                        "keys-collide",
                        "two keys that differ in Derby are equal in MySQL: " + e.getMessage(),
                        database.place(),
                        "The table's collation ignores case or accents. Import into a database"
                                + " without tables, which are then created in utf8mb4_bin.")
                : database.failure(e);
    }

    private long number(String query) throws SQLException {
        try (Statement statement = mysql.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    private void refuse(String code, String what, String where, String todo) {
        findings.add(Finding.refuses(code, what, where, todo));
    }
}
