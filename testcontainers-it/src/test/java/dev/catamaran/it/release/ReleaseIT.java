package dev.catamaran.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.server.member.report.SelfFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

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
    void everyLinkOfItsManualLeadsToAFileInIt() throws Exception {
        Path root = UnpackedRelease.in(folder).installation();
        List<Path> targets = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path page :
                    files.filter(
                                    file ->
                                            file.toString().endsWith(".md")
                                                    && !file.startsWith(root.resolve("share")))
                            .toList()) {
                Pattern.compile("]\\(([^):#]+)[)#]")
                        .matcher(Files.readString(page))
                        .results()
                        .forEach(link -> targets.add(page.resolveSibling(link.group(1))));
            }
        }

        assertThat(targets).hasSizeGreaterThan(500).filteredOn(Files::notExists).isEmpty();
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
    void accountsForEveryJarAndHasOnlySupportedNativeLibraries() throws Exception {
        Path root = UnpackedRelease.in(folder).installation();
        List<Path> jars;
        try (Stream<Path> files = Files.walk(root)) {
            jars = files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
        JsonNode bom = JsonMapper.shared().readTree(root.resolve("share/sbom.cdx.json"));

        assertDescribes(bom, root, jars);
        assertLicences(bom, root);
        assertNativeLibraries(jars);
        assertThat(root.resolve("SECURITY.md")).isNotEmptyFile();
    }

    private static void assertDescribes(JsonNode bom, Path root, List<Path> jars) {
        assertThat(bom.path("bomFormat").asString()).isEqualTo("CycloneDX");
        List<Path> described = new ArrayList<>();
        for (JsonNode component : bom.path("components")) {
            for (JsonNode copy : component.at("/evidence/occurrences")) {
                Path jar = root.resolve(copy.path("location").asString());
                assertThat(jar).hasDigest("SHA-256", component.at("/hashes/0/content").asString());
                described.add(jar);
            }
        }
        assertThat(described).containsExactlyInAnyOrderElementsOf(jars);
        assertThat(bom.findParents("pedigree"))
                .as("the changed jars, which NOTICE names")
                .extracting(component -> component.path("name").asString())
                .containsExactly(
                        "grpc-netty-shaded", "jline-native", "jna", "rocksdbjni", "rocksdbjni");
    }

    private static void assertLicences(JsonNode bom, Path root) throws IOException {
        Path licences = root.resolve("share/licenses");
        String list = Files.readString(licences.resolve("THIRD-PARTY.txt"));
        for (JsonNode component : bom.path("components")) {
            String name = component.path("name").asString();
            String version = component.path("version").asString();
            String licence = component.at("/licenses/0/expression").asString();
            assertThat(licence.split(" OR ", -1))
                    .anyMatch(id -> Files.exists(licences.resolve(id + ".txt")));
            if (!component.path("group").asString().equals("dev.catamaran")) {
                assertThat(list).contains(name + ":" + version + "\t" + licence);
            }
        }
        assertThat(licences).isDirectoryRecursivelyContaining("glob:**/tomcat-embed-core-*/NOTICE");
        assertThat(root.resolve("NOTICE")).content().contains("Caucho", "MariaDB");
    }

    private static void assertNativeLibraries(List<Path> jars) throws IOException {
        Pattern library = Pattern.compile("\\.(so|dll|a|jnilib|dylib)$");
        List<String> found = new ArrayList<>();
        for (Path jar : jars) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                zip.stream()
                        .map(ZipEntry::getName)
                        .filter(library.asPredicate())
                        .forEach(found::add);
            }
        }
        assertThat(found)
                .contains(
                        "librocksdbjni-linux64.so",
                        "librocksdbjni-linux64-musl.so",
                        "librocksdbjni-linux-aarch64.so",
                        "com/sun/jna/linux-x86-64/libjnidispatch.so",
                        "com/sun/jna/linux-aarch64/libjnidispatch.so")
                .noneMatch(name -> name.endsWith(".dll"))
                .allMatch(name -> name.matches(".*(x86.|linux|aarch_?|arm)64.*"));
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
