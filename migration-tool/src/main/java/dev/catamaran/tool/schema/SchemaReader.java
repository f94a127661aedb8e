package dev.catamaran.tool.schema;

import static java.util.Objects.requireNonNullElse;

import dev.catamaran.tool.schema.Schema.Column;
import dev.catamaran.tool.schema.Schema.Table;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a schema from the catalog of MySQL, MariaDB or PostgreSQL. */
public final class SchemaReader {

    /** Three queries that answer in the same shape for every kind of database. */
    private record Queries(String tables, String columns, String uniqueKeys) {}

    private static final Queries MYSQL =
            new Queries(
                    """
                    SELECT TABLE_NAME, TABLE_COLLATION, ENGINE, TABLE_ROWS, TABLE_NAME IN (
                      SELECT TABLE_NAME FROM information_schema.STATISTICS
                      WHERE TABLE_SCHEMA = DATABASE() AND INDEX_TYPE = 'FULLTEXT')
                    FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE()
                    """,
                    """
                    SELECT TABLE_NAME, LOWER(COLUMN_NAME), COLUMN_TYPE, CHARACTER_MAXIMUM_LENGTH,
                      COLLATION_NAME, IS_NULLABLE, COLUMN_DEFAULT, EXTRA, COLUMN_COMMENT
                    FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE()
                    """,
                    """
                    SELECT TABLE_NAME, GROUP_CONCAT(LOWER(COLUMN_NAME))
                    FROM information_schema.STATISTICS
                    WHERE TABLE_SCHEMA = DATABASE() AND NON_UNIQUE = 0
                    GROUP BY TABLE_NAME, INDEX_NAME
                    """);

    private static final Queries POSTGRESQL =
            new Queries(
                    """
                    SELECT table_name, '', '', 0, false FROM information_schema.tables
                    WHERE table_schema = current_schema()
                    """,
                    """
                    SELECT table_name, column_name, data_type,
                      CASE WHEN data_type IN ('text', 'character varying')
                        THEN COALESCE(character_maximum_length, 1073741823)
                        ELSE character_maximum_length END,
                      '', is_nullable, column_default,
                      CASE is_identity WHEN 'YES' THEN 'auto_increment' END, ''
                    FROM information_schema.columns WHERE table_schema = current_schema()
                    """,
                    """
                    SELECT t.relname, string_agg(a.attname, ',')
                    FROM pg_index i JOIN pg_class t ON t.oid = i.indrelid
                    JOIN pg_namespace n ON n.oid = t.relnamespace
                    JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum = ANY (i.indkey)
                    WHERE i.indisunique AND n.nspname = current_schema()
                    GROUP BY t.relname, i.indexrelid
                    """);

    private SchemaReader() {}

    /** The schema of the connection's database. */
    public static Schema read(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        Queries queries = product.equals("PostgreSQL") ? POSTGRESQL : MYSQL;
        Map<String, Table> tables = new HashMap<>();
        try (Statement statement = connection.createStatement()) {
            try (ResultSet row = statement.executeQuery(queries.tables())) {
                while (row.next()) {
                    tables.put(
                            text(row, 1),
                            new Table(
                                    text(row, 2),
                                    text(row, 3),
                                    row.getBoolean(5),
                                    row.getLong(4),
                                    new HashMap<>(),
                                    new HashSet<>()));
                }
            }
            try (ResultSet row = statement.executeQuery(queries.columns())) {
                while (row.next()) {
                    Table table = tables.get(text(row, 1));
                    if (table != null) {
                        table.columns().put(text(row, 2), column(row, product.equals("MySQL")));
                    }
                }
            }
            try (ResultSet row = statement.executeQuery(queries.uniqueKeys())) {
                while (row.next()) {
                    Table table = tables.get(text(row, 1));
                    if (table != null) {
                        table.uniqueKeys().add(Set.copyOf(List.of(text(row, 2).split(",", -1))));
                    }
                }
            }
            return new Schema(tables, hasDuplicateRoles(statement, tables.get("roles")));
        }
    }

    /**
     * One row of the query for columns.
     *
     * @param bareDefaults MySQL shows a default's value; the others show it as SQL
     */
    private static Column column(ResultSet row, boolean bareDefaults) throws SQLException {
        long length = row.getLong(4);
        String extra = text(row, 8).toLowerCase(Locale.ROOT);
        Optional<String> value = Optional.ofNullable(row.getString(7));
        if (!bareDefaults) {
            value = value.filter(sql -> !sql.startsWith("NULL"));
        } else if (extra.contains("default_generated")) {
            value = value.map(expression -> "(" + expression + ")");
        } else if (length > 0) {
            value = value.map(SchemaReader::literal);
        }
        return new Column(
                text(row, 3),
                length,
                text(row, 5),
                text(row, 6).equals("YES"),
                value,
                extra,
                text(row, 9));
    }

    private static boolean hasDuplicateRoles(Statement statement, @Nullable Table roles)
            throws SQLException {
        Set<String> key = Set.of("username", "role");
        if (roles == null
                || roles.uniqueKeys().contains(key)
                || !roles.columns().keySet().containsAll(key)) {
            return false;
        }
        try (ResultSet row =
                statement.executeQuery(
                        "SELECT 1 FROM roles r GROUP BY r.username, r.role HAVING COUNT(*) > 1")) {
            return row.next();
        }
    }

    /** A text as a MySQL string literal on one line. */
    static String literal(String text) {
        return "'"
                + text.replace("\\", "\\\\")
                        .replace("'", "''")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + "'";
    }

    private static String text(ResultSet row, int column) throws SQLException {
        return requireNonNullElse(row.getString(column), "");
    }
}
