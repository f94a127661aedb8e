package dev.catamaran.tool.schema;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The tables of a database, as its catalog describes them.
 *
 * @param tables by name
 * @param hasDuplicateRoles whether {@code roles} holds a row twice, which rules out a unique key
 */
public record Schema(Map<String, Table> tables, boolean hasDuplicateRoles) {

    /** That of {@code config_info}: with the database's default, keys would ignore case. */
    public String collationOfNewTables() {
        return Optional.ofNullable(tables.get(NacosTables.CONFIGS))
                .map(Table::collation)
                .filter(name -> !name.isEmpty())
                .orElse("utf8mb4_bin");
    }

    /**
     * A table.
     *
     * @param engine such as {@code InnoDB}; empty in PostgreSQL and for a view
     * @param rows the database's estimate
     * @param columns by name, in lower case
     */
    public record Table(
            String collation,
            String engine,
            boolean hasFullTextIndex,
            long rows,
            Map<String, Column> columns,
            Set<Set<String>> uniqueKeys) {

        public boolean isTransactional() {
            return engine.equalsIgnoreCase("InnoDB");
        }

        /** Whether the database can rebuild it while servers write. */
        boolean rebuildsOnline() {
            return isTransactional() && !hasFullTextIndex;
        }
    }

    /**
     * A column.
     *
     * @param type as in DDL, such as {@code varchar(20)}
     * @param length in characters, or in bytes for the text types; 0 unless it holds text
     * @param collation empty unless it holds text
     * @param defaultValue as an SQL literal or expression; empty if there is none or it is NULL
     * @param extra further attributes in lower case, such as {@code auto_increment}
     */
    public record Column(
            String type,
            long length,
            String collation,
            boolean nullable,
            Optional<String> defaultValue,
            String extra,
            String comment) {

        /** Whether an insert that does not name this column succeeds in strict mode. */
        public boolean mayBeOmitted() {
            return nullable || defaultValue.isPresent() || isGenerated();
        }

        boolean isGenerated() {
            return extra.contains("auto_increment") || extra.contains(" generated");
        }

        /** The character set; empty unless it holds text. */
        public String charset() {
            return collation.replaceFirst("_.*", "");
        }

        /** Whether it is one of the text types, whose length counts bytes. */
        public boolean isTextType() {
            return type.endsWith("text");
        }
    }
}
