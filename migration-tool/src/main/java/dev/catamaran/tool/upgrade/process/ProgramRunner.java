package dev.catamaran.tool.upgrade.process;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;

/** Runs the programs of the driver's machine, such as ssh and docker. */
public interface ProgramRunner {

    /**
     * Runs the argument lists of a command that changes something, and logs their output in the
     * job's folder.
     */
    void run(CommandName name, String address, List<List<String>> lists, Input input)
            throws StepFailedException, InterruptedException;

    /**
     * Runs a program, whatever its exit code. Its output, which may be binary and large, goes to
     * the stream and not into the result.
     */
    Output ask(List<String> command, Input input, OutputStream out)
            throws IOException, InterruptedException;

    /** The same with the output in the result. */
    default Output ask(List<String> command, Input input) throws IOException, InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Output ended = ask(command, input, out);
        return new Output(ended.exitCode(), SavedText.decode(out.toByteArray()), ended.err());
    }

    /** The same with a time limit of its own. */
    default Output askWithin(List<String> command, Input input, Duration limit)
            throws IOException, InterruptedException {
        return CommandProcess.capture(new ProcessBuilder(command), input, limit);
    }

    /**
     * Starts a program that runs until its standard input is closed. Its errors join its output.
     */
    default Process open(List<String> command) throws IOException {
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }
}
