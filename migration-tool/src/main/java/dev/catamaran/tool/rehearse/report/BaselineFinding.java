package dev.catamaran.tool.rehearse.report;

import static java.util.Objects.requireNonNull;

/**
 * A record in which a stack differs from what the homes held before the rehearsal.
 *
 * @param record which record
 * @param where stack and member
 * @param what what differs, in one line
 * @param added whether the stack holds it although no home did
 */
public record BaselineFinding(String record, String where, String what, boolean added) {
    public BaselineFinding {
        requireNonNull(record, "record is null");
        requireNonNull(where, "where is null");
        requireNonNull(what, "what is null");
    }

    /** One line for people. */
    public String text() {
        return (added ? "ADDED " : "LOST ") + record + " in " + where + ": " + what;
    }
}
