package dev.catamaran.it.upgrade;

import static org.awaitility.Awaitility.await;

import dev.catamaran.it.Distribution;
import dev.catamaran.it.server.ServerNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes an upgrade file and runs {@code catamaran upgrade} on it. The commands that stop and start
 * servers leave a request in a folder, which this JVM carries out as a supervisor would.
 */
final class Operator implements AutoCloseable {

    /** Names a file; after a run that ends unexpectedly, the test waits for it and runs again. */
    private static final String RETRY = "catamaran.it.retry";

    private static final Duration LIMIT = Duration.ofMinutes(40);
    private static final String REQUEST =
            """
            echo "$1 $2" >$$.new && mv $$.new $$.request
            until [ -f $$.answer ]; do sleep 0.2; done
            cat $$.answer; [ ! -s $$.answer ]
            """;

    interface Action {
        void on(String address) throws IOException;
    }

    private final Path folder;
    private final Map<String, String> environment;
    private final Map<String, Object> file = new LinkedHashMap<>();
    private final Map<String, Object> commands = new LinkedHashMap<>();
    private final Map<String, Action> actions = new ConcurrentHashMap<>();
    private final Background supervisor = new Background();

    Operator(Path folder, List<ServerNode> nodes, Map<String, String> environment)
            throws IOException {
        this.folder = Files.createDirectories(folder);
        this.environment = environment;
        file.put(
                "nodes",
                nodes.stream()
                        .map(node -> Map.of("address", node.address(), "home", "" + node.home()))
                        .toList());
        file.put("companion", "none");
        file.put("commands", commands);
        file.put("packet-filter", false);
        tool("pack-records", "upgrade", "home", "pack", "{home}");
        tool("unpack-records", "upgrade", "home", "unpack", "{home}");
        tool("prepare-nacos1", "upgrade", "home", "for-nacos1", "{home}");
        supervisor.repeat(Duration.ofMillis(100), this::serve);
    }

    void set(String key, Object value) {
        file.put(key, value);
    }

    /** A command that runs a verb of the tool. */
    void tool(String command, String... arguments) throws IOException {
        commands.put(command, Distribution.here().tool(arguments));
    }

    /** A command that this JVM carries out. */
    void on(String command, Action action) {
        actions.put(command, action);
        commands.put(command, List.of("sh", "-c", REQUEST, "sh", command, "{address}"));
    }

    private void serve() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path request : files.filter(one -> one.toString().endsWith(".request")).toList()) {
                String[] words = Files.readString(request).strip().split(" ", -1);
                String failure = "";
                try {
                    actions.get(words[0]).on(words[1]);
                } catch (IOException | RuntimeException | AssertionError e) {
                    failure = e.toString();
                }
                Files.writeString(request, failure);
                Files.move(request, Path.of(request.toString().replaceAll("request$", "answer")));
            }
        }
    }

    /** Writes the upgrade file as it is now. */
    Path write() throws IOException {
        Path yaml = folder.resolve("upgrade.yaml");
        JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValue(yaml, file);
        return yaml;
    }

    /** Starts {@code catamaran upgrade}, or its rollback. */
    Tool start(String... arguments) throws IOException {
        Path yaml = write();
        List<String> all = new ArrayList<>(List.of("upgrade"));
        all.addAll(List.of(arguments));
        all.add(yaml.toString());
        return Tool.start(folder, environment, all.toArray(String[]::new));
    }

    /** Runs the driver, which must end with this exit code. */
    Tool run(int exitCode, String... arguments) throws IOException {
        while (true) {
            try (Tool driver = start(arguments)) {
                boolean expected = driver.awaitExit() == exitCode;
                System.out.println(driver.text());
                if (expected || !awaitsRetry()) {
                    return driver.endsWith(exitCode);
                }
            }
        }
    }

    static boolean awaitsRetry() throws IOException {
        String signal = System.getProperty(RETRY, "");
        if (signal.isEmpty()) {
            return false;
        }
        System.out.println(
                "UNEXPECTED END; create "
                        + signal
                        + " to run the driver again, or write stop into it");
        await().atMost(LIMIT).until(() -> Files.exists(Path.of(signal)));
        boolean stop = Files.readString(Path.of(signal)).contains("stop");
        Files.delete(Path.of(signal));
        return !stop;
    }

    @Override
    public void close() {
        supervisor.close();
    }
}
