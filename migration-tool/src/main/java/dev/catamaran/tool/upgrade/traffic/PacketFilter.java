package dev.catamaran.tool.upgrade.traffic;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.TrafficControl;
import dev.catamaran.tool.upgrade.TrafficControl.Access;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Controls traffic with {@code filter.sh} and {@code timer.sh}, on hosts and in local containers.
 */
public record PacketFilter(UpgradeFile file, PacketFilter.Nodes nodes) implements TrafficControl {

    private static final String NO_FILTER = "none";

    private static final String COST =
            "clients can reach a server while it stops and starts. For some seconds they may then"
                    + " read old configs or short lists, and an acknowledged write can be lost.";

    /**
     * A node's network.
     *
     * @param pid a process whose network namespace the shell must enter; empty for its own
     */
    public record Network(Bash shell, String pid) {}

    /** How a platform reaches its nodes. */
    public interface Nodes {
        /** Empty while the node has none, as between two containers. */
        Optional<Network> network(String address) throws IOException, InterruptedException;

        /** A shell in which the server's own address reaches it. */
        Bash shell(String address) throws IOException, InterruptedException;

        /** Every IP address from which a server or the companion may call. */
        Set<String> peers() throws IOException, InterruptedException;
    }

    @Override
    public boolean restrict(String address, Access access)
            throws IOException, InterruptedException {
        return file.packetFilter()
                && !call(address, access.name().toLowerCase(Locale.ROOT)).equals(NO_FILTER);
    }

    /** Returns the program that filters, or {@link #NO_FILTER}. */
    private String call(String address, String action) throws IOException, InterruptedException {
        Optional<Network> network = nodes.network(address);
        if (network.isEmpty()) {
            return NO_FILTER;
        }
        Member server = Member.parse(address).orElseThrow();
        return network.get()
                .shell()
                .call(
                        "filter.sh",
                        Map.of(
                                "action",
                                action,
                                "pid",
                                network.get().pid(),
                                "port",
                                Integer.toString(server.port()),
                                "seconds",
                                Long.toString(TIMEOUT.toSeconds()),
                                "driver",
                                ownAddress(server),
                                "peers",
                                action.equals("everyone") ? "" : String.join(" ", nodes.peers())));
    }

    /** The source address of the driver's calls. Connecting a UDP socket sends nothing. */
    private static String ownAddress(Member server) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(HostNames.resolve(server.host()), server.port()));
            return socket.getLocalAddress().getHostAddress().replaceFirst("%.*", "");
        }
    }

    @Override
    public boolean sendLater(String address, String request)
            throws IOException, InterruptedException {
        return new RequestTimer(nodes.shell(address), address).set(request);
    }

    @Override
    public List<String> describe() throws InterruptedException {
        if (!file.packetFilter()) {
            return List.of("Without packet-filter: true in the file, " + COST);
        }
        List<String> notes = new ArrayList<>();
        for (String address : file.addresses()) {
            try {
                String program = call(address, "probe");
                int port = Member.parse(address).orElseThrow().port();
                notes.add(
                        program.equals(NO_FILTER)
                                ? "No packet filter can be had for %s, so %s To prevent that, install nftables or iptables, and allow sudo."
                                        .formatted(address, COST)
                                : "While a server is replaced, %s rules named catamaran_%d refuse its clients at the ports %d and %d. They expire %d s after the driver has died. packet-filter: false turns them off."
                                        .formatted(
                                                program,
                                                port,
                                                port,
                                                port + 1000,
                                                TIMEOUT.toSeconds()));
            } catch (IOException e) {
                notes.add(
                        "The packet filter of %s cannot be tried (%s). Without one, %s"
                                .formatted(address, e.getMessage(), COST));
            }
        }
        return notes.stream().distinct().toList();
    }
}
