package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.model.Member;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    private EditWatchdog() {}

    /** Starts a shell that waits for the driver's death. The result ends it. */
    static Runnable start(String contextPath, Credentials admin, List<String> servers)
            throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "sh",
                                "-c",
                                SCRIPT,
                                "catamaran-watchdog",
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                EditWatchdog.class.getName(),
                                contextPath));
        for (String server : servers) {
            // only the driver's process can resolve the names of containers
            Member member = Member.parse(server).orElseThrow();
            String ip = HostNames.resolve(member.host()).getHostAddress();
            command.add((ip.contains(":") ? "[" + ip + "]" : ip) + ":" + member.port());
        }
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectOutput(Redirect.DISCARD)
                        .redirectError(Redirect.DISCARD);
        builder.environment().putAll(Map.of(USER, admin.user(), PASSWORD, admin.password()));
        return builder.start()::destroyForcibly;
    }

    /** Takes the context path, and then the servers. */
    public static void main(String[] arguments) throws IOException {
        Credentials admin =
                new Credentials(
                        System.getenv().getOrDefault(USER, ""),
                        System.getenv().getOrDefault(PASSWORD, ""));
        try (HttpCluster cluster = new HttpCluster(arguments[0], admin, "")) {
            List<String> servers =
                    Stream.of(arguments)
                            .skip(1)
                            .filter(server -> cluster.node(server).runsNacos2OrLater())
                            .toList();
            if (!servers.isEmpty()) {
                cluster.restarts()
                        .keepEdits(
                                servers,
                                cluster.inventory(servers.get(0)).registered().stream()
                                        .map(InstanceRecord::key)
                                        .toList());
            }
        }
    }
}
