package dev.catamaran.tool.schema;

import java.util.Optional;

/**
 * One defect of a schema for one Nacos version.
 *
 * @param change what repairs it; empty if a person has to
 * @param remedy what that person has to do; empty if there is a change
 */
public record Gap(Effect effect, String problem, Optional<Change> change, String remedy) {

    /** What the defect costs. */
    public enum Effect {
        /** The server does not start. */
        NO_START,
        /** The server starts, and its publishes fail. */
        NO_WRITE,
        /** The server starts and publishes, but something else fails, such as logins. */
        FEATURE,
        /** The server works, but older ones do not work beside it. */
        OLDER_SERVERS,
        /** Everything works; later releases merely ship the table in a better form. */
        MINOR
    }

    /** The problem, and its remedy if a person has to repair it. */
    public String text() {
        return remedy.isEmpty() ? problem : problem + ". " + remedy;
    }
}
