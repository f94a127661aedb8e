package dev.catamaran.it.upgrade;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Samples the processes of the hosts for Nacos 1.x servers. */
final class HostsProcesses {

    private static final String NACOS_1_JAR = "\0/opt/nacos/target/nacos-server.jar\0";

    private final Hosts hosts;
    private final ProcessArguments arguments = new ProcessArguments(Map.of());
    private final Set<String> nacos1 = new ConcurrentSkipListSet<>();

    HostsProcesses(Hosts hosts) {
        this.hosts = hosts;
    }

    void sample() throws IOException {
        for (int host : Hosts.NUMBERS) {
            for (ProcessHandle process : hosts.processes(host).toList()) {
                // Between fork and exec, a child of the server has the server's arguments.
                if (arguments.read(process).contains(NACOS_1_JAR)
                        && process.parent()
                                .filter(p -> !arguments.read(p).contains(NACOS_1_JAR))
                                .isPresent()) {
                    nacos1.add("host " + host + " pid " + process.pid());
                }
            }
        }
    }

    /** Every Nacos 1.x process that was seen. */
    List<String> nacos1() {
        return List.copyOf(nacos1);
    }
}
