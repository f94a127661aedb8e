package dev.catamaran.it.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A process that runs a program of {@code src/test/resources/applications/sdks} on a supplied SDK.
 *
 * <p>The program takes its settings from the environment. It registers {@code IP} in the service
 * {@code orders}, publishes it as the config {@code NAME}, and listens to the config {@code
 * orders}. It prints {@code REPORT MILLIS config VALUE} for each value that it hears, and {@code
 * REPORT MILLIS list IP,IP} with the healthy instances twice a second. It ends with its standard
 * input.
 */
final class SdkApplication implements AutoCloseable {

    private static final String SDKS = "catamaran.it.sdks";
    private static final String PYTHON = "catamaran.it.python";
    private static final Path SCRIPTS =
            Path.of("src/test/resources/applications/sdks").toAbsolutePath();

    /** What an observer saw, and when by the wall clock. */
    record Report(long millis, String text) {}

    private final String name;
    private final String ip;
    private final Path output;
    private final Process process;

    /** The folders of the supplied SDKs; without them the test is not run. */
    static List<Path> supplied() throws IOException {
        String typed = System.getProperty(SDKS, "");
        if (typed.isBlank()) {
            NacosWithMember.notRun("no SDKs were supplied; name their folder with -D" + SDKS);
        }
        Path folder = Path.of(System.getProperty("catamaran.root", "")).resolve(typed);
        try (Stream<Path> entries = Files.list(folder.toAbsolutePath())) {
            List<Path> sdks = entries.filter(Files::isDirectory).sorted().toList();
            if (sdks.isEmpty()) {
                throw new IOException("-D" + SDKS + ": " + folder + " needs a folder for each SDK");
            }
            for (Path sdk : sdks) {
                command(sdk);
            }
            return sdks;
        }
    }

    private static List<String> command(Path sdk) throws IOException {
        String name = sdk.getFileName().toString();
        if (name.startsWith("node-")) {
            return List.of("node", SCRIPTS.resolve("node.js").toString());
        }
        if (name.startsWith("go-")) {
            return List.of(sdk.resolve("application").toString());
        }
        for (String kind : List.of("python-http", "python-grpc")) {
            if (name.startsWith(kind + "-")) {
                String python = System.getProperty(PYTHON, "python3");
                return List.of(python, "-B", SCRIPTS.resolve(kind + ".py").toString());
            }
        }
        throw new IOException(
                "-D%s: rename %s so that it starts with node-, go-, python-http- or python-grpc-"
                        .formatted(SDKS, sdk));
    }

    /**
     * Starts it.
     *
     * @param evidence gets a folder with its output and the SDK's logs
     */
    SdkApplication(Path sdk, String ip, List<String> servers, Path evidence) throws IOException {
        this.name = sdk.getFileName().toString();
        this.ip = ip;
        Path home = Files.createDirectories(evidence.resolve(name));
        this.output = home.resolve("output.txt");
        ProcessBuilder builder =
                new ProcessBuilder(command(sdk))
                        .directory(home.toFile())
                        .redirectOutput(output.toFile())
                        .redirectError(home.resolve("errors.txt").toFile());
        // proxies and cloud credentials would send an SDK to other hosts
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment()
                .putAll(
                        Map.of(
                                "HOME",
                                home.toString(),
                                "NODE_PATH",
                                sdk.resolve("node_modules").toString(),
                                "PYTHONPATH",
                                sdk.toString(),
                                "SERVERS",
                                String.join(",", servers),
                                "USERNAME",
                                Logins.APPLICATION,
                                "PASSWORD",
                                Logins.PASSWORD,
                                "NAME",
                                name,
                                "IP",
                                ip));
        this.process = builder.start();
    }

    String name() {
        return name;
    }

    String ip() {
        return ip;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    boolean usesGrpc() {
        return name.startsWith("python-grpc-") || name.startsWith("go-2.");
    }

    /** The Python SDK logs in for a token from 0.1.15 on. */
    boolean sendsPassword() {
        return name.matches("node-.*|python-http-0\\.1\\.(\\d|1[0-4])");
    }

    List<Report> reports(String kind) throws IOException {
        String text = Files.readString(output);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith("REPORT "))
                .map(line -> line.split(" ", 4))
                .filter(words -> words[2].equals(kind))
                .map(words -> new Report(Long.parseLong(words[1]), words[3]))
                .toList();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
