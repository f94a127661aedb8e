package dev.catamaran.tool.upgrade.process;

import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.PromptServer.Prompt;
import dev.catamaran.tool.upgrade.process.PromptServer.Unanswered;
import dev.catamaran.tool.upgrade.process.Ssh.Login;
import dev.catamaran.tool.upgrade.process.Ssh.Sudo;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Logs in to hosts before any work begins, and keeps their passwords in memory. Only this class
 * asks the operator for one.
 */
public final class SshLogins {

    /** A process has one terminal, and asks for each password once. */
    static final SshLogins OF_PROCESS =
            new SshLogins(Terminal.CONTROLLING, System.getProperty("catamaran.launcher", "false"));

    private static final int ATTEMPTS = 3;
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Pattern SUDO_ASKS =
            Pattern.compile("(password|authentication) is required");
    private static final Pattern SUDO_REJECTS =
            Pattern.compile("try again|incorrect password|no password was provided");
    private static final String SHARE =
            "open a shared connection first: set ControlMaster, ControlPath and ControlPersist in"
                    + " your ssh configuration, and run ssh %s once";

    private record Key(Optional<Path> config, String destination) {}

    private final Terminal terminal;
    private final String askPass;
    private final Map<Key, Login> logins = new ConcurrentHashMap<>();
    private @Nullable PromptServer prompts;
    private String lastPassword = "";

    SshLogins(Terminal terminal, String askPass) {
        this.terminal = terminal;
        this.askPass = askPass;
    }

    Login of(Ssh ssh, String destination) {
        return logins.getOrDefault(new Key(ssh.config(), destination), Login.NONE);
    }

    /** See {@link Ssh#connect}. */
    synchronized void connect(Ssh ssh, String destination)
            throws IOException, InterruptedException {
        Key key = new Key(ssh.config(), destination);
        if (destination.isEmpty() || logins.containsKey(key)) {
            return;
        }
        PromptServer server = prompts == null ? PromptServer.start() : prompts;
        prompts = server;
        List<String> launch = new ArrayList<>(List.of("env", "SSH_ASKPASS_REQUIRE=force"));
        launch.add("SSH_ASKPASS=" + askPass);
        launch.add(AskPass.SOCKET + "=" + server.socket());
        // OpenSSH before 8.4 runs SSH_ASKPASS only with a display and without a terminal
        launch.add("DISPLAY=" + System.getenv().getOrDefault("DISPLAY", "none"));
        if (ProcessRunner.exists("setsid", Path.of(""))) {
            launch.add("setsid");
        }
        boolean shared = run(ssh.checkShared(destination)).err().contains("Master running");
        Login login = new Login(List.copyOf(launch), shared, Optional.empty());
        if (!shared
                && answerPrompts(server, ssh.command(login, destination, "true"), destination)) {
            // an undo may need a new connection, when nobody is there to answer
            run(ssh.newConnection(login, destination));
            if (server.takeUnanswered().isPresent()) {
                throw new LoginException(
                        "ssh",
                        "ssh %s does not accept the same answers twice, as with a one-time code"
                                .formatted(destination),
                        SHARE.formatted(destination));
            }
        }
        logins.put(key, login);
    }

