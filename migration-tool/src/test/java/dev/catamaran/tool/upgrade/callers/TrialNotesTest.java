package dev.catamaran.tool.upgrade.callers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialNotesTest {
    @Test
    void aNoteOfSeveralTrialsIsPrintedAndKeptOnce(@TempDir Path job) throws IOException {
        List<String> lines = List.of("Replayed 3 reads.", TrialNotes.NOT_COMPARED + "the metrics.");
        List<String> logged = new ArrayList<>();

        TrialNotes.add(job, lines, logged::add);
        TrialNotes.add(job, lines, logged::add);

        assertThat(logged).containsExactly(lines.get(0), lines.get(1), lines.get(0));
        assertThat(TrialNotes.of(job).lines()).containsExactly(lines.get(1));
    }

    @Test
    void theSummaryHasOnlyWhatTheUpgradedServerConfirms() {
        TrialNotes notes =
                new TrialNotes(
                        List.of(
                                TrialNotes.ofMetrics(List.of("nacos_late{}", "nacos_gone{}")),
                                TrialNotes.DIFFERS
                                        + "GET /v1/ns/service drops the header Location."));

        assertThat(notes.summaryLines(() -> "nacos_late 1"))
                .singleElement()
                .asString()
                .contains("nacos_gone")
                .doesNotContain("nacos_late");
        assertThat(notes.summaryLines(() -> "")).isEmpty();
        assertThat(notes.unconfirmed()).singleElement().asString().contains("Location");
    }
}
