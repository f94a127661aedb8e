import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts the server of an image by the environment variables of the official one. */
public class ImageEntry {

    private static final Path HOME = Path.of("/home/nacos");

    public static void main(String[] args) throws Exception {
        Map<String, String> told = System.getenv();
        boolean standalone = told.getOrDefault("MODE", "cluster").equals("standalone");
        if (!standalone) {
            String members = told.getOrDefault("NACOS_SERVERS", "").trim();
            Files.writeString(
                    HOME.resolve("conf/cluster.conf"), members.replaceAll("\\s+", "\n") + "\n");
        }
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + HOME.resolve("bin/java.options"));
        command.add("-Xmx" + told.getOrDefault("JVM_XMX", "512m"));
        if (told.containsKey("JAVA_OPT")) {
            command.addAll(List.of(told.get("JAVA_OPT").trim().split("\\s+")));
        }
        command.add("-Dnacos.standalone=" + standalone);
        command.add("-Dserver.port=" + told.getOrDefault("NACOS_APPLICATION_PORT", "8848"));
        if (told.containsKey("NACOS_SERVER_IP")) {
            command.add("-Dnacos.server.ip=" + told.get("NACOS_SERVER_IP"));
        }
        if (told.getOrDefault("EMBEDDED_STORAGE", "").equals("embedded")) {
            command.add("-DembeddedStorage=true");
        }
        try (Stream<Path> jars = Files.list(HOME.resolve("target"))) {
            String all = jars.sorted().map(Path::toString).collect(Collectors.joining(":"));
            command.addAll(List.of("-cp", HOME.resolve("bin") + ":" + all));
        }
        command.add("dev.catamaran.it.launcher.RealServer");
        command.add("--spring.config.additional-location=file:" + HOME.resolve("conf") + "/");
        Process server = new ProcessBuilder(command).inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(server)));
        Runtime.getRuntime().halt(server.waitFor());
    }

    private static void end(Process server) {
        server.destroy();
        try {
            server.waitFor();
        } catch (InterruptedException e) {
            server.destroyForcibly();
        }
    }
}
