package dev.catamaran.tool.upgrade.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.process.ProcessRunner;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class UpgradeFileReaderTest {

    private static final String FILE =
            """
            nodes:
              - {address: "10.0.0.1:8848", host: a}
              - {address: "10.0.0.2:8848", host: b}
              - {address: "10.0.0.3:8848", host: "$1 {port} 主机"}
            companion: none
            soak: 2h
            allow-missing: {ephemeral: 2.5%}
            timeouts: {gate: 90s}
            commands:
              stop-nacos1: [ssh, "{host}", 010, no, "${host}", '{"a":1}', "{ip}/{port}"]
              start-catamaran: [[one], [two]]
              stop-catamaran: [x]
              start-nacos2: [x]
              stop-nacos2: [x]
              pack-records: [x]
              unpack-records: [x]
              prepare-nacos1: [x]
              start-nacos1: [x]
            """;

    @TempDir Path folder;

    @Test
    void aPlatformWithoutCommandsHasOnlyTheHooksThatAreWritten() throws Exception {
        UpgradeFile file =
                UpgradeFileReader.parse(
                        "u.yaml",
                        """
                        platform: compose
                        compose: {project: p, files: [c.yaml], dir: d, image: "c:1", nacos2-image: "n:2"}
                        nodes:
                          - {address: "a:8848", service: one}
                          - {address: "b:8848", service: two}
                          - {address: "c:8848", service: three}
                        companion: none
                        hooks:
                          before-node: [./drain, "{service}", "{address}"]
                        """);

        assertThat(file.arguments(CommandName.BEFORE_NODE, "b:8848"))
                .containsExactly(List.of("./drain", "two", "b:8848"));
        assertThat(file.has(CommandName.BEFORE_NODE)).isTrue();
        assertThat(file.has(CommandName.AFTER_NODE)).isFalse();
        assertThat(ProcessRunner.missingPrograms(file, folder)).contains("before-node: ./drain");
    }

    @Test
    void argumentsStayAsWrittenAndValuesAreNotFilledAgain() throws Exception {
        UpgradeFile file = UpgradeFileReader.parse("u.yaml", FILE);

        assertThat(file.arguments(CommandName.STOP_NACOS1, "10.0.0.3:8848"))
                .containsExactly(
                        List.of(
                                "ssh",
                                "$1 {port} 主机",
                                "010",
                                "no",
                                "${host}",
                                "{\"a\":1}",
                                "10.0.0.3/8848"));
        assertThat(file.arguments(CommandName.START_CATAMARAN, "10.0.0.1:8848")).hasSize(2);
        assertThat(file.times().soak()).isEqualTo(Duration.ofHours(2));
        assertThat(file.times().gate()).isEqualTo(Duration.ofSeconds(90));
        assertThat(file.allowedMissing()).isEqualTo(new UpgradeFile.AllowedMissing(2.5, 0));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    soak: 2h | sok: 2h | line 6, sok: unknown key
                    soak: 2h | hooks: {after-step: [x]} | line 6, hooks.after-step: unknown key
                    soak: 2h | hooks: {after-node: [x, "{pod}"]} | line 6, hooks.after-node: {pod} has no value
                    stop-catamaran: [x] | before-node: [x] | line 12, commands.before-node: unknown key
                    soak: 2h | soak: 2 | line 6, soak: '2' is not a duration
                    soak: 2h | soak: | line 6, soak: '' is not a duration
                    soak: 2h | companion: none | line 6, companion: this key is also on line 5
                    soak: 2h | context-path: nacos | line 6, context-path: expected a path
                    2.5% | 0.1 | line 7, allow-missing.ephemeral: '0.1' is not a percentage
                    90s | 0s | line 8, timeouts.gate: a timeout of zero
                    companion: none | # none | line 1: the key companion is missing
                    companion: none | companion: 10.0.0.1:8858 | line 9, commands: the key start-companion is missing
                    companion: none | companion: 10.0.0.1:8848 | line 5, companion: 10.0.0.1:8848 is a node already
                    10.0.0.2:8848 | 10.0.0.1 | line 3, nodes.address: 10.0.0.1:8848 is a node already
                    10.0.0.2:8848 | -oProxyCommand | line 3, nodes.address: '-oProxyCommand' is not an address
                    , host: b |  | line 10, commands.stop-nacos1: {host} has no value for 10.0.0.2:8848
                    host: b | port: 1 | line 3, nodes.port: a variable's name
                    - {address: "10.0.0.2 | # | line 1, nodes: a cluster needs three servers
                    "{host}" | {host} | line 10, commands.stop-nacos1: expected one value. Put quotes
                    stop-catamaran: [x] | stop-catamaran: kill it | line 12, commands.stop-catamaran: expected a list
                    stop-catamaran: [x] | stop-catamaran: [] | line 12, commands.stop-catamaran: expected a list
                    stop-catamaran: [x] | stop-catamaran: [x | from line 12
                    pack-records: [x] | # gone | line 9, commands: the key pack-records is missing
                    "{host}" | "{HOST}" | line 10, commands.stop-nacos1: {HOST} would not be filled in. Write {host}
                    "{host}" | "{ host }" | { host } would not be filled in
                    host: b | host: ~ | line 3, nodes.host: the variable has no value
                    host: b | <<: {user: x} | line 3, nodes.<<: merge keys are not supported
                    soak: 2h | soak：2h | Replace ： in line 6
                    ssh, "{host}", | ssh，"{host}"， | Replace ， in line 10
                    "{host}" | “{host}” | Replace “ in line 10
                    soak: 2h | on-harm: ignore | line 6, on-harm: write stop or undo
                    soak: 2h | nacos2: a.tar.gz | line 6, nacos2: this key belongs to platform: hosts
                    soak: 2h | platform: hosts | line 9, commands: this key belongs to platform: commands
                    """)
    void aMistakeIsNamedWithItsLineAndKey(String right, String wrong, String message) {
        int at = FILE.indexOf(right);
        String text =
                FILE.substring(0, at)
                        + (wrong == null ? "" : wrong)
                        + FILE.substring(at + right.length());

        assertThatThrownBy(() -> UpgradeFileReader.parse("u.yaml", text))
                .isInstanceOf(InvalidFileException.class)
                .hasMessageStartingWith("u.yaml line ")
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "GBK"})
    void theEncodingAndTheLineEndsDoNotMatter(String encoding) throws Exception {
        Path saved = folder.resolve("u.yaml");
        Files.writeString(saved, FILE.replace("\n", "\r\n"), Charset.forName(encoding));

        assertThat(UpgradeFileReader.read(saved)).isEqualTo(UpgradeFileReader.parse("u", FILE));
    }

    @Test
    void onlyAFileThatSaysSoUndoesHarm() throws Exception {
        assertThat(UpgradeFileReader.parse("u", FILE).undoesHarm()).isFalse();
        assertThat(UpgradeFileReader.parse("u", FILE + "on-harm: undo").undoesHarm()).isTrue();
    }

    @Test
    void anInvisibleSpaceIsNamed() {
        assertThatThrownBy(
                        () -> UpgradeFileReader.parse("u", FILE.replace("soak: ", "soak:\u00a0")))
                .hasMessageContaining("<U+00A0> in line 6");
    }

    @Test
    void anEmptyOrHugeFileIsRefused() throws Exception {
        Path file = Files.writeString(folder.resolve("u.yaml"), "# nothing\n");
        assertThatThrownBy(() -> UpgradeFileReader.read(file)).hasMessageContaining("is empty");
        Files.write(file, new byte[2 << 20]);
        assertThatThrownBy(() -> UpgradeFileReader.read(file)).hasMessageContaining("1 MiB");
    }

    @ParameterizedTest
    @EnumSource(Example.class)
    void everyExampleIsAValidFileForItsCluster(Example example) throws Exception {
        List<Member> members =
                List.of(
                        new Member("nacos-0.nacos.svc", 8848),
                        new Member("10.0.0.2", 8858),
                        new Member("[fd00::3]", 8848));

        UpgradeFile file = UpgradeFileReader.parse("u.yaml", example.text(members, ""));

        assertThat(file.addresses())
                .containsExactly("nacos-0.nacos.svc:8848", "10.0.0.2:8858", "[fd00::3]:8848");
        assertThat(file.contextPath()).isEmpty();
        assertThat(file.companion().orElseThrow().address()).doesNotEndWith(":8858");
        assertThat(file.times()).isEqualTo(UpgradeFile.Times.DEFAULT);
        assertThat(file.allowedMissing()).isEqualTo(UpgradeFile.AllowedMissing.DEFAULT);
    }
}
