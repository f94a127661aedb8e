package dev.catamaran.it;

import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.ClassArchive;
import dev.catamaran.server.boot.FaultPlanter;
import dev.catamaran.tool.members.LaunchSpec;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/** The packed jars of this build, started as the launcher starts them. */
public final class Distribution {

    /** System property: an unpacked release archive, whose jars run in place of the checkout's. */
    private static final String INSTALLATION = "catamaran.it.installation";

    private final Path root;
    private final Path server;
    private final Path tool;
    private final Path jvmOptions;

    private Distribution(Path root, Path server, Path tool, Path jvmOptions) {
        this.root = root;
        this.server = server;
        this.tool = tool;
        this.jvmOptions = jvmOptions;
    }

    /** The build this test belongs to. */
    public static Distribution here() {
        Distribution built = at(Path.of(System.getProperty("catamaran.root", "..")));
        String installation = System.getProperty(INSTALLATION, "");
        if (installation.isEmpty()) {
            return built;
        }
        Path server = built.root.resolve(installation).resolve("libexec/server");
        return new Distribution(
                built.root, server, server.resolveSibling("tool"), server.resolve("jvm.options"));
    }

    /** The build in another checkout. */
    static Distribution at(Path checkout) {
        // processes run in their homes
        Path root = checkout.toAbsolutePath().normalize();
        Path server = root.resolve("compat-server/target");
        return new Distribution(
                root,
                server,
                root.resolve("migration-tool/target"),
                server.resolve("classes/jvm.options"));
    }

    /** The root of the checkout. */
    Path root() {
        return root;
    }

    /** How to start a member. */
    public LaunchSpec server() throws IOException {
        Witness.part("catamaran");
        Properties properties = new Properties();
        properties.setProperty("java.home", System.getProperty("java.home"));
        serverProperties().forEach(properties::setProperty);
        LaunchSpec plain =
                LaunchSpec.from(properties)
                        .orElseThrow(() -> new IllegalStateException("no class path"));
        List<String> options = new ArrayList<>(plain.jvmOptions());
        options.add(ClassArchive.option(plain.classPath()));
        return new LaunchSpec(plain.java(), options, plain.classPath(), plain.mainClass());
    }

    /** A member with this module's test classes beside it, and one of {@link FaultPlanter}'s. */
    LaunchSpec brokenServer(String fault) throws IOException {
        LaunchSpec whole = server();
        Witness.part("catamaran broken by " + fault);
        List<String> options = new ArrayList<>(whole.jvmOptions());
        options.add("-D" + FaultPlanter.PROPERTY + "=" + fault);
        return new LaunchSpec(
                whole.java(), options, whole.classPath() + ":" + testClasses(), whole.mainClass());
    }

    /** Where this module's own test classes and resources are. */
    private static Path testClasses() {
        try {
            return Path.of(
                    Distribution.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException broken) {
            throw new IllegalStateException("test classes lie at no path", broken);
        }
    }

    /** The command that starts the tool. */
    public List<String> tool(String... args) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        serverProperties().forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.addAll(
                List.of(
                        LaunchSpec.QUICK,
                        "-XX:+UseSerialGC",
                        "-cp",
                        classPath(tool, "migration-tool"),
                        "dev.catamaran.tool.command.CatamaranTool"));
        command.addAll(List.of(args));
        return command;
    }

    /** What a verb of the tool prints, whatever its exit code. */
    String output(String... args) throws Exception {
        Process verb = new ProcessBuilder(tool(args)).redirectErrorStream(true).start();
        verb.getOutputStream().close();
        String text = new String(verb.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        verb.waitFor();
        return text;
    }

    private java.util.Map<String, String> serverProperties() throws IOException {
        return java.util.Map.of(
                LaunchSpec.CLASS_PATH_PROPERTY,
                classPath(server, "compat-server"),
                LaunchSpec.JVM_OPTIONS_PROPERTY,
                jvmOptions.toString());
    }

    private static String classPath(Path target, String module) throws IOException {
        try (Stream<Path> files = Files.list(target)) {
            Path jar =
                    files.filter(file -> file.getFileName().toString().startsWith(module + "-"))
                            .filter(file -> file.toString().endsWith(".jar"))
                            .findFirst()
                            .orElseThrow(() -> new IllegalStateException("no jar in " + target));
            return jar + ":" + target.resolve("lib") + "/*";
        }
    }
}
