package dev.catamaran.tool.schema;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** Runs SQL that MySQL and Derby both understand. */
record Statements(Connection connection) {

    private static final int IDS_PER_STATEMENT = 500;

    int update(String sql, Object... arguments) throws SQLException {
        try (PreparedStatement statement = prepare(sql, arguments)) {
            return statement.executeUpdate();
        }
    }

    /** Runs a statement that ends in {@code IN} for all of these IDs. */
    int updateEach(List<Long> ids, String sql, Object... arguments) throws SQLException {
        int changed = 0;
        for (int from = 0; from < ids.size(); from += IDS_PER_STATEMENT) {
            String some =
                    ids.stream()
                            .skip(from)
                            .limit(IDS_PER_STATEMENT)
                            .map(String::valueOf)
                            .collect(Collectors.joining(", ", " (", ")"));
            changed += update(sql + some, arguments);
        }
        return changed;
    }

    /** The rows of a query as texts, in which NULL is empty. */
    List<List<String>> rows(String sql, Object... arguments) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (PreparedStatement statement = prepare(sql, arguments);
                ResultSet result = statement.executeQuery()) {
            while (result.next()) {
                List<String> row = new ArrayList<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(Objects.requireNonNullElse(result.getString(column), ""));
                }
                rows.add(row);
            }
        }
        return rows;
    }

    /** A table's columns in lower case; none if there is no such table. */
    List<String> columns(String table) throws SQLException {
        List<String> names = new ArrayList<>();
        try (PreparedStatement statement = prepare("SELECT * FROM " + table + " WHERE 1 = 0");
                ResultSet result = statement.executeQuery()) {
            for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                names.add(result.getMetaData().getColumnName(column).toLowerCase(Locale.ROOT));
            }
        } catch (SQLException e) {
            boolean noSuchTable =
                    "42S02".equals(e.getSQLState()) || "42X05".equals(e.getSQLState());
            if (!noSuchTable) {
                throw e;
            }
        }
        return names;
    }

    private PreparedStatement prepare(String sql, Object... arguments) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < arguments.length; i++) {
            statement.setObject(i + 1, arguments[i]);
        }
        return statement;
    }
}
