package dev.catamaran.tool.config;

import static java.util.Objects.requireNonNullElse;

import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.ConfigProbes;
import dev.catamaran.tool.model.config.Item;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The tables of users, roles and permissions. They are copied by SQL, because Nacos's API takes no
 * password hash and does not grant {@code ROLE_ADMIN}.
 */
final class UserTables {

    private static final int DERBY_PAGE = 1000;

    /** A table, and how its row becomes an item. */
    private record Table(String name, List<String> columns, Function<List<String>, Item> item) {
        String select() {
            return "SELECT " + String.join(", ", columns) + " FROM " + name;
        }
    }

    private static final Table PERMISSIONS =
            new Table(
                    "permissions",
                    List.of("role", "resource", "action"),
                    row -> new Item.Permission(row.get(0), row.get(1), row.get(2)));

    private static final List<Table> TABLES =
            List.of(
                    new Table(
                            "users",
                            List.of("username", "password", "enabled"),
                            row ->
                                    new Item.User(
                                            row.get(0),
                                            row.get(1),
                                            !row.get(2).matches("0|false"))),
                    new Table(
                            "roles",
                            List.of("username", "role"),
                            row -> new Item.Role(row.get(0), row.get(1))),
                    PERMISSIONS);

    private UserTables() {}

    /** Nacos 1.1 has no table of permissions. */
    private static List<Table> tablesOf(ConfigClient client) {
        return client.kind().isBefore12() ? TABLES.subList(0, TABLES.indexOf(PERMISSIONS)) : TABLES;
    }

    static void read(ConfigDatabase database, ConfigClient client, Snapshot into)
            throws IOException {
        database.inTransaction(
                connection -> {
                    for (Table table : tablesOf(client)) {
                        read(connection, table, into);
                    }
                    return true;
                });
    }

    private static void read(Connection connection, Table table, Snapshot into)
            throws SQLException, IOException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(table.select())) {
            while (row.next()) {
                List<String> values = new ArrayList<>();
                for (String column : table.columns()) {
                    values.add(requireNonNullElse(row.getString(column), ""));
                }
                into.add(table.item().apply(values));
            }
        }
    }

    /** Reads the tables of an embedded Derby through the server's query API for administrators. */
    static void readEmbedded(ConfigClient client, Snapshot into) throws IOException {
        for (Table table : tablesOf(client)) {
            List<List<String>> page;
            long offset = 0;
            do {
                String sql =
                        "%s ORDER BY %s OFFSET %d ROWS FETCH NEXT %d ROWS ONLY"
                                .formatted(
                                        table.select(),
                                        String.join(", ", table.columns()),
                                        offset,
                                        DERBY_PAGE);
                page = new ConfigProbes(client).queryDerby(sql, table.columns());
                for (List<String> row : page) {
                    into.add(table.item().apply(row));
                }
                offset += DERBY_PAGE;
            } while (page.size() == DERBY_PAGE);
        }
    }

    /**
     * Writes all rows in one transaction.
     *
     * @param commit false for a trial, which meets every refusal that the write would and then
     *     rolls back
     */
    static void write(ConfigDatabase database, List<Change> changes, boolean commit)
            throws IOException {
        database.inTransaction(
                connection -> {
                    requireTransactions(database, connection);
                    for (Change change : changes) {
                        try {
                            write(connection, change);
                        } catch (SQLException e) {
                            throw database.explained(e, change.item().label());
                        }
                    }
                    if (commit) {
                        connection.commit();
                    }
                    return true;
                });
    }

    private static void requireTransactions(ConfigDatabase database, Connection connection)
            throws SQLException, RefusedException {
        String sql =
                """
                SELECT t.TABLE_NAME FROM information_schema.TABLES t
                JOIN information_schema.ENGINES e ON e.ENGINE = t.ENGINE
                WHERE t.TABLE_SCHEMA = DATABASE() AND e.TRANSACTIONS <> 'YES'
                  AND t.TABLE_NAME IN ('users', 'roles', 'permissions')
                """;
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            if (row.next()) {
                throw new RefusedException(
                        "table %1$s of %2$s has no transactions. Run: ALTER TABLE %1$s ENGINE=InnoDB"
                                .formatted(row.getString(1), database));
            }
        }
    }

    private static void write(Connection connection, Change change) throws SQLException {
        if (change.item() instanceof Item.User user) {
            execute(
                    connection,
                    change.replaces()
                            ? "UPDATE users SET password = ?, enabled = ? WHERE username = ?"
                            : "INSERT INTO users (password, enabled, username) VALUES (?, ?, ?)",
                    List.of(user.passwordHash(), user.enabled(), user.username()));
        } else {
            execute(
                    connection,
                    change.item() instanceof Item.Role
                            ? "INSERT INTO roles (username, role) VALUES (?, ?)"
                            : "INSERT INTO permissions (role, resource, action) VALUES (?, ?, ?)",
                    change.item().identity());
        }
    }

    private static void execute(Connection connection, String sql, List<?> values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.size(); i++) {
                statement.setObject(i + 1, values.get(i));
            }
            statement.executeUpdate();
        }
    }
}
