package dev.catamaran.tool.upgrade.container;

import static dev.catamaran.tool.upgrade.container.FakeImages.option;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A Docker engine with Compose, whose containers hold their data in themselves or in a volume. */
final class FakeEngine implements FakePrograms.Program {

    static final class Instance {
        String name = "";
        String id = "";
        String image = "";
        String imageId = "";
        String definition = "";
        String volume = "";
        String composeFile = "";
        String restart = "";
        FakeVolume data = new FakeVolume();
        boolean hasSettings;
        long filteredUntilMs;

        /** 0 while it is stopped. */
        int pid;
    }

    final Map<String, Instance> containers = new TreeMap<>();

    /** The ID of each image that is known under another name too. */
    final Map<String, String> tags = new HashMap<>();

    String unhealthyImage = "";

    private final Map<String, FakeVolume> volumes = new HashMap<>();
    private final Set<String> filterContainers = new HashSet<>();
    private final FakeImages images;
    private int serial;

    FakeEngine(FakeImages images) {
        this.images = images;
    }

    String imageId(String image) {
        return tags.getOrDefault(image, image);
    }

    Instance create(String name, String image, String definition, String volume, String restart)
            throws IOException {
        Instance old = containers.get(name);
        if (old != null && old.definition.equals(definition)) {
            return old;
        }
        if (old != null && old.pid != 0) {
            throw new IOException("cannot remove the running container " + name);
        }
        containers.remove(name);
        images.requireSpace();
        Instance container = new Instance();
        container.name = name;
        container.id = "%08d".formatted(++serial);
        container.image = image;
        container.imageId = imageId(image);
        container.definition = definition;
        container.volume = volume;
        container.restart = restart;
        if (!volume.isEmpty()) {
            container.data = volume(volume);
        }
        containers.put(name, container);
        return container;
    }

    private FakeVolume volume(String name) {
        return volumes.computeIfAbsent(name, absent -> new FakeVolume());
    }

    void start(Instance container) {
        assertThat(container.hasSettings || !container.image.equals(FakeImages.CATAMARAN))
                .as("a member has its settings")
                .isTrue();
        if (container.pid == 0) {
            container.pid = ++serial;
            container.filteredUntilMs = 0;
        }
    }

    void reboot() {
        for (Instance container : containers.values()) {
            boolean returns =
                    container.restart.equals("always")
                            || (container.restart.equals("unless-stopped") && container.pid != 0);
            container.pid = 0;
            if (returns) {
                start(container);
            }
        }
    }

    private Optional<Instance> find(String key) {
        return containers.values().stream()
                .filter(one -> one.id.equals(key) || one.name.equals(key))
                .findFirst();
    }

    /** The key is a name or an ID, which a colon and a path may follow. */
    private Instance get(String key) throws IOException {
        return find(key.replaceFirst(":.*", ""))
                .orElseThrow(() -> new IOException("No such container: " + key));
    }

    private Instance running(String key) throws IOException {
        if (get(key).pid == 0) {
            throw new IOException("the container " + key + " is not running");
        }
        return get(key);
    }

    private static String last(List<String> command) {
        return command.get(command.size() - 1);
    }

    private static String dataVolume(List<String> command) {
        return option(command, "--volume=(.*):" + EnginePlatform.DATA);
    }

    @Override
    public byte[] answer(List<String> command, String input) throws IOException {
        if (command.contains("--entrypoint=")) {
            return images.read(command.get(command.size() - 4), new FakeVolume(), last(command));
        }
        if (command.get(1).equals("exec") && command.contains("sh")) {
            Instance container = running(command.get(2));
            return images.read(container.imageId, container.data, last(command));
        }
        String out =
                switch (command.get(0)) {
                    case "docker" -> docker(command, input);
                    case "sh" -> script(command, input);

                    default -> throw new AssertionError(command);
                };
        return out.getBytes(UTF_8);
    }

    private String filter(List<String> variables) {
        int pid = Integer.parseInt(option(variables, "pid='(.*)'"));
        Instance container =
                containers.values().stream()
                        .filter(one -> one.pid == pid)
                        .findFirst()
                        .orElseThrow();
        switch (option(variables, "action='(.*)'")) {
            case "probe" -> {
                return container.filteredUntilMs > images.run().nowMs()
                        ? "nft rules=present"
                        : "nft";
            }
            case "everyone" -> container.filteredUntilMs = 0;
            default ->
                    container.filteredUntilMs =
                            images.run().nowMs()
                                    + 1000 * Long.parseLong(option(variables, "seconds='(.*)'"));
        }
        return "nft";
    }

    private String script(List<String> command, String input) throws IOException {
        if (command.contains("create")) {
            create(
                    command.get(4),
                    last(command),
                    command.get(5),
                    dataVolume(command),
                    option(command, "--restart=(.*)"));
        } else if (command.contains("copy-in")) {
            images.requireSpace();
            get(last(command)).hasSettings = input.contains("\"version\"");
        } else {
            assertThat(command.get(2)).containsAnyOf("systemctl", "/proc/net/tcp");
        }
        return "";
    }

    /** The command that has created the container of {@code schema convert}. */
    private List<String> attached = List.of();

