package dev.catamaran.tool.command.data;

import static dev.catamaran.tool.records.SomeRecords.service;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.CatamaranTool;
import dev.catamaran.tool.live.FakeNacos;
import dev.catamaran.tool.live.FakeNacos.Kind;
import dev.catamaran.tool.records.ExportFile;
import dev.catamaran.tool.records.SomeRecords;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No verb takes an export that lacks records for a complete one. */
class IncompleteExportTest {

    @TempDir Path folder;

    private final StringWriter text = new StringWriter();

    @Test
    void writesTheNeighboursOfAnUnreadableInstanceAndNamesIt() throws IOException {
        String file = folder + "/export.jsonl";
        try (FakeNacos fake = serving(Kind.V1_CATALOG, "orders")) {
            fake.answering(
                    "/catalog/instances",
                    200,
                    """
                    {"count":2,"list":[{"ip":"127.0.0.9","port":80,"ephemeral":false},
                    {"ip":"127.0.0.8","port":80,"ephemeral":false,"metadata":{"k":"\\ud83d"}}]}
                    """);

            assertThat(run("export", "--from-live", fake.url(), "--out", file)).isOne();
            assertThat(text.toString()).contains("incomplete: public##G@@orders/127.0.0.8:80");
            assertThat(ExportFile.read(Path.of(file)).records().table().instanceCount()).isOne();
            assertThat(run("verify", file, file)).isOne();
            assertThat(
                            run(
                                    "migrate",
                                    "--from",
                                    file,
                                    "--to",
                                    fake.url(),
                                    "--dry-run",
                                    "--journal",
                                    folder + "/j"))
                    .isEqualTo(3);
            assertThat(text.toString()).contains("the source is incomplete");
        }
    }

    @Test
    void writesFromADoubtfulServerOnlyWhenAllowed() throws IOException {
        Path file = folder.resolve("export.jsonl");
        try (FakeNacos fake = serving(Kind.V2, "orders")) {
            fake.answering("/cluster/self", 404, "Not Found");

            assertThat(run("export", "--from-live", fake.url(), "--out", file + "")).isEqualTo(3);
            assertThat(file).doesNotExist();
            assertThat(
                            run(
                                    "export",
                                    "--from-live",
                                    fake.url(),
                                    "--out",
                                    file + "",
                                    "--allow-incomplete"))
                    .isOne();
            assertThat(ExportFile.read(file).header().missing())
                    .singleElement()
                    .asString()
                    .contains("raft leader");
        }
    }

    @Test
    void namesAnExportedRecordThat2xCannotHold() throws IOException {
        try (FakeNacos fake = serving(Kind.V1_CATALOG, "no good")) {
            assertThat(run("export", "--from-live", fake.url())).isZero();
            assertThat(text.toString()).contains("2.x cannot hold it: public##G@@no good");
        }
    }

    private static FakeNacos serving(Kind kind, String name) throws IOException {
        return new FakeNacos(kind).holding(SomeRecords.of(service("public", name, 80)));
    }

    private int run(String... arguments) {
        PrintWriter out = new PrintWriter(text);
        return CatamaranTool.commandLine().setOut(out).setErr(out).execute(arguments);
    }
}
