package dev.catamaran.tool.schema;

import static dev.catamaran.tool.schema.NacosTables.isBefore;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.schema.Change.Lock;
import dev.catamaran.tool.schema.Gap.Effect;
import dev.catamaran.tool.schema.NacosTables.ColumnSpec;
import dev.catamaran.tool.schema.NacosTables.TableSpec;
import dev.catamaran.tool.schema.NacosTables.Use;
import dev.catamaran.tool.schema.Schema.Column;
import dev.catamaran.tool.schema.Schema.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds what keeps a Nacos version, and older servers beside it, from using a schema. It judges
 * columns by what they can do and infers no version, since operators alter schemas by hand. Pure.
 */
final class SchemaCheck {

    static final String WIDEN = "widen ";

    private static final int IPV6_LENGTH = 50;

    /** The shortest form in which Nacos has shipped or documented a column that came later. */
    private static final int SHORTEST_DATA_KEY = 255;

    private static final int SHORTEST_NAME = 50;

    /** InnoDB widens a varchar in place unless its size in bytes crosses this. */
    private static final int ONE_LENGTH_BYTE = 255;

    private final Schema schema;
    private final MemberVersion version;
    private final List<Gap> gaps = new ArrayList<>();

    private SchemaCheck(Schema schema, MemberVersion version) {
        this.schema = schema;
        this.version = version;
    }

    /**
     * The defects of a schema, at most one for each column.
     *
     * @param allTables whether tables that only older servers use must exist too
     */
    static List<Gap> of(Schema schema, MemberVersion version, boolean allTables) {
        SchemaCheck check = new SchemaCheck(schema, version);
        for (TableSpec spec : NacosTables.ALL) {
            if (isBefore(version, spec.since())) {
                continue;
            }
            Table table = schema.tables().get(spec.name());
            if (table != null) {
                check.table(spec, table);
            } else if (check.needs(spec)) {
                check.missing(spec, effect(spec.use()));
            } else if (allTables) {
                check.missing(spec, Effect.OLDER_SERVERS);
            }
        }
        return List.copyOf(check.gaps);
    }

    /** From 2.5.1 on, a server that finds the beta table uses both it and the tag table. */
    private boolean needs(TableSpec spec) {
        return isBefore(version, spec.until())
                || (spec.until().equals(NacosTables.GRAY_ONLY)
                        && schema.tables().containsKey("config_info_beta"));
    }

    private static Effect effect(Use use) {
        return switch (use) {
            case START -> Effect.NO_START;
            case PUBLISH -> Effect.NO_WRITE;
            case FEATURE -> Effect.FEATURE;
        };
    }

    private void missing(TableSpec spec, Effect effect) {
        String collation = schema.collationOfNewTables();
        String name = spec.name();
        Change change =
                new Change("create " + name, name, spec.ddl(version, collation), Lock.NONE, 0);
        gaps.add(new Gap(effect, "table " + name + " is missing", Optional.of(change), ""));
    }

    private void table(TableSpec spec, Table table) {
        TableCheck check = new TableCheck(spec, table);
        spec.columns().forEach(check::column);
        new TreeMap<>(table.columns())
                .forEach(
                        (name, column) -> {
                            if (spec.column(name).isEmpty()) {
                                check.foreignColumn(name, column);
                            }
                        });
        check.key();
    }

    /** The checks of one table that exists. */
    private final class TableCheck {

        private final TableSpec spec;
        private final Table table;

        TableCheck(TableSpec spec, Table table) {
            this.spec = spec;
            this.table = table;
        }

        void column(ColumnSpec wanted) {
            Column found = table.columns().get(wanted.name());
            if (found == null) {
                missingColumn(wanted);
            } else if (isBefore(spec.since(), wanted.since())) {
                laterColumn(wanted, found);
            } else if (wanted.isAutoIncrement() && !found.mayBeOmitted()) {
                manual(
                        failedInserts(),
                        at(wanted) + " is not AUTO_INCREMENT, so every insert fails",
                        "Make it the AUTO_INCREMENT primary key.");
            } else if (wanted.name().equals("src_ip")
                    && found.length() > 0
                    && found.length() < IPV6_LENGTH) {
                widen(wanted, found, IPV6_LENGTH, "is too short for an IPv6 caller");
            } else if (wanted.defaultsToNow() && !isBefore(version, NacosTables.LOGINS)) {
                time(wanted, found);
            }
        }

