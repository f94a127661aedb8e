package dev.catamaran.tool.upgrade.compose;

import static dev.catamaran.tool.upgrade.container.DockerEngine.join;
import static dev.catamaran.tool.upgrade.container.EnginePlatform.SAVED_SETTINGS;
import static dev.catamaran.tool.upgrade.container.EnginePlatform.member;

import dev.catamaran.registry.settings.JobToken;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.companion.ImageVariables;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.container.ComposeChanges;
import dev.catamaran.tool.upgrade.container.ConsolePorts;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.EnginePlatform;
import dev.catamaran.tool.upgrade.container.SavedFiles;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.file.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The driver's folder: what was read before the first stop, and the Compose files made from that.
 * Each file is written anew before it is used, so that it has the upgrade file's present images.
 *
 * @param base the folder of the upgrade file
 */
record Workspace(Path base, Compose compose, Optional<Node> companion) {

    static final String TRIAL = "nacos-trial";
    static final String TOOL = "catamaran-tool";

    /** Where the service {@link #TOOL} finds this folder. */
    static final String MOUNTED = "/upgrade";

    private static final String RESTART_FILES = "restart-files.txt";

    static final String MODEL = "project.json";

    /** What the nodes' services run. */
    enum Stage {
        NACOS1("compose.nacos1.yaml"),
        /** The same outside the staged way. */
        OLD("compose.old.yaml"),
        CATAMARAN("compose.catamaran.yaml"),
        NACOS2("compose.nacos2.yaml");

        private final String file;

        Stage(String file) {
            this.file = file;
        }
    }

    Path folder() {
        return base.resolve(compose.dir()).normalize();
    }

    List<Path> sources() {
        return compose.files().stream().map(file -> base.resolve(file).normalize()).toList();
    }

    Path file(Stage stage) {
        return folder().resolve(stage.file);
    }

    SavedFiles saved() {
        return new SavedFiles(
                folder(),
                "If upgrade cleanup has removed it, the old release is gone. Otherwise, name the"
                        + " folder that the upgrade began with as compose.dir");
    }

    ComposeModel model() throws IOException {
        return ComposeModel.parse(saved().read(MODEL));
    }

    /** Writes the file of a stage, and returns the start of a Compose command on it. */
    List<String> compose(Stage stage) throws IOException {
        if (stage == Stage.NACOS2) {
            return compose(file(stage), successors(compose.nacos2Image(), false));
        }
        ComposeModel model = model();
        for (Map.Entry<String, String> node : compose.services().entrySet()) {
            String service = node.getValue();
            model = model.withDataVolume(service).withLocalImage(service);
            if (stage == Stage.CATAMARAN) {
                model = model.withGrpcPorts(service, member(node.getKey()).port());
                Map<String, String> variables =
                        saved().settings(service).memberAt(node.getKey(), companion);
                model = withCatamaran(model, service, service, variables);
                if (saved().readJobToken().isPresent()) {
                    model =
                            model.withBindMount(
                                    service,
                                    folder().resolve(JobToken.FILE),
                                    EnginePlatform.JOB_TOKEN,
                                    true);
                }
            }
        }
        return compose(file(stage), model);
    }

    Path file(String release) {
        return folder().resolve("compose.nacos-" + release + ".yaml");
    }

    /** The same for a release that follows another Nacos directly. */
    List<String> compose(String release, String image) throws IOException {
        boolean isNacos3 = Trait.NACOS_3.test(release);
        return compose(file(release), successors(image, isNacos3));
    }

    private ComposeModel successors(String image, boolean isNacos3) throws IOException {
        ComposeModel model = model();
        for (Map.Entry<String, String> node : compose.services().entrySet()) {
            String service = node.getValue();
            ContainerSettings settings = saved().forImage(saved().settings(service), image);
            model =
                    model.withDataVolume(service)
                            .withGrpcPorts(service, member(node.getKey()).port())
                            .withImage(service, image, settings.nacos2());
            if (isNacos3) {
                model = model.forNacos3(service, ConsolePorts.saved(saved(), service));
            }
        }
        return model;
    }

