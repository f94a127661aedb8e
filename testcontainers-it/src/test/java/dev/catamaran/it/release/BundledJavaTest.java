package dev.catamaran.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Packs the launcher with small programs in place of a JDK. */
class BundledJavaTest {

    private static final String PROCESSOR = System.getProperty("os.arch");

    /** Its arguments are the folder, gcc's options, Java's version and Java's processor. */
    private static final String PACK =
            """
            cd "$0"; mkdir -p jdk/{bin,lib} catamaran-1/{bin,libexec/{server/lib,tool/lib/nacos-client-2}}
            touch catamaran-1/libexec/{server/compat-server,tool/migration-tool}-1.jar jdk/lib/src.zip
            cp "$CHECKOUT/catamaran" catamaran-1/bin
            echo 'int f;' | gcc -shared -nostdlib -x c - -o libother.so
            echo 'int puts(const char *); int main() { puts("bundled"); }' | gcc -x c - -o jdk/bin/java $1
            printf 'JAVA_VERSION="%s"\\nOS_NAME="Linux"\\nOS_ARCH="%s"\\n' "$2" "$3" >jdk/release
            bash "$CHECKOUT/release/add-java.sh" catamaran-1 jdk out 2>&1 || exit 0
            rm -r catamaran-1; tar -xzvf out/*.tar.gz; cd out; sha256sum -c *.sha256
            ../catamaran-1/bin/catamaran --version 2>&1 || true
            """;

    @TempDir Path folder;

    @BeforeEach
    void needsGcc() {
        assumeTrue(
                Boolean.getBoolean("require.programs") || Files.exists(Path.of("/usr/bin/gcc")),
                "needs gcc");
    }

    private String pack(String options, String version, String processor)
            throws IOException, InterruptedException {
        ProcessBuilder bash =
                new ProcessBuilder(
                        "bash", "-ec", PACK, folder.toString(), options, version, processor);
        bash.environment().put("CHECKOUT", Path.of("..").toAbsolutePath().toString());
        bash.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return Output.of(bash).succeeded();
    }

    @Test
    void theLauncherPrefersTheArchivesJava() throws Exception {
        assertThat(pack("-static", "17.0.9", PROCESSOR))
                .contains("libexec/java/bin/java", ".tar.gz: OK", "\nbundled")
                .doesNotContain("src.zip");
    }

    @Test
    void theLauncherNamesBothProcessorsOfAnArchiveForAnotherMachine() throws Exception {
        String other = PROCESSOR.equals("aarch64") ? "x86_64" : "aarch64";

        assertThat(pack("-static", "17.0.9", other))
                .contains("is for Linux " + other + ", and this machine is Linux")
                .doesNotContain("\nbundled");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    -O0 | 17.0.9 | amd64 | bin/java needs glibc 2.3
                    -nostartfiles -e main -L. -Wl,--no-as-needed -lother | 17.0.9 | amd64 | needs libother.so
                    -static | 1.8.0_402 | amd64 | it is Java 1.8.0_402
                    -static | 17.0.9 | s390x | it is for Linux on s390x
                    """)
    void aJavaThatOldHostsCannotRunIsRefused(
            String options, String version, String processor, String reason) throws Exception {
        assertThat(pack(options, version, processor)).contains("cannot be packed", reason);
        assertThat(folder.resolve("out")).doesNotExist();
    }
}