        private void missingColumn(ColumnSpec wanted) {
            if (isBefore(version, wanted.since()) || !needs(spec)) {
                return;
            }
            String problem = at(wanted) + " is missing";
            // old rows would get the time of the change or a wrong key, which is no mere addition
            if (wanted.mayBeOmitted()
                    && !wanted.defaultsToNow()
                    && !spec.key().contains(wanted.name())) {
                alter(
                        effect(spec.use()),
                        problem,
                        "add " + at(wanted),
                        "ADD COLUMN " + wanted.ddl(),
                        true);
            } else {
                manual(
                        effect(spec.use()),
                        problem,
                        "Add it as %s, with the values that its rows had.".formatted(wanted.ddl()));
            }
        }

        /** A column that older servers do not name in their inserts. */
        private void laterColumn(ColumnSpec wanted, Column found) {
            boolean used = !isBefore(version, wanted.since());
            boolean isType = wanted.name().equals("publish_type");
            int shortest =
                    switch (wanted.name()) {
                        case "publish_type", "gray_name" -> SHORTEST_NAME;
                        default -> SHORTEST_DATA_KEY;
                    };
            if (used && found.length() == 0) {
                manual(
                        failedInserts(),
                        "%s is %s, and Nacos stores text in it".formatted(at(wanted), found.type()),
                        "Change it to %s.".formatted(wanted.ddl()));
            } else if (used
                    && (found.length() < shortest
                            || (wanted.type().endsWith("text") && !found.isTextType()))) {
                widen(wanted, found, shortest, "is too short for what Nacos stores in it");
            } else if (isType && !found.defaultValue().orElse("").startsWith("'formal'")) {
                publishType(wanted, found, used);
            } else if (!found.mayBeOmitted()) {
                alter(
                        used ? Effect.OLDER_SERVERS : failedInserts(),
                        "%s is NOT NULL without a default, so the inserts of Nacos before %s fail"
                                .formatted(at(wanted), wanted.since()),
                        "relax " + at(wanted),
                        // MySQL allows no literal default on the text types
                        found.isTextType() || found.length() == 0
                                ? modify(wanted, found, found.type(), "NULL")
                                : "ALTER COLUMN `%s` SET DEFAULT ''".formatted(wanted.name()),
                        true);
            }
        }

        /** The scan of 2.5 for deleted configs reads only history rows of the type 'formal'. */
        private void publishType(ColumnSpec wanted, Column found, boolean used) {
            if (!used && found.mayBeOmitted()) {
                return;
            }
            Effect effect = used ? Effect.OLDER_SERVERS : failedInserts();
            String problem =
                    at(wanted)
                            + " does not default to 'formal', which Nacos before 2.5.0 relies on";
            if (found.isTextType()) {
                manual(effect, problem, "Change it to %s.".formatted(wanted.ddl()));
            } else {
                alter(
                        effect,
                        problem,
                        "set the default of " + at(wanted),
                        "ALTER COLUMN `publish_type` SET DEFAULT 'formal'",
                        true);
            }
        }

        private void widen(ColumnSpec wanted, Column found, int length, String problem) {
            boolean toText = wanted.type().endsWith("text");
            int bytes = found.charset().equals("utf8mb4") ? 4 : bytesBelowFour(found.charset());
            boolean inPlace =
                    !toText
                            && found.type().startsWith("varchar")
                            && length * bytes <= ONE_LENGTH_BYTE;
            String attributes =
                    wanted.name().equals("publish_type")
                            ? wanted.attributes()
                            : found.defaultValue()
                                    .filter(value -> !toText)
                                    .map(value -> "DEFAULT " + value)
                                    .orElse("");
            alter(
                    found.mayBeOmitted() || wanted.since().equals(NacosTables.FIRST)
                            ? Effect.FEATURE
                            : Effect.OLDER_SERVERS,
                    at(wanted) + " " + problem,
                    WIDEN + at(wanted),
                    modify(
                            wanted,
                            found,
                            toText ? wanted.type() : "varchar(" + length + ")",
                            ("NULL " + attributes).strip()),
                    inPlace);
        }

