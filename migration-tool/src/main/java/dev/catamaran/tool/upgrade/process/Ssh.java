package dev.catamaran.tool.upgrade.process;

import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.Ticker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Builds the commands that reach a host, and repeats those whose connection has failed.
 *
 * @param config a file for {@code ssh -F}
 */
public record Ssh(Optional<Path> config) {

    /** The exit code of ssh itself. */
    public static final int NOT_CONNECTED = 255;

    /** Their pauses add up to half a minute. */
    private static final int ATTEMPTS = 8;

    public interface Action {
        void run() throws StepFailedException, InterruptedException;
    }

    /**
     * Repeats an action whose connection has failed. On the host it waits for the earlier attempt.
     */
    public static void retry(Ticker ticker, Consumer<String> log, Action action)
            throws StepFailedException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                action.run();
                return;
            } catch (StepFailedException.CommandFailed failed) {
                if (failed.exitCode() != NOT_CONNECTED || attempt == ATTEMPTS) {
                    throw failed;
                }
                log.accept("  the ssh connection failed; trying again");
                ticker.pause(Duration.ofSeconds(attempt));
            }
        }
    }

    /** The command that has the login shell of a host run this line. */
    public List<String> command(String destination, String remote) {
        List<String> command = new ArrayList<>(List.of("ssh", "-T"));
        config.ifPresent(file -> command.addAll(List.of("-F", file.toString())));
        for (String option :
                List.of("BatchMode=yes", "ConnectTimeout=10", "ServerAliveInterval=10")) {
            command.addAll(List.of("-o", option));
        }
        command.addAll(SshMultiplexing.options(config + " " + destination));
        command.addAll(List.of("--", destination, remote));
        return command;
    }
}
