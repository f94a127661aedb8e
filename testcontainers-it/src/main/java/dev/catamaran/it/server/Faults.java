package dev.catamaran.it.server;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Faults of one server's network, disk and clock; kill, pause and stop are verbs of {@link
 * ServerNode}. They are the same for a container and a process. Each lasts until {@link #heal} or
 * the next start. One that cannot be injected here throws {@link FaultUnsupported}.
 */
public final class Faults {

    private interface Remedy {
        void apply() throws IOException;
    }

    private enum Kind {
        PARTITION,
        SLOW_LINK,
        FULL_DISK,
        CLOCK_SKEW
    }

    private static final String PARTITION =
            """
            nft add table ip partition; \
            add chain ip partition in { type filter hook input priority 0; }; \
            add chain ip partition out { type filter hook output priority 0; }; \
            add rule ip partition in ip saddr { %1$s } drop; \
            add rule ip partition out ip daddr { %1$s } drop\
            """;

    private final ServerNode node;
    private final Map<Kind, Remedy> remedies = new HashMap<>();
    private Map<String, String> environment = Map.of();

    Faults(ServerNode node) {
        this.node = node;
    }

    /** Drops all packets between it and these, both ways; the test's clients still reach it. */
    public void partitionFrom(Collection<ServerNode> others) throws IOException {
        long network = network("partition", "nft list tables");
        String hosts =
                others.stream()
                        .filter(other -> other != node)
                        .map(other -> Addresses.host(other.address()))
                        .collect(Collectors.joining(","));
        Commands.runInNetworkOf(network, PARTITION.formatted(hosts));
        remedies.put(
                Kind.PARTITION,
                () -> Commands.runInNetworkOf(network, "nft delete table ip partition"));
    }

    /** Slows its link: all that it sends queues for this bandwidth, for two seconds at most. */
    public void throttle(int kilobitsPerSecond) throws IOException {
        slowLink("tbf", "rate " + kilobitsPerSecond + "kbit burst 2kb latency 2s");
    }

    /** Slows its link: all that it sends is late by so much. Replaces {@link #throttle}. */
    public void delay(Duration latency) throws IOException {
        slowLink("netem", "delay " + latency.toMillis() + "ms");
    }

    private void slowLink(String qdisc, String parameters) throws IOException {
        long network = network("slow link", "tc qdisc show");
        try {
            Commands.runInNetworkOf(
                    network, "tc qdisc replace dev eth0 root " + qdisc + " " + parameters);
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("kind is unknown")) {
                throw FaultUnsupported.announce("such slow link", "the kernel lacks " + qdisc);
            }
            throw e;
        }
        remedies.put(
                Kind.SLOW_LINK,
                () -> Commands.runInNetworkOf(network, "tc qdisc del dev eth0 root"));
    }

    /** Every write of it to a file fails. */
    public void fillDisk() throws IOException {
        long pid = pid();
        ProcessFaults.fillDisk(pid);
        remedies.put(Kind.FULL_DISK, () -> ProcessFaults.freeDisk(pid));
    }

    /** Gives it a clock that {@link #skewClock} can set; to be called before it starts. */
    public void installClock() {
        if (node.isAlive()) {
            throw new IllegalStateException("stop " + node + " first");
        }
        try {
            environment =
                    Map.of(
                            "LD_PRELOAD",
                            ProcessClock.compile(node.home()).toString(),
                            "PROCESS_CLOCK",
                            node.home().resolve(ProcessClock.FILE).toString());
        } catch (IOException e) {
            throw FaultUnsupported.announce("clock skew", "it takes gcc: " + e.getMessage());
        }
    }

    /** Its time of day jumps to this many whole seconds from the true one; negative is behind. */
    public void skewClock(Duration offset) throws IOException {
        if (node.source().hasOfficialLayout()) {
            throw FaultUnsupported.announce("clock skew", node + " has a C library of its own");
        }
        if (environment.isEmpty()) {
            throw new IllegalStateException("call installClock() before " + node + " starts");
        }
        ProcessClock.set(node.home(), offset.toSeconds());
        remedies.put(Kind.CLOCK_SKEW, () -> ProcessClock.set(node.home(), 0));
    }

    /** Ends all of them; the server has to recover by itself. */
    public void heal() throws IOException {
        if (node.isAlive()) {
            for (Remedy remedy : remedies.values()) {
                remedy.apply();
            }
        }
        remedies.clear();
    }

    /** Forgets the faults of the last process, and returns the environment of the next. */
    Map<String, String> beforeStart() throws IOException {
        remedies.clear();
        if (!environment.isEmpty()) {
            ProcessClock.set(node.home(), 0);
        }
        return environment;
    }

    /** A process in its network namespace, after a harmless command has worked there. */
    private long network(String fault, String probe) {
        if (node.source() == ServerSource.PROCESS) {
            throw FaultUnsupported.announce(
                    fault, node + " shares this machine's network; use ClusterPlan.isolated()");
        }
        long pid = pid();
        // a process that was started this moment may not have entered its namespace yet
        long network =
                node.source() == ServerSource.ISOLATED_PROCESS
                        ? Namespaces.HERE.holder(node.address())
                        : pid;
        try {
            Commands.runInNetworkOf(network, probe);
        } catch (IOException e) {
            throw FaultUnsupported.announce(
                    fault, "it takes root, iproute2 and nftables: " + e.getMessage());
        }
        return network;
    }

    private long pid() {
        if (!node.isAlive()) {
            throw new IllegalStateException(node + " does not run");
        }
        return node.pid();
    }
}
