package dev.catamaran.tool.upgrade.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the commands that reach a host, and repeats those whose connection has failed. An empty
 * destination is the driver's own machine, which needs no ssh.
 *
 * @param config a file for {@code ssh -F}
 */
public record Ssh(Optional<Path> config, SshLogins logins) {

    /** The exit code of ssh itself. */
    public static final int NOT_CONNECTED = 255;

    /** Their pauses add up to half a minute. */
    private static final int ATTEMPTS = 8;

    /**
     * Runs $2 as the user $1, with the sudo password from the first line of the input. The askpass
     * program is bash, which prints the password from this shell's pipe and ends before it looks at
     * the prompt, since sudo-rs rewrites that. So the password is in no argument, variable or file.
     * One sudo for a whole command means one authentication. Before 0.2.11, sudo-rs has no askpass,
     * and Ubuntu keeps the classic program beside it as sudo.ws.
     */
    private static final String WITH_SUDO =
            "IFS= read -r p; exec 7< <(printf 'printf \"%%s\\\\n"
                + "\" %q; exit\\n"
                + "' \"$p\"); cd /; s=sudo; if type sudo.ws >/dev/null 2>&1 && ! sudo -h | grep -q"
                + " askpass; then s=sudo.ws; fi; LC_ALL=C SUDO_ASKPASS=$(type -P bash)"
                + " BASH_ENV=/proc/$$/fd/7 $s -A -k -H -p /dev/null -u \"$1\" env"
                + " SSH_CONNECTION=\"$SSH_CONNECTION\" sh -c \"$2\"; exit $?";

    /** All that a local command inherits, since it may start a server. */
    private static final List<String> LOGIN_VARIABLES =
            List.of("PATH", "HOME", "USER", "LOGNAME", "JAVA_HOME");

    /** The user as whom all commands run, and the password with which sudo allows that. */
    record Sudo(String user, String password) {
        @Override
        public String toString() {
            return user;
        }
    }

    /**
     * How a host is reached.
     *
     * @param launch the words before {@code ssh}, which send its prompts to the driver
     * @param shared whether the operator's configuration has an open connection to the host
     */
    record Login(List<String> launch, boolean shared, Optional<Sudo> sudo) {
        static final Login NONE = new Login(List.of(), false, Optional.empty());

        Login with(Sudo rights) {
            return new Login(launch, shared, Optional.of(rights));
        }

        byte[] firstLine() {
            return sudo.map(one -> one.password() + "\n").orElse("").getBytes(ISO_8859_1);
        }

        Input input(Input rest) {
            return out -> {
                out.write(firstLine());
                rest.writeTo(out);
            };
        }
    }

    public Ssh(Optional<Path> config) {
        this(config, SshLogins.OF_PROCESS);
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

    /**
     * Asks the operator for whatever ssh needs to reach a host, once. A host that cannot be reached
     * is no error here.
     *
     * @throws LoginException if a password is missing or wrong
     */
    public void connect(String destination) throws IOException, InterruptedException {
        logins.connect(this, destination);
    }

    /**
     * Connects, and asks for the sudo password if acting as this user needs one.
     *
     * @param unless a shell command that succeeds if the login's own rights are enough
     * @throws LoginException if a password is missing or wrong
     */
    public void requireRights(String destination, String user, String unless)
            throws IOException, InterruptedException {
        logins.requireRights(this, destination, user, unless);
    }

    /**
     * The command that has a host's shell run this line. Its input must come from {@link #input}.
     */
    public List<String> command(String destination, String remote) {
        return command(logins.of(this, destination), destination, remote);
    }

    /** The input of a command for a host, after any sudo password. */
    public Input input(String destination, Input input) {
        return logins.of(this, destination).input(input);
    }

    List<String> command(Login login, String destination, String remote) {
        String line =
                login.sudo()
                        .map(
                                sudo ->
                                        Stream.of(
                                                "bash",
                                                "-c",
                                                WITH_SUDO,
                                                "sudo",
                                                sudo.user(),
                                                remote))
                        .map(words -> words.map(Ssh::quoted).collect(Collectors.joining(" ")))
                        .orElse(remote);
        if (destination.isEmpty()) {
            List<String> command = new ArrayList<>(List.of("env", "-i"));
            LOGIN_VARIABLES.stream()
                    .filter(System.getenv()::containsKey)
                    .forEach(name -> command.add(name + "=" + System.getenv(name)));
            // in a session of its own, so that Ctrl-C does not cut an action off
            command.addAll(List.of("setsid", "sh", "-c", line));
            return command;
        }
        List<String> sharing =
                login.shared()
                        ? List.of("-o", "ControlMaster=no")
                        : SshMultiplexing.options(config + " " + destination);
        return ssh(login, sharing, destination, line);
    }

    /** Logs in, and uses no open connection. */
    List<String> newConnection(Login login, String destination) {
        return ssh(login, List.of("-o", "ControlPath=none"), destination, "true");
    }

    /** Asks whether the operator's configuration has an open connection, and opens none. */
    List<String> checkShared(String destination) {
        return ssh(Login.NONE, List.of("-O", "check"), destination, "true");
    }

    private List<String> ssh(Login login, List<String> options, String destination, String line) {
        List<String> command = new ArrayList<>(login.launch());
        command.addAll(List.of("ssh", "-T", "-x"));
        config.ifPresent(file -> command.addAll(List.of("-F", file.toString())));
        if (login.launch().isEmpty()) {
            command.addAll(List.of("-o", "BatchMode=yes"));
        }
        command.addAll(List.of("-o", "ConnectTimeout=10", "-o", "ServerAliveInterval=10"));
        command.addAll(options);
        command.addAll(List.of("--", destination, line));
        return command;
    }

    /** This text as one word of a shell script. */
    public static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
