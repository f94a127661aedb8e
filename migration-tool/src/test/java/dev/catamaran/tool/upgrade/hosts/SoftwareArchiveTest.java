package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SoftwareArchiveTest {

    private static final String JAR = "target/nacos-server.jar";
    private static final Map<String, String> FILES =
            Map.of(
                    JAR,
                    "jar",
                    "bin/startup.sh",
                    "#!/bin/sh\r\necho started\r\n",
                    "conf/配置.properties",
                    "a=b\r\n",
                    "plugins/._adapter.jar",
                    "of macOS",
                    "data/protocol/log",
                    "of an earlier start");

    @TempDir Path folder;

    private Path pack(String form, String prefix) throws IOException {
        Map<String, String> files = new TreeMap<>();
        FILES.forEach((name, text) -> files.put(prefix + name, text));
        return pack(form, files);
    }

    /** A text that begins with {@code ->} makes a link in a tar. */
    private Path pack(String form, Map<String, String> files) throws IOException {
        Path archive = folder.resolve("download");
        if (form.equals("folder")) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                StandInReleases.write(archive.resolve(file.getKey()), file.getValue());
            }
        } else if (form.endsWith("zip")) {
            try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
                for (Map.Entry<String, String> file : files.entrySet()) {
                    String name = file.getKey();
                    zip.putNextEntry(
                            new ZipEntry(form.equals("zip") ? name : name.replace('/', '\\')));
                    zip.write(file.getValue().getBytes(UTF_8));
                }
            }
        } else {
            OutputStream out = Files.newOutputStream(archive);
            try (TarArchiveOutputStream tar =
                    new TarArchiveOutputStream(
                            form.equals("tar") ? out : new GZIPOutputStream(out), "UTF-8")) {
                for (Map.Entry<String, String> file : files.entrySet()) {
                    boolean link = file.getValue().startsWith("->");
                    byte[] content = link ? new byte[0] : file.getValue().getBytes(UTF_8);
                    TarArchiveEntry entry =
                            new TarArchiveEntry(
                                    file.getKey(),
                                    link ? TarConstants.LF_SYMLINK : TarConstants.LF_NORMAL,
                                    true);
                    entry.setLinkName(link ? file.getValue().substring(2) : "");
                    entry.setSize(content.length);
                    tar.putArchiveEntry(entry);
                    tar.write(content);
                    tar.closeArchiveEntry();
                }
            }
        }
        return archive;
    }

    /** Unpacks as a host does, and then runs a script there. */
    private String onHost(Path archive, String script) throws Exception {
        Path host = Files.createTempDirectory(folder, "host");
        ProcessBuilder shell =
                new ProcessBuilder("sh", "-ec", "tar -xzf -; " + script).directory(host.toFile());
        return CommandProcess.capture(
                        shell, SoftwareArchive.open(archive, JAR)::writeTar, Duration.ofMinutes(1))
                .outOrFail("");
    }

    @ParameterizedTest
    @CsvSource({
        "zip, nacos/",
        "windows-zip, nacos/",
        "zip, ''",
        "tar.gz, nacos/",
        "tar.gz, ./nacos/",
        "tar, nacos-server-2.5.2/nacos/"
    })
    void everyFormReachesTheHostAsTheSameFolder(String form, String prefix) throws Exception {
        assertThat(onHost(pack(form, prefix), "find . -type f | sort; bin/startup.sh; cat conf/*"))
                .isEqualTo(
                        "./bin/startup.sh\n./conf/配置.properties\n./" + JAR + "\nstarted\na=b\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nacos/"})
    void aFolderOrItsParentIsTakenWithoutItsData(String prefix) throws Exception {
        Path unpacked =
                pack(
                        "folder",
                        Map.of(
                                prefix + JAR, "jar",
                                prefix + "bin/startup.sh", "#!/bin/sh\necho started",
                                prefix + "data/log", "old"));
        Files.createSymbolicLink(unpacked.resolve(prefix + "logs"), Path.of("/var/log"));
        String stamp = SoftwareArchive.open(unpacked, JAR).stamp();

        assertThat(onHost(unpacked, "ls; bin/startup.sh")).isEqualTo("bin\ntarget\nstarted\n");
        assertThat(SoftwareArchive.open(unpacked, JAR).stamp()).isEqualTo(stamp);
        Files.writeString(unpacked.resolve(prefix + JAR), "new");
        assertThat(SoftwareArchive.open(unpacked, JAR).stamp()).isNotEqualTo(stamp);
    }

    @ParameterizedTest
    @ValueSource(strings = {"zip", "tar.gz", "tar"})
    void anArchiveThatIsCutOffAnywhereIsRefused(String form) throws Exception {
        Path archive = pack(form, "nacos/");
        byte[] whole = Files.readAllBytes(archive);

        for (int length = 0; length < whole.length; length += form.equals("tar") ? 128 : 7) {
            Files.write(archive, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> SoftwareArchive.open(archive, JAR), "at %d", length)
                    .hasMessageContaining("cut off");
        }
    }

    @Test
    void aZipWithAWrongChecksumIsRefused() throws Exception {
        Path archive = pack("zip", Map.of(JAR, "jar"));
        byte[] bytes = Files.readAllBytes(archive);
        int directory = new String(bytes, ISO_8859_1).indexOf("PK\1\2");
        bytes[directory + 16] ^= 1;
        Files.write(archive, bytes);

        assertThatThrownBy(() -> SoftwareArchive.open(archive, JAR))
                .hasMessageContaining("damaged");
    }

    @ParameterizedTest
    @CsvSource({
        "zip, ../x, text", "windows-zip, nacos/../../x, text", "tar.gz, /etc/x, text",
        "tar.gz, nacos/x, ->/etc", "tar.gz, nacos/conf/x, ->../..", "tar.gz, nacos/x, ->here/..",
        "tar.gz, nacos/here/x, ->.."
    })
    void anEntryThatLeadsOutsideIsRefused(String form, String name, String text) throws Exception {
        Path archive = pack(form, Map.of("nacos/" + JAR, "jar", "nacos/here", "->.", name, text));

        assertThatThrownBy(() -> SoftwareArchive.open(archive, JAR))
                .hasMessageContaining("leads outside its folder");
    }

    @Test
    void aLinkInsideTheFolderStaysALink() throws Exception {
        Path archive = pack("tar.gz", Map.of("n/" + JAR, "jar", "n/legal/copy", "->../" + JAR));

        assertThat(onHost(archive, "test -L legal/copy; cat legal/copy")).isEqualTo("jar");
    }

    @Test
    @Tag("full")
    void anArchiveBeyondTheLimitsIsRefusedBeforeItIsRead() throws Exception {
        TarArchiveEntry huge = new TarArchiveEntry(JAR);
        huge.setSize(SoftwareArchive.MAX_BYTES + 1);
        byte[] header = new byte[512];
        huge.writeEntryHeader(header);
        Map<String, String> many = new TreeMap<>();
        IntStream.rangeClosed(0, SoftwareArchive.MAX_ENTRIES).forEach(i -> many.put("f" + i, ""));

        for (Path archive :
                List.of(Files.write(folder.resolve("huge"), header), pack("zip", many))) {
            assertThatThrownBy(() -> SoftwareArchive.open(archive, JAR))
                    .hasMessage("holds more than 2 GiB or 20000 files");
        }
    }

    @Test
    void twoServersInOneFolderAreNotGuessedBetween() throws Exception {
        Path both = pack("folder", Map.of("a/" + JAR, "1", "bb/" + JAR, "2"));

        assertThatThrownBy(() -> SoftwareArchive.open(both, JAR))
                .hasMessageContaining("more than one");
    }
}
