package dev.catamaran.tool.derby;

import dev.catamaran.tool.schema.DefaultNamespaceSync;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.OptionalInt;

/** Prepares a Derby database for Nacos 2.5 and later, as far as they do not do so by themselves. */
public final class DerbyColumns {
    private static final List<String> WITH_KEY =
            List.of("CONFIG_INFO", "CONFIG_INFO_BETA", "HIS_CONFIG_INFO");
    private static final int ADDRESS_CHARS = 50;
    static final String CLEAN_SHUTDOWN = "08006";

    private DerbyColumns() {}

    /** Changes the database in this folder, which must be a copy: opening it writes to it. */
    public static void add(Path folder) throws IOException {
        // or Derby writes derby.log into the working directory
        System.setProperty("derby.stream.error.method", "java.io.OutputStream.nullOutputStream");
        String url = "jdbc:derby:" + folder.toAbsolutePath();
        try (Connection connection = DriverManager.getConnection(url, "nacos", "nacos");
                Statement statement = connection.createStatement()) {
            for (String table : WITH_KEY) {
                // a database that Nacos 2.5.1 or later has created has no beta table
                if (size(connection, table, "DATA_ID").isEmpty()) {
                    continue;
                }
                if (size(connection, table, "ENCRYPTED_DATA_KEY").isEmpty()) {
                    statement.execute(
                            "ALTER TABLE " + table + " ADD encrypted_data_key LONG VARCHAR");
                }
                if (size(connection, table, "SRC_IP").orElse(ADDRESS_CHARS) < ADDRESS_CHARS) {
                    statement.execute(
                            "ALTER TABLE %s ALTER src_ip SET DATA TYPE VARCHAR(%d)"
                                    .formatted(table, ADDRESS_CHARS));
                }
            }
            DefaultNamespaceSync.syncDerby(statement);
        } catch (SQLException e) {
            throw failure(folder, e);
        }
        try {
            DriverManager.getConnection(url + ";shutdown=true", "nacos", "nacos").close();
        } catch (SQLException e) {
            if (!CLEAN_SHUTDOWN.equals(e.getSQLState())) {
                throw failure(folder, e);
            }
        }
    }

    private static OptionalInt size(Connection connection, String table, String column)
            throws SQLException {
        try (ResultSet found = connection.getMetaData().getColumns(null, "NACOS", table, column)) {
            return found.next() ? OptionalInt.of(found.getInt("COLUMN_SIZE")) : OptionalInt.empty();
        }
    }

    private static IOException failure(Path folder, SQLException e) {
        SQLException cause = e.getNextException() == null ? e : e.getNextException();
        return new IOException(
                "Derby cannot change the copy in %s: %s".formatted(folder, cause.getMessage()), e);
    }
}
