package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.Ticker;
import dev.catamaran.tool.upgrade.live.CommandProcess;
import dev.catamaran.tool.upgrade.platform.Resources;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Runs the actions of {@code node.sh} on a host. The script and its variables travel on standard
 * input, so no login shell reads an operator's text.
 *
 * @param config a file for {@code ssh -F}
 */
public record Ssh(Optional<Path> config) {

    /** The exit code of ssh itself. */
    public static final int NOT_CONNECTED = 255;

    /** Their pauses add up to half a minute. */
    private static final int ATTEMPTS = 8;

    /** One action, ready to be started. */
    record Call(List<String> command, byte[] script) {

        /** The script, followed by the action's own input. */
        CommandProcess.Input followedBy(CommandProcess.Input rest) {
            return out -> {
                out.write(script);
                rest.writeTo(out);
            };
        }

        CommandProcess.Output run(CommandProcess.Input input, Duration limit)
                throws IOException, InterruptedException {
            return CommandProcess.capture(new ProcessBuilder(command), followedBy(input), limit);
        }

        /**
         * Tries once more after a failed connection. More attempts with a wrong login could lock
         * it.
         */
        CommandProcess.Output runWithRetry(CommandProcess.Input input, Duration limit)
                throws IOException, InterruptedException {
            CommandProcess.Output output = run(input, limit);
            if (output.exitCode() != NOT_CONNECTED) {
                return output;
            }
            Ticker.SYSTEM.pause(Duration.ofSeconds(1));
            return run(input, limit);
        }
    }

    Call call(String destination, Map<String, String> variables, List<String> action) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(variables)
                .forEach((name, value) -> text.append(name + "=" + Bash.quoted(value) + "\n"));
        text.append("set -- " + Bash.line(action) + "\n");
        byte[] script = (text + scripts()).getBytes(UTF_8);
        // dd reads no byte beyond the script
        return new Call(
                command(
                        destination,
                        "bash -c 'eval \"$(dd bs=%d count=1 iflag=fullblock 2>/dev/null)\"' catamaran-%s"
                                .formatted(script.length, action.get(0))),
                script);
    }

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

    /** The functions of all actions, and the call of the one that the arguments name. */
    static String scripts() {
        return Resources.text("hosts/node.sh")
                + Resources.text("hosts/in-place.sh")
                + Resources.text("hosts/cleanup.sh")
                + "main \"$@\"\n";
    }

    Bash shell(String destination) {
        return Bash.of(command(destination, "bash -s"));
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
