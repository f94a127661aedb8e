package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.Polling;
import dev.catamaran.tool.model.Member;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps operators' edits if the driver is killed while it moves clients. Nacos would delete them a
 * minute later, which is sooner than anybody resumes the job.
 */
public final class EditWatchdog {

    private static final String USER = "CATAMARAN_FROM_USER";
    private static final String PASSWORD = "CATAMARAN_FROM_PASSWORD";

    /** Standard input ends without a line only if the driver has died. The clients then get 8 s. */
    private static final String SCRIPT = "trap '' HUP INT; read -r _ || { sleep 8; exec \"$@\"; }";

    /** The attempts must end before Nacos deletes the edits. */
    private static final Duration LIMIT = Duration.ofSeconds(35);

    private EditWatchdog() {}

    /** Starts a shell that waits for the driver's death. The result ends it. */
    static Runnable start(String contextPath, Credentials admin, List<String> servers)
            throws IOException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", SCRIPT, "catamaran-watchdog"));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:TieredStopAtLevel=1");
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(EditWatchdog.class.getName(), contextPath));
        for (String server : servers) {
            // only the driver's process can resolve the names of containers
            Member member = Member.parse(server).orElseThrow();
            String ip = HostNames.resolve(member.host()).getHostAddress();
            command.add((ip.contains(":") ? "[" + ip + "]" : ip) + ":" + member.port());
        }
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectOutput(Redirect.DISCARD)
                        .redirectError(Redirect.INHERIT);
        builder.environment().putAll(Map.of(USER, admin.user(), PASSWORD, admin.password()));
        return builder.start()::destroyForcibly;
    }

    /** Takes the context path, and then the servers. */
    public static void main(String[] arguments) throws IOException {
        Map<String, String> env = System.getenv();
        Credentials admin =
                new Credentials(env.getOrDefault(USER, ""), env.getOrDefault(PASSWORD, ""));

        List<String> servers = Stream.of(arguments).skip(1).toList();
        String warning =
                "warning: the driver has died, and Nacos may delete weights and offline flags: ";
        Parallel.map(servers, servers.size(), server -> retry(arguments[0], admin, server))
                .forEach(failure -> failure.map(warning::concat).ifPresent(System.err::println));
    }

    private static Optional<String> retry(String contextPath, Credentials admin, String server)
            throws IOException, InterruptedException {
        return Polling.repeat(
                () -> keepEdits(contextPath, admin, server),
                Optional::isPresent,
                pace -> pace.withDelay(Duration.ofSeconds(1)).withMaxDuration(LIMIT));
    }

    /** Returns why it failed. A reading can fail while clients register again. */
    private static Optional<String> keepEdits(
            String contextPath, Credentials admin, String server) {
        try (HttpCluster cluster = new HttpCluster(contextPath, admin, "")) {
            List<InstanceRecord> instances = cluster.inventory(server).registered();
            cluster.restarts()
                    .keepEdits(
                            List.of(server), instances.stream().map(InstanceRecord::key).toList());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
