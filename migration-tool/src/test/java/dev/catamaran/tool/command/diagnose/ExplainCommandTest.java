package dev.catamaran.tool.command.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.WrongInputTest;
import dev.catamaran.tool.command.common.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplainCommandTest {

    @TempDir Path folder;

    @Test
    void whereNothingCouldBeReadItSaysSoAndNotThatNothingWasFound() throws IOException {
        Path empty = Files.createFile(folder.resolve("naming-server.log"));
        Path prose = Files.writeString(folder.resolve("notes.txt"), "no log entry\n");
        Path bare = Files.createDirectory(folder.resolve("bare"));

        for (Path source : List.of(empty, prose, bare, folder)) {
            WrongInputTest.Answer answer =
                    WrongInputTest.run(List.of("explain", source.toString()));

            assertThat(answer.exit()).as(source.toString()).isEqualTo(ExitCodes.REFUSED);
            assertThat(answer.text())
                    .startsWith("Nothing could be read")
                    .contains(source.toString())
                    .doesNotContain("Nothing was found");
        }
    }

    @Test
    void aLogThatCannotBeReadIsNoAllClear() throws IOException {
        Files.writeString(folder.resolve("naming-raft.log"), "2026-01-01 10:00:00,000 INFO x\n");
        assertThat(WrongInputTest.run(List.of("explain", folder.toString())).exit()).isZero();
        Files.writeString(folder.resolve("naming-server.log"), "no log entry\n");

        WrongInputTest.Answer answer = WrongInputTest.run(List.of("explain", folder.toString()));

        assertThat(answer.exit()).isEqualTo(ExitCodes.REFUSED);
        assertThat(answer.text()).contains("naming-server.log").doesNotContain("Nothing was found");
    }
}
