package dev.catamaran.server.startup;

import static java.util.Objects.requireNonNull;

/**
 * Why a member refuses to start, worded for the operator. Nothing was changed.
 *
 * @param what what is wrong
 * @param where the file, key or address it concerns
 * @param todo what to do about it
 */
public record StartRefusal(String what, String where, String todo) {

    public StartRefusal {
        requireNonNull(what, "what is null");
        requireNonNull(where, "where is null");
        requireNonNull(todo, "todo is null");
    }

    /** The message as it is printed. */
    public String text() {
        return "catamaran does not start: "
                + what
                + System.lineSeparator()
                + "  where: "
                + where
                + System.lineSeparator()
                + "  to do: "
                + todo;
    }
}
