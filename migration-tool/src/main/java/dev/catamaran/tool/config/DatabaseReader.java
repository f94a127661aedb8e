package dev.catamaran.tool.config;

import static java.util.Objects.requireNonNullElse;

import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.ConfigPages;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Item;
import dev.catamaran.tool.model.config.Release;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads all configs from a server's database in one transaction, which proves that none is missing.
 * Betas and encrypted configs are only listed there. They are read through the server, which alone
 * knows which beta table counts and how to decrypt.
 */
final class DatabaseReader {

    private static final int FETCH_ROWS = 4;
    private static final int MAX_IDENTITY_CHECKS = 3;
    private static final String ENCRYPTED_PREFIX = "cipher-";

    private static final String CONFIGS =
            """
            SELECT tenant_id, group_id, data_id, content, type, c_desc, app_name, c_use, effect,
              c_schema,
              (SELECT GROUP_CONCAT(tag_name) FROM config_tags_relation r WHERE r.id = c.id) AS tags
            FROM config_info c WHERE tenant_id IS NOT NULL
            """;

    /** For each table of gray releases, the expression for a release's name as 2.5 spells it. */
    private static final Map<String, String> GRAY_TABLES =
            Map.of(
                    "config_info_beta", "'beta'",
                    "config_info_tag", "CONCAT('tag_', tag_id)",
                    "config_info_gray", "gray_name");

    private final ConfigDatabase database;
    private final ConfigClient client;
    private final int parallel;

    DatabaseReader(ConfigDatabase database, ConfigClient client, int parallel) {
        this.database = database;
        this.client = client;
        this.parallel = parallel;
    }

    /**
     * Compares the number of configs and some contents with what the server shows.
     *
     * @throws RefusedException if the server runs on another database
     */
    void requireSameAsServer() throws IOException {
        String difference = "";
        for (int attempt = 0; attempt < MAX_IDENTITY_CHECKS; attempt++) {
            ConfigPages pages = client.pagesOfAllNamespaces();
            List<ConfigPages.Row> sample = pages.next();
            difference =
                    database.inTransaction(
                            connection -> difference(connection, pages.total(), sample));
            if (difference.isEmpty()) {
                return;
            }
        }
        throw new RefusedException(
                "%s does not run on %s: %s. Name the database of that server's db.url.0"
                        .formatted(client.server().address(), database, difference));
    }

    private String difference(Connection connection, long total, List<ConfigPages.Row> sample)
            throws SQLException, IOException {
        database.tables(connection);
        long count = count(connection);
        if (count != total) {
            return "the server has %d configs and the database %d".formatted(total, count);
        }
        String sql =
                "SELECT content FROM config_info WHERE data_id = ? AND group_id = ? AND tenant_id ="
                        + " ?";
        try (PreparedStatement select = connection.prepareStatement(sql)) {
            for (ConfigPages.Row listed : sample) {
                ConfigKey key = listed.key();
                select.setString(1, key.dataId());
                select.setString(2, key.group());
                select.setString(3, listed.shadow() ? "" : client.namespaceId(key.namespace()));
                try (ResultSet row = select.executeQuery()) {
                    // 3.x lists the stored md5, which is stale after an edit by SQL
                    if (!row.next()
                            || (!client.isV3()
                                    && !Release.md5Of(text(row, "content")).equals(listed.md5()))) {
                        return "they disagree about config " + key;
                    }
                }
            }
        }
        return "";
    }

    private static long count(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery("SELECT COUNT(tenant_id) FROM config_info")) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    void read(Snapshot into, Progress progress) throws IOException {
        Map<String, Boolean> encrypted = into.newTable();
        Map<String, Boolean> betas = into.newTable();
        database.inTransaction(
                connection -> {
                    Set<String> tables = database.tables(connection);
                    progress.begins("reading configs of " + database.place(), count(connection));
                    try {
                        readConfigs(connection, into, encrypted, progress);
                    } finally {
                        progress.ended();
                    }
                    for (String table : GRAY_TABLES.keySet()) {
                        if (tables.contains(table)) {
                            listGray(connection, table, into, betas);
                        }
                    }
                    return true;
                });
        Workers.forEach(
                encrypted.keySet(),
                parallel,
                key -> 0,
                key -> add(client.read(ConfigKey.ofIndexKey(key)), into));
        Workers.forEach(
                betas.keySet(),
                parallel,
                key -> 0,
                key -> add(client.readBeta(ConfigKey.ofIndexKey(key)), into));
    }

