package dev.catamaran.tool.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.model.Finding;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A script that recreates Nacos's tables in an empty database, read from one snapshot. It drops
 * nothing, so running it on the wrong database fails at its first table.
 *
 * @param rows how many rows of each table it holds
 */
public record SqlDump(Map<String, Long> rows, List<Finding> warnings) {

    private static final String HEADER = "-- Nacos's tables, written by catamaran schema dump\n";

    /** Holds for reading and for restoring, so that values and DDL mean the same in both. */
    private static final String SESSION =
            "SET NAMES utf8mb4, time_zone = '+00:00', sql_mode = 'NO_AUTO_VALUE_ON_ZERO'";

    /** Rows in memory at once; one config may have many megabytes. */
    private static final int FETCH_SIZE = 4;

    /** What stays free for a server that shares the disk. */
    private static final long RESERVE_MB = 50;

    /** How the values of a column are selected and written. */
    private record Field(String name, boolean binary) {

        /** The server formats times and numbers, so that the driver converts nothing. */
        String selected() {
            return (binary ? "HEX(%s)" : "CAST(%s AS CHAR)").formatted(name);
        }

        String literal(@Nullable String value) {
            if (value == null) {
                return "NULL";
            }
            return binary && !value.isEmpty()
                    ? "0x" + value
                    : SchemaReader.literal(value).replace("\0", "\\0").replace("\032", "\\Z");
        }
    }

    /** Whether a file is such a dump. */
    public static boolean isDump(Path file) throws IOException {
        byte[] header = HEADER.getBytes(UTF_8);
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(header.length), header);
        }
    }

    /** Writes the file whole or not at all, readable by its owner only. */
    public static SqlDump write(NacosDatabase database, Path file) throws IOException {
        return write(database, file, RESERVE_MB);
    }

    static SqlDump write(NacosDatabase database, Path file, long reserveMb) throws IOException {
        if (database.isPostgres()) {
            throw new SchemaException(
                    "postgresql",
                    "only MySQL and MariaDB can be dumped",
                    database.place(),
                    "Use pg_dump.");
        }
        Path folder = file.toAbsolutePath().resolveSibling(".");
        // a temporary file is created with mode 600
        Path temporary = Files.createTempFile(folder, file.getFileName() + ".", ".tmp");
        try {
            SqlDump dump;
            try (Connection connection = database.connect();
                    Writer out = Files.newBufferedWriter(temporary)) {
                Schema schema = SchemaReport.requireNacos(database, SchemaReader.read(connection));
                requireRoom(connection, tablesOf(schema), temporary, reserveMb);
                dump = write(database, schema, connection, out);
            } catch (SQLException e) {
                throw database.failure(e);
            }
            DurableFiles.sync(temporary);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.sync(folder);
            return dump;
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private static List<String> tablesOf(Schema schema) {
        return Stream.concat(
                        NacosTables.names().stream(),
                        schema.tables().keySet().stream().filter(NacosTables::isAiTable).sorted())
                .toList();
    }

    /** The room that a dump of this database needs. */
    public static long estimateMb(NacosDatabase database, Schema schema) throws SchemaException {
        try (Connection connection = database.connect()) {
            return estimateMb(connection, tablesOf(schema));
        } catch (SQLException e) {
            throw database.failure(e);
        }
    }

    /** The size is MySQL's estimate, which is rather too high for InnoDB's partly filled pages. */
    private static long estimateMb(Connection connection, List<String> names) throws SQLException {
        String tables = names.stream().map(SchemaReader::literal).collect(joining(", "));
        try (Statement statement = connection.createStatement();
                ResultSet size =
                        statement.executeQuery(
                                "SELECT SUM(DATA_LENGTH) FROM information_schema.TABLES"
                                        + " WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME IN ("
                                        + tables
                                        + ")")) {
            size.next();
            return size.getLong(1) >> 20;
        }
    }

    private static void requireRoom(
            Connection connection, List<String> names, Path file, long reserveMb)
            throws SQLException, IOException {
        long neededMb = estimateMb(connection, names) + reserveMb;
        long freeMb = file.toFile().getUsableSpace() >> 20;
        if (freeMb < neededMb) {
            throw new SchemaException(
                    "disk",
                    "the dump needs about %d MB, and %d are free".formatted(neededMb, freeMb),
                    String.valueOf(file.normalize().getParent()),
                    "Free some space, or delete old rows of his_config_info and run OPTIMIZE TABLE"
                            + " on it.");
        }
    }

    private static SqlDump write(
            NacosDatabase database, Schema schema, Connection connection, Writer out)
            throws SQLException, IOException {
        Map<String, Long> rows = new LinkedHashMap<>();
        List<Finding> warnings = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            statement.execute(SESSION);
            statement.execute("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ");
            statement.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
            statement.setFetchSize(FETCH_SIZE);
            out.write(HEADER + "-- Restore into an empty database: mysql DATABASE < FILE\n");
            out.write(SESSION + ";\n");
            for (String name : tablesOf(schema)) {
                Schema.Table table = schema.tables().get(name);
                if (table == null) {
                    continue;
                }
                rows.put(name, writeTable(statement, name, table, out));
                if (!table.isTransactional()) {
                    warnings.add(
                            Finding.warns(
                                    "no-snapshot",
                                    name + " is not an InnoDB table, so it is not in the snapshot",
                                    database.place(),
                                    "Dump again while nobody publishes, if it must match."));
                }
            }
        }
        return new SqlDump(rows, warnings);
    }

    private static long writeTable(Statement statement, String name, Schema.Table table, Writer out)
            throws SQLException, IOException {
        try (ResultSet row = statement.executeQuery("SHOW CREATE TABLE " + name)) {
            row.next();
            out.write("\n" + row.getString(2) + ";\nSTART TRANSACTION;\n");
        }
        List<Field> fields = fieldsOf(table);
        String names = fields.stream().map(Field::name).collect(joining(", "));
        String selected = fields.stream().map(Field::selected).collect(joining(", "));
        long count = 0;
        try (ResultSet row = statement.executeQuery("SELECT " + selected + " FROM " + name)) {
            while (row.next()) {
                out.write("INSERT INTO " + name + " (" + names + ") VALUES (");
                for (int i = 0; i < fields.size(); i++) {
                    out.write(i == 0 ? "" : ", ");
                    out.write(fields.get(i).literal(row.getString(i + 1)));
                }
                out.write(");\n");
                count++;
            }
        }
        out.write("COMMIT;\n");
        return count;
    }

    /** The columns that an insert may name, which computed ones are not. */
    private static List<Field> fieldsOf(Schema.Table table) {
        return new TreeMap<>(table.columns())
                .entrySet().stream()
                        .filter(column -> !column.getValue().extra().contains(" generated"))
                        .map(
                                column ->
                                        new Field(
                                                "`" + column.getKey().replace("`", "``") + "`",
                                                column.getValue()
                                                        .type()
                                                        .matches("(\\w*(blob|binary)|bit)\\b.*")))
                        .toList();
    }
}
