package dev.catamaran.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher in a checkout, with scripts in the place of Java and Maven. */
class LauncherTest {

    @TempDir Path folder;

    @BeforeEach
    void checkOut() throws IOException {
        script(
                "checkout/catamaran",
                Files.readString(UnpackedRelease.checkout().resolve("catamaran")));
        file("checkout/pom.xml", "");
        script("jdk/bin/java", "#!/bin/sh\necho \"java runs with $(locale charmap)\"\n");
        script("jdk/bin/javac", "#!/bin/sh\n");
        file("jdk/release", "JAVA_VERSION=\"17.0.1\"\n");
    }

    @ParameterizedTest
    @CsvSource({
        "1.8.0_412, 8, serve",
        "1.8.0_412, 8, --version",
        "11.0.2, 11, doctor",
        "16, 16, serve"
    })
    void anOldJavaIsNamed(String version, int major, String verb) throws Exception {
        file("jdk/release", "JAVA_VERSION=\"" + version + "\"\n");

        assertThat(run(verb).failed())
                .contains("needs Java 17", "is Java " + major + ".", "JAVA_HOME");
    }

    @Test
    void aJavaWithoutReleaseFileIsAsked() throws Exception {
        Files.delete(folder.resolve("jdk/release"));
        script("jdk/bin/java", "#!/bin/sh\necho 'openjdk version \"1.8.0_412\"' >&2\n");

        assertThat(run("serve").failed()).contains("is Java 8.");
    }

    @ParameterizedTest
    @CsvSource({"LANG=", "LC_ALL=C", "LANG=xx_XX.UTF-8"})
    void javaGetsALocaleThatCanNameAnyFile(String variable) throws Exception {
        built();

        assertThat(run("explain", variable).succeeded()).contains("java runs with UTF-8");
    }

    @ParameterizedTest
    @CsvSource({
        "Could not transfer artifact, true",
        "COMPILATION ERROR, false",
        "No space left on device, false"
    })
    void onlyAFailedDownloadIsBlamedOnTheNetwork(String error, boolean blamed) throws Exception {
        script("jdk/bin/mvn", "#!/bin/sh\necho '" + error + "'\nexit 1\n");

        String said = run("doctor").failed();

        assertThat(said).contains(error);
        assertThat(said.contains("network")).as(said).isEqualTo(blamed);
    }

    @Test
    void theToolGetsThePropertiesButNotTheFlagsOfAMember() throws Exception {
        built();
        script("jdk/bin/java", "#!/bin/sh\necho \"$@\"\n");

        assertThat(run("doctor", "CATAMARAN_JAVA_OPTS=-Xmx1m -Da=b -Dc=*").succeeded())
                .contains("-Da=b -Dc=*")
                .doesNotContain("-Xmx1m");
    }

    @Test
    void aReadOnlyCopyRunsItsBuildAlthoughSourcesLookNewer() throws Exception {
        built();
        file("checkout/compat-server/src/main/A.java", "");
        Files.setLastModifiedTime(
                folder.resolve("checkout/pom.xml"), FileTime.from(Instant.now().plusSeconds(60)));

        assertThat(runWithoutWriteAccess().succeeded()).contains("cannot write", "java runs");
    }

    @Test
    void aReadOnlyCopyWithoutABuildSaysSo() throws Exception {
        assertThat(runWithoutWriteAccess().failed())
                .contains("not built yet", "cannot write")
                .doesNotContain("network");
    }

    private Output runWithoutWriteAccess() throws Exception {
        script("jdk/bin/mvn", "#!/bin/sh\nexit 1\n");
        Output.of("chmod", "-R", "a+rX,a-w", folder.toString()).succeeded();
        return System.getProperty("user.name").equals("root")
                ? run("doctor", "setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")
                : run("doctor");
    }

    private void built() throws IOException {
        file("checkout/compat-server/target/compat-server-1.jar", "");
        file("checkout/compat-server/target/lib/a.jar", "");
        file("checkout/migration-tool/target/migration-tool-1.jar", "");
        file("checkout/migration-tool/target/lib/nacos-client-2/a.jar", "");
    }

    /** Runs the launcher behind {@code prefix}: variables, or a program that runs it. */
    private Output run(String verb, String... prefix) throws Exception {
        List<String> command = new ArrayList<>(List.of("env", "-i"));
        command.add("JAVA_HOME=" + folder.resolve("jdk"));
        command.add("PATH=" + folder.resolve("jdk/bin") + ":" + System.getenv("PATH"));
        command.addAll(List.of(prefix));
        command.addAll(List.of(folder.resolve("checkout/catamaran").toString(), verb));
        return Output.of(new ProcessBuilder(command));
    }

    private Path file(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private void script(String name, String text) throws IOException {
        Files.setPosixFilePermissions(
                file(name, text), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
