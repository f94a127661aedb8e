package dev.catamaran.tool.schema;

/**
 * One DDL statement. It drops and narrows nothing, and changes no stored value.
 *
 * @param name says what it does; unique within a plan
 * @param rows the database's estimate for the table
 */
public record Change(String name, String table, String ddl, Lock lock, long rows) {

    /** This ALTER and another of the same table as one statement, with the stronger lock. */
    Change and(Change other) {
        String clause = other.ddl.substring(("ALTER TABLE " + table + " ").length());
        return new Change(
                name + ", " + other.name,
                table,
                ddl.substring(0, ddl.length() - 1) + ",\n  " + clause,
                lock.compareTo(other.lock) > 0 ? lock : other.lock,
                rows);
    }

    /** This ALTER, run so that writes wait until it is done. Reads go on. */
    Change blockingWrites() {
        String locked = ddl.substring(0, ddl.length() - 1) + ", LOCK=SHARED;";
        return new Change(name, table, locked, Lock.BLOCKS_WRITES, rows);
    }

    /** What the statement keeps servers from doing. */
    public enum Lock {
        /** Nothing: the table is new. */
        NONE,
        /** It needs the table's metadata lock for a moment; reads and writes go on otherwise. */
        BRIEF,
        /** It copies the table, and writes wait until it is done. */
        BLOCKS_WRITES
    }
}
