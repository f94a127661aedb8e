package dev.catamaran.tool.explain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;
import tools.jackson.databind.json.JsonMapper;

/** However a log was collected, it gives the findings of the plain one, or is named as unread. */
class CollectedLogsTest {

    private static final String NAME = "naming-server.log";
    private static final String UP = "2026-01-01 10:00:00,000 INFO Upgrade to 2.0.X\n";
    private static final String DOWN = "2026-01-01 10:01:00,000 INFO Downgrade to 1.X\n";
    private static final String QUIET = "2026-01-01 10:02:00,000 INFO 服务 nothing new\n";
    private static final String LOG = UP + "\n" + DOWN + "\tat a.B.c(B.java:1)\n" + QUIET;

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nacos1  | ",
                "\u001b[36mnacos_1  |\u001b[0m ",
                "nacos-1  | 2026-11-21T22:15:05.961000000Z ",
                "2026-11-21T22:15:05.961000000Z ",
                "[pod/nacos-0/nacos] ",
                "2026-11-21T22:15:05.961000000+08:00 stdout F ",
                "Nov 21 22:15:05 host1 startup.sh[811]: ",
                "11月 21 22:15:05 host1 startup.sh[811]: ",
                "2026-11-21T22:15:05+0800 host1 java[811]: ",
                "logs/naming-server.log:17:"
            })
    void readsBehindAPrefix(String prefix) throws IOException {
        write(NAME, each(LOG, line -> prefix + line));

        assertReadsAsThePlainLog(folder);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log", "MESSAGE", "message"})
    void readsJsonRecords(String field) throws IOException {
        write(
                "0a1b-json.log",
                each(LOG, line -> json(field, field.equals("log") ? line + "\n" : line)));

        assertReadsAsThePlainLog(folder);
    }

    @Test
    void joinsLinesThatAContainerRuntimeHasSplit() throws IOException {
        String cri = "2026-11-21T22:15:05.9Z stdout ";
        write(
                "cri/0.log",
                UP
                        + cri
                        + "P "
                        + DOWN.substring(0, 33)
                        + "\n"
                        + cri
                        + "F "
                        + DOWN.substring(33)
                        + QUIET);
        write(
                "docker/" + NAME,
                UP
                        + json("log", DOWN.substring(0, 33))
                        + "\n"
                        + json("log", DOWN.substring(33))
                        + "\n"
                        + QUIET);

        assertReadsAsThePlainLog(folder.resolve("cri"));
        assertReadsAsThePlainLog(folder.resolve("docker"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "x-UTF-16LE-BOM", "GBK", "ISO-8859-1"})
    void readsAnyEncodingAndLineEnd(String charset) throws IOException {
        for (String end : List.of("\r\n", "\r")) {
            write(NAME, LOG.replace("\n", end).getBytes(Charset.forName(charset)));

            assertReadsAsThePlainLog(folder);
            assertThat(explain(folder).findings().get(0).evidence())
                    .containsExactly(NAME + ":3: Downgrade to 1.X");
        }
    }

    @Test
    void readsAFileThatBeginsWithTheHoleOfACopytruncate() throws IOException {
        write(NAME, "\0".repeat(5_000) + LOG);

        assertReadsAsThePlainLog(folder);
    }

    @Test
    void readsRotatedLogsInEveryFormat() throws IOException {
        write(NAME, QUIET);
        write(NAME + ".1.zip", zip("var/log/old", DOWN));
        write(NAME + ".2.xz", xz(UP.getBytes(UTF_8)));

        assertReadsAsThePlainLog(folder);
    }

    @Test
    void readsAllMembersOfAConcatenatedGzip() throws IOException {
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        both.write(gzip(UP));
        both.write(gzip(DOWN + QUIET));
        write(NAME + ".gz", both.toByteArray());

        assertReadsAsThePlainLog(folder);
    }

    @Test
    void readsABundleOfALogsFolder() throws Exception {
        String deep = "n".repeat(120) + "/logs/";
        write("in/" + deep + NAME, LOG);
        write("in/" + deep + "config-dump.log", "no entry");
        Path tar = folder.resolve("logs.tar.gz");
        assertThat(
                        new ProcessBuilder("tar", "czf", tar.toString(), "-C", folder + "/in", ".")
                                .start()
                                .waitFor())
                .isZero();

        assertReadsAsThePlainLog(tar);
        assertReadsAsThePlainLog(write("saved.zip", zip("any-name.txt", LOG)));
    }

    @Test
    void countsAnEntryOnceHoweverOftenItWasCopiedOrLinked() throws IOException {
        Path log = write("logs/" + NAME, LOG);
        write("logs/" + NAME + ".gz", gzip(LOG));
        write("logs/" + NAME + ".1", UP + DOWN);
        Files.createSymbolicLink(folder.resolve("logs/loop"), folder);
        Path mount = Files.createSymbolicLink(folder.resolve("mount"), log.getParent());

        assertReadsAsThePlainLog(mount);
        assertReadsAsThePlainLog(log, log, folder, mount);
    }

    @Test
    void countsTheSameLineTwiceInOneFile() throws IOException {
        write(NAME, QUIET + QUIET);
        write(NAME + ".gz", gzip(QUIET + QUIET));

        assertThat(explain(folder).stories().get(0).lines()).isEqualTo(2);
    }

    @Test
    void keepsServersApartThatShareAFileAFolderOrAFolderName() throws IOException {
        String later = UP.replace("10:00", "10:30");
        write("compose/" + NAME, each(LOG, line -> "n1  | " + line) + "n2  | " + later);
        write("flat/n1-" + NAME, LOG);
        write("flat/n2-" + NAME, later);
        write("homes/n1/nacos/logs/" + NAME, LOG);
        write("homes/n2/nacos/logs/" + NAME, later);

        for (String form : List.of("compose", "flat", "homes")) {
            Explained explained = explain(folder.resolve(form));

            assertThat(explained.stories())
                    .extracting(story -> story.node().replace("/nacos", ""))
                    .containsExactly("n1", "n2");
            assertThat(explained.findings().get(0).severity()).isEqualTo(Finding.Severity.OUTAGE);
        }
    }

    @Test
    void namesEveryFileThatItCannotReadAndGivesNoAllClear() throws IOException {
        byte[] zip = zip(NAME, QUIET);
        write(NAME, QUIET);
        write(NAME + ".1.gz", Arrays.copyOf(gzip(LOG), 12));
        write(NAME + ".2.zip", Arrays.copyOf(zip, zip.length - 60));
        write(NAME + ".3.xz", Arrays.copyOf(xz(QUIET.getBytes(UTF_8)), 30));
        write(NAME + ".4.bz2", "BZh91AY&SY");
        write(NAME + ".5.gz", "");
        write(NAME + ".6", "10:01:00 Downgrade to 1.X\n");
        Files.createSymbolicLink(folder.resolve(NAME + ".7"), folder.resolve("gone"));
        write("naming-raft.log", "");
        write("data/empty-snapshot.zip", "PK\5\6" + "\0".repeat(18));
        write("data/protocol/raft/g/log/000004.log", "a log of RocksDB");

        Explain.Answer answer = Explain.logs(List.of(folder));

        assertThat(explain(folder).findings())
                .allMatch(finding -> finding.id().equals("log-not-read"))
                .extracting(finding -> finding.node().substring((folder + "/" + NAME).length()))
                .containsExactlyInAnyOrder(
                        ".1.gz", ".2.zip", ".3.xz", ".4.bz2", ".5.gz", ".6", ".7");
        assertThat(answer.complete()).isFalse();
        assertThat(answer.text())
                .contains("bzip2", "cut off", "incomplete")
                .doesNotContain("Nothing was found");
        assertThat(answer.json()).contains("\"needsAction\" : true", "\"complete\" : false");
    }

    @Test
    void readsACutArchiveUpToTheCut() throws IOException {
        byte[] whole = gzip(LOG);
        write(NAME + ".gz", Arrays.copyOf(whole, whole.length - 12));

        assertThat(explain(folder).findings())
                .extracting(Finding::id)
                .containsExactly("fell-back-on-unknown-version", "log-not-read", "went-up");
    }

    private static void assertReadsAsThePlainLog(Path... paths) throws IOException {
        Explained explained = explain(paths);

        assertThat(explained.findings())
                .extracting(Finding::id)
                .containsExactly("fell-back-on-unknown-version", "went-up");
        assertThat(explained.stories()).extracting(NodeStory::lines).containsExactly(3L);
    }

    private static Explained explain(Path... paths) throws IOException {
        return Explain.read(List.of(paths));
    }

    private static String each(String text, UnaryOperator<String> change) {
        return text.lines().map(change).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String json(String field, String text) {
        return JsonMapper.shared().writeValueAsString(Map.of(field, text, "stream", "stdout"));
    }

    private Path write(String name, String text) throws IOException {
        return write(name, text.getBytes(UTF_8));
    }

    private Path write(String name, byte[] bytes) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, bytes);
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    private static byte[] xz(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new XZOutputStream(bytes, new LZMA2Options(0))) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    private static byte[] zip(String name, String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            out.putNextEntry(new ZipEntry(name));
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    @Test
    void aFailedStartShowsItsOwnRootCause() throws IOException {
        write(
                "nacos.log",
                """
                a | 2026-03-02 09:00:13,600 ERROR Startup errors :
                a | Caused by: BeanCreationException
                b | 2026-03-02 09:00:13,601 ERROR Startup errors :
                a | Caused by: Table 'gray' doesn't exist at jdbc:mysql://db?password=hunter2
                b | Caused by: another server's
                a | 2026-03-02 09:00:13,650 WARN shutting down
                a | Caused by: InterruptedException
                a | 2026-03-02 09:00:13,676 ERROR Nacos failed to start, please see nacos.log
                """);
        assertThat(Explain.logs(List.of(folder.resolve("nacos.log"))).text())
                .contains("Table 'gray' doesn't exist")
                .doesNotContain("hunter2", "another server's", "Interrupted");
    }
}
