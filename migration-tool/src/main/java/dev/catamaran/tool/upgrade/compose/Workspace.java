package dev.catamaran.tool.upgrade.compose;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.companion.AuthSecretSeed;
import dev.catamaran.tool.companion.PrivateFile;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.file.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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

    private static final String SAVED_SETTINGS = "/etc/catamaran-settings.json";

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

    static Member member(String address) {
        return Member.parse(address).orElseThrow();
    }

    Path folder() {
        return base.resolve(compose.dir()).normalize();
    }

    List<Path> sources() {
        return compose.files().stream().map(file -> base.resolve(file).normalize()).toList();
    }

    /** The service of a node or of the companion. */
    String service(String address) {
        return compose.services().getOrDefault(address, member(address).host());
    }

    Path backups() throws IOException {
        return Files.createDirectories(folder().resolve("backup"));
    }

    Path file(Stage stage) {
        return folder().resolve(stage.file);
    }

    void save(ComposeModel model) throws IOException {
        write(folder().resolve("project.json"), model.toJson().getBytes(UTF_8));
    }

    void save(String service, ContainerSettings settings) throws IOException {
        write(folder().resolve(service + ".container.json"), settings.toJson());
        write(processFile(service), settings.process().toJson());
    }

    ComposeModel model() throws IOException {
        return ComposeModel.parse(new String(read("project.json"), UTF_8));
    }

    ContainerSettings settings(String service) throws IOException {
        return ContainerSettings.fromJson(read(service + ".container.json"));
    }

    private Path processFile(String service) {
        return folder().resolve(service + ".settings.json");
    }

    private byte[] read(String name) throws IOException {
        try {
            return Files.readAllBytes(folder().resolve(name));
        } catch (NoSuchFileException e) {
            throw new IOException(
                    "%s is missing. Name the folder that the upgrade began with as compose.dir"
                            .formatted(e.getFile()),
                    e);
        }
    }

    private void write(Path file, byte[] content) throws IOException {
        Files.createDirectories(
                folder(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        PrivateFile.replace(file, content);
    }

    /** Writes the file of a stage, and returns the start of a Compose command on it. */
    List<String> compose(Stage stage) throws IOException {
        ComposeModel model = model();
        for (Map.Entry<String, String> node : compose.services().entrySet()) {
            String service = node.getValue();
            model = model.withDataVolume(service);
            if (stage == Stage.CATAMARAN || stage == Stage.NACOS2) {
                model = model.withGrpcPorts(service, member(node.getKey()).port());
            }
            if (stage == Stage.CATAMARAN) {
                Map<String, String> variables = new HashMap<>(settings(service).member());
                variables.put("CATAMARAN_ADDRESS", node.getKey());
                companion.ifPresent(
                        one ->
                                variables.put(
                                        "CATAMARAN_CONFIG_UPSTREAM", "http://" + one.address()));
                model = withCatamaran(model, service, service, variables);
            } else if (stage == Stage.NACOS2) {
                model = model.withImage(service, compose.nacos2Image(), settings(service).nacos2());
            }
        }
        return compose(file(stage), model);
    }

    Path file(String release) {
        return folder().resolve("compose.nacos-" + release + ".yaml");
    }

    /** The same for a release that follows another Nacos directly. */
    List<String> compose(String release, String image) throws IOException {
        ComposeModel model = model();
        for (Map.Entry<String, String> node : compose.services().entrySet()) {
            String service = node.getValue();
            model =
                    model.withDataVolume(service)
                            .withGrpcPorts(service, member(node.getKey()).port())
                            .withImage(service, image, settings(service).nacos2());
        }
        return compose(file(release), model);
    }

    /** The same for the companion, {@link #TRIAL} and {@link #TOOL}, all set up like one node. */
    List<String> composeHelpers(String service) throws IOException {
        return compose(folder().resolve("compose.helpers.yaml"), helpers(service));
    }

    ComposeModel helpers(String service) throws IOException {
        ContainerSettings settings = settings(service);
        ComposeModel model =
                model().withHelper(TRIAL, service, "no")
                        .withImage(TRIAL, compose.nacos2Image(), settings.trial())
                        .withHelper(TOOL, service, "no")
                        .withBindMount(TOOL, folder(), MOUNTED, false);
        if (companion.isPresent()) {
            String name = service(companion.get().address());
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
                .withBindMount(service, processFile(node), SAVED_SETTINGS, true);
    }

    private List<String> compose(Path file, ComposeModel model) throws IOException {
        String head =
                "# Written by catamaran upgrade, with all variables filled in. It holds secrets.\n";
        write(file, (head + model.toYaml()).getBytes(UTF_8));
        return List.of(
                "docker",
                "compose",
                "--project-name=" + compose.project(),
                "--project-directory=" + sources().get(0).getParent(),
                "--file=" + file);
    }

    /** A command that runs a verb of Catamaran with a node's settings and network. */
    List<String> tool(String service, String... verb) throws IOException {
        return Docker.join(
                Docker.join(composeHelpers(service), "run", "--rm", "-T", "--no-deps", TOOL), verb);
    }

    Optional<String> secretSeed(boolean create) throws IOException {
        Path saved = folder().resolve("project.json");
        if (create) {
            AuthSecretSeed.create(saved);
        }
        return AuthSecretSeed.read(saved);
    }
}
