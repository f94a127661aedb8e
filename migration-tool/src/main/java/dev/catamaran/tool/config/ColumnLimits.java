package dev.catamaran.tool.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.model.config.Beta;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.Item;
import dev.catamaran.tool.model.config.Namespace;
import dev.catamaran.tool.model.config.Release;
import java.io.IOException;
import java.nio.charset.Charset;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The widths and character sets of a target's columns, and whether an item fits them. */
final class ColumnLimits {

    /** MySQL's names of character sets that hold less than all of Unicode, and Java's. */
    private static final Map<String, String> NARROW_CHARSETS =
            Map.of(
                    "ascii", "US-ASCII",
                    "latin1", "windows-1252",
                    "gbk", "GBK",
                    "gb2312", "GB2312",
                    "big5", "Big5");

    /** A text column; {@code length} is in bytes for the types of the {@code TEXT} family. */
    record Column(String charset, long length, boolean countsBytes) {}

    private final Map<String, Column> columns;
    private final String betaTable;

    /**
     * @param columns by {@code table.column}
     * @param hasGrayTable whether the server keeps betas in {@code config_info_gray}
     */
    ColumnLimits(Map<String, Column> columns, boolean hasGrayTable) {
        this.columns = Map.copyOf(columns);
        this.betaTable = hasGrayTable ? "config_info_gray" : "config_info_beta";
    }

    static ColumnLimits read(ConfigDatabase database, boolean hasGrayTable) throws IOException {
        String sql =
                """
                SELECT LOWER(CONCAT(TABLE_NAME, '.', COLUMN_NAME)), CHARACTER_SET_NAME,
                  CHARACTER_MAXIMUM_LENGTH, DATA_TYPE LIKE '%text'
                FROM information_schema.COLUMNS
                WHERE TABLE_SCHEMA = DATABASE() AND CHARACTER_SET_NAME IS NOT NULL
                """;
        Map<String, Column> columns = new HashMap<>();
        return database.inTransaction(
                connection -> {
                    try (Statement statement = connection.createStatement();
                            ResultSet row = statement.executeQuery(sql)) {
                        while (row.next()) {
                            columns.put(
                                    row.getString(1),
                                    new Column(
                                            row.getString(2), row.getLong(3), row.getBoolean(4)));
                        }
                    }
                    return new ColumnLimits(columns, hasGrayTable);
                });
    }

    /** Which column cannot hold its value, and what to do. */
    Optional<String> whyNot(Item item) {
        for (Map.Entry<String, String> value : values(item, betaTable).entrySet()) {
            Column column = columns.get(value.getKey());
            if (column == null) {
                continue;
            }
            if (!canEncode(column.charset(), value.getValue())) {
                return Optional.of(
                        "column %s is %s and cannot hold its characters. Convert the column to utf8mb4"
                                .formatted(value.getKey(), column.charset()));
            }
            if (length(column, value.getValue()) > column.length()) {
                return Optional.of(
                        "column %s is %d long, which is too short. Widen it"
                                .formatted(value.getKey(), column.length()));
            }
        }
        return Optional.empty();
    }

    /** The texts that a write of the item stores, by {@code table.column}. */
    static Map<String, String> values(Item item, String betaTable) {
        Map<String, String> values = new LinkedHashMap<>();
        if (item instanceof Namespace namespace) {
            values.put("tenant_info.tenant_name", namespace.name());
            values.put("tenant_info.tenant_desc", namespace.description());
        }
        if (item instanceof Release release) {
            String own = release instanceof Beta ? betaTable : "config_info";
            // the history is written in the same transaction
            for (String table : List.of(own, "his_config_info")) {
                values.put(table + ".data_id", release.key().dataId());
                values.put(table + ".group_id", release.key().group());
                values.put(table + ".content", release.content());
                values.put(table + ".app_name", release.appName());
            }
        }
        if (item instanceof Config config) {
            values.put("config_info.c_desc", config.description());
            values.put("his_config_info.ext_info", config.description() + config.tags());
            Config.Details details = config.details();
            if (details != null) {
                values.put("config_info.c_use", details.use());
                values.put("config_info.effect", details.effect());
                values.put("config_info.c_schema", details.schema());
            }
        }
        return values;
    }

    private static long length(Column column, String text) {
        boolean surelyFits = 4L * text.length() <= column.length();
        if (surelyFits) {
            return 0;
        }
        return column.countsBytes()
                ? text.getBytes(UTF_8).length
                : text.codePointCount(0, text.length());
    }

    private static boolean canEncode(String charset, String text) {
        if (charset.equals("utf8") || charset.equals("utf8mb3") || charset.equals("ucs2")) {
            return !hasFourByteCharacter(text);
        }
        String narrow = NARROW_CHARSETS.get(charset);
        return narrow == null || Charset.forName(narrow).newEncoder().canEncode(text);
    }

    /** Emoji and rare Chinese characters take four bytes, one more than MySQL's utf8 has. */
    static boolean hasFourByteCharacter(String text) {
        return text.codePointCount(0, text.length()) < text.length();
    }
}
