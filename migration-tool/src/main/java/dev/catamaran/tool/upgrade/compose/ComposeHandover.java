package dev.catamaran.tool.upgrade.compose;

import dev.catamaran.tool.upgrade.container.ComposeChanges;
import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.container.DefinitionFindings;
import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.port.OwnDefinition;
import dev.catamaran.tool.upgrade.process.GitIgnore;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Checks the operator's own Compose files against the running containers. Compose replaces every
 * container that was made from another definition at once, so the driver does that first.
 */
record ComposeHandover(DockerEngine engine, Workspace workspace, Containers containers)
        implements OwnDefinition {

    /** Finds the container of a node. */
    interface Containers {
        Container of(String address) throws IOException, InterruptedException;
    }

    @Override
    public Result check(Set<String> accepted) throws IOException, InterruptedException {
        Compose compose = workspace.compose();
        String remedy =
                "merge compose.changes.yaml of %s into %s, and append secrets.env to its .env"
                        .formatted(workspace.folder(), workspace.sources().get(0));
        ComposeModel model =
                ComposeModel.resolve(engine, Optional.of(compose.project()), workspace.sources());
        List<Finding> all =
                new ArrayList<>(
                        secretsInGit(workspace.sources().get(0).resolveSibling(".env")).stream()
                                .toList());
        String version =
                engine.ask(DockerEngine.join(workspace.project(List.of()), "version", "--short"));
        if (compose.services().values().stream()
                .anyMatch(one -> model.service(one).has("depends_on"))) {
            hashesDependencies(version).ifPresent(all::add);
        }
        boolean differs = false;
        for (Map.Entry<String, String> node : compose.services().entrySet()) {
            String service = node.getValue();
            DefinitionFindings findings =
                    new DefinitionFindings("your service " + service, remedy, accepted);
            if (model.service(service).isMissingNode()) {
                findings.refuse("definition-broken", "is missing");
            } else {
                Container container = containers.of(node.getKey());
                if (differs(service, container)) {
                    differs = true;
                    compare(model, service, container, findings);
                }
            }
            all.addAll(findings.all());
        }
        return new Result(all, List.of(), differs);
    }

    /** Such a Compose takes a container that {@code up --no-deps} has made for an outdated one. */
    static Optional<Finding> hashesDependencies(String version) {
        return new Finding(
                        "",
                        "compose-version",
                        "Compose %s counts depends_on as part of a container's definition, so a later docker compose up would restart all servers at once"
                                .formatted(version.strip()),
                        "install Compose 2.29.3 or later, or remove depends_on from the Nacos"
                                + " services")
                .when(
                        version.strip()
                                .matches(
                                        "v?(1\\..*|2\\.((1?\\d|2[0-8])\\..*|29\\.[0-2](\\D.*)?))"));
    }

    /** The handover has the operator append secrets to this file, outside the driver's folder. */
    static Optional<Finding> secretsInGit(Path variables) throws IOException, InterruptedException {
        boolean hasSecrets =
                Files.exists(variables)
                        && Files.readAllLines(variables, StandardCharsets.ISO_8859_1).stream()
                                .anyMatch(ComposeChanges::isSecretLine);
        return new Finding(
                        "",
                        "secrets-in-git",
                        variables + " now holds the servers' secrets, and git add would take it",
                        "in that folder, run: git rm -f --cached --ignore-unmatch .env && echo"
                                + " /.env >>.gitignore")
                .when(hasSecrets && GitIgnore.wouldTake(variables));
    }

    private boolean differs(String service, Container container)
            throws IOException, InterruptedException {
        return !hash(service).endsWith(" " + container.label("config-hash"));
    }

    /**
     * Compose labels a container with a hash of its resolved definition. {@code config --hash} does
     * not read a service's {@code env_file}, so it gets the resolved project as its input.
     */
    private String hash(String service) throws IOException, InterruptedException {
        List<String> project = workspace.project(workspace.sources());
        String resolved = engine.ask(DockerEngine.join(project, "config", service));
        ByteArrayOutputStream hash = new ByteArrayOutputStream();
        engine.stream(
                DockerEngine.join(
                        workspace.project(List.of()), "--file=-", "config", "--hash=" + service),
                input -> input.write((resolved + "\n").getBytes(StandardCharsets.UTF_8)),
                hash);
        return hash.toString(StandardCharsets.UTF_8).strip();
    }

    private void compare(
            ComposeModel model, String service, Container container, DefinitionFindings findings)
            throws IOException, InterruptedException {
        if (!engine.imageId(model.image(service)).equals(Optional.of(container.imageId()))) {
            findings.otherImage(model.image(service), container.imageName());
        }
        Map<String, String> variables =
                Container.parseVariables(
                        engine.imageConfig(container)
                                .path("Env")
                                .valueStream()
                                .map(JsonNode::asString));
        variables.putAll(model.variables(service));
        findings.compareVariables(container.variables(), variables);
        List<JsonNode> volumes = model.service(service).path("volumes").valueStream().toList();
        for (Container.Mount mount : container.mounts()) {
            boolean kept =
                    volumes.stream()
                            .anyMatch(
                                    entry ->
                                            ComposeModel.target(entry).equals(mount.target())
                                                    && model.mountsSame(entry, mount));
            if (!kept && mount.target().equals(ComposeModel.DATA)) {
                findings.otherData();
            } else if (!kept && Path.of(mount.target()).startsWith("/home/nacos/plugins")) {
                findings.comparePlugins(List.of("the mount at " + mount.target()), List.of());
            }
        }
        if (!model.missingGrpcPorts(service, Integer.parseInt(container.nacosPort())).isEmpty()) {
            findings.question(
                    "definition-ports",
                    "publishes the HTTP port without the gRPC port, which is 1000 above it");
        }
        JsonNode test = model.service(service).at("/healthcheck/test");
        if (container.health().equals("healthy") && test.size() > 1) {
            List<String> words =
                    test.valueStream()
                            .skip(1)
                            .map(word -> word.asString().replace("$$", "$"))
                            .toList();
            String command =
                    test.path(0).asString().equals("CMD") ? Bash.line(words) : words.get(0);
            if (!engine.shell(container)
                    .text("(%s\n) >/dev/null 2>&1 || echo failed".formatted(command))
                    .isBlank()) {
                findings.refuse(
                        "definition-probe", "has a healthcheck that the running server fails");
            }
        }
    }

    @Override
    public boolean blocksRestart() {
        return false;
    }

    @Override
    public void begin() throws IOException {
        workspace.restartFrom(workspace.sources());
    }

    @Override
    public void complete() throws IOException, InterruptedException {
        for (Map.Entry<String, String> node : workspace.compose().services().entrySet()) {
            if (differs(node.getValue(), containers.of(node.getKey()))) {
                throw new IOException(
                        "the container of %s still differs from your files, so docker compose up would replace it. Run the same command again"
                                .formatted(node.getValue()));
            }
        }
        workspace.restartFrom(List.of());
    }
}
