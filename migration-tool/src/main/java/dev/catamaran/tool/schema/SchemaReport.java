package dev.catamaran.tool.schema;

import dev.catamaran.tool.model.Finding;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * What one look at a config database shows.
 *
 * @param product name and version of the database server
 */
public record SchemaReport(
        String product, Schema schema, List<VersionSupport> versions, List<Finding> warnings) {

    /**
     * Reads the database and changes nothing.
     *
     * @throws SchemaException if it cannot be read or is not Nacos's
     */
    public static SchemaReport of(NacosDatabase database) throws SchemaException {
        try (Connection connection = database.connect()) {
            Schema schema = requireNacos(database, SchemaReader.read(connection));
            return new SchemaReport(
                    connection.getMetaData().getDatabaseProductName()
                            + " "
                            + connection.getMetaData().getDatabaseProductVersion(),
                    schema,
                    VersionSupport.of(schema, database.isPostgres()),
                    DataWarnings.of(database, connection, schema));
        } catch (SQLException e) {
            throw database.failure(e);
        }
    }

    static Schema requireNacos(NacosDatabase database, Schema schema) throws SchemaException {
        Optional<Gap> foreign = SchemaPlan.notNacos(schema, false);
        if (foreign.isPresent()) {
            throw new SchemaException(
                    "not-nacos", foreign.get().problem(), database.place(), foreign.get().remedy());
        }
        return schema;
    }
}
