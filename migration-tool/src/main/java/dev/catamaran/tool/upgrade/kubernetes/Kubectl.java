package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.kubernetes.api.ObjectNames;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Runs kubectl on the operator's machine, with the operator's login.
 *
 * @param context empty for the current one
 */
record Kubectl(String context, String namespace) implements ObjectReader {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** The current context, and its namespace unless another is named. */
    static Kubectl current(Optional<String> namespace) throws IOException, InterruptedException {
        Kubectl plain = new Kubectl("", "default");
        JsonNode config = Json.parse(plain.run("config", "view", "--minify", "--output=json"));
        return new Kubectl(
                Json.text(config, "/current-context"),
                namespace.orElse(config.at("/contexts/0/context/namespace").asString("default")));
    }

    ProcessBuilder command(String... arguments) {
        List<String> command = new ArrayList<>(List.of("kubectl", "--namespace=" + namespace));
        if (!context.isEmpty()) {
            command.add("--context=" + context);
        }
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    String run(String... arguments) throws IOException, InterruptedException {
        return run(CommandProcess.Input.NONE, arguments);
    }

    private String run(CommandProcess.Input input, String... arguments)
            throws IOException, InterruptedException {
        return CommandProcess.capture(command(arguments), input, LIMIT)
                .outOrFail("kubectl " + arguments[0] + " fails: ");
    }

    @Override
    public Optional<JsonNode> find(Kind kind, String name)
            throws IOException, InterruptedException {
        try {
            return Optional.of(Json.parse(run("get", "--raw", kind.path(namespace, name))));
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("(NotFound)")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** On the server's side, since the other way would copy each Secret into an annotation. */
    void apply(List<JsonNode> objects, boolean dryRun) throws IOException, InterruptedException {
        run(
                out -> out.write(Json.listOf(objects).toString().getBytes(UTF_8)),
                "apply",
                "--server-side",
                "--force-conflicts",
                "--field-manager=catamaran",
                "--validate=false",
                "--dry-run=" + (dryRun ? "server" : "none"),
                "--filename=-");
    }

    /**
     * Runs a script in the Nacos container of a pod. A Deployment has one pod, whatever the name.
     */
    String exec(Kubernetes target, String pod, String script)
            throws IOException, InterruptedException {
        String where = target.isDeployment() ? "deployment/" + target.workload() : pod;
        return run("exec", where, "--container=" + target.container(), "--", "sh", "-c", script);
    }

    /** Whether a driver runs, or has begun an upgrade that has not ended. */
    boolean hasBegun(String workload) throws IOException, InterruptedException {
        ObjectNames names = new ObjectNames(workload);
        return hasBudget(workload)
                || has(Kind.JOB, names.upgrade())
                || has(Kind.STATEFUL_SET, names.companion());
    }

    /**
     * A Role can grant only what its creator may do, and a namespace's admin may lack this right.
     */
    boolean mayAddEphemeralContainers() throws IOException, InterruptedException {
        ProcessBuilder ask =
                command("auth", "can-i", "patch", "pods", "--subresource=ephemeralcontainers");
        return CommandProcess.capture(ask, CommandProcess.Input.NONE, LIMIT).exitCode() == 0;
    }

    boolean hasClaim(String name) throws IOException, InterruptedException {
        return has(Kind.CLAIM, name);
    }
}
