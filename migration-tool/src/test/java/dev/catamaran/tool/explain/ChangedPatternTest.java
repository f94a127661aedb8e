package dev.catamaran.tool.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.explain.logs.LogReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangedPatternTest {

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026/11/21 22:17:20,492",
                "21.11.2026 22:17:20 [main]",
                "21-11-2026 22:17:20"
            })
    void aLogWhosePatternChangesIsNotTakenAsRead(String time) throws IOException {
        Path log = folder.resolve("naming-server.log");
        Files.writeString(
                log,
                "2026-11-21 22:17:19,000 INFO started\n\tat a.B\n"
                        + time
                        + " INFO Downgrade to 1.X\n");

        assertThat(LogReader.read(List.of(log), (entry, server) -> {}).unread())
                .singleElement()
                .asString()
                .contains("line 3");
    }
}
