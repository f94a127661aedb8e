package dev.catamaran.tool.upgrade.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Logs in with the real ssh, sshd and sudo. The sshd talks to ssh over a pipe, and has accounts of
 * its own in a private copy of /etc.
 */
@Tag("slow")
class SshLoginsTest {

    private static final String HOST = "ops@host";
    private static final String PASSWORD = "it's a $ecret %h \\n";

    /** Runs its arguments on the test's host. */
    private static final String ENTER =
            """
            #!/bin/sh
            exec unshare -m sh -ec 'mount --bind "$0/etc" /etc; mount -t tmpfs none /run
                mkdir /run/sshd; exec "$@"' "$(dirname "$0")" "$@"
            """;

    private static final String SET_UP =
            """
            mkdir etc; cd /etc
            cp -aL passwd group shadow gshadow nsswitch.conf login.defs pam.d security ld.so.cache "$0/etc"
            cd "$0"; echo "127.0.0.1 $(uname -n)" >etc/hosts
            ssh-keygen -q -t ed25519 -N '' -f key
            printf 'HostKey %s/key\\nUsePAM no\\nPidFile none\\n' "$0" >sshd_config
            ./enter sh -ec 'useradd -l -M -d / -s /bin/sh ops; useradd -l -M -d / nacos; chpasswd'
            printf 'Defaults !syslog, !lecture\\nops ALL=(ALL) ALL\\n' >etc/sudoers
            cat >config <<END
            ProxyCommand $0/enter /usr/sbin/sshd -i -f $0/sshd_config -E $0/sshd.log
            UserKnownHostsFile $0/known_hosts
            PubkeyAuthentication no
            ControlPath $0/shared
            END
            echo "host $(cat key.pub)" >known_hosts
            """;

    @TempDir Path folder;

    private final Deque<String> typed = new ArrayDeque<>();
    private final List<String> prompts = new ArrayList<>();
    private Ssh ssh;

    @BeforeEach
    void setUp() throws Exception {
        boolean possible =
                System.getProperty("user.name").equals("root")
                        && Files.exists(Path.of("/usr/sbin/sshd"))
                        && ProcessRunner.exists("sudo", folder);
        assertThat(possible || !Boolean.getBoolean("require.programs")).isTrue();
        assumeTrue(possible, "needs root, sshd and sudo");
        program("enter", ENTER);
        shell(SET_UP, "ops:" + PASSWORD + "\n");
        ssh = newProcess();
    }

    @AfterEach
    void dropConnection() throws Exception {
        if (ssh != null) {
            List<String> command = new ArrayList<>(ssh.command(HOST, "true"));
            command.addAll(command.indexOf("--"), List.of("-O", "exit"));
            capture(command, Input.NONE);
        }
    }

    private Ssh newProcess() throws IOException {
        Path askPass =
                program(
                        "askpass",
                        "#!/bin/sh\nexec %s/bin/java -cp %s %s \"$@\"\n"
                                .formatted(
                                        System.getProperty("java.home"),
                                        Path.of("target/classes").toAbsolutePath(),
                                        AskPass.class.getName()));
        Terminal terminal =
                (prompt, echo) -> {
                    prompts.add(prompt);
                    return Optional.ofNullable(typed.poll());
                };
        return new Ssh(
                Optional.of(folder.resolve("config")), new SshLogins(terminal, askPass.toString()));
    }

