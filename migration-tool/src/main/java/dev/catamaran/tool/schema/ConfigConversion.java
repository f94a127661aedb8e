package dev.catamaran.tool.schema;

import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Converts the stored configs between two releases. Either release may be empty if it is unknown,
 * and the default namespace then stays as it is. A conversion can be repeated until the next server
 * has started.
 *
 * @param isReturn whether it leads from the later release back to the earlier one
 */
public record ConfigConversion(String earlier, String later, boolean isReturn) {

    /** Where Nacos 3.3 notes that it has migrated the AI registry. */
    public static final String AI_STATE_NAMESPACE = "_nacos_internal_";

    public static ConfigConversion upgrade(String earlier, String later) {
        return new ConfigConversion(earlier, later, false);
    }

    public static ConfigConversion back(String earlier, String later) {
        return new ConfigConversion(earlier, later, true);
    }

    public boolean involvesNacos3() {
        return Trait.NACOS_3.test(later) && !earlier.isEmpty();
    }

    /** Whether the earlier release keeps its betas and tags in tables of their own. */
    public boolean earlierLacksGrayTable() {
        return NacosReleases.is(earlier, Trait.HAS_GRAY_TABLE.negate());
    }

    public boolean movesBetas() {
        return !isReturn && earlierLacksGrayTable() && Trait.HAS_GRAY_TABLE.test(later);
    }

    /** Converts a MySQL database in one transaction, and returns the number of changed rows. */
    public int applyTo(NacosDatabase database) throws SchemaException {
        try (Connection connection = database.connect()) {
            connection.setAutoCommit(false);
            int changed = !isReturn && earlierLacksGrayTable() ? BetaTables.toGray(connection) : 0;
            changed += applyTo(connection);
            connection.commit();
            return changed;
        } catch (SQLException e) {
            throw database.failure(e);
        }
    }

    /** Converts a database whose betas are in the gray table. */
    public int applyTo(Connection connection) throws SQLException {
        Statements sql = new Statements(connection);
        int changed = 0;
        if (isReturn && involvesNacos3() && !Trait.MIGRATES_AI_REGISTRY.test(earlier)) {
            // the next upgrade would otherwise skip what the earlier release changes from now on
            changed +=
                    sql.update(
                            "DELETE FROM config_info WHERE tenant_id = ? OR (group_id ="
                                    + " 'nacos_internal' AND data_id LIKE"
                                    + " 'nacos.ai.resource.search.%')",
                            AI_STATE_NAMESPACE);
        }
        if (involvesNacos3()) {
            String earlierTenant = Trait.NACOS_3.test(earlier) ? ConfigKey.PUBLIC : "";
            changed +=
                    new DefaultNamespaceRows(
                                    sql,
                                    isReturn ? ConfigKey.PUBLIC : earlierTenant,
                                    isReturn ? earlierTenant : ConfigKey.PUBLIC)
                            .convert();
        }
        if (isReturn) {
            changed += BetaTables.fromGray(connection);
        }

        return changed;
    }
}