        private static int bytesBelowFour(String charset) {
            return charset.equals("latin1") || charset.equals("ascii") ? 1 : 3;
        }

        /** Nacos 1.1 shipped a fixed date as the default, and history takes its time from it. */
        private void time(ColumnSpec wanted, Column found) {
            String value = found.defaultValue().orElse("").toLowerCase(Locale.ROOT);
            if (found.type().equals("datetime")
                    && found.extra().isEmpty()
                    && !value.contains("current_timestamp")
                    && !value.contains("now")) {
                alter(
                        found.mayBeOmitted() ? Effect.MINOR : failedInserts(),
                        at(wanted) + " does not default to the current time",
                        "set the default of " + at(wanted),
                        modify(
                                wanted,
                                found,
                                found.type(),
                                (found.nullable() ? "NULL" : "NOT NULL")
                                        + " DEFAULT CURRENT_TIMESTAMP"),
                        true);
            }
        }

        void foreignColumn(String name, Column found) {
            if (!found.mayBeOmitted() && needs(spec)) {
                manual(
                        failedInserts(),
                        ("%s.%s is NOT NULL without a default and is no column of Nacos, so every"
                                        + " insert fails")
                                .formatted(spec.name(), name),
                        "Give it a default or allow NULL.");
            }
        }

        void key() {
            Set<String> key = Set.copyOf(spec.key());
            if (table.uniqueKeys().contains(key) || !table.columns().keySet().containsAll(key)) {
                return;
            }
            String columns = "(" + String.join(", ", spec.key()) + ")";
            String problem = spec.name() + " has no unique key on " + columns;
            if (spec.use() == Use.START && needs(spec)) {
                manual(
                        failedInserts(),
                        problem + ", by which servers tell an update from an insert",
                        "Remove duplicate rows and add the key.");
            } else if (spec.name().equals("roles")
                    && !isBefore(version, NacosTables.LOGINS)
                    && !schema.hasDuplicateRoles()) {
                alter(
                        Effect.MINOR,
                        problem,
                        "add the unique key of roles",
                        "ADD UNIQUE KEY (`username`, `role`)",
                        true);
            }
        }

        /**
         * A plain publish inserts into config_info and its history, not into the beta and tag
         * tables.
         */
        private Effect failedInserts() {
            return spec.use() == Use.PUBLISH || spec.name().equals(NacosTables.CONFIGS)
                    ? Effect.NO_WRITE
                    : Effect.FEATURE;
        }

        private String at(ColumnSpec column) {
            return spec.name() + "." + column.name();
        }

        /** MODIFY resets what it does not name, so collation and comment are repeated. */
        private static String modify(
                ColumnSpec column, Column found, String type, String attributes) {
            return "MODIFY COLUMN `%s` %s%s %s%s"
                    .formatted(
                            column.name(),
                            type,
                            found.collation().isEmpty() ? "" : " COLLATE " + found.collation(),
                            attributes,
                            found.comment().isEmpty()
                                    ? ""
                                    : " COMMENT " + SchemaReader.literal(found.comment()));
        }

        private void alter(
                Effect effect, String problem, String name, String clause, boolean inPlace) {
            Change change =
                    new Change(
                            name,
                            spec.name(),
                            "ALTER TABLE %s %s;".formatted(spec.name(), clause),
                            inPlace && table.rebuildsOnline() ? Lock.BRIEF : Lock.BLOCKS_WRITES,
                            table.rows());
            gaps.add(new Gap(effect, problem, Optional.of(change), ""));
        }

        private void manual(Effect effect, String problem, String remedy) {
            gaps.add(new Gap(effect, problem, Optional.empty(), remedy));
        }
    }
}
