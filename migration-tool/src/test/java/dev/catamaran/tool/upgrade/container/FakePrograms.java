package dev.catamaran.tool.upgrade.container;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Answers a platform's programs in memory. Each is a point for faults. */
public final class FakePrograms implements ProgramRunner {

    public interface Program {
        /** Returns the standard output. An exception stands for exit code 1. */
        byte[] answer(List<String> command, String input) throws IOException;
    }

    private final ScenarioRun run;
    private final Program program;
    private final ByteArrayOutputStream packedRecords = new ByteArrayOutputStream();

    public FakePrograms(ScenarioRun run, Program program) {
        this.run = run;
        this.program = program;
    }

    @Override
    public void run(CommandName name, String address, List<List<String>> lists, Input input)
            throws StepFailedException, InterruptedException {
        try (OutputStream out = outputOf(name, address)) {

            for (List<String> command : lists) {
                Output ended =
                        ask(
                                command,
                                name == CommandName.UNPACK_RECORDS ? packedRecords::writeTo : input,
                                out);
                if (ended.exitCode() != 0) {
                    throw new StepFailedException.CommandFailed(
                            name.key() + ": " + ended.err(), ended.exitCode());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private OutputStream outputOf(CommandName name, String address) throws IOException {
        if (name == CommandName.PACK_RECORDS) {
            packedRecords.reset();
            return packedRecords;
        }
        return name == CommandName.PACK_OLD || name == CommandName.PACK_NEW
                ? Files.newOutputStream(CommandProcess.packedFile(run.job(), address))
                : OutputStream.nullOutputStream();
    }

    @Override
    public Output ask(List<String> command, Input input, OutputStream out)
            throws IOException, InterruptedException {
        assertThat(command.toString()).doesNotContain(FakeContainer.TOKEN, FakeContainer.PASSWORD);
        ByteArrayOutputStream given = new ByteArrayOutputStream();
        input.writeTo(given);
        String name =
                command.stream()
                        .filter(word -> word.chars().allMatch(Character::isLetter))
                        .limit(2)
                        .collect(Collectors.joining(" "));
        return run.faults()
                .call(
                        name,
                        () -> {
                            try {
                                out.write(program.answer(command, given.toString(UTF_8)));
                                return new Output(0, "", "");
                            } catch (IOException e) {
                                return new Output(1, "", e.getMessage());
                            }
                        });
    }

    @Override
    public Output askWithin(List<String> command, Input input, Duration limit)
            throws IOException, InterruptedException {
        return ask(command, input);
    }

    @Override
    public Process open(List<String> command) {
        throw new AssertionError(command);
    }
}
