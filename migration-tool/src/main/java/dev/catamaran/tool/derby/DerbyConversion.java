package dev.catamaran.tool.derby;

import dev.catamaran.tool.schema.ConfigConversion;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.OptionalInt;

/** Prepares a Derby database for the next release, as far as that does not do so by itself. */
public final class DerbyConversion {

    private static final List<String> WITH_KEY =
            List.of("CONFIG_INFO", "CONFIG_INFO_BETA", "HIS_CONFIG_INFO");
    private static final int ADDRESS_CHARS = 50;

    private DerbyConversion() {}

    /** Changes a single server's database in this folder, which must be a copy. */
    public static void ofSingleServer(Path folder, ConfigConversion conversion) throws IOException {
        if (conversion.isReturn() && !conversion.involvesNacos3()) {
            return;
        }
        DerbyCopy derby = DerbyCopy.ofFolder(folder, folder.toAbsolutePath());
        try {
            try {
                if (conversion.involvesNacos3()) {
                    convert(derby.connection(), conversion);
                } else {
                    addColumns(derby.connection());
                }
            } finally {
                derby.shutDown();
            }
        } catch (SQLException e) {
            SQLException cause = e.getNextException() == null ? e : e.getNextException();
            throw new IOException(
                    "Derby cannot change the copy in %s: %s".formatted(folder, cause.getMessage()),
                    e);
        }
    }

    static void convert(Connection derby, ConfigConversion conversion) throws SQLException {
        if (!conversion.isReturn()) {
            addColumns(derby);
            DerbyBetas.addGrayTable(derby);
        }
        conversion.applyTo(derby);
        if (conversion.isReturn() && conversion.earlierLacksGrayTable()) {
            DerbyBetas.dropGrayTable(derby);
        }
    }

    private static void addColumns(Connection derby) throws SQLException {
        try (Statement statement = derby.createStatement()) {
            for (String table : WITH_KEY) {
                // a database that Nacos 2.5.1 or later has created has no beta table
                if (size(derby, table, "DATA_ID").isEmpty()) {
                    continue;
                }
                if (size(derby, table, "ENCRYPTED_DATA_KEY").isEmpty()) {
                    statement.execute(
                            "ALTER TABLE " + table + " ADD encrypted_data_key LONG VARCHAR");
                }
                if (size(derby, table, "SRC_IP").orElse(ADDRESS_CHARS) < ADDRESS_CHARS) {
                    statement.execute(
                            "ALTER TABLE %s ALTER src_ip SET DATA TYPE VARCHAR(%d)"
                                    .formatted(table, ADDRESS_CHARS));
                }
            }
        }
    }

    private static OptionalInt size(Connection derby, String table, String column)
            throws SQLException {
        try (ResultSet found = derby.getMetaData().getColumns(null, "NACOS", table, column)) {
            return found.next() ? OptionalInt.of(found.getInt("COLUMN_SIZE")) : OptionalInt.empty();
        }
    }
}
