package dev.catamaran.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.settings.JavaCommand;
import dev.catamaran.registry.settings.ProcessSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that the driver has started in a cluster without authentication. */
@Tag("full")
class JobTokenMemberTest {
    private static final String TOKEN = "0123456789abcdef";
    private static final String SWITCHES = "/nacos/v1/ns/operator/switches";
    private static final String FINALIZE = "entry=doubleWriteEnabled&value=false";
    private static final String[] FORM = {"Content-Type", "application/x-www-form-urlencoded"};

    @Test
    void onlyTheTokenMovesTheClusterAndNacosRoutesStayOpen(@TempDir Path home, @TempDir Path saved)
            throws Exception {
        ProcessSettings settings =
                ProcessSettings.of(
                        "1.4.8", List.of(), JavaCommand.parse(List.of("java"), Map.of()), Map.of());
        Path file = Files.write(saved.resolve("settings.json"), settings.toJson());
        Files.writeString(saved.resolve("catamaran-admin-token"), TOKEN + "\n");
        String order = "{\"to\":\"MIRRORING\",\"reason\":\"test\",\"dryRun\":true}";

        try (LiveMember member =
                LiveMember.startWithVariables(
                        home, Map.of(ProcessSettings.VARIABLE, file.toString()))) {
            assertThat(
                            List.of(
                                    member.send("POST", "/catamaran/v1/phase", order),
                                    member.send(
                                            "POST",
                                            "/catamaran/v1/phase",
                                            order,
                                            "Authorization",
                                            "Bearer other"),
                                    member.send("PUT", SWITCHES + "?" + FINALIZE, ""),
                                    member.send(
                                            "PUT", "/nacos/v2/ns/ops/switches", FINALIZE, FORM)))
                    .allSatisfy(
                            answer ->
                                    assertThat(answer)
                                            .startsWith("403 ")
                                            .contains("catamaran-admin-token"));

            assertThat(
                            member.send(
                                    "POST",
                                    "/catamaran/v1/phase",
                                    order,
                                    "Authorization",
                                    "Bearer " + TOKEN))
                    .doesNotStartWith("403");
            assertThat(member.send("GET", "/catamaran/v1/status", "")).startsWith("200 ");
            assertThat(member.send("PUT", SWITCHES, "entry=check&value=false&debug=true", FORM))
                    .isEqualTo("200 ok");
        }
    }
}