    private String docker(List<String> command, String input) throws IOException {
        return switch (command.get(1)) {
            case "context" -> "unix:///fake";
            case "ps" -> String.join("\n", containers.keySet());
            case "container" ->
                    command.stream()
                            .skip(3)
                            .flatMap(key -> find(key).stream())
                            .map(this::inspect)
                            .toList()
                            .toString();
            case "image" -> command.contains("--format") ? imageId(last(command)) : "[{}]";
            case "diff", "logs" -> "";
            case "exec" -> {
                if (command.get(4).startsWith("catamaran-filter-")) {
                    if (!filterContainers.contains(command.get(4))) {
                        throw new IOException("No such container: " + command.get(4));
                    }
                    yield filter(input.lines().limit(11).toList());
                }
                // the answer of timer.sh
                running(command.get(3));
                yield "running";
            }
            case "cp" -> {
                images.requireSpace();
                yield get(command.get(2)).data.pack();
            }
            case "compose" -> compose(command);
            case "run" -> runOnce(command, input);
            case "create" -> {
                attached = command;
                yield "";
            }
            default -> {
                change(command);
                yield "";
            }
        };
    }

    private void change(List<String> command) throws IOException {
        if (last(command).endsWith("-convert")) {
            if (command.contains("--attach")) {
                images.schema(attached);
            }
            return;
        }
        switch (command.get(1)) {
            case "start" -> start(get(last(command)));
            case "stop" -> get(last(command)).pid = 0;
            case "rm" -> containers.remove(get(last(command)).name);
            case "tag" -> {
                tags.put(last(command), command.get(2));
                // a pull moves the floating tag, so the way back needs this one
                tags.replace("nacos:latest", "nacos:3.9.9");
            }
            default -> throw new AssertionError(command);
        }
    }

    private String runOnce(List<String> command, String input) throws IOException {
        if (command.contains("--cap-add=NET_ADMIN")) {
            running(option(command, "--network=container:(.*)"));
            filterContainers.add(option(command, "--name=(.*)"));
            return "";
        }
        if (command.contains("schema")) {
            running(option(command, "--network=container:(.*)"));
            return images.schema(command);
        }
        if (command.contains("home")) {
            Instance server = get(option(command, "--volumes-from=(.*)"));
            assertThat(server.volume).as("the volume of %s", server.name).isNotEmpty();
            return images.home(command, server.data, input);
        }
        if (!command.contains("--version")) {
            FakeVolume volume = volume(dataVolume(command));
            volume.clear();
            images.requireSpace();
            volume.unpack(input);
        }
        return "";
    }

    String compose(List<String> command) throws IOException {
        if (command.contains("run")) {
            return images.schema(command);
        }
        String file = option(command, "--file=(.*)");
        JsonNode project =
                JsonMapper.shared()
                        .valueToTree(new Yaml().<Object>load(Files.readString(Path.of(file))));
        if (command.contains("up")) {
            String name = last(command);
            JsonNode service = project.path("services").path(name);
            Map<String, String> mounts = new HashMap<>();
            service.path("volumes")
                    .forEach(
                            mount ->
                                    mounts.put(
                                            mount.path("target").asString(),
                                            mount.path("source").asString()));
            // Compose stops and removes the old container only once it has made the new one
            if (find(name).filter(old -> !old.definition.equals(service.toString())).isPresent()) {
                images.requireSpace();
                containers.remove(name);
            }
            Instance container =
                    create(
                            name,
                            service.path("image").asString(),
                            service.toString(),
                            mounts.getOrDefault(EnginePlatform.DATA, ""),
                            service.path("restart").asString(""));
            container.composeFile = file;
            container.hasSettings = mounts.containsKey(EnginePlatform.SAVED_SETTINGS);
            if (command.contains("--detach")) {
                start(container);
            }
        }
        return project.toString();
    }

    private JsonNode inspect(Instance one) {
        ObjectNode json =
                JsonMapper.shared()
                        .createObjectNode()
                        .put("Id", one.id)
                        .put("Name", "/" + one.name)
                        .put("Image", one.imageId);
        json.putObject("State")
                .put("Status", one.pid != 0 ? "running" : "exited")
                .put("Pid", one.pid)
                .put("StartedAt", "2020-01-01T00:00:00Z");
        json.withObjectProperty("State")
                .putObject("Health")
                .put("Status", one.image.equals(unhealthyImage) ? "unhealthy" : "healthy");
        json.putObject("HostConfig")
                .put("NetworkMode", "net")
                .putObject("RestartPolicy")
                .put("Name", one.restart);
        json.withObject("/NetworkSettings/Networks/net")
                .put("IPAddress", one.pid != 0 ? "127.0.0.1" : "");
        if (!one.volume.isEmpty()) {
            json.putArray("Mounts")
                    .addObject()
                    .put("Name", one.volume)
                    .put("Destination", EnginePlatform.DATA);
        }
        ObjectNode labels = json.putObject("Config").put("Image", one.image).putObject("Labels");
        if (!one.composeFile.isEmpty()) {
            labels.put("com.docker.compose.project", "p")
                    .put("com.docker.compose.service", one.name)
                    .put("com.docker.compose.project.config_files", one.composeFile);
        }
        return json;
    }
}
