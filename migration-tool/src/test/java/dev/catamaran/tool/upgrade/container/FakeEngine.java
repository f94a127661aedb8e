package dev.catamaran.tool.upgrade.container;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.platform.FakePrograms;
import dev.catamaran.tool.upgrade.platform.PlatformContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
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
public final class FakeEngine implements FakePrograms {

    private static final class Instance {
        String name = "";
        String id = "";
        String image = "";
        String definition = "";
        String volume = "";
        String composeFile = "";
        boolean running;

        String storage() {
            return volume.isEmpty() ? id : volume;
        }
    }

    private final Map<String, Instance> containers = new TreeMap<>();
    private final Map<String, String> storage = new HashMap<>();
    private int created;

    /** Starts an operator's container without a volume, and returns its id. */
    public String install(String name) {
        Instance container = create(name, PlatformContract.OLD, "", "");
        container.running = true;
        storage.put(container.id, PlatformContract.RECORDS);
        return container.id;
    }

    public Set<String> names() {
        return containers.keySet();
    }

    public String running(String name) {
        return containers.get(name).running ? containers.get(name).image : "";
    }

    public String data(String name) {
        return storage.getOrDefault(containers.get(name).storage(), "");
    }

    private Instance create(String name, String image, String definition, String volume) {
        Instance old = containers.get(name);
        if (old != null && old.definition.equals(definition)) {
            return old;
        }
        assertThat(old != null && old.running).as("a running container is replaced").isFalse();
        Instance container = new Instance();
        container.name = name;
        container.id = "id" + ++created;
        container.image = image;
        container.definition = definition;
        container.volume = volume;
        containers.put(name, container);
        return container;
    }

    private Optional<Instance> find(String key) {
        return containers.values().stream()
                .filter(one -> one.id.equals(key) || one.name.equals(key))
                .findFirst();
    }

    private static String option(List<String> command, String pattern) {
        return command.stream()
                .filter(word -> word.matches(pattern))
                .map(word -> word.replaceFirst(pattern, "$1"))
                .findFirst()
                .orElse("");
    }

    @Override
    public byte[] answer(List<String> command, String input) throws IOException {
        String last = command.get(command.size() - 1);
        if (last.contains("nacos-server.jar")) {
            return FakeContainer.jar("2.5.1");
        }
        String volume = option(command, "--volume=(.*):/home/nacos/data");
        String out = "";
        switch (command.get(command.get(0).equals("sh") ? 3 : 1)) {
            case "ps" -> out = String.join("\n", names());
            case "container" ->
                    out =
                            JsonMapper.shared()
                                    .writeValueAsString(
                                            command.stream()
                                                    .skip(3)
                                                    .flatMap(key -> find(key).stream())
                                                    .map(FakeEngine::inspect)
                                                    .toList());
            case "image" -> out = last;
            case "start", "stop" -> find(last).orElseThrow().running = command.contains("start");
            case "rm" -> containers.remove(find(last).orElseThrow().name);
            case "exec" -> assertThat(find(command.get(2)).orElseThrow().running).isTrue();
            case "cp" ->
                    out = data(find(command.get(2).replaceFirst(":.*", "")).orElseThrow().name);
            case "copy-in" -> assertThat(input).contains("\"version\"");
            case "create" -> create(command.get(4), last, command.get(5), volume);
            case "compose" -> out = compose(command, last);
            case "run" -> out = runOnce(command, volume, input);
            default -> throw new AssertionError(command);
        }
        assertThat(command.toString()).doesNotContain(FakeContainer.TOKEN, FakeContainer.PASSWORD);
        return out.getBytes(UTF_8);
    }

    private String runOnce(List<String> command, String volume, String input) {
        if (!volume.isEmpty()) {
            storage.put(volume, input);
        }
        find(option(command, "--volumes-from=(.*)"))
                .ifPresent(
                        server -> {
                            assertThat(server.running)
                                    .as("the data of a running server is changed")
                                    .isFalse();
                            storage.merge(
                                    server.volume,
                                    " " + command.get(command.indexOf("home") + 1),
                                    String::concat);
                        });
        return "rebuild-logs";
    }

    private String compose(List<String> command, String name) throws IOException {
        String file = option(command, "--file=(.*)");
        JsonNode project =
                JsonMapper.shared()
                        .valueToTree(new Yaml().<Object>load(Files.readString(Path.of(file))));
        if (command.contains("up")) {
            JsonNode service = project.path("services").path(name);
            Instance container =
                    create(
                            name,
                            service.path("image").asString(),
                            service.toString(),
                            service.at("/volumes/0/source").asString(""));
            container.composeFile = file;
            container.running |= command.contains("--detach");
        }
        return project.toString();
    }

    private static JsonNode inspect(Instance one) {
        ObjectNode json =
                JsonMapper.shared()
                        .createObjectNode()
                        .put("Id", one.id)
                        .put("Name", "/" + one.name)
                        .put("Image", one.image);
        json.withObject("/State").put("Status", one.running ? "running" : "exited");
        json.withObject("/NetworkSettings/Networks/bridge").put("IPAddress", "127.0.0.2");
        json.withArray("/Mounts").addObject().put("Name", one.volume);
        json.withObject("/Config/Labels")
                .put("com.docker.compose.project", "p")
                .put("com.docker.compose.service", one.name)
                .put("com.docker.compose.project.config_files", one.composeFile);
        return json;
    }
}
