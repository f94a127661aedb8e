package dev.catamaran.tool.command.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.CatamaranTool;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.file.Example;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is refused before any server is asked. */
class UpgradeCommandTest {

    @TempDir Path folder;

    private final StringWriter said = new StringWriter();

    private int run(String... arguments) {
        PrintWriter writer = new PrintWriter(said, true);
        return CatamaranTool.commandLine().setOut(writer).setErr(writer).execute(arguments);
    }

    private String file(String right, String wrong) throws IOException {
        String text =
                Example.SYSTEMD.text(
                        IntStream.range(1, 4)
                                .mapToObj(i -> new Member("127.0.0." + i, 8848))
                                .toList(),
                        "/nacos");
        return Files.writeString(folder.resolve("u.yaml"), text.replace(right, wrong)).toString();
    }

    @Test
    void aWrongFileIsWrongUsage() throws IOException {
        assertThat(run("upgrade")).isEqualTo(2);
        assertThat(run("upgrade", "rollback", folder.resolve("none.yaml").toString())).isEqualTo(2);
        assertThat(run("upgrade", file("soak:", "sook:"))).isEqualTo(2);
        assertThat(said.toString())
                .contains("upgrade init", ", sook: unknown key")
                .doesNotContain("Verbs:");
    }

    @Test
    void aMissingProgramIsRefusedWithoutAJob() throws IOException {
        String file = file("[ssh,", "[./no-such-ssh,");

        assertThat(run("upgrade", file, "--json", "--journal", folder + "/journal")).isEqualTo(3);

        assertThat(said.toString()).contains("stop-nacos1: ./no-such-ssh", "\"REFUSED\"");
        assertThat(folder.toFile().list()).containsExactly("u.yaml");
    }

    @Test
    void initOverwritesNoFile() throws IOException {
        Path file = Files.writeString(folder.resolve("u.yaml"), "mine");

        assertThat(run("upgrade", "init", "--member", "127.0.0.1:1", "--out", "" + file))
                .isEqualTo(3);
        assertThat(file).hasContent("mine");
    }

    @Test
    void initForComposeNeedsAFileAndBothImages() {
        String compose = "--compose=" + folder.resolve("none.yaml");

        assertThat(run("upgrade", "init", compose, "--image=a:1")).isEqualTo(2);
        assertThat(said.toString()).contains("--to-image");
        assertThat(run("upgrade", "init", compose, "--image=a:1", "--to-image=b:2")).isEqualTo(2);
        assertThat(said.toString()).contains("none.yaml is not a file");
    }

    @Test
    void initNamesEveryFaultAtOnce() throws IOException {
        Path file = Files.writeString(folder.resolve("u.yaml"), "mine");
        Path sshConfig = Files.writeString(folder.resolve("ssh_config"), "ProxyCommand false\n");
        String closed;
        try (ServerSocket socket = new ServerSocket(0)) {
            closed = "127.0.0.1:" + socket.getLocalPort();
        }

        int exit =
                run(
                        "upgrade",
                        "init",
                        "--member=" + closed,
                        "--out=" + file,
                        "--ssh=ops",
                        "--ssh-config=" + sshConfig,
                        "--to=" + folder.resolve("none.tar.gz"));

        assertThat(exit).isEqualTo(3);
        assertThat(said.toString())
                .contains(
                        "file-exists", "no-answer at " + closed, "nacos2-archive", "ops@127.0.0.1");
    }

    @Test
    void aRehearsalNeedsBothDistributionsAndNoOptionOfTheOtherKind() {
        assertThat(run("rehearse", "--old", "" + folder)).isEqualTo(2);
        assertThat(run("rehearse", "--old", "a", "--new", "b", "--keep")).isEqualTo(2);
        assertThat(said.toString()).contains("name both", "--keep has no meaning");
    }

    @Test
    void aStepMayBeNamedLikeAVerb() throws Exception {
        assertThat(run("upgrade", "absent.yaml", "--until", "prove")).isEqualTo(2);
        assertThat(said.toString()).contains("absent.yaml is not a file");
    }
}
