package dev.catamaran.tool.schema;

import dev.catamaran.tool.model.config.ContentKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Hashes what a MySQL database holds, so that it can be compared with what a server shows. */
public final class ContentDigests {
    private ContentDigests() {}

    /**
     * The {@link ContentKey#digest digests} of all configs, betas, namespaces, users, roles and
     * permissions.
     */
    public static Set<String> of(NacosDatabase database) throws SchemaException {
        Set<String> digests = new TreeSet<>();
        try (Connection connection = database.connect()) {
            Statements sql = new Statements(connection);
            // the column is stale after an import by SQL, and the computed MD5 is wrong in a
            // misdeclared character set
            for (List<String> row :
                    rows(
                            sql,
                            "tenant_id, group_id, data_id, md5, MD5(CONVERT(content USING"
                                    + " utf8mb4))",
                            "config_info")) {
                ContentKey key = ContentKey.of(ContentKey.Type.CONFIG, row.subList(0, 3));
                row.subList(3, 5)
                        .forEach(
                                md5 ->
                                        digests.add(
                                                key.digest(
                                                        ContentKey.comparableMd5(
                                                                key.config().orElseThrow(), md5))));
            }
            add(digests, ContentKey.Type.NAMESPACE, rows(sql, "tenant_id", "tenant_info"));
            for (String table : List.of("config_info_beta", "config_info_gray")) {
                add(
                        digests,
                        ContentKey.Type.BETA,
                        rows(sql, "tenant_id, group_id, data_id", table));
            }
            digests.add(ContentKey.BETAS_LISTED);
            add(digests, ContentKey.Type.USER, rows(sql, "username", "users"));
            add(digests, ContentKey.Type.ROLE, rows(sql, "`role`, username", "roles"));
            add(
                    digests,
                    ContentKey.Type.PERMISSION,
                    rows(sql, "`role`, `resource`, `action`", "permissions"));
        } catch (SQLException e) {
            throw database.failure(e);
        }
        return digests;
    }

    private static void add(Set<String> digests, ContentKey.Type type, List<List<String>> rows) {
        rows.forEach(row -> digests.add(ContentKey.of(type, row).digest("")));
    }

    private static List<List<String>> rows(Statements sql, String columns, String table)
            throws SQLException {
        return sql.columns(table).isEmpty()
                ? List.of()
                : sql.rows("SELECT " + columns + " FROM " + table);
    }
}
