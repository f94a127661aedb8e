package dev.catamaran.tool.upgrade.traffic;

import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.port.TrafficControl.Access;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Controls traffic with {@code filter.sh} and {@code timer.sh}, on hosts, in containers and in
 * pods.
 */
public final class PacketFilter implements TrafficControl {

    /** What the script prints if it has no program to filter with. */
    public static final String NO_PROGRAM = "none";

    private static final String OPEN = "everyone";
    private static final String COUNT = "_count";

    /**
     * A node's network.
     *
     * @param pid a process whose network namespace the shell must enter; empty for its own
     */
    public record Network(Bash shell, String pid, Probes probes) {

        public Network(Bash shell, String pid) {
            this(shell, pid, new Probes("", Set.of(), Set.of()));
        }
    }

    /**
     * The kubelet's probes, which must pass.
     *
     * @param node the address of the pod's node; empty outside Kubernetes
     */
    public record Probes(String node, Set<Integer> ports, Set<String> paths) {}

    /** How a platform reaches its nodes. */
    public interface Nodes {
        /** Empty while the node has none, as between two containers. */
        Optional<Network> network(String address) throws IOException, InterruptedException;

        /** A shell in which the server's own address reaches it. */
        Bash shell(String address) throws IOException, InterruptedException;

        /** What the operator must install or grant if the filter does not work at a node. */
        String remedy(String address);

        /** The IP address of the server at an address. */
        default InetAddress resolve(String address) throws IOException, InterruptedException {
            return HostNames.resolve(member(address).host());
        }

        /** Every IP address from which a server or the companion may call. */
        Set<String> peers() throws IOException, InterruptedException;
    }

    private final UpgradeFile file;
    private final Nodes nodes;

    /** What was seen at each node that has a packet filter. */
    private final Map<String, Balancers> balancers = new ConcurrentHashMap<>();

    private final Set<String> probed = ConcurrentHashMap.newKeySet();

    public PacketFilter(UpgradeFile file, Nodes nodes) {
        this.file = file;
        this.nodes = nodes;
    }

    @Override
    public boolean restrict(String address, Access access)
            throws IOException, InterruptedException {
        if (!file.packetFilter()) {
            return false;
        }
        boolean opens = access == Access.EVERYONE;
        Set<String> peers = opens ? Set.of() : nodes.peers();
        Rules own = new Rules("", access.name().toLowerCase(Locale.ROOT), TIMEOUT, peers);
        if (call(address, address, own).equals(NO_PROGRAM)) {
            return false;
        }
        if (!opens) {
            probeOnce();
        }
        // an isolated server refuses proxies by itself
        for (String node : access == Access.ISOLATED ? List.<String>of() : file.addresses()) {
            if (!balancersAt(node).proxyUsers().isEmpty()) {
                String suffix = "_to" + (file.addresses().indexOf(address) + 1);
                call(node, address, new Rules(suffix, opens ? OPEN : "proxy", TIMEOUT, Set.of()));
            }
        }
        return true;
    }

    @Override
    public boolean isRestricted(String address) throws IOException, InterruptedException {
        return file.packetFilter()
                && !probe(address).equals(NO_PROGRAM)
                && balancersAt(address).words().contains("rules=present");
    }

    @Override
    public boolean filters(String address) {
        return balancers.containsKey(address);
    }

    @Override
    public boolean canDelayWrites(String address) {
        // the rules that isolate a server would also silence another one on its host
        return file.delayWrites()
                && balancers.keySet().stream().map(node -> member(node).host()).distinct().count()
                        == file.nodes().size()
                && !balancersAt(address).hasFloatingAddress();
    }

    @Override
    public void delayWrites(Duration time) throws IOException, InterruptedException {
        Rules rules =
                time.isZero()
                        ? new Rules("_delay", OPEN, TIMEOUT, Set.of())
                        : new Rules("_delay", "delay", time, nodes.peers());
        if (Parallel.map(file.addresses(), file.nodes().size(), node -> call(node, node, rules))
                .contains(NO_PROGRAM)) {
            throw new IOException("a node has no packet filter");
        }
    }

    /** Counts the kubelet's probes that would pass, and refuses nothing. False without a filter. */
    public boolean countProbes(String address, Duration lifetime)
            throws IOException, InterruptedException {
        return !call(address, address, new Rules(COUNT, "count", lifetime, Set.of()))
                .equals(NO_PROGRAM);
    }

    public boolean hasCountedProbe(String address) throws IOException, InterruptedException {
        return !call(address, address, new Rules(COUNT, "counted", TIMEOUT, Set.of()))
                .equals(NO_PROGRAM);
    }

    public void endCount(String address) throws IOException, InterruptedException {
        call(address, address, new Rules(COUNT, OPEN, TIMEOUT, Set.of()));
    }

    private void probeOnce() throws IOException, InterruptedException {
        for (String node : file.addresses()) {
            if (!probed.contains(node) && nodes.network(node).isPresent()) {
                probe(node);
            }
        }
    }

    /** Returns the program that would filter, or {@link #NO_PROGRAM}. */
    private String probe(String node) throws IOException, InterruptedException {
        List<String> words =
                List.of(call(node, node, new Rules("", "probe", TIMEOUT, Set.of())).split(" ", -1));
        if (!words.get(0).equals(NO_PROGRAM)) {
            balancers.put(node, new Balancers(words));
        }
        probed.add(node);
        return words.get(0);
    }

    private Balancers balancersAt(String node) {
        return balancers.getOrDefault(node, new Balancers(List.of()));
    }

