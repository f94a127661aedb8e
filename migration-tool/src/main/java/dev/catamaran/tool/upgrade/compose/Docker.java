package dev.catamaran.tool.upgrade.compose;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.upgrade.container.ContainerLog;
import dev.catamaran.tool.upgrade.container.ContainerShell;
import dev.catamaran.tool.upgrade.live.CommandProcess;
import dev.catamaran.tool.upgrade.live.CommandProcess.Output;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks the {@code docker} program about the engine. Nothing here changes a container. */
final class Docker {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration STREAM_LIMIT = Duration.ofMinutes(15);

    private Docker() {}

    /** Runs a command, whatever its exit code. */
    static Output attempt(List<String> command) throws IOException, InterruptedException {
        return CommandProcess.capture(
                new ProcessBuilder(command), CommandProcess.Input.NONE, LIMIT);
    }

    private static String ask(List<String> command) throws IOException, InterruptedException {
        Output output = attempt(command);
        if (output.exitCode() != 0) {
            throw new IOException(
                    "%s %s fails: %s".formatted(command.get(0), command.get(1), output.error()));
        }
        return output.out().strip();
    }

    static List<String> join(List<String> start, String... more) {
        return Stream.concat(start.stream(), Stream.of(more)).toList();
    }

    /** The socket or host of the engine. */
    static String endpoint() throws IOException, InterruptedException {
        return ask(
                List.of("docker", "context", "inspect", "--format", "{{.Endpoints.docker.Host}}"));
    }

    /** The containers, also stopped ones, that match every filter of {@code docker ps}. */
    static List<Container> containers(String... filters) throws IOException, InterruptedException {
        List<String> list = new ArrayList<>(List.of("docker", "ps", "--all", "--quiet"));
        Stream.of(filters).forEach(filter -> list.add("--filter=" + filter));
        String[] ids = ask(list).lines().toArray(String[]::new);
        if (ids.length == 0) {
            return List.of();
        }
        // it fails if one was removed meanwhile, but still prints the others
        Output output = attempt(join(List.of("docker", "container", "inspect"), ids));
        JsonNode found = json(output.out());
        if (!found.isArray() || (output.exitCode() != 0 && !output.err().contains("No such"))) {
            throw new IOException(
                    "docker inspect fails: " + new Output(1, "", output.err()).error());
        }
        return found.valueStream().map(Container::new).toList();
    }

    static List<Container> containersOf(String project) throws IOException, InterruptedException {
        return containers("label=com.docker.compose.project=" + project);
    }

    /** The id of an image; empty if the engine lacks it. */
    static Optional<String> imageId(String image) throws IOException, InterruptedException {
        Output output =
                attempt(List.of("docker", "image", "inspect", "--format", "{{.Id}}", "--", image));
        return output.exitCode() == 0 ? Optional.of(output.out().strip()) : Optional.empty();
    }

    /** A shell behind the start of a command, such as {@code docker exec ID}. */
    static ContainerShell shell(List<String> start) {
        return (script, out) -> stream(join(start, "sh", "-c", script), out);
    }

    /** Runs a command, and copies its output, which may be binary and large. */
    static void stream(List<String> command, OutputStream out)
            throws IOException, InterruptedException {
        Path err = Files.createTempFile("catamaran-docker", ".err");
        try {
            Process process = new ProcessBuilder(command).redirectError(err.toFile()).start();
            // ends the copying below, which has no timeout of its own
            process.onExit()
                    .completeOnTimeout(process, STREAM_LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .thenAccept(late -> late.toHandle().destroyForcibly());
            process.getOutputStream().close();
            try (InputStream in = process.getInputStream()) {
                in.transferTo(out);
            }
            if (process.waitFor() != 0) {
                String said = SavedText.decode(Files.readAllBytes(err));
                throw new IOException(
                        "docker %s ended with exit code %d: %s"
                                .formatted(
                                        command.get(1),
                                        process.exitValue(),
                                        new Output(1, "", said).error()));
            }
        } finally {
            Files.delete(err);
        }
    }

    /** A shell in a new container of an image, without a network. */
    static ContainerShell shellIn(String image) {
        return shell(
                List.of(
                        "docker",
                        "run",
                        "--rm",
                        "--network=none",
                        "--log-driver=none",
                        "--entrypoint=",
                        image));
    }

    /** The project of these files, with its variables filled in and every profile's services. */
    static ComposeModel resolve(Optional<String> project, List<Path> files)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("docker", "compose", "--profile=*"));
        project.ifPresent(name -> command.add("--project-name=" + name));
        files.forEach(file -> command.add("--file=" + file));
        return ComposeModel.parse(ask(join(command, "config", "--format=json")));
    }

    /** The image that this {@code docker compose} command would give a service. */
    static String imageOf(List<String> project, String service)
            throws IOException, InterruptedException {
        return json(ask(join(project, "config", "--format=json", service)))
                .path("services")
                .path(service)
                .path("image")
                .asString("");
    }

    /** The parser's message could quote a secret. */
    static JsonNode json(String text) throws IOException {
        try {
            return JsonMapper.shared().readTree(text);
        } catch (JacksonException e) {
            throw new IOException("docker printed something other than JSON");
        }
    }

    /** The errors in a container's log and its last lines, set off for a message. */
    static String logTail(Container container) throws IOException, InterruptedException {
        Output log = attempt(List.of("docker", "logs", "--tail=400", container.id()));
        return ContainerLog.tail(log.out() + "\n" + log.err(), container.variables());
    }
}
