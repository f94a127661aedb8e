package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Samples the processes of the hosts and of the test, for secrets and for Nacos 1.x servers. */
final class HostsProcesses {

    private static final String NACOS_1_JAR = "\0/opt/nacos/target/nacos-server.jar\0";

    private final Hosts hosts;
    private final Map<String, String> secrets;
    private final Set<String> nacos1 = new ConcurrentSkipListSet<>();
    private final Set<String> leaks = new ConcurrentSkipListSet<>();

    /** The secrets are given by name. */
    HostsProcesses(Hosts hosts, Map<String, String> secrets) {
        this.hosts = hosts;
        this.secrets = secrets;
    }

    void sample() throws IOException {
        for (int host : Hosts.NUMBERS) {
            for (ProcessHandle process : hosts.processes(host).toList()) {
                // Between fork and exec, a child of the server has the server's arguments.
                if (inspect(process).contains(NACOS_1_JAR)
                        && process.parent()
                                .filter(p -> !inspect(p).contains(NACOS_1_JAR))
                                .isPresent()) {
                    nacos1.add("host " + host + " pid " + process.pid());
                }
            }
        }
        ProcessHandle.current().descendants().forEach(this::inspect);
    }

    private String inspect(ProcessHandle process) {
        String arguments;
        try {
            arguments = Files.readString(Path.of("/proc/" + process.pid(), "cmdline"), ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
        secrets.forEach(
                (name, secret) -> {
                    if (arguments.contains(secret)) {
                        leaks.add(name + " in the arguments of " + arguments.split("\0", 2)[0]);
                    }
                });
        return arguments;
    }

    /** Every Nacos 1.x process that was seen. */
    List<String> nacos1() {
        return List.copyOf(nacos1);
    }

    List<String> leaks() {
        return List.copyOf(leaks);
    }
}