    private static Member member(String address) {
        return Member.parse(address).orElseThrow();
    }

    /** The suffix ends the name of the rules' table. */
    private record Rules(String suffix, String action, Duration lifetime, Set<String> peers) {}

    /** Runs {@code filter.sh} at a node, for the server at an address. */
    private String call(String node, String address, Rules rules)
            throws IOException, InterruptedException {
        Optional<Network> network = nodes.network(node);
        if (network.isEmpty()) {
            return NO_PROGRAM;
        }
        Member server = member(address);
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("action", rules.action());
        variables.put("seconds", Long.toString(rules.lifetime().toSeconds()));
        variables.put("pid", network.get().pid());
        variables.put("name", "catamaran_" + server.port() + rules.suffix());
        InetAddress ip = nodes.resolve(address);
        variables.put("address", file.replacement().hasOutage() ? "" : ip.getHostAddress());
        Probes probes = network.get().probes();
        variables.put("kubelet", probes.node());
        variables.put(
                "probe_ports", probes.ports().stream().map(String::valueOf).collect(joining(" ")));
        variables.put("probe_paths", String.join(" ", probes.paths()));
        variables.put("port", Integer.toString(server.port()));
        Stream<String> ports = file.addresses().stream().map(one -> "" + member(one).port());
        variables.put("ports", ports.distinct().collect(joining(" ")));
        variables.put("context", file.contextPath());
        variables.put("driver", ownAddress(new InetSocketAddress(ip, server.port())));
        variables.put("peers", String.join(" ", rules.peers()));
        variables.put("proxies", Balancers.PROXIES);
        variables.put("proxy_users", String.join(" ", balancersAt(node).proxyUsers()));
        return network.get().shell().call("filter.sh", variables);
    }

    /** Whether a local process may be in the driver's network namespace. */
    private static boolean sharesNetwork(ProcessHandle process) {
        try {
            return Files.isSameFile(
                    Path.of("/proc/self/net/dev"), Path.of("/proc/" + process.pid() + "/net/dev"));
        } catch (IOException unknown) {
            return true;
        }
    }

    /** The source address of the driver's calls. Connecting a UDP socket sends nothing. */
    private static String ownAddress(InetSocketAddress server) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(server);
            return socket.getLocalAddress().getHostAddress().replaceFirst("%.*", "");
        }
    }

    @Override
    public boolean sendLater(String address, Timer timer) throws IOException, InterruptedException {
        return new RequestTimer(nodes.shell(address), address).set(timer);
    }

    @Override
    public List<Finding> obstacles() throws InterruptedException {
        List<Finding> findings = new ArrayList<>();
        for (String address : file.addresses()) {
            try {
                if (nodes.network(address).isPresent() && probe(address).equals(NO_PROGRAM)) {
                    findings.add(
                            TrafficControl.noFilter(
                                    address,
                                    "the driver can use neither nftables nor iptables",
                                    nodes.remedy(address)));
                }
            } catch (IOException e) {
                findings.add(
                        TrafficControl.noFilter(
                                address,
                                "the packet filter cannot be tried (%s)".formatted(e.getMessage()),
                                nodes.remedy(address)));
            }
        }
        return findings;
    }

    @Override
    public List<String> describe() throws InterruptedException {
        if (!file.packetFilter()) {
            return List.of("With packet-filter: false, " + RISK + ".");
        }
        List<String> notes = new ArrayList<>();
        for (String address : file.addresses()) {
            try {
                String program = probe(address);
                int port = member(address).port();
                long seconds = TIMEOUT.toSeconds();
                notes.add(
                        program.equals(NO_PROGRAM)
                                ? "No packet filter is available for %s, so %s. To prevent that, %s."
                                        .formatted(address, RISK, nodes.remedy(address))
                                : ROUTINE
                                        + "%s rules named catamaran_%d refuse its clients at the ports %d and %d, except applications on this machine and HTTP clients on the servers' hosts. They expire %d s after the driver has died. packet-filter: false turns them off."
                                                .formatted(
                                                        program, port, port, port + 1000, seconds));
                notes.addAll(balancersAt(address).describe(address));
            } catch (IOException e) {
                notes.add(
                        "The packet filter of %s cannot be tried (%s). Without one, %s."
                                .formatted(address, e.getMessage(), RISK));
            }
        }
        notes.addAll(
                Balancers.describeLocal(
                        ProcessHandle.allProcesses()
                                .filter(PacketFilter::sharesNetwork)
                                .flatMap(process -> process.info().commandLine().stream()),
                        proxy ->
                                balancers.values().stream().anyMatch(seen -> seen.warnsOf(proxy))));
        notes.addAll(describeDelay(file, file.addresses().stream().anyMatch(this::canDelayWrites)));
        return notes.stream().distinct().toList();
    }

    /** What applications notice of the delay of writes, or of its absence. */
    public static List<String> describeDelay(UpgradeFile file, boolean delays) {
        if (file.replacement().hasOutage()) {
            return List.of();
        }
        return List.of(
                delays
                        ? "When a server leaves or returns, HTTP naming writes wait for up to 7"
                                + " s, and at some stops 14 s. A caller with a shorter timeout"
                                + " fails, and its write can arrive late. A heartbeat can fail"
                                + " meanwhile, which expires nothing. delay-writes: false turns"
                                + " the delay off."
                        : "Some HTTP naming writes fail when a server leaves or returns. To"
                                + " prevent that, the driver needs delay-writes: true, and a host"
                                + " or container with a packet filter for each server.");
    }
}
