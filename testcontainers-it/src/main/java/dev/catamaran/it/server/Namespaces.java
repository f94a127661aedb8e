package dev.catamaran.it.server;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A network namespace for each process, on a bridge that leads to this machine and nowhere else.
 * Each is held by a process that reads from this JVM, so none is left when the JVM is killed.
 */
final class Namespaces {

    static final Namespaces HERE = new Namespaces();

    private static final int LAST_HOST = 254;

    private final List<String> given = new ArrayList<>();
    private final Map<String, Process> holders = new HashMap<>();
    private @Nullable Process bridge;
    private String subnet = "";

    private Namespaces() {}

    /**
     * Addresses for servers to come, each used once.
     *
     * @throws IOException if this machine cannot make namespaces
     */
    synchronized List<String> addresses(int count) throws IOException {
        if (bridge == null) {
            bridge = makeBridge();
        }
        int first = given.size();
        if (first + count >= LAST_HOST) {
            throw new IllegalStateException("no addresses are left in " + subnet + ".0/24");
        }
        for (int i = first; i < first + count; i++) {
            given.add(subnet + "." + (i + 2) + ":8848");
        }
        return List.copyOf(given.subList(first, given.size()));
    }

    synchronized boolean has(String address) {
        return given.contains(address);
    }

    /** A process in the namespace of a server that was started. */
    synchronized long holder(String address) {
        return requireNonNull(holders.get(address), address).pid();
    }

    /** Gives the address a new namespace, as a container gets at each start; returns its holder. */
    synchronized long renew(String address) throws IOException {
        long hub = requireNonNull(bridge).pid();
        int seat = given.indexOf(address);
        Process old = holders.remove(address);
        if (old != null) {
            Commands.runInNetworkOf(hub, "ip link del seat" + seat);
            old.destroy();
        }
        Process holder = hold();
        holders.put(address, holder);
        // the same hardware address each time, for the ARP caches of the others
        Commands.runInNetworkOf(
                holder.pid(),
                "ip link add eth0 address 02:00:00:00:00:%02x type veth peer name seat%d netns %d"
                        .formatted(seat, seat, hub));
        Commands.runInNetworkOf(hub, "ip link set seat" + seat + " master hub up");
        Commands.runInNetworkOf(
                holder.pid(), "ip addr add " + Addresses.host(address) + "/24 dev eth0");
        Commands.runInNetworkOf(holder.pid(), "ip link set eth0 up");
        Commands.runInNetworkOf(holder.pid(), "ip link set lo up");
        return holder.pid();
    }

    private Process makeBridge() throws IOException {
        subnet = freeSubnet();
        Process hub = hold();
        long self = ProcessHandle.current().pid();
        String link = "cathub" + self;
        try {
            Commands.runInNetworkOf(hub.pid(), "ip link add hub up type bridge");
            Commands.runInNetworkOf(
                    hub.pid(), "ip link add tests type veth peer name " + link + " netns " + self);
            Commands.runInNetworkOf(hub.pid(), "ip link set tests master hub up");
            Commands.run("ip", "addr", "add", subnet + ".1/24", "dev", link);
            Commands.run("ip", "link", "set", link, "up");
            return hub;
        } catch (IOException e) {
            hub.destroy();
            throw e;
        }
    }

    /** From the range that is kept for tests of networks (RFC 2544). */
    private static String freeSubnet() throws IOException {
        for (int i = 0; i < 256; i++) {
            String subnet = "198.19." + (ProcessHandle.current().pid() + i) % 256;
            if (NetworkInterface.getByInetAddress(InetAddress.getByName(subnet + ".1")) == null) {
                return subnet;
            }
        }
        throw new IOException("all of 198.19.0.0/16 is in use");
    }

    private static Process hold() throws IOException {
        Process holder =
                new ProcessBuilder("unshare", "--net", "sh", "-c", "echo inside; exec cat")
                        .redirectErrorStream(true)
                        .start();
        String said = holder.inputReader(StandardCharsets.UTF_8).readLine();
        if (!"inside".equals(said)) {
            throw new IOException("cannot make a network namespace: " + said);
        }
        return holder;
    }
}
