package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.live.CommandProcess.Input;
import dev.catamaran.tool.upgrade.live.CommandProcess.Output;
import dev.catamaran.tool.upgrade.live.ProgramRunner;
import dev.catamaran.tool.upgrade.platform.Request;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One engine, as the program {@code docker} reaches it.
 *
 * @param onHost turns a command into one that runs on the engine's machine
 */
public record DockerEngine(ProgramRunner programs, UnaryOperator<List<String>> onHost) {

    public static DockerEngine local(ProgramRunner programs) {
        return new DockerEngine(programs, UnaryOperator.identity());
    }

    public static List<String> join(List<String> start, String... more) {
        return join(start, List.of(more));
    }

    public static List<String> join(List<String> start, List<String> more) {
        return Stream.concat(start.stream(), more.stream()).toList();
    }

    /** Runs a command, whatever its exit code. */
    public Output attempt(List<String> command, Input input)
            throws IOException, InterruptedException {
        return programs.ask(onHost.apply(command), input);
    }

    private Output docker(String... arguments) throws IOException, InterruptedException {
        return attempt(join(List.of("docker"), arguments), Input.NONE);
    }

    /** Returns the output of a command that must succeed. */
    public String ask(List<String> command) throws IOException, InterruptedException {
        return require(command, attempt(command, Input.NONE)).out().strip();
    }

    /** The same for output that may be binary and large. */
    public void stream(List<String> command, Input input, OutputStream out)
            throws IOException, InterruptedException {
        require(command, programs.ask(onHost.apply(command), input, out));
    }

    private static Output require(List<String> command, Output output) throws IOException {
        if (output.exitCode() != 0) {
            throw new IOException(
                    "%s %s ended with exit code %d: %s"
                            .formatted(
                                    command.get(0),
                                    command.get(1),
                                    output.exitCode(),
                                    output.error()));
        }
        return output;
    }

    /** Runs a command of a job, whose log gets the output. */
    public void change(Request request, List<String> command, Input input)
            throws StepFailedException, InterruptedException {
        programs.run(request.command(), request.address(), List.of(onHost.apply(command)), input);
    }

    /** The driver connects to containers, so docker must not be set to another machine. */
    public void requireLocal() throws IOException, InterruptedException {
        if (!ask(List.of("docker", "context", "inspect", "--format={{.Endpoints.docker.Host}}"))
                .startsWith("unix://")) {
            throw new RemoteEngineException();
        }
    }

    /** See {@link #requireLocal}. */
    public static final class RemoteEngineException extends IOException {}

    /** The containers, also stopped ones, that match every filter of {@code docker ps}. */
    public List<Container> containers(String... filters) throws IOException, InterruptedException {
        List<String> list = new ArrayList<>(List.of("docker", "ps", "--all", "--quiet"));
        Stream.of(filters).forEach(filter -> list.add("--filter=" + filter));
        List<String> ids = ask(list).lines().toList();
        return ids.isEmpty() ? List.of() : inspect("container", ids).map(Container::new).toList();
    }

    /** It fails if one is missing, but still prints the others. */
    private Stream<JsonNode> inspect(String type, List<String> names)
            throws IOException, InterruptedException {
        Output output = attempt(join(List.of("docker", type, "inspect"), names), Input.NONE);
        if (output.exitCode() != 0 && !output.err().contains("No such")) {
            throw new IOException(
                    "docker inspect fails: " + new Output(1, "", output.err()).error());
        }
        return json(output.out()).valueStream();
    }

    /** The id of an image; empty if the engine lacks it. */
    public Optional<String> imageId(String image) throws IOException, InterruptedException {
        Output output = docker("image", "inspect", "--format", "{{.Id}}", "--", image);
        return output.exitCode() == 0 ? Optional.of(output.out().strip()) : Optional.empty();
    }

    private ContainerShell shell(List<String> start) {
        return (script, out) -> stream(join(start, "sh", "-c", script), Input.NONE, out);
    }

    public ContainerShell shell(Container container) {
        return shell(List.of("docker", "exec", container.id()));
    }

    /** A shell in a new container of an image. */
    public ContainerShell shellIn(String image) {
        return shell(runOnce("--entrypoint=", image));
    }

    /**
     * The command for a container without a network, which reads standard input and is then
     * removed.
     */
    public static List<String> runOnce(String... arguments) {
        return join(
                List.of("docker", "run", "--rm", "-i", "--network=none", "--log-driver=none"),
                arguments);
    }

    /** The parser's message could quote a secret. */
    public static JsonNode json(String text) throws IOException {
        try {
            return JsonMapper.shared().readTree(text);
        } catch (JacksonException e) {
            throw new IOException("docker printed something other than JSON");
        }
    }

    /** The errors in a container's log and its last lines, set off for a message. */
    String logTail(Container container) throws IOException, InterruptedException {
        Output log = docker("logs", "--tail=400", container.id());
        return ContainerLog.tail(log.out() + "\n" + log.err(), container.variables());
    }
}
