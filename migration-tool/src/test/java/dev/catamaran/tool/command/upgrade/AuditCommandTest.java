package dev.catamaran.tool.command.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.WrongInputTest;
import dev.catamaran.tool.command.common.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditCommandTest {

    private static final String NONE = "0".repeat(64);

    /** {@code sha256sum} of the line before its hash. */
    private static final String LINE =
            "{\"sequence\":1,\"previous\":\""
                    + NONE
                    + "\",\"entry\":{},\"hash\":\"9ee66318de683803ff3a910c299ccdc829e2ef7ee8eba95cb7a01d0c39ef2d0d\"}\n";

    @TempDir Path folder;

    @Test
    void aWholeFileIsKeptAndABrokenOneIsNot() throws IOException {
        Path whole = Files.writeString(folder.resolve("whole.jsonl"), LINE);
        Path broken = folder.resolve("broken.jsonl");
        Files.writeString(broken, LINE.replace("{}", "{\"kind\":\"move\"}"));
        Path out = folder.resolve("out.jsonl");

        WrongInputTest.Answer bad = run(broken, out);
        assertThat(bad.exit()).isEqualTo(ExitCodes.FAILED);
        assertThat(bad.text()).contains("NOT WHOLE", "entry 1 was changed");
        assertThat(out).doesNotExist();

        assertThat(run(whole, out).exit()).isEqualTo(ExitCodes.DONE);
        assertThat(out).hasContent(LINE);
        assertThat(run(out, out).exit()).as("it may replace what it wrote").isZero();
    }

    @Test
    void whatIsNoAuditIsNeitherReadNorReplaced() throws IOException {
        Path notes = Files.writeString(folder.resolve("notes.txt"), "mine\n");
        Path whole = Files.writeString(folder.resolve("whole.jsonl"), LINE);

        assertThat(run(whole, notes).exit()).isEqualTo(ExitCodes.REFUSED);
        assertThat(notes).hasContent("mine\n");
        assertThat(run(folder.resolve("none"), notes.resolveSibling("new")).exit())
                .isEqualTo(ExitCodes.REFUSED);
    }

    private static WrongInputTest.Answer run(Path source, Path out) {
        return WrongInputTest.run(List.of("audit", source.toString(), "--out", out.toString()));
    }
}
