package dev.catamaran.tool.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A table or column that a release's own schema file has, and {@link NacosTables} does not.
 *
 * @param column empty for a whole table
 */
public record SchemaAddition(String table, String column, String ddl) {
    /** The schema file's place in a distribution. */
    public static final String FILE = "conf/mysql-schema.sql";

    private static final String LITERAL = "'(?:[^'\\\\]++|\\\\.|'')*+'";

    /** A comment of either kind, or else a literal, which may contain what looks like one. */
    private static final Pattern COMMENT =
            Pattern.compile(
                    "(?is)/\\*.*?\\*/|(?:--|#)[^\\n]*|\\bCOMMENT\\s*=?\\s*"
                            + LITERAL
                            + "|("
                            + LITERAL
                            + ")");

    private static final Pattern TABLE =
            Pattern.compile("(?i)CREATE TABLE (?:IF NOT EXISTS )?`?(\\w+)`? ?\\((.*)\\)[^()]*");
    private static final Pattern COLUMN =
            Pattern.compile(
                    "(?i)(?!(?:PRIMARY|UNIQUE|KEY|INDEX|CONSTRAINT|FULLTEXT|FOREIGN|CHECK)\\b)`?(\\w+)`?"
                        + " .*");
    private static final Pattern ADD_COLUMN =
            Pattern.compile("(?i)ALTER TABLE `?(\\w+)`? ADD COLUMN `?(\\w+)`? .*");

    /**
     * Those of a schema file. A column allows NULL unless it has a default, so that earlier servers
     * can still insert.
     */
    public static List<SchemaAddition> in(String schemaFile) {
        List<SchemaAddition> additions = new ArrayList<>();
        for (String statement : split(plain(schemaFile), ';')) {
            Matcher table = TABLE.matcher(statement);
            if (!table.matches()) {
                continue;
            }
            String name = table.group(1);
            if (!NacosTables.names().contains(name)) {
                additions.add(new SchemaAddition(name, "", statement));
                continue;
            }
            for (String definition : split(table.group(2), ',')) {
                Matcher column = COLUMN.matcher(definition);
                if (column.matches()
                        && NacosTables.newColumn(name, column.group(1).toLowerCase(Locale.ROOT), "")
                                .isEmpty()) {
                    String optional =
                            definition.matches("(?i).* DEFAULT .*")
                                    ? definition
                                    : definition.replaceFirst("(?i) NOT NULL", "");
                    additions.add(
                            parse("ALTER TABLE " + name + " ADD COLUMN " + optional).orElseThrow());
                }
            }
        }
        return additions;
    }

    /** The place of the schema file for a database platform. */
    public static String file(String platform) {
        return "conf/" + platform.replace("postgresql", "pg") + "-schema.sql";
    }

    /**
     * The columns of each table that a schema file creates, in lower case, whatever its dialect.
     */
    public static Map<String, Set<String>> columnsIn(String schemaFile) {
        Map<String, Set<String>> tables = new TreeMap<>();
        for (String statement :
                split(plain(schemaFile).replace('"', '`').toLowerCase(Locale.ROOT), ';')) {
            Matcher table = TABLE.matcher(statement);
            if (table.matches()) {
                tables.put(
                        table.group(1),
                        split(table.group(2), ',').stream()
                                .map(COLUMN::matcher)
                                .filter(Matcher::matches)
                                .map(column -> column.group(1))
                                .collect(Collectors.toCollection(TreeSet::new)));
            }
        }
        return tables;
    }

    /** Empty unless the text is one statement that creates one table or adds one column. */
    public static Optional<SchemaAddition> parse(String text) {
        List<String> statements = split(plain(text), ';');
        String ddl = statements.size() == 1 ? statements.get(0) : "";
        Matcher table = TABLE.matcher(ddl);
        Matcher column = ADD_COLUMN.matcher(ddl);
        if (table.matches()) {
            return Optional.of(new SchemaAddition(table.group(1), "", ddl));
        }
        return column.matches() && split(ddl, ',').size() == 1
                ? Optional.of(
                        new SchemaAddition(
                                column.group(1), column.group(2).toLowerCase(Locale.ROOT), ddl))
                : Optional.empty();
    }

    private static String plain(String sql) {
        return COMMENT.matcher(sql)
                .replaceAll(found -> found.group(1) == null ? " " : "$1")
                .replaceAll("\\s+", " ");
    }

    /** Splits outside literals and parentheses. */
    private static List<String> split(String sql, char separator) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (Matcher token = Pattern.compile(LITERAL + "|[(),;]").matcher(sql); token.find(); ) {
            char first = token.group().charAt(0);
            if (first == '(') {
                depth++;
            } else if (first == ')') {
                depth--;
            } else if (first == separator && depth == 0) {
                parts.add(sql.substring(start, token.start()));
                start = token.end();
            }
        }
        parts.add(sql.substring(start));
        return parts.stream().map(String::strip).filter(part -> !part.isEmpty()).toList();
    }

    /** The change that this schema needs for it, if any. */
    Optional<Change> changeFor(Schema schema) {
        Schema.Table found = schema.tables().get(table);
        if (found != null && (column.isEmpty() || found.columns().containsKey(column))) {
            return Optional.empty();
        }
        return Optional.of(
                column.isEmpty()
                        ? new Change("create " + table, table, ddl + ";", Change.Lock.NONE, 0)
                        : new Change(
                                "add " + table + "." + column,
                                table,
                                ddl + ";",
                                Change.Lock.BRIEF,
                                found == null ? 0 : found.rows()));
    }
}
