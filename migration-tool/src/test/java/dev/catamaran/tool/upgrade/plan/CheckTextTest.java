package dev.catamaran.tool.upgrade.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.DerbyRemedy;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckTextTest {
    @Test
    void notesAreGrouped() {
        assertThat(
                        CheckText.notes(
                                List.of(
                                        "a flag is dropped",
                                        "a: Security: logins are off",
                                        "Callers: the console moves")))
                .containsExactly(
                        "What applications will notice:",
                        "  - the console moves",
                        "Security:",
                        "  - a: logins are off",
                        "Routine notes:",
                        "  - a flag is dropped");
    }

    @Test
    void onlyRoutineNotesAreLeftOut() {
        List<String> notes =
                List.of(
                        "a flag is dropped",
                        "Deployment: a new volume",
                        "Not compared: scripts",
                        "Callers: these change");

        assertThat(CheckText.notes(CheckText.withoutRoutine(notes)))
                .containsExactly(
                        "What applications will notice:",
                        "  - these change",
                        "What changes in the deployment:",
                        "  - a new volume",
                        "What could not be compared:",
                        "  - scripts");
    }

    @Test
    void aClusterOnDerbyIsRefusedOnce() {
        List<Finding> findings = new ArrayList<>();
        for (String node : List.of("a", "b", "c")) {
            findings.add(
                    new Finding(
                            "",
                            "no-way",
                            node + ": embedded; " + DerbyRemedy.TEXT,
                            "remove this obstacle"));
            findings.add(
                    new Finding(
                            node,
                            "embedded-derby",
                            "it uses Derby",
                            DatabaseSettings.embeddedRemedy(node)));
            findings.add(new Finding(node, "disk", "it is full", "free 1 GB"));
        }
        findings.add(new Finding("", "no-way", "embedded", DerbyRemedy.TEXT));
        assertThat(String.join("\n", CheckText.findings(findings)))
                .containsOnlyOnce(DerbyRemedy.TEXT)
                .containsOnlyOnce("free 1 GB")
                .containsOnlyOnce("no-way")
                .doesNotContain("embedded-derby at")
                .containsSubsequence(
                        "no-way: a: embedded", "Do: ", "disk at a", "disk at c", "Do: free");
    }

    @Test
    void onlyVerboseShowsMoreThanThreeLinesOrAnException() {
        List<String> shown =
                CheckText.withoutRoutine(
                        List.of(
                                "Callers: " + "a long note ".repeat(100),
                                "Security: GET /v1/x answered 500: caused: Cannot invoke a()",
                                "Not compared: clients: java.net.SocketException: reset"));

        assertThat(CheckText.notes(shown))
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(3 * 120))
                .noneMatch(line -> line.contains("invoke") || line.contains("Exception"))
                .filteredOn(line -> line.contains("--verbose"))
                .hasSize(3);
    }
}
