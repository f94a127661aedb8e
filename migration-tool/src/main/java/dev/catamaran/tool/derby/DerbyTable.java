package dev.catamaran.tool.derby;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/**
 * A table of a Derby database.
 *
 * @param storedName as Derby spells it, mostly in upper case
 * @param columns in lower case, as MySQL has them
 */
record DerbyTable(String storedName, List<String> columns) {

    /** Takes rows. A value is null, a {@link LocalDateTime}, or the text that MySQL would show. */
    @FunctionalInterface
    interface RowHandler {
        void accept(List<@Nullable Object> row) throws SQLException;
    }

    /** The tables of Nacos's schema, by name. */
    static List<DerbyTable> all(Connection derby) throws SQLException {
        List<String> names = new ArrayList<>();
        try (ResultSet row =
                derby.getMetaData().getTables(null, "NACOS", "%", new String[] {"TABLE"})) {
            while (row.next()) {
                names.add(row.getString("TABLE_NAME"));
            }
        }
        List<DerbyTable> tables = new ArrayList<>();
        for (String name : names) {
            try (Statement statement = derby.createStatement();
                    ResultSet none = statement.executeQuery(select(name) + " WHERE 1 = 0")) {
                ResultSetMetaData shape = none.getMetaData();
                List<String> columns = new ArrayList<>();
                for (int i = 1; i <= shape.getColumnCount(); i++) {
                    columns.add(shape.getColumnName(i).toLowerCase(Locale.ROOT));
                }
                tables.add(new DerbyTable(name, List.copyOf(columns)));
            }
        }
        return tables;
    }

    private static String select(String name) {
        return "SELECT * FROM " + qualified(name);
    }

    private static String qualified(String name) {
        return "NACOS.\"" + name.replace("\"", "\"\"") + "\"";
    }

    String name() {
        return storedName.toLowerCase(Locale.ROOT);
    }

    void deleteRows(Connection derby) throws SQLException {
        try (Statement statement = derby.createStatement()) {
            statement.execute("DELETE FROM " + qualified(storedName));
        }
    }

    /** Reads all rows, one at a time. */
    void scan(Connection derby, RowHandler handler) throws SQLException {
        try (Statement statement = derby.createStatement();
                ResultSet result = statement.executeQuery(select(storedName))) {
            ResultSetMetaData shape = result.getMetaData();
            // Derby stores times without a zone; in UTC every one of them exists
            Calendar utc = Calendar.getInstance(TimeZone.getTimeZone(ZoneOffset.UTC), Locale.ROOT);
            while (result.next()) {
                List<@Nullable Object> row = new ArrayList<>();
                for (int i = 1; i <= columns.size(); i++) {
                    row.add(value(result, i, shape.getColumnType(i), utc));
                }
                handler.accept(row);
            }
        }
    }

    private static @Nullable Object value(ResultSet result, int column, int type, Calendar utc)
            throws SQLException {
        if (type == Types.TIMESTAMP) {
            Timestamp time = result.getTimestamp(column, utc);
            return time == null ? null : LocalDateTime.ofInstant(time.toInstant(), ZoneOffset.UTC);
        }
        String text = result.getString(column);
        if (text == null) {
            return null;
        }
        return switch (type) {
            case Types.BOOLEAN -> Boolean.parseBoolean(text) ? "1" : "0";
            case Types.CHAR -> text.stripTrailing();
            default -> text;
        };
    }

    /** A digest that is equal on all servers of a cluster: times depend on a server's zone. */
    RowDigest replicatedDigest(Connection derby) throws SQLException {
        RowDigest[] digest = {RowDigest.EMPTY};
        scan(
                derby,
                row -> {
                    List<@Nullable String> texts = new ArrayList<>();
                    for (int i = 0; i < row.size(); i++) {
                        // each server numbers some rows by itself, and skips numbers after a crash
                        boolean local = List.of("id", "nid").contains(columns.get(i));
                        texts.add(!local && row.get(i) instanceof String text ? text : null);
                    }
                    digest[0] = digest[0].plus(texts);
                });
        return digest[0];
    }
}
