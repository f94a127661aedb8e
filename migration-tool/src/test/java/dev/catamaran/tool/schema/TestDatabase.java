package dev.catamaran.tool.schema;

import dev.catamaran.tool.job.DatabaseServer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** One database of a test's server. */
public record TestDatabase(String url) {

    public static final Duration LOCK_WAIT = Duration.ofSeconds(1);

    public static final SchemaMigration.Listener SILENT =
            new SchemaMigration.Listener() {
                @Override
                public void starting(Change change) {}

                @Override
                public void finished(Change change) {}
            };

    private static final AtomicInteger COUNT = new AtomicInteger();

    /** A new database in which this script has run. */
    public static TestDatabase create(DatabaseServer server, String script) throws SQLException {
        TestDatabase database =
                new TestDatabase(server.createDatabase("nacos" + COUNT.incrementAndGet()));
        if (!script.isEmpty()) {
            database.execute(script);
        }
        return database;
    }

    public String name() {
        return url.substring(url.lastIndexOf('/') + 1);
    }

    public NacosDatabase nacos() throws SchemaException {
        return NacosDatabase.of(url, DatabaseServer.USER, DatabaseServer.PASSWORD);
    }

    public void execute(String script) throws SQLException {
        try (Connection connection = DatabaseServer.connect(url);
                Statement statement = connection.createStatement()) {
            statement.execute(script);
        }
    }

    /** The first column of a query's rows. */
    public List<String> query(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = DatabaseServer.connect(url);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            while (row.next()) {
                values.add(row.getString(1));
            }
        }
        return values;
    }

    public Map<String, String> checksums(Schema schema) throws SQLException {
        try (Connection connection = DatabaseServer.connect(url)) {
            return ReleasedSchemas.checksums(connection, schema);
        }
    }

    /** The columns and unique keys of all tables but the history of migrations. */
    public Map<String, List<Object>> structure() throws SchemaException {
        Map<String, List<Object>> tables = new TreeMap<>();
        nacos().schema()
                .tables()
                .forEach(
                        (name, table) ->
                                tables.put(name, List.of(table.columns(), table.uniqueKeys())));
        tables.remove(SchemaMigration.HISTORY_TABLE);
        return tables;
    }
}
