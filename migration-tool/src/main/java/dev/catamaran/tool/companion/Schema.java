package dev.catamaran.tool.companion;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The tables of a database, as {@code information_schema} describes them, by name. */
record Schema(Map<String, Table> tables) {

    /**
     * A table.
     *
     * @param columns by name, in lower case
     */
    record Table(String collation, Map<String, Column> columns, Set<Set<String>> uniqueKeys) {}

    /**
     * A column.
     *
     * @param type as in DDL, such as {@code varchar(20)}
     * @param length in characters; 0 unless it holds text
     * @param collation empty unless it holds text
     * @param defaultValue also present if the database generates the value
     */
    record Column(
            String type,
            long length,
            String collation,
            boolean nullable,
            Optional<String> defaultValue) {

        /** Whether an insert that does not name this column succeeds in strict mode. */
        boolean mayBeOmitted() {
            return nullable || defaultValue.isPresent();
        }
    }
}
