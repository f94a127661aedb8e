package dev.catamaran.tool.schema;

import dev.catamaran.tool.model.config.LastModified;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;

/**
 * Nacos 3 keeps each config of the default namespace twice: under the tenant {@code ''}, which 2.x
 * uses, and under {@code public}. While only 2.x runs, the second falls behind. Nacos 3 then does
 * not start if users have written both, and brings back a config that they have deleted.
 */
public final class DefaultNamespaceSync {
    /** The author by which Nacos 3 knows a copy, which it may overwrite. */
    static final String COPY_AUTHOR = "nacos_namespace_migrate";

    private static final String COPY = "'" + COPY_AUTHOR + "'";

    private static final String MARK =
            """
            UPDATE %1$s p JOIN %1$s e ON e.tenant_id = '' AND e.data_id = p.data_id AND e.group_id = p.group_id AND %2$s
            SET p.src_user = %3$s
            WHERE p.tenant_id = 'public' AND NOT p.src_user <=> %3$s AND (p.md5 = e.md5 OR p.gmt_modified < e.gmt_modified)
            """;

    /** Only the history tells a deleted config from one whose old row an operator has cleared. */
    private static final String DELETE =
            """
            DELETE p FROM %1$s p LEFT JOIN %1$s e ON e.tenant_id = '' AND e.data_id = p.data_id AND e.group_id = p.group_id AND %2$s
            WHERE p.tenant_id = 'public' AND p.src_user = %3$s AND e.id IS NULL AND EXISTS (
              SELECT 1 FROM his_config_info h WHERE h.tenant_id = '' AND h.data_id = p.data_id AND h.group_id = p.group_id
                AND h.op_type = 'D' AND h.gmt_modified >= p.gmt_modified AND %4$s)
            """;

    /** A config that is stored under both tenants. */
    public record Pair(String name, boolean differs, LastModified inEmpty, LastModified inPublic) {}

    private DefaultNamespaceSync() {}

    /** The names of the pairs on which Nacos 3 does not start, even after {@link #sync}. */
    public static List<String> conflicts(List<Pair> pairs) {
        boolean hasRun = hasRun(pairs);
        return pairs.stream()
                .filter(pair -> pair.differs() && !isCopy(pair.inPublic()))
                .filter(pair -> !hasRun || pair.inPublic().atMs() >= pair.inEmpty().atMs())
                .map(Pair::name)
                .toList();
    }

    /**
     * The same where no SQL runs. It also names the deleted configs that Nacos 3 would bring back.
     *
     * @param orphans the configs that only the tenant {@code public} has
     */
    public static List<String> conflictsWithoutSync(List<Pair> pairs, List<String> orphans) {
        return Stream.concat(
                        pairs.stream()
                                .filter(pair -> pair.differs() && !isCopy(pair.inPublic()))
                                .map(Pair::name),
                        orphans.stream()
                                .filter(any -> hasRun(pairs))
                                .map("%s (deleted, and would return)"::formatted))
                .sorted()
                .toList();
    }

    private static boolean hasRun(List<Pair> pairs) {
        return pairs.stream().anyMatch(pair -> isCopy(pair.inEmpty()) || isCopy(pair.inPublic()));
    }

    /** Whether Nacos 3 wrote the row as a copy of the other tenant's. */
    public static boolean isCopy(LastModified write) {
        return write.author().equals(COPY_AUTHOR);
    }

    /**
     * Lets the next Nacos 3 take over what 2.x has changed or deleted since the last one ran. It
     * changes only rows of the tenant {@code public}, and none at all if Nacos 3 has never run.
     *
     * @return the number of rows changed
     */
    public static int sync(NacosDatabase database) throws SchemaException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            if (!hasCopies(statement)) {
                return 0;
            }
            String sameGray = "e.gray_name = p.gray_name";
            return statement.executeUpdate(MARK.formatted("config_info", "TRUE", COPY))
                    + statement.executeUpdate(MARK.formatted("config_info_gray", sameGray, COPY))
                    + statement.executeUpdate(
                            DELETE.formatted(
                                    "config_info", "TRUE", COPY, "NOT h.publish_type <=> 'gray'"))
                    + statement.executeUpdate(
                            DELETE.formatted(
                                    "config_info_gray",
                                    sameGray,
                                    COPY,
                                    "h.gray_name = p.gray_name"));
        } catch (SQLException e) {
            throw database.failure(e);
        }
    }

    private static boolean hasCopies(Statement statement) throws SQLException {
        try (ResultSet count =
                statement.executeQuery(
                        "SELECT COUNT(*) FROM config_info WHERE src_user = " + COPY)) {
            return count.next() && count.getLong(1) > 0;
        }
    }
}
