package dev.catamaran.tool.command.data;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.CatamaranTool;
import dev.catamaran.tool.config.FakeConfigServer;
import dev.catamaran.tool.model.config.Beta;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Namespace;
import dev.catamaran.tool.records.ExportFile;
import dev.catamaran.tool.records.ExportHeader;
import dev.catamaran.tool.records.RecordSet;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The verbs export, migrate and verify with {@code --include}. */
class IncludeTest {

    private static final ConfigKey KEY = new ConfigKey("dev", "G", "app.yaml");
    private static final String BOTH = " --include configs,namespaces";

    @TempDir Path folder;

    private FakeConfigServer source;
    private FakeConfigServer target;
    private Path file;

    @BeforeEach
    void startServers() throws IOException {
        file = folder.resolve("export.jsonl");
        source = new FakeConfigServer("1.4.6");
        target = new FakeConfigServer("2.5.1");
        source.put(new Namespace("dev", "开发", ""));
        source.put(Config.of(KEY, "\uFEFF密码: s3cret \r\n\u2028\u00a0"));
        source.put(new Beta(KEY, "灰度", "127.0.0.2", ""));
    }

    @AfterEach
    void stopServers() {
        source.close();
        target.close();
    }

    /** Checks the exit code and returns all that was printed. */
    private String run(int exit, String line) {
        String[] words =
                Stream.of(line.split(" ", -1))
                        .map(
                                word ->
                                        switch (word) {
                                            case "SOURCE" -> source.url();
                                            case "TARGET" -> target.url();
                                            case "FILE" -> file.toString();
                                            case "FOLDER" -> folder.toString();
                                            case "JOURNAL" -> "--journal=" + folder.resolve("jobs");
                                            default -> word;
                                        })
                        .toArray(String[]::new);
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        int actual = CatamaranTool.commandLine().setOut(out).setErr(out).execute(words);
        assertThat(actual).as(text.toString()).isEqualTo(exit);
        return text.toString();
    }

    private static JsonNode json(String printed) {
        assertThat(printed).contains("{");
        return JsonMapper.shared().readTree(printed.substring(printed.indexOf('{')));
    }

    @Test
    void anExportIsMigratedResumedAndVerified() {
        assertThat(run(0, "export --from-live SOURCE --out FILE" + BOTH))
                .contains("namespaces 1, betas 1, configs 1");
        assertThat(run(1, "verify FILE TARGET" + BOTH)).contains("- config " + KEY, "different");
        assertThat(run(0, "migrate --from FILE --to TARGET JOURNAL --dry-run" + BOTH))
                .contains("+ beta " + KEY, "3 writes")
                .doesNotContain("s3cret");
        assertThat(target.writes()).isZero();

        target.writesLeft = 2;
        JsonNode failed = json(run(1, "migrate --from FILE --to TARGET JOURNAL --json" + BOTH));
        assertThat(failed.at("/configuration/failures/first/0").asString()).contains("over quota");
        target.writesLeft = 1;
        run(0, "jobs resume JOURNAL " + failed.path("job").asString());
        assertThat(target.configs).isEqualTo(source.configs);
        assertThat(run(0, "verify SOURCE TARGET" + BOTH)).endsWith("equal\n");

        target.put(Config.of(KEY, "newer"));
        JsonNode verified = json(run(1, "verify FILE TARGET --json --include configs"));
        assertThat(verified.at("/configuration/differences/first/0/field").asString())
                .isEqualTo("md5");
    }

    @Test
    void aNamespaceThatMigrateDeclaredForItsInstancesIsNoDifference() {
        run(0, "migrate --from SOURCE --to TARGET JOURNAL" + BOTH);

        target.put(new Namespace("undeclared", "undeclared", ""));
        assertThat(run(0, "verify SOURCE TARGET" + BOTH))
                .contains("only B declares namespace undeclared");

        target.put(new Namespace("other", "Another team", ""));
        assertThat(run(1, "verify SOURCE TARGET" + BOTH)).contains("+ namespace other");
    }

    @Test
    void anExportReadsTheSameHoweverItWasSaved() throws IOException {
        source.put(Config.of(KEY, "密码: s3cret \r\n"));
        run(0, "export --from-live SOURCE --out FILE" + BOTH);
        String clean = Files.readString(file);
        for (byte[] saved :
                List.of(
                        ("\uFEFF" + clean.replace("\n", "\r\n") + "\r\n").getBytes(UTF_8),
                        clean.getBytes(UTF_16),
                        clean.strip().getBytes(Charset.forName("GBK")))) {
            Files.write(file, saved);
            run(0, "verify FILE SOURCE" + BOTH);
        }
    }

    @Test
    void anExportThatWasCutOffOrEditedIsNotMigrated() throws IOException {
        run(0, "export --from-live SOURCE --out FILE" + BOTH);
        String clean = Files.readString(file);
        for (String damaged :
                List.of(
                        clean.substring(0, clean.indexOf('\n') + 1),
                        clean.substring(0, clean.indexOf("{\"kind\":\"config\"")),
                        clean.substring(0, clean.indexOf("s3cret") + 6),
                        clean.replace("s3cret", "s3cret!"),
                        clean.replace("\"ips\":\"127.0.0.2\"", "\"ips\":null"),
                        clean.replace("\"content\":\"灰度\",", ""),
                        clean + "null\n")) {
            Files.writeString(file, damaged);
            assertThat(run(1, "migrate --from FILE --to TARGET JOURNAL --dry-run" + BOTH))
                    .contains("cut off or edited")
                    .doesNotContain("s3cret");
        }
    }

    @Test
    void aFileIsNotTakenToBeEmptyInAPartThatItLacks() throws IOException {
        run(0, "export --from-live SOURCE --out FILE --include configs");
        assertThat(run(3, "verify FILE FILE")).contains("holds no naming");
        assertThat(run(3, "verify FILE FILE --include namespaces")).contains("holds no namespaces");

        ExportFile.write(RecordSet.EMPTY, ExportHeader.of(RecordSet.EMPTY, "test", ""), file);
        assertThat(Files.readString(file)).contains("\"format\":1,").doesNotContain("naming");
        run(0, "verify FILE FILE");
        assertThat(run(3, "verify FILE FILE --include all")).contains("holds no configs");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 | verify SOURCE TARGET --include config | is unknown",
                "2 | verify SOURCE TARGET --to-db jdbc:mysql://127.0.0.1/a | needs --include",
                "2 | verify FOLDER TARGET --include all --from-db jdbc:mysql://127.0.0.1/a | live",
                "2 | verify SOURCE TARGET --include all --to-db jdbc:postgresql://127.0.0.1/a |"
                        + " mysql",
                "2 | verify SOURCE TARGET --include all --to-db"
                        + " jdbc:mysql://127.0.0.1/a?password=s3cret | CATAMARAN_TO_DB_PASSWORD",
                "2 | migrate --from SOURCE --to TARGET JOURNAL --include all --mirror | naming"
                        + " records only",
                "3 | export --from FOLDER --include configs | import-derby"
            })
    void wrongUsageSaysWhatToDo(int exit, String line, String advice) {
        assertThat(run(exit, line)).contains(advice).doesNotContain("s3cret");
    }

    @Test
    void exportTakesAHostAndPortAndTellsScriptsOfARefusal() {
        assertThat(run(2, "verify FILE FILE")).contains("does not exist");
        String export =
                "export --from-live "
                        + source.url().replace("http://", "")
                        + " --out FILE --json"
                        + BOTH;
        run(0, export);
        assertThat(run(3, export)).contains("{\"complete\":false,\"refused\":");
    }
}
