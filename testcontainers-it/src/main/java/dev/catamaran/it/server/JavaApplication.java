package dev.catamaran.it.server;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * An ordinary application on published libraries, run in JVMs of its own. Its project is a folder
 * with a {@code pom.xml} and Java sources; none of its libraries comes onto the tests' class path.
 */
public final class JavaApplication {

    private record Project(String version, String folder, String pom) implements Jars {}

    private final String classPath;

    private JavaApplication(String classPath) {
        this.classPath = classPath;
    }

    /**
     * Resolves the libraries of a project and compiles its sources.
     *
     * @throws ReleaseUnavailable if the libraries cannot be had on this machine
     * @throws IOException if the sources do not compile
     */
    public static JavaApplication build(Path project) throws IOException {
        String name = String.valueOf(project.getFileName());
        Jars jars =
                new Project(
                        "(libraries of " + name + ")",
                        "application-" + name,
                        Files.readString(project.resolve("pom.xml")));
        String libraries =
                ClassPaths.here().of(jars).stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        Path classes = ClassPaths.here().folder(jars).resolve("classes");
        Workspace.remove(classes);
        Files.createDirectories(classes);
        List<String> arguments =
                new ArrayList<>(
                        List.of("-proc:none", "-parameters", "-cp", libraries, "-d", "" + classes));
        try (Stream<Path> files = Files.walk(project)) {
            files.map(Path::toString)
                    .filter(file -> file.endsWith(".java"))
                    .forEach(arguments::add);
        }
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        if (ToolProvider.getSystemJavaCompiler()
                        .run(null, output, output, arguments.toArray(String[]::new))
                != 0) {
            throw new IOException(
                    project + " does not compile:\n" + output.toString(StandardCharsets.UTF_8));
        }
        return new JavaApplication(libraries + File.pathSeparator + classes);
    }

    /**
     * Starts a main class and returns at once.
     *
     * @param properties its system properties
     * @param home its working and home folder; what it prints goes to {@code console.log} there
     * @throws IOException if it cannot be started
     */
    public Running start(String mainClass, Map<String, String> properties, Path home)
            throws IOException {
        Files.createDirectories(home);
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx192m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-Djava.net.preferIPv4Stack=true",
                                "-Djava.io.tmpdir=" + home,
                                "-Duser.home=" + home));
        properties.forEach((key, value) -> command.add("-D" + key + "=" + value));
        command.addAll(List.of("-cp", classPath, mainClass));
        Path console = home.resolve("console.log");
        return new Running(
                ServerProcess.start(
                        ChildCommand.endingWithThisJvm(command), Map.of(), home, console),
                console);
    }

    /** One JVM of an application; closing kills it. */
    public static final class Running implements AutoCloseable {

        private static final int TAIL_LINES = 30;

        private final ServerProcess process;
        private final Path console;

        private Running(ServerProcess process, Path console) {
            this.process = process;
            this.console = console;
        }

        public boolean isAlive() {
            return process.isAlive();
        }

        /** All that it has printed so far. */
        public String output() throws IOException {
            return new String(Files.readAllBytes(console), StandardCharsets.UTF_8);
        }

        /** The last lines that it printed. */
        public String tail() {
            return TextTail.of(console, TAIL_LINES);
        }

        @Override
        public void close() {
            process.kill();
        }
    }
}
