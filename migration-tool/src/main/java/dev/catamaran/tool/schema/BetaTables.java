package dev.catamaran.tool.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Copies beta and tag releases between their own tables and the gray table of Nacos 2.5. Each copy
 * replaces what its destination holds, and returns the number of rows that it has written.
 */
public final class BetaTables {

    private static final String GRAY = "config_info_gray";

    /** An earlier table, and its column with the addresses or the tag. */
    private record Kind(String type, String column, int priority) {
        String table() {
            return "config_info_" + type;
        }
    }

    private static final List<Kind> KINDS =
            List.of(
                    new Kind("beta", "beta_ips", Integer.MAX_VALUE),
                    new Kind("tag", "tag_id", Integer.MAX_VALUE - 1));

    private BetaTables() {}

    public static int toGray(Connection connection) throws SQLException {
        Statements sql = new Statements(connection);
        sql.update("DELETE FROM " + GRAY);
        int copied = 0;
        for (Kind kind : present(sql)) {
            String copy = copy(sql, kind.table(), GRAY, List.of("gray_name", "gray_rule"));
            for (List<String> row :
                    sql.rows("SELECT id, " + kind.column() + " FROM " + kind.table())) {
                String name = kind.type().equals("tag") ? "tag_" + row.get(1) : kind.type();
                Map<String, Object> rule =
                        new TreeMap<>(
                                Map.of(
                                        "type",
                                        kind.type(),
                                        "version",
                                        "1.0.0",
                                        "expr",
                                        row.get(1),
                                        "priority",
                                        kind.priority()));
                copied +=
                        sql.update(
                                copy,
                                name,
                                JsonMapper.shared().writeValueAsString(rule),
                                Long.valueOf(row.get(0)));
            }
        }
        return copied;
    }

    /** Changes nothing in a database that lacks the gray table or the earlier ones. */
    static int fromGray(Connection connection) throws SQLException {
        Statements sql = new Statements(connection);
        if (sql.columns(GRAY).isEmpty()) {
            return 0;
        }
        clear(connection);
        int copied = 0;
        for (Kind kind : present(sql)) {
            String copy = copy(sql, GRAY, kind.table(), List.of(kind.column()));
            for (List<String> row : sql.rows("SELECT id, gray_rule FROM " + GRAY)) {
                JsonNode rule = JsonMapper.shared().readTree(row.get(1));
                if (rule.path("type").asString("").equals(kind.type())) {
                    copied +=
                            sql.update(
                                    copy, rule.path("expr").asString(""), Long.valueOf(row.get(0)));
                }
            }
        }
        return copied;
    }

    /** Empties the earlier tables. */
    public static void clear(Connection connection) throws SQLException {
        Statements sql = new Statements(connection);
        for (Kind kind : present(sql)) {
            sql.update("DELETE FROM " + kind.table());
        }
    }

    private static List<Kind> present(Statements sql) throws SQLException {
        List<Kind> present = new ArrayList<>();
        for (Kind kind : KINDS) {
            if (!sql.columns(kind.table()).isEmpty()) {
                present.add(kind);
            }
        }
        return present;
    }

    /** Copies the common columns of one row. The parameters are the further columns, and its ID. */
    private static String copy(Statements sql, String from, String to, List<String> further)
            throws SQLException {
        List<String> common = sql.columns(from);
        common.retainAll(sql.columns(to));
        common.remove("id");
        List<String> values = new ArrayList<>(common);
        // this column allows NULL only in some tables
        values.replaceAll(
                name -> name.equals("encrypted_data_key") ? "COALESCE(" + name + ", '')" : name);
        // Derby needs a type for a selected parameter, and TRIM gives it one
        further.forEach(any -> values.add("TRIM(?)"));
        common.addAll(further);
        return "INSERT INTO %s (%s) SELECT %s FROM %s WHERE id = ?"
                .formatted(to, String.join(", ", common), String.join(", ", values), from);
    }
}
