package dev.catamaran.tool.upgrade.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.Node;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.plan.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessRunnerTest {

    private static final String NODE = "127.0.0.1:8848";
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir Path folder;

    private ProcessRunner runner(CommandName name, Duration limit, String... arguments) {
        UpgradeFile file =
                new UpgradeFile(
                        List.of(new Node(NODE, Map.of("host", "a b; touch x"))),
                        Optional.empty(),
                        "/nacos",
                        new UpgradeFile.Times(LONG, LONG, limit, LONG, LONG),
                        UpgradeFile.AllowedMissing.DEFAULT,
                        Map.of(name, List.of(List.of(arguments))));
        return new ProcessRunner(file, folder, folder);
    }

    private void run(CommandName name, String... arguments) throws Exception {
        runner(name, LONG, arguments).run(name, NODE, Step.of(Step.Kind.PREFLIGHT));
    }

    @Test
    void noShellReadsAnArgument() throws Exception {
        run(CommandName.CHECK_NODE, "touch", "{host}");

        assertThat(folder.resolve("a b; touch x")).exists();
        assertThat(folder.resolve("x")).doesNotExist();
    }

    @Test
    void aFailureShowsTheOutputOfThisAttemptOnly() throws Exception {
        run(CommandName.STOP_NACOS1, "echo", "earlier");

        assertThatThrownBy(
                        () ->
                                run(
                                        CommandName.STOP_NACOS1,
                                        "sh",
                                        "-c",
                                        "echo out; echo err >&2; exit 7"))
                .hasMessageContainingAll("stop-nacos1 for " + NODE, "exit code 7", "| out", "| err")
                .hasMessageNotContaining("earlier");
    }

    @Test
    void aCommandThatHangsIsKilledWithItsChildren() throws Exception {
        ProcessRunner runner =
                runner(
                        CommandName.SCHEMA,
                        Duration.ofSeconds(2),
                        "sh",
                        "-c",
                        "echo waiting; sleep 600 & echo $! >child; wait");

        assertThatThrownBy(() -> runner.run(CommandName.SCHEMA, NODE, Step.of(Step.Kind.SCHEMA)))
                .hasMessageContainingAll("did not end within 2 s", "| waiting");
        long child = Long.parseLong(Files.readString(folder.resolve("child")).strip());
        // a zombie that nobody has collected yet has no command
        await().until(() -> ProcessHandle.of(child).flatMap(it -> it.info().command()).isEmpty());
    }

    @Test
    void aCommandOfAnInterruptedRunEndsBeforeTheNextBegins() throws Exception {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> run(CommandName.BACKUP_HOME, "sh", "-c", "sleep 1; touch first"))
                .isInstanceOf(InterruptedException.class);

        run(CommandName.BACKUP_HOME, "mv", "first", "second");

        assertThat(folder.resolve("second")).exists();
    }

    @Test
    void thePackedRecordsReachEveryUnpackWithoutTheMessages() throws Exception {
        run(CommandName.PACK_RECORDS, "echo", "stale");
        run(CommandName.PACK_RECORDS, "sh", "-c", "echo records; echo message >&2");
        run(CommandName.UNPACK_RECORDS, "sh", "-c", "cat >received");

        assertThat(folder.resolve("received")).hasContent("records");
        assertThatThrownBy(() -> run(CommandName.PACK_RECORDS, "true"))
                .hasMessageContaining("printed nothing");
    }

    @Test
    void aMissingProgramIsFoundBeforeTheRun() {
        UpgradeFile file = runner(CommandName.START_NACOS1, LONG, "./start.sh").file();

        assertThat(ProcessRunner.missingPrograms(file, folder))
                .containsExactly("start-nacos1: ./start.sh");
    }

    @Test
    void commandsOfOneDriverRunSideBySide() throws Exception {
        Parallel.map(
                List.of("a", "b"),
                2,
                name -> {
                    try {
                        run(
                                CommandName.CHECK_NODE,
                                "sh",
                                "-c",
                                "touch $0; until [ -e a ] && [ -e b ]; do sleep 0.1; done",
                                name);
                        return name;
                    } catch (Exception e) {
                        throw new IOException(e);
                    }
                });
        assertThat(folder).isDirectoryNotContaining("glob:**.pid");
    }

    @Test
    void aQuestionThatHangsNamesItsLimit() {
        assertThatThrownBy(
                        () ->
                                new CommandProcess(folder, folder, Duration.ofSeconds(1))
                                        .ask(List.of("sleep", "60"), CommandProcess.Input.NONE))
                .hasMessageContaining("sleep did not end within 1 s");
    }
}
