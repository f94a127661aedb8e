package dev.catamaran.tool.upgrade.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.Ssh;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Copies small stand-ins for a JRE to this machine, with the real host scripts. */
class JavaRuntimeTest {

    private static final String PROCESSOR = JavaRuntime.processor(System.getProperty("os.arch"));
    private static final String RUNS = "echo 'openjdk version \"17.0.9\"' >&2";

    @TempDir Path folder;

    private final List<String> log = new ArrayList<>();

    private Path jre(String name, String version, String processor, String program)
            throws IOException {
        Path home = folder.resolve(name);
        StandInReleases.write(home.resolve("bin/java"), "#!/bin/sh\n" + program + "\n");
        StandInReleases.write(
                home.resolve("release"),
                "JAVA_VERSION=\"%s\"\nOS_NAME=\"Linux\"\nOS_ARCH=\"%s\"\n"
                        .formatted(version, processor));
        return home;
    }

    private Optional<Finding> install(List<JavaRuntime> javas) throws Exception {
        UpgradeFile file =
                UpgradeFileReader.parse(
                        "u",
                        """
                        platform: hosts
                        way: single
                        nacos2: n.zip
                        nodes:
                          - {address: "127.0.0.1:8848", home: %1$s/home, user: %2$s, unit: none, heap: 1g,
                             java: %1$s/dir/java, dir: %1$s/dir, nacos2: %1$s/new}
                        """
                                .formatted(folder, System.getProperty("user.name")));
        RemoteHost node =
                new RemoteHost(
                        CommandProcess.WITHOUT_JOB,
                        new Ssh(Optional.empty()),
                        file,
                        file.hosts().orElseThrow().machines().get(0));
        return node.installJava(Facts.parse(node.ask("java-facts").outOrFail("")), javas, log::add);
    }

    private static List<JavaRuntime> named(Path... archives) {
        return JavaRuntime.available(List.of(archives), new ArrayList<>())
                .subList(0, archives.length);
    }

    @Test
    void aHostGetsTheJavaForItsProcessorOnceAndALaterOneInItsPlace() throws Exception {
        List<JavaRuntime> javas =
                named(jre("other", "17", "s390x", "exit 1"), jre("own", "17", PROCESSOR, RUNS));

        assertThat(install(javas)).isEmpty();
        assertThat(install(javas)).isEmpty();
        assertThat(log).hasSize(1);

        assertThat(install(named(jre("later", "21.0.1", PROCESSOR, RUNS)))).isEmpty();
        assertThat(folder.resolve("dir/java/release")).content().contains("21.0.1");
    }

    @Test
    void anotherProcessorIsNamedAndNothingIsCopied() throws Exception {
        Finding finding = install(named(jre("other", "17", "s390x", RUNS))).orElseThrow();

        assertThat(finding.evidence()).contains("processor is " + PROCESSOR, "is for s390x");
        assertThat(log).isEmpty();
    }

    @Test
    void aNewerGlibcIsNamedBesideTheHosts() throws Exception {
        Path jre = jre("new", "17", PROCESSOR, "exit 1 # GLIBC_2.9 GLIBC_2.99 GLIBC_2.17");

        Finding finding = install(named(jre)).orElseThrow();

        assertThat(finding.evidence()).matches(".*needs glibc 2\\.99, and the host has 2\\.\\d+");
        assertThat(finding.remedy()).contains("--java-archive");
    }

    @Test
    void anyOtherFailureIsQuoted() throws Exception {
        Path jre = jre("broken", "17", PROCESSOR, "echo libz.so.1 is missing; exit 127");

        assertThat(install(named(jre)).orElseThrow().evidence()).endsWith("libz.so.1 is missing");
    }

    @ParameterizedTest
    @CsvSource({"1.8.0_402", "11.0.2"})
    void anOldJavaIsRefused(String version) throws Exception {
        List<Finding> findings = new ArrayList<>();
        JavaRuntime.available(List.of(jre("old", version, PROCESSOR, RUNS)), findings);

        assertThat(findings)
                .singleElement()
                .extracting(Finding::evidence)
                .asString()
                .endsWith(version);
    }
}
