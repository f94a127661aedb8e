package dev.catamaran.tool.upgrade.container;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Publishes the console of Nacos 3.x at the addresses at which the HTTP port, and so the earlier
 * console, was published.
 */
public final class ConsolePorts {
    private static final String ENDING = ".console-ports";

    private ConsolePorts() {}

    /**
     * The values of {@code --publish} that the check has chosen; none in the jobs of earlier
     * releases.
     */
    public static List<String> saved(SavedFiles saved, String server) throws IOException {
        return Files.notExists(saved.folder().resolve(server + ENDING))
                ? List.of()
                : saved.read(server + ENDING).lines().toList();
    }

    static void save(SavedFiles saved, String server, List<String> entries) throws IOException {
        saved.write(server + ENDING, String.join("\n", entries));
    }

    /** The ports of the machine that these containers publish, or would if they ran. */
    static List<Integer> publishedBy(List<Container> containers) {
        return containers.stream()
                .flatMap(one -> bindings(one).findValuesAsString("HostPort").stream())
                .filter(port -> port.matches("\\d{1,5}"))
                .map(Integer::parseInt)
                .toList();
    }

    /** Chooses the first free port from the console's own on, and adds it to those taken. */
    static List<String> choose(
            Container container, int httpPort, int consolePort, Set<Integer> taken) {
        JsonNode http = bindings(container).path(httpPort + "/tcp");
        if (container.usesHostNetwork()
                || http.isEmpty()
                || bindings(container).has(consolePort + "/tcp")) {
            return List.of();
        }
        int free = consolePort;
        while (!taken.add(free)) {
            free++;
        }
        String ports = free + ":" + consolePort;
        return http.valueStream()
                .map(binding -> binding.path("HostIp").asString(""))
                .map(ip -> ip.contains(":") ? "[" + ip + "]" : ip)
                .map(ip -> (ip.isEmpty() ? "" : ip + ":") + ports)
                .distinct()
                .toList();
    }

    private static JsonNode bindings(Container container) {
        return container.json().at("/HostConfig/PortBindings");
    }
}
