package dev.catamaran.tool.derby;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.schema.NacosTables;
import dev.catamaran.tool.schema.Schema.Column;
import java.nio.charset.Charset;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The way of one Derby table into its MySQL table: checking, inserting and reading back. */
final class TableCopy {

    private static final int BATCH_ROWS = 500;
    private static final int BATCH_CHARS = 200_000;
    private static final int MAX_FINDINGS = 10;
    private static final int FETCH_ROWS = 16;

    /** Room in a packet for the text of the INSERT statement. */
    private static final int STATEMENT_BYTES = 1024;

    /**
     * What a pass over the source shows.
     *
     * @param digest of the rows as MySQL is to hold them
     * @param newest the latest time in any row, by MySQL's clock
     */
    record Survey(RowDigest digest, LocalDateTime newest, List<Finding> refusals) {}

    private final DerbyTable source;
    private final List<Column> targets;
    private final Duration shift;
    private final List<DateTimeFormatter> formats;

    /**
     * Maps a table.
     *
     * @param targets the MySQL column for each column of the source
     * @param shift what turns a time of the source into the same moment by MySQL's clock
     */
    TableCopy(DerbyTable source, List<Column> targets, Duration shift) {
        this.source = source;
        this.targets = targets;
        this.shift = shift;
        this.formats = targets.stream().map(TableCopy::timeFormat).toList();
    }

    String name() {
        return source.name();
    }

    /** With the column's precision: MySQL would round the rest, and MariaDB cut it. */
    private static DateTimeFormatter timeFormat(Column column) {
        int digits =
                column.type().matches("(datetime|timestamp)\\([1-6]\\)")
                        ? Integer.parseInt(column.type().replaceAll("\\D", ""))
                        : 0;
        return DateTimeFormatter.ofPattern(
                "uuuu-MM-dd HH:mm:ss" + (digits == 0 ? "" : "." + "S".repeat(digits)));
    }

    private List<@Nullable String> convert(List<@Nullable Object> row) {
        List<@Nullable String> values = new ArrayList<>();
        for (int i = 0; i < row.size(); i++) {
            Object value = row.get(i);
            if (value instanceof LocalDateTime time) {
                values.add(formats.get(i).format(time.plus(shift)));
            } else if (value == null) {
                // "no key" is NULL in Derby and '' in MySQL
                values.add(source.columns().get(i).equals("encrypted_data_key") ? "" : null);
            } else {
                values.add(value.toString());
            }
        }
        return values;
    }

    /** Reads the source and finds the values that MySQL cannot hold. */
    Survey survey(Connection derby, long maxPacket) throws SQLException {
        RowDigest[] digest = {RowDigest.EMPTY};
        LocalDateTime[] newest = {LocalDateTime.MIN};
        List<Finding> refusals = new ArrayList<>();
        source.scan(
                derby,
                row -> {
                    List<@Nullable String> values = convert(row);
                    digest[0] = digest[0].plus(values);
                    for (Object value : row) {
                        if (value instanceof LocalDateTime time
                                && time.plus(shift).isAfter(newest[0])) {
                            newest[0] = time.plus(shift);
                        }
                    }
                    if (refusals.size() < MAX_FINDINGS) {
                        misfit(values, maxPacket).ifPresent(refusals::add);
                    }
                });
        return new Survey(digest[0], newest[0], refusals);
    }

    private Optional<Finding> misfit(List<@Nullable String> values, long maxPacket) {
        long packet = STATEMENT_BYTES;
        for (int i = 0; i < values.size(); i++) {
            String value = values.get(i);
            Column column = targets.get(i);
            String at = name() + "." + source.columns().get(i);
            if (value == null) {
                if (!column.nullable()) {
                    return refusal(
                            "null-value",
                            at + " is NULL in Derby and NOT NULL in MySQL",
                            values,
                            "Publish or delete that entry in Nacos, or allow NULL in the column.");
                }
                continue;
            }
            if (!canEncode(column.charset(), value)) {
                return refusal(
                        "charset",
                        "%s holds a character that the character set %s cannot hold"
                                .formatted(at, column.charset()),
                        values,
                        "Import into a database without tables, which are then created in utf8mb4,"
                                + " or convert this table to utf8mb4.");
            }
            int bytes = value.getBytes(UTF_8).length;
            long length = column.isTextType() ? bytes : value.codePointCount(0, value.length());
            if (column.length() > 0 && length > column.length()) {
                return refusal(
                        "too-long",
                        "%s has a value of length %d, and the column is %s"
                                .formatted(at, length, column.type()),
                        values,
                        "Widen the column. To get the tables first, run catamaran schema apply"
                                + " --create.");
            }
            packet += bytes + value.chars().filter(c -> "'\"\\\0".indexOf(c) >= 0).count() + 3;
        }
        return packet > maxPacket
                ? refusal(
                        "too-large",
                        "a row of %s needs %d bytes, and max_allowed_packet is %d"
                                .formatted(name(), packet, maxPacket),
                        values,
                        "Raise max_allowed_packet of the database server.")
                : Optional.empty();
    }