    /** The same for the companion, {@link #TRIAL} and {@link #TOOL}, all set up like one node. */
    List<String> composeHelpers(String service) throws IOException {
        return compose(folder().resolve("compose.helpers.yaml"), helpers(service));
    }

    ComposeModel helpers(String service) throws IOException {
        ContainerSettings settings = saved().settings(service);
        Map<String, String> trial = ImageVariables.atPort(settings.trial(), trialPort());
        ComposeModel model =
                model().withHelper(TRIAL, service, "no")
                        .withImage(TRIAL, compose.nacos2Image(), trial)
                        .withHelper(TOOL, service, "no")
                        .withBindMount(TOOL, folder(), MOUNTED, false);
        if (companion.isPresent()) {
            String name = compose.service(companion.get().address());
            model =
                    model.withHelper(name, service, "unless-stopped")
                            .withImage(name, compose.nacos2Image(), settings.companion());
        }
        return withCatamaran(model, TOOL, service, Map.of());
    }

    private ComposeModel withCatamaran(
            ComposeModel model, String service, String node, Map<String, String> variables) {
        Map<String, String> all = new TreeMap<>(variables);
        all.put(ProcessSettings.VARIABLE, SAVED_SETTINGS);
        return model.withImage(service, compose.image(), all)
                .withBindMount(service, saved().processFile(node), SAVED_SETTINGS, true);
    }

    List<String> compose(Path file, ComposeModel model) throws IOException {
        String head =
                "# Written by catamaran upgrade, with all variables filled in. It holds secrets.\n";
        saved().write(String.valueOf(file.getFileName()), head + model.toYaml());
        return join(command(String.valueOf(sources().get(0).getParent())), "--file=" + file);
    }

    /** The start of a Compose command on these files. */
    List<String> project(List<Path> files) {
        return join(
                command(String.valueOf(sources().get(0).getParent())),
                files.stream().map(file -> "--file=" + file).toList());
    }

    /** Has restarts use these files. Without any, each uses those that made its container. */
    void restartFrom(List<Path> files) throws IOException {
        saved().write(
                        RESTART_FILES,
                        files.stream().map(file -> file + "\n").collect(Collectors.joining()));
    }

    List<Path> restartFiles() throws IOException {
        Path list = folder().resolve(RESTART_FILES);
        return Files.exists(list)
                ? Files.readAllLines(list).stream().map(Path::of).toList()
                : List.of();
    }

    /** The start of a Compose command on the project, with this working directory. */
    List<String> command(String directory) {
        String name = "--project-name=" + compose.project();
        return List.of("docker", "compose", name, "--project-directory=" + directory);
    }

    /** A command that runs a verb of Catamaran with a node's settings and network. */
    List<String> tool(String service, String... verb) throws IOException {
        List<String> project = composeHelpers(service);
        return join(join(project, "run", "--rm", "-T", "--no-deps", TOOL), verb);
    }

    int trialPort() {
        return EnginePlatform.trialPort(compose.services().keySet());
    }

    /** Writes the smallest change to the operator's files, and says what to do with it. */
    String writeChanges(ComposeModel model, boolean toNacos3) throws IOException {
        ComposeChanges changes = new ComposeChanges();
        for (Map.Entry<String, String> node : compose.services().entrySet()) {
            String service = node.getValue();
            Map<String, String> wanted = new TreeMap<>(model().variables(service));
            wanted.putAll(saved().settings(service).nacos2());
            List<Object> ports =
                    new ArrayList<>(model.missingGrpcPorts(service, member(node.getKey()).port()));
            ports.addAll(ConsolePorts.saved(saved(), service));
            Map<String, String> own = model.variables(service);
            changes.add(
                    service, compose.nacos2Image(), own, wanted, ports, model.addedVolume(service));
            JsonNode health =
                    model.forNacos3(service, List.of()).service(service).path("healthcheck");
            if (toNacos3 && !health.equals(model.service(service).path("healthcheck"))) {
                changes.noteHealthCheck();
            }
        }
        return changes.write(saved(), "");
    }
}