    /**
     * Repeats a command until ssh has no open question, and returns whether it has connected after
     * one. Any other failure is left to the command that the caller runs next.
     */
    private boolean answerPrompts(PromptServer server, List<String> command, String destination)
            throws IOException, InterruptedException {
        int refusals = 0;
        for (int round = 0; round < 4 * ATTEMPTS && refusals < ATTEMPTS; round++) {
            Output output = run(command);
            Optional<Unanswered> open = server.takeUnanswered();
            if (open.isEmpty()) {
                return round > 0 && output.exitCode() == 0;
            }
            Prompt prompt = open.get().prompt();
            if (open.get().refused() && ++refusals == ATTEMPTS) {
                break;
            }
            String text = prompt.text().replaceAll("[\\p{Cntrl}&&[^\n]]", "").strip();
            text = text.contains("@") || text.contains("\n") ? text : prompt.host() + ": " + text;
            Optional<String> answer =
                    text.contains("(yes/no")
                            ? terminal.ask(text + " ", true)
                            : askPassword(text, open.get().refused());
            if (answer.isEmpty()) {
                throw new LoginException(
                        "ssh",
                        "ssh %s asks \"%s\", and there is no terminal to answer it"
                                .formatted(destination, text.lines().findFirst().orElse("")),
                        "run the command in a terminal, use a key and a known host key, or "
                                + SHARE.formatted(destination));
            }
            server.remember(prompt, answer.get());
        }
        throw new LoginException(
                "ssh",
                "ssh %s has refused the passwords".formatted(destination),
                "run the command again with the right ones");
    }

    private Optional<String> askPassword(String prompt, boolean refused)
            throws IOException, InterruptedException {
        String text =
                refused
                        ? "That was refused. " + prompt
                        : lastPassword.isEmpty() ? prompt : "(Enter: same as before) " + prompt;
        Optional<String> answer =
                terminal.ask(text + " ", false)
                        .map(typed -> typed.isEmpty() && !refused ? lastPassword : typed);
        lastPassword = answer.orElse(lastPassword);
        return answer;
    }

    /** See {@link Ssh#requireRights}. */
    synchronized void requireRights(Ssh ssh, String destination, String user, String unless)
            throws IOException, InterruptedException {
        connect(ssh, destination);
        Login login = of(ssh, destination);
        // -k ignores a recent sudo, whose permission would expire during the run
        String test =
                "%s || [ \"$(id -u)\" = 0 ] || [ \"$(id -un)\" = %2$s ] || LC_ALL=C sudo -n -k -u %2$s true"
                        .formatted(unless, Ssh.quoted(user));
        if (login.sudo().isPresent()
                || !SUDO_ASKS
                        .matcher(run(ssh.command(destination, "sh -c " + Ssh.quoted(test))).err())
                        .find()) {
            return;
        }
        String where = destination.isEmpty() ? "this machine" : destination;
        String problem = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<String> password =
                    askPassword("sudo password for " + where + ":", attempt > 0);
            if (password.isEmpty()) {
                throw new LoginException(
                        "rights",
                        "sudo on %s needs a password to act as %s, and there is no terminal to ask for it"
                                .formatted(where, user),
                        "run the command in a terminal, allow sudo without a password, or log in as"
                                + " "
                                + user);
            }
            // root can also set the packet filter, but a site may allow only Nacos's user
            for (String as : user.equals("root") ? List.of(user) : List.of("root", user)) {
                Login raised = login.with(new Sudo(as, password.get()));
                Output output =
                        run(ssh.command(raised, destination, "true"), raised.input(Input.NONE));
                if (output.exitCode() == 0) {
                    logins.put(new Key(ssh.config(), destination), raised);
                    return;
                }
                problem = output.error();
                if (SUDO_REJECTS.matcher(output.err()).find()) {
                    break;
                }
            }
            if (!SUDO_REJECTS.matcher(problem).find()) {
                break;
            }
        }
        throw new LoginException(
                "rights",
                "sudo on %s does not let the driver act as %s: %s".formatted(where, user, problem),
                "give the right password, allow this user to run any command with sudo, or log in"
                        + " as "
                        + user);
    }

    private static Output run(List<String> command) throws InterruptedException {
        return run(command, Input.NONE);
    }

    private static Output run(List<String> command, Input input) throws InterruptedException {
        try {
            return CommandProcess.capture(new ProcessBuilder(command), input, LIMIT);
        } catch (IOException e) {
            return new Output(Ssh.NOT_CONNECTED, "", String.valueOf(e.getMessage()));
        }
    }
}
