package dev.catamaran.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.server.member.report.SelfFacts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release archive on a machine that has only Java. RehearseIT runs from it too. */
@InSuite(Suite.TOOLS)
class ReleaseIT {

    @TempDir Path folder;

    @Test
    void hasWhatAnInstallationNeedsAndWritesOnlyIntoTheUsersHome() throws Exception {
        UnpackedRelease release = UnpackedRelease.in(folder).readOnly();
        Path share = release.installation().resolve("share");

        assertThat(share.resolve("systemd/catamaran.service"))
                .content()
                .contains("catamaran serve");
        assertThat(share.resolve("systemd/catamaran-companion.service"))
                .content()
                .contains("catamaran companion");
        assertThat(share.resolve("bash-completion/completions/catamaran"))
                .content()
                .contains("complete -F", "for-nacos2");
        assertThat(share.resolve("man/man1/catamaran-serve.1")).content().contains("\\-\\-address");
        assertThat(share.resolve("man/man1/catamaran-rebuild-plan.1")).isNotEmptyFile();

        Path home = Files.createDirectories(release.userHome().resolve("home/conf")).getParent();
        Files.createDirectories(home.resolve("data"));
        Files.writeString(home.resolve("conf/cluster.conf"), "127.0.0.1:8848\n");
        Output.of("chmod", "-R", "a+rwX", home.toString()).succeeded();
        Output.of(release.verb("backup", "home", "--to", "backup")).succeeded();
        assertThat(Output.of(release.verb("jobs", "list")).succeeded()).contains("backup");
    }

    @Test
    void theArchiveItsChecksumBothProgramsAndTheImageHaveOneVersion() throws Exception {
        UnpackedRelease release = UnpackedRelease.in(folder);
        Path checkout = UnpackedRelease.checkout();
        String version = SelfFacts.VERSION;

        assertThat(Output.of(release.verb("--version")).succeeded().strip())
                .isEqualTo("catamaran " + version);
        assertThat(checkout.resolve("Dockerfile"))
                .content()
                .contains("image.version=\"" + version + "\"");
        Output.of(
                        new ProcessBuilder(
                                        "sha256sum",
                                        "-c",
                                        "catamaran-" + version + ".tar.gz.sha256")
                                .directory(checkout.resolve("target").toFile()))
                .succeeded();
    }

    @Test
    @Tag("full")
    void aMemberStartsFromTheArchiveThatWarmUpWrote() throws Exception {
        UnpackedRelease release = UnpackedRelease.in(folder).readOnly();
        Path archive = release.userHome().resolve(".cache/catamaran/classes.jsa");
        ProcessBuilder warmUp = release.verb("warm-up", "--json");
        // a trial member that obeyed this would wait for the others
        warmUp.environment().put("CATAMARAN_PLANNED", "127.0.0.1:1001,127.0.0.1:1002");

        assertThat(Output.of(warmUp).succeeded()).contains(archive.toString());

        Path console = folder.resolve("console.log");
        ProcessBuilder serve = release.verb("serve", "--address", Addresses.free(1).get(0));
        // with this flag the JVM stops at an archive that it cannot use
        serve.environment().put("CATAMARAN_JAVA_OPTS", "-Xshare:on");
        Process member = serve.redirectErrorStream(true).redirectOutput(console.toFile()).start();
        try {
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(console).content().contains("catamaran ready"));
            assertThat(Files.readString(Path.of("/proc", Long.toString(member.pid()), "maps")))
                    .contains(archive.toString());
        } finally {
            member.destroyForcibly().waitFor();
        }
    }
}
