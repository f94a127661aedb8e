package dev.catamaran.tool.upgrade.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.process.Ssh;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Runs scripts somewhere. They travel on standard input, because they may hold a token. */
@FunctionalInterface
public interface Bash {

    /** Returns the script's output, and fails unless its exit code is 0. */
    String run(String script) throws IOException, InterruptedException;

    /** The shell behind a command that ends in {@code bash -s}. */
    static Bash of(ProgramRunner programs, List<String> command) {
        return of(programs, command, UnaryOperator.identity());
    }

    /** The same for a command that needs more input than the script, such as {@link Ssh#input}. */
    static Bash of(ProgramRunner programs, List<String> command, UnaryOperator<Input> input) {
        Duration limit = Duration.ofSeconds(15);
        return script ->
                programs.askWithin(
                                command,
                                input.apply(out -> out.write(script.getBytes(UTF_8))),
                                limit)
                        .outOrFail("");
    }

    /** Runs a script of this package, and returns its last line, which follows any login banner. */
    default String call(String resource, Map<String, String> variables)
            throws IOException, InterruptedException {
        StringBuilder script = new StringBuilder();
        variables.forEach((name, value) -> script.append(name + "=" + quoted(value) + "\n"));
        // as one group, so that a script that is cut off does nothing
        script.append("{\n" + Resources.text("traffic/" + resource) + "} </dev/null\n");
        return run(script.toString()).strip().lines().reduce("", (earlier, later) -> later);
    }

    /** This text as one word of a shell script. */
    static String quoted(String text) {
        return Ssh.quoted(text);
    }

    /** These words as one command. */
    static String line(List<String> words) {
        return words.stream().map(Bash::quoted).collect(Collectors.joining(" "));
    }

    /** A script of the tool's jar, with its arguments. */
    static String script(String name, String... arguments) {
        return "set -- " + line(List.of(arguments)) + "\n" + Resources.text(name);
    }
}
