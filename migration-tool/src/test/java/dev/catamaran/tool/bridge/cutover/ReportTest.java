package dev.catamaran.tool.bridge.cutover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReportTest {

    @Test
    void namesStayTextOnThePage() {
        String name = "<script>alert(1)</script>";
        Report report =
                new Report(
                        false,
                        "a",
                        "b",
                        List.of(new Report.Usage("registers", name, "[::1]:80", name, "a", "b")),
                        List.of(name),
                        List.of(name));

        assertThat(report.html())
                .doesNotContain("<script")
                .contains("&lt;script&gt;", "<td>[::1]<td>");
    }

    @Test
    void aClientCannotStartALineOfTheText() {
        String forged = "app\nFORGED";
        Report.Usage usage = new Report.Usage("subscribes", forged, "127.0.0.9", forged, "", "");

        assertThat(
                        new Report(false, "", "", List.of(usage), List.of(forged), List.of(forged))
                                .lines())
                .noneMatch(line -> line.contains("\n"))
                .contains("  app\\nFORGED");
    }
}
