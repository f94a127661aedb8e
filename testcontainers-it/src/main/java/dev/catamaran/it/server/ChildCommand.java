package dev.catamaran.it.server;

import java.util.ArrayList;
import java.util.List;

/** Ties programs that know nothing of the harness to the life of this JVM. */
final class ChildCommand {

    /** After {@code exec} the shell's pid is the program's, so signals reach it directly. */
    private static final String SCRIPT =
            """
            (while kill -0 $$; do kill -0 $PPID || kill -9 $$; sleep 1; done) >/dev/null 2>&1 &
            exec "$@"
            """;

    private ChildCommand() {}

    /** The same command, killed within a second after this JVM has ended in any way. */
    static List<String> endingWithThisJvm(List<String> command) {
        List<String> all = new ArrayList<>(List.of("sh", "-c", SCRIPT, "sh"));
        all.addAll(command);
        return all;
    }
}