    private Path program(String name, String text) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(folder.resolve(name), text),
                PosixFilePermissions.fromString("rwx------"));
    }

    private Output capture(List<String> command, Input input) throws Exception {
        return CommandProcess.capture(
                new ProcessBuilder(command).directory(folder.toFile()),
                input,
                Duration.ofMinutes(1));
    }

    private static Input text(String text) {
        return out -> out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    private void shell(String script, String input) throws Exception {
        capture(List.of("sh", "-ec", script, folder.toString()), text(input)).outOrFail("");
    }

    private Output onHost(String line) throws Exception {
        return capture(ssh.command(HOST, line), ssh.input(HOST, text("input\n")));
    }

    private long failedLogins() throws IOException {
        return Files.readAllLines(folder.resolve("sshd.log")).stream()
                .filter(line -> line.contains("Failed password"))
                .count();
    }

    @Test
    void eachPasswordIsAskedOnceAndOutlastsADroppedConnection() throws Exception {
        Files.writeString(folder.resolve("known_hosts"), "");
        typed.addAll(List.of("yes", "wrong", PASSWORD, "wrong too", PASSWORD));

        ssh.requireRights(HOST, "nacos", "false");
        ssh.requireRights(HOST, "nacos", "false");
        dropConnection();

        assertThat(onHost("id -un; cat; env | grep -c 'e[c]ret'").out())
                .isEqualTo("root\ninput\n0\n");
        assertThat(onHost("exit 7").exitCode()).isEqualTo(7);
        assertThat(prompts)
                .satisfiesExactly(
                        prompt -> assertThat(prompt).contains("fingerprint"),
                        prompt -> assertThat(prompt).isEqualTo("ops@host's password: "),
                        prompt -> assertThat(prompt).startsWith("That was refused."),
                        prompt -> assertThat(prompt).endsWith("sudo password for ops@host: "),
                        prompt -> assertThat(prompt).startsWith("That was refused."));
        assertThat(ssh.command(HOST, "true").toString()).doesNotContain("ecret");
        assertThat(failedLogins()).isOne();
    }

    @Test
    void aPasswordThatIsRefusedLaterIsTriedOnceAndNeverAskedFor() throws Exception {
        typed.add(PASSWORD);
        ssh.requireRights(HOST, "ops", "false");
        shell("./enter chpasswd", "ops:changed\n");
        dropConnection();

        for (int call = 0; call < 3; call++) {
            assertThat(onHost("true").err()).contains("Run the command again");
        }
        assertThat(prompts).hasSize(1);
        assertThat(failedLogins()).isOne();
    }

    @Test
    void withoutATerminalTheLoginIsRefusedWithItsRemedy() throws Exception {
        assertThatThrownBy(() -> ssh.connect(HOST))
                .isInstanceOfSatisfying(
                        LoginException.class,
                        e ->
                                assertThat(e.finding("").text())
                                        .contains("no terminal", "ControlPath"));
        assertThat(failedLogins()).isZero();

        typed.add(PASSWORD);
        assertThatThrownBy(() -> ssh.requireRights(HOST, "root", "false"))
                .hasMessageContaining("sudo on ops@host needs a password");
    }

    @Test
    void aSiteThatAllowsOnlyNacossUserIsServed() throws Exception {
        shell("sed -i 's/(ALL)/(nacos)/' etc/sudoers", "");
        typed.addAll(List.of(PASSWORD, ""));

        ssh.requireRights(HOST, "nacos", "false");

        assertThat(onHost("id -un").out()).isEqualTo("nacos\n");
    }

    @Test
    void theOperatorsSharedConnectionNeedsNoPassword() throws Exception {
        program("operator", "#!/bin/sh\nprintf '%s\\n' " + Ssh.quoted(PASSWORD) + "\n");
        shell(
                "SSH_ASKPASS=$0/operator SSH_ASKPASS_REQUIRE=force ssh -F config -o"
                        + " ControlPersist=60 -M ops@host true",
                "");

        ssh.connect(HOST);

        assertThat(onHost("id -un").out()).isEqualTo("ops\n");
        assertThat(prompts).isEmpty();
    }

    @Test
    void aOneTimeCodeIsRefusedBeforeAnyWork() throws Exception {
        // each login changes the password
        Files.writeString(
                folder.resolve("sshd_config"),
                "ForceCommand echo ops:next | sudo /usr/sbin/chpasswd\n",
                StandardOpenOption.APPEND);
        shell("echo 'ops ALL=(ALL) NOPASSWD: ALL' >>etc/sudoers", "");
        typed.add(PASSWORD);

        assertThatThrownBy(() -> ssh.connect(HOST)).hasMessageContaining("one-time code");
    }
}
