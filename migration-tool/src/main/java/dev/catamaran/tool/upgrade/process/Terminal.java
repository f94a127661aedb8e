package dev.catamaran.tool.upgrade.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Asks the operator for a line, with one character for each byte that was typed. */
@FunctionalInterface
interface Terminal {

    /**
     * Unlike Java's console, this also works while the output goes to a pipe, as it does for ssh.
     */
    Terminal CONTROLLING =
            (prompt, echo) -> {
                String script =
                        "exec </dev/tty 2>/dev/tty || exit; IFS= read -r $1 -p \"$0\" line || exit;"
                                + " [ -z \"$1\" ] || echo >&2; printf %s \"$line\"";
                Process bash =
                        new ProcessBuilder("bash", "-c", script, prompt, echo ? "" : "-s").start();
                ProgressTimer.asking();
                try {
                    byte[] line = bash.getInputStream().readAllBytes();
                    return bash.waitFor() == 0
                            ? Optional.of(new String(line, StandardCharsets.ISO_8859_1))
                            : Optional.empty();
                } finally {
                    ProgressTimer.answered();
                }
            };

    /** Empty if there is no terminal, or its input has ended. */
    Optional<String> ask(String prompt, boolean echo) throws IOException, InterruptedException;
}
