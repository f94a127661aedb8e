package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import dev.catamaran.tool.upgrade.process.Ssh;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One engine, as the program {@code docker} reaches it.
 *
 * @param destination where ssh reaches the engine's machine; empty for this one
 */
public record DockerEngine(ProgramRunner programs, Ssh ssh, String destination) {

    /** A login outside the group docker needs sudo. */
    private static final String HAS_ACCESS =
            "{ s=/var/run/docker.sock; [ ! -S $s ] || [ -w $s ]; }";

    private static final String WITH_ACCESS = HAS_ACCESS + " || exec sudo -n \"$@\"; exec \"$@\"";

    public static DockerEngine local(ProgramRunner programs) {
        return new DockerEngine(programs, new Ssh(Optional.empty()), "");
    }

    public boolean isLocal() {
        return destination.isEmpty();
    }

    /** Asks the operator for any password that the engine's machine needs. */
    public void logIn() throws IOException, InterruptedException {
        if (!isLocal()) {
            ssh.requireRights(destination, "root", HAS_ACCESS);
        }
    }

    /** The input for a command from {@link #onHost}. */
    Input onHost(Input input) {
        return isLocal() ? input : ssh.input(destination, input);
    }

    /** Turns a command into one that runs on the engine's machine. */
    List<String> onHost(List<String> command) {
        List<String> withAccess = join(List.of("sh", "-c", WITH_ACCESS, "sh"), command);
        return isLocal() ? command : ssh.command(destination, Bash.line(withAccess));
    }

    @Override
    public String toString() {
        return isLocal() ? "the engine" : "the engine at " + destination;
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
        Output output = programs.ask(onHost(command), onHost(input));
        return output.exitCode() == Ssh.NOT_CONNECTED && !isLocal()
                ? programs.ask(onHost(command), onHost(input))
                : output;
    }

    private Output docker(String... arguments) throws IOException, InterruptedException {
        return attempt(join(List.of("docker"), arguments), Input.NONE);
    }

    /** Returns the output of a command that must succeed. */
    public String ask(List<String> command) throws IOException, InterruptedException {
        return require(command, attempt(command, Input.NONE)).strip();
    }

    /** The same for output that may be binary and large. */
    public void stream(List<String> command, Input input, OutputStream out)
            throws IOException, InterruptedException {
        require(command, programs.ask(onHost(command), onHost(input), out));
    }

    private String require(List<String> command, Output output) throws IOException {
        String where = isLocal() ? "" : " at " + destination;
        return output.outOrFail(
                "%s %s%s ended with exit code %d: "
                        .formatted(command.get(0), command.get(1), where, output.exitCode()));
    }

    /** Runs a command of a job, whose log gets the output. */
    public void change(Request request, List<String> command, Input input)
            throws StepFailedException, InterruptedException {
        List<List<String>> commands = List.of(onHost(command));
        Ssh.retry(
                Ticker.SYSTEM,
                line -> {},
                () -> programs.run(request.command(), request.address(), commands, onHost(input)));
    }

    /**
     * Fails unless docker is set to the engine of its own machine, and its output arrives
     * unchanged.
     */
    public void requireUsable() throws IOException, InterruptedException {
        if (!isLocal() && !ask(List.of("echo", "ready")).equals("ready")) {
            throw new IOException(
                    "the ssh session of %s prints text of its own, which would damage copied data. Make its profile silent without a terminal"
                            .formatted(destination));
        }
        Output context = docker("context", "inspect", "--format={{.Endpoints.docker.Host}}");
        // releases before 19.03 have no contexts
        if (context.exitCode() == 0 && !context.out().startsWith("unix://")) {
            throw new RemoteEngineException();
        }
    }

    /** See {@link #requireUsable}. */
    public static final class RemoteEngineException extends IOException {}

    /** The containers, also stopped ones, that match every filter of {@code docker ps}. */
    public List<Container> containers(String... filters) throws IOException, InterruptedException {
        List<String> list = new ArrayList<>(List.of("docker", "ps", "--all", "--quiet"));
        Stream.of(filters).forEach(filter -> list.add("--filter=" + filter));
        List<String> ids = ask(list).lines().toList();
        return ids.isEmpty() ? List.of() : inspect("container", ids).map(Container::new).toList();
    }

    public Optional<Container> container(String name) throws IOException, InterruptedException {
        return inspect("container", List.of(name))
                .map(Container::new)
                .filter(one -> one.name().equals(name))
                .findFirst();
    }

    /** What the image of a container sets by itself. */
    public JsonNode imageConfig(Container container) throws IOException, InterruptedException {
        Optional<JsonNode> image = inspect("image", List.of(container.imageId())).findFirst();
        String removed = "the image of " + container + " has been removed";
        return image.orElseThrow(() -> new IOException(removed)).path("Config");
    }

    /** Returns the tag. */
    public String pinImage(Container container) throws IOException, InterruptedException {
        ask(List.of("docker", "tag", container.imageId(), container.pinnedImage()));
        return container.pinnedImage();
    }

    /** The TCP ports at which something listens on the engine's machine. */
    public Set<Integer> usedPorts() throws IOException, InterruptedException {
        String table =
                ask(List.of("sh", "-c", "cat /proc/net/tcp && { cat /proc/net/tcp6 || :; }"));
        return Pattern.compile(":(\\p{XDigit}{4}) 0+:0000 0A")
                .matcher(table)
                .results()
                .map(row -> Integer.parseInt(row.group(1), 16))
                .collect(Collectors.toSet());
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
        return output.err().matches("(?s).*(No such|reference).*")
                ? Optional.empty()
                : Optional.of(require(List.of("docker", "image"), output).strip());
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
        Output log = docker("logs", "--tail=3000", container.id());
        return ContainerLog.tail(log.out() + "\n" + log.err(), container.variables());
    }

    /** The end of a container's standard output, where Nacos reports on its start. */
    String output(Container container) throws IOException, InterruptedException {
        return docker("logs", "--tail=3000", container.id()).out();
    }
}