    /** For a character set that Java does not know, the strict insert decides. */
    private static boolean canEncode(String charset, String value) {
        return switch (charset) {
            case "" -> true;
            case "utf8mb4" -> UTF_8.newEncoder().canEncode(value);
            case "utf8", "utf8mb3" -> value.chars().noneMatch(c -> Character.isSurrogate((char) c));
            case "latin1" -> Charset.forName("windows-1252").newEncoder().canEncode(value);
            default ->
                    !Charset.isSupported(charset)
                            || Charset.forName(charset).newEncoder().canEncode(value);
        };
    }

    /** Names the row by its key, and never shows a content or a password. */
    private Optional<Finding> refusal(
            String code, String what, List<@Nullable String> values, String todo) {
        List<String> key =
                NacosTables.key(name()).isEmpty()
                        ? List.of("data_id", "group_id", "tenant_id", "nid")
                        : NacosTables.key(name());
        String row =
                key.stream()
                        .filter(source.columns()::contains)
                        .map(name -> name + "=" + values.get(source.columns().indexOf(name)))
                        .collect(joining(", "));
        return Optional.of(Finding.refuses(code, what, row, todo));
    }

    /** Inserts all rows, and tells how many each batch had. */
    void insert(Connection derby, Connection mysql, LongConsumer progress) throws SQLException {
        String sql =
                "INSERT INTO %s (%s) VALUES (%s)"
                        .formatted(
                                name(),
                                source.columns().stream()
                                        .map(TableCopy::quoted)
                                        .collect(joining(", ")),
                                String.join(", ", Collections.nCopies(targets.size(), "?")));
        try (PreparedStatement insert = mysql.prepareStatement(sql)) {
            Batch batch = new Batch(insert, progress);
            source.scan(derby, row -> batch.add(convert(row)));
            batch.send();
        }
    }

    /** Rows that are sent together; bounded, so that memory does not grow with the table. */
    private static final class Batch {

        private final PreparedStatement insert;
        private final LongConsumer progress;
        private int rows;
        private long chars;

        Batch(PreparedStatement insert, LongConsumer progress) {
            this.insert = insert;
            this.progress = progress;
        }

        void add(List<@Nullable String> values) throws SQLException {
            for (int i = 0; i < values.size(); i++) {
                String value = values.get(i);
                insert.setString(i + 1, value);
                chars += value == null ? 0 : value.length();
            }
            insert.addBatch();
            rows++;
            if (rows == BATCH_ROWS || chars >= BATCH_CHARS) {
                send();
            }
        }

        void send() throws SQLException {
            insert.executeBatch();
            progress.accept(rows);
            rows = 0;
            chars = 0;
        }
    }

    /** The digest of what the MySQL table holds in the source's columns. */
    RowDigest readBack(Connection mysql) throws SQLException {
        String columns =
                IntStream.range(0, targets.size())
                        .mapToObj(
                                i ->
                                        (targets.get(i).length() > 0 ? "%s" : "CAST(%s AS CHAR)")
                                                .formatted(quoted(source.columns().get(i))))
                        .collect(joining(", "));
        RowDigest digest = RowDigest.EMPTY;
        try (Statement statement = mysql.createStatement()) {
            statement.setFetchSize(FETCH_ROWS);
            try (ResultSet row = statement.executeQuery("SELECT " + columns + " FROM " + name())) {
                while (row.next()) {
                    List<@Nullable String> values = new ArrayList<>();
                    for (int i = 1; i <= targets.size(); i++) {
                        values.add(row.getString(i));
                    }
                    digest = digest.plus(values);
                }
            }
        }
        return digest;
    }

    private static String quoted(String column) {
        return "`" + column.replace("`", "``") + "`";
    }
}
