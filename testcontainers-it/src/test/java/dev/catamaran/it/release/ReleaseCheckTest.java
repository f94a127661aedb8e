package dev.catamaran.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guards of {@code release/check}, in a repository of one commit with a stand-in for Maven. */
class ReleaseCheckTest {

    /** Builds an archive of one file, and knows one suite. */
    private static final String MAVEN =
            """
            #!/bin/sh -e
            case "$*" in
            *maven.test.skip*)
                cd target
                mkdir -p catamaran
                echo built >catamaran/server.jar
                tar -czf catamaran-0.tar.gz catamaran
                sha256sum catamaran-0.tar.gz >catamaran-0.tar.gz.sha256
                ;;
            *-Dtest=OneIT* | *-Dtest=ScenarioIT*)
                echo '[INFO] Running OneIT'
                echo "${TEST_MYSQL_HOME:-}" >../mysql-home
                cat ../summary >target/release-check/compatibility.md
                ;;
            esac
            echo BUILD SUCCESS
            """;

    @TempDir Path folder;

    @BeforeEach
    void createTheRepository() throws Exception {
        assumeTrue(
                Boolean.getBoolean("require.programs")
                        || Output.of("sh", "-c", "command -v git").exit() == 0,
                "needs git");
        Files.writeString(folder.resolve("mvn"), MAVEN);
        Files.writeString(folder.resolve("summary"), "1 tests: 1 passed, 0 failed, 0 not run.");
        String script =
                """
                cd "$1"
                chmod +x mvn
                touch nacos-server-2.5.1.tar.gz
                mkdir -p clone/release
                cp "$2/release/check" clone/release
                cd clone
                echo target >.gitignore
                git init -q
                git add .
                git -c user.name=test -c user.email=test@localhost commit -qm first
                """;
        Output.of("sh", "-ec", script, "sh", "" + folder, "" + UnpackedRelease.checkout())
                .succeeded();
    }

    @Test
    void aNameThatMatchesNoTestIsAnErrorEvenWithEarlierResults() throws Exception {
        assertThat(check("--only", "OneIT").succeeded()).contains("1 passed");

        Output output = check("--only", "MisspeltIT");

        assertThat(output.exit()).as(output.text()).isEqualTo(2);
        assertThat(output.text()).contains("MisspeltIT").doesNotContain("1 passed");
    }

    @ParameterizedTest
    @CsvSource({"0,1", "0,10", "10,0"})
    void aTestThatHasNotPassedFailsTheCheckAlthoughMavenSucceeds(int failed, int notRun)
            throws Exception {
        String summary = "1 passed, %d failed, %d not run.".formatted(failed, notRun);
        Files.writeString(folder.resolve("summary"), summary);

        Output output = check("--only", "OneIT");

        assertThat(output.exit()).as(output.text()).isEqualTo(1);
        assertThat(output.text()).contains(summary);
    }

    @Test
    void aSuiteThatMavenNeverStartedFailsTheCheck() throws Exception {
        Output output = check("--minutes", "150");

        assertThat(output.exit()).as(output.text()).isEqualTo(1);
        assertThat(output.text()).contains("ScenarioIT has not run");
    }

    @Test
    void aResumedCheckTestsTheArchiveAndNotAnEditedInstallation() throws Exception {
        Path jar = folder.resolve("clone/target/release-check/installation/server.jar");
        check("--only", "OneIT").succeeded();
        Files.writeString(jar, "edited");

        check("--only", "OneIT").succeeded();

        assertThat(jar).hasContent("built");
    }

    @Test
    void aChangedProductGetsANewArchiveAndKeepsTheResults() throws Exception {
        Path out = folder.resolve("clone/target/release-check");
        check("--only", "OneIT").succeeded();
        Path result =
                Files.writeString(
                        Files.createDirectory(out.resolve("trials")).resolve("a.json"), "{}");
        assertThat(check("--only", "OneIT").succeeded()).doesNotContain("building");
        Files.writeString(out.resolve("commit"), "00000000");

        assertThat(check("--only", "OneIT").succeeded()).contains("building the archive");

        assertThat(result).exists();
        assertThat(out.resolve("commit")).content().doesNotContain("00000000");
    }

    @ParameterizedTest
    @CsvSource({"5.7.20,false", "8.0.33,true"})
    void onlyMysql8IsPassedToTheTestsThatNeedIt(String version, boolean passed) throws Exception {
        Path mysqld = Files.createDirectories(folder.resolve("mysql/bin")).resolve("mysqld");
        Files.writeString(mysqld, "#!/bin/sh\necho mysqld Ver " + version + " for Linux\n");
        assertThat(mysqld.toFile().setExecutable(true)).isTrue();

        check("--only", "OneIT").succeeded();

        assertThat(Files.readString(folder.resolve("mysql-home")).strip())
                .isEqualTo(passed ? folder.toRealPath().resolve("mysql").toString() : "");
    }

    @ParameterizedTest
    @CsvSource({"--out,''", "--out,--dry-run", "--only,''", "--only,--dry-run"})
    void anOptionWithoutItsValueIsAnError(String option, String next) throws Exception {
        Output output = check(option, next);

        assertThat(output.exit()).as(output.text()).isEqualTo(2);
        assertThat(output.text()).contains(option + " needs");
    }

    private Output check(String option, String value) throws Exception {
        ProcessBuilder command =
                new ProcessBuilder("bash", "clone/release/check", option, value, "" + folder)
                        .directory(folder.toFile());
        command.environment().put("PATH", folder + File.pathSeparator + System.getenv("PATH"));
        command.environment().remove("TEST_MYSQL_HOME");
        return Output.of(command);
    }
}
