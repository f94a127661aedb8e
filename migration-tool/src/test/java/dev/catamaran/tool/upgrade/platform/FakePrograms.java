package dev.catamaran.tool.upgrade.platform;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** Answers a platform's programs in memory. */
public interface FakePrograms extends ProgramRunner {

    /**
     * Returns the standard output. A command that the real program would refuse fails an assertion.
     */
    byte[] answer(List<String> command, String input) throws IOException;

    @Override
    default void run(CommandName name, String address, List<List<String>> lists, Input input) {
        try {
            for (List<String> command : lists) {
                ask(command, input, OutputStream.nullOutputStream());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    default Output ask(List<String> command, Input input, OutputStream out) throws IOException {
        ByteArrayOutputStream given = new ByteArrayOutputStream();
        input.writeTo(given);
        out.write(answer(command, given.toString(UTF_8)));
        return new Output(0, "", "");
    }
}
