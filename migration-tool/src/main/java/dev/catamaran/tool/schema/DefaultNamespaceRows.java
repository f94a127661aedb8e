package dev.catamaran.tool.schema;

import dev.catamaran.tool.model.config.ConfigKey;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives the next release the default namespace, with its tags and history. Nacos 3 stores it under
 * the tenant {@code public}, and earlier releases under the empty one.
 *
 * <p>The other tenant keeps a copy of each config, marked as Nacos 3.0 to 3.2 mark theirs. A server
 * that is started by hand therefore still finds its configs, and a copy without an original shows a
 * deletion. If both tenants are the same, running servers are not disturbed.
 *
 * @param served the tenant that the last release has served
 * @param next the tenant that the next release serves
 */
record DefaultNamespaceRows(Statements sql, String served, String next) {

    private static final String CONFIGS = "config_info";

    private record Row(long id, String md5, boolean isCopy) {}

    /** The IDs of the rows to change in one table. */
    private record Changes(
            List<Long> deleted, List<Long> copied, List<Long> tagged, List<Long> marked) {}

    /** Returns the number of changed rows. */
    int convert() throws SQLException {
        return convert(CONFIGS, "data_id, group_id")
                + convert("config_info_gray", "data_id, group_id, gray_name")
                + moveHistory();
    }

    private static String other(String tenant) {
        return tenant.isEmpty() ? ConfigKey.PUBLIC : "";
    }

    private int convert(String table, String key) throws SQLException {
        List<String> columns = sql.columns(table);
        if (columns.isEmpty()) {
            return 0;
        }
        columns.removeAll(List.of("id", "tenant_id"));
        Changes changes = decide(rows(table, key, served), rows(table, key, other(served)));
        int changed = sql.updateEach(changes.deleted(), "DELETE FROM " + table + " WHERE id IN");
        changed +=
                sql.updateEach(
                        changes.copied(),
                        "INSERT INTO %1$s (tenant_id, %2$s) SELECT '%3$s', %2$s FROM %1$s WHERE id IN"
                                .formatted(table, String.join(", ", columns), next));
        if (table.equals(CONFIGS)) {
            sql.updateEach(changes.deleted(), "DELETE FROM config_tags_relation WHERE id IN");
            changed += copyTags(changes.tagged());
        }
        return changed
                + sql.updateEach(
                        changes.marked(),
                        "UPDATE "
                                + table
                                + " SET src_user = ?, gmt_modified = gmt_modified WHERE id IN",
                        DefaultNamespaceSync.COPY_AUTHOR);
    }

    private Changes decide(Map<List<String>, Row> servedRows, Map<List<String>, Row> otherRows) {
        Changes changes =
                new Changes(
                        new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        otherRows.forEach(
                (key, twin) -> {
                    if (twin.isCopy() && !servedRows.containsKey(key)) {
                        changes.deleted().add(twin.id());
                    }
                });
        servedRows.forEach(
                (key, row) -> {
                    Row twin = otherRows.get(key);
                    boolean isEqual = twin != null && twin.md5().equals(row.md5());
                    if (served.equals(next)) {
                        if (twin != null && !twin.isCopy() && (isEqual || !row.isCopy())) {
                            changes.marked().add(twin.id());
                            if (row.isCopy()) {
                                // Nacos has made this copy, and left the tags out
                                changes.tagged().add(twin.id());
                            }
                        }
                    } else if (twin == null || !row.isCopy() || (twin.isCopy() && !isEqual)) {
                        if (twin != null) {
                            changes.deleted().add(twin.id());
                        }
                        changes.copied().add(row.id());
                        changes.tagged().add(row.id());
                        changes.marked().add(row.id());
                    }
                });
        return changes;
    }

    private Map<List<String>, Row> rows(String table, String key, String tenant)
            throws SQLException {
        Map<List<String>, Row> rows = new LinkedHashMap<>();
        for (List<String> row :
                sql.rows(
                        "SELECT id, md5, src_user, %s FROM %s WHERE tenant_id = ? ORDER BY id"
                                .formatted(key, table),
                        tenant)) {
            rows.put(
                    row.subList(3, row.size()),
                    new Row(
                            Long.parseLong(row.get(0)),
                            row.get(1),
                            row.get(2).equals(DefaultNamespaceSync.COPY_AUTHOR)));
        }
        return rows;
    }

    /** Gives the next tenant's row of each config these rows' tags, unless it has some. */
    private int copyTags(List<Long> ids) throws SQLException {
        return sql.updateEach(
                ids,
                """
                INSERT INTO config_tags_relation (id, tag_name, tag_type, data_id, group_id, tenant_id)
                SELECT c.id, t.tag_name, t.tag_type, c.data_id, c.group_id, c.tenant_id
                FROM config_tags_relation t, config_info c
                WHERE c.data_id = t.data_id AND c.group_id = t.group_id AND c.tenant_id = ?
                  AND NOT EXISTS (SELECT 1 FROM config_tags_relation own WHERE own.id = c.id)
                  AND t.id IN\
                """,
                next);
    }

    /** Moves the entries, since copies would get later numbers and so change the order. */
    private int moveHistory() throws SQLException {
        return sql.update(
                """
                UPDATE his_config_info h SET tenant_id = ?, gmt_modified = gmt_modified,
                  id = CASE WHEN h.id = 0 THEN 0 ELSE COALESCE(
                    (SELECT c.id FROM config_info c
                     WHERE c.data_id = h.data_id AND c.group_id = h.group_id AND c.tenant_id = ?),
                    h.id) END
                WHERE h.tenant_id = ?
                """,
                next,
                next,
                other(next));
    }
}