    /** Adds the key of each config of which the history has a delete. */
    void findDeleted(Map<String, Boolean> deleted) throws IOException {
        String sql =
                "SELECT tenant_id, group_id, data_id FROM his_config_info WHERE op_type = 'D'"
                        + (client.kind().has(Trait.HAS_GRAY_TABLE)
                                ? " AND NOT publish_type <=> 'gray'"
                                : "");
        database.inTransaction(
                connection -> {
                    try (Statement statement = connection.createStatement()) {
                        statement.setFetchSize(FETCH_ROWS);
                        try (ResultSet row = statement.executeQuery(sql)) {
                            while (row.next()) {
                                deleted.put(key(row).indexKey(), true);
                            }
                        }
                    }
                    return true;
                });
    }

    private static void add(Optional<? extends Item> item, Snapshot into) throws IOException {
        if (item.isPresent()) {
            into.add(item.get());
        }
    }

    static boolean isEncrypted(ConfigKey key) {
        return key.dataId().startsWith(ENCRYPTED_PREFIX);
    }

    private void readConfigs(
            Connection connection, Snapshot into, Map<String, Boolean> encrypted, Progress progress)
            throws SQLException, IOException {
        Map<String, Boolean> shadows = into.newTable();
        try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(FETCH_ROWS);
            try (ResultSet row = statement.executeQuery(CONFIGS)) {
                while (row.next()) {
                    ConfigKey key = key(row);
                    if (isShadow(row)) {
                        shadows.put(key.indexKey(), true);
                    } else if (isEncrypted(key)) {
                        encrypted.put(key.indexKey(), true);
                    } else {
                        into.add(config(key, row));
                    }
                    progress.advanced(1);
                }
            }
        }
        for (String key : shadows.keySet()) {
            if (!encrypted.containsKey(key)) {
                ApiReader.noteIfHidden(key, into);
            }
        }
    }

    private static Config config(ConfigKey key, ResultSet row) throws SQLException {
        return new Config(
                key,
                text(row, "content"),
                text(row, "type"),
                text(row, "c_desc"),
                text(row, "tags"),
                text(row, "app_name"),
                new Config.Details(text(row, "c_use"), text(row, "effect"), text(row, "c_schema")));
    }

    private void listGray(
            Connection connection, String table, Snapshot into, Map<String, Boolean> betas)
            throws SQLException, IOException {
        String sql =
                "SELECT tenant_id, group_id, data_id, %s AS name FROM %s"
                        .formatted(GRAY_TABLES.get(table), table);
        try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(FETCH_ROWS);
            try (ResultSet row = statement.executeQuery(sql)) {
                while (row.next()) {
                    String name = text(row, "name");
                    if (name.equals("beta")) {
                        betas.put(key(row).indexKey(), true);
                    } else {
                        into.add(new Item.Unsupported(key(row), "gray release " + name));
                    }
                }
            }
        }
    }

    private boolean isShadow(ResultSet row) throws SQLException {
        return client.isV3() && text(row, "tenant_id").isEmpty();
    }

    private ConfigKey key(ResultSet row) throws SQLException {
        String tenant = text(row, "tenant_id");
        return new ConfigKey(
                client.isV3() && tenant.equals(ConfigKey.PUBLIC) ? "" : tenant,
                text(row, "group_id"),
                text(row, "data_id"));
    }

    private static String text(ResultSet row, String column) throws SQLException {
        return requireNonNullElse(row.getString(column), "");
    }
}
