package dev.catamaran.tool.upgrade.node;

import dev.catamaran.tool.model.Member;
import dev.failsafe.Failsafe;
import dev.failsafe.RetryPolicy;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Listens on a node's free ports until it is closed, so that its peers can test the network before
 * any server uses them.
 */
public final class PortProbe implements AutoCloseable {

    /** The most that a server's gRPC ports lie above its HTTP port. */
    public static final int HIGHEST_OFFSET = 1001;

    private static final int CONNECT_TIMEOUT_MS = 2_000;

    private final List<ServerSocket> listeners = new ArrayList<>();
    private final List<Integer> inUse = new ArrayList<>();

    private PortProbe() {}

    /** The HTTP, raft and two gRPC ports of a server. */
    static List<Integer> portsOf(Member server) {
        int http = server.port();
        return List.of(http, http - Member.RAFT_OFFSET, http + 1000, http + HIGHEST_OFFSET);
    }

    /** Listens on all interfaces, as the servers do. */
    public static PortProbe listen(List<Member> servers) throws IOException {
        PortProbe check = new PortProbe();
        for (int port : servers.stream().flatMap(it -> portsOf(it).stream()).distinct().toList()) {
            try {
                ServerSocket listener = new ServerSocket(port);
                check.listeners.add(listener);
                inBackground(() -> acceptAndClose(listener));
            } catch (BindException taken) {
                check.inUse.add(port);
            }
        }
        return check;
    }

    private static void acceptAndClose(ServerSocket listener) {
        try {
            while (true) {
                listener.accept().close();
            }
        } catch (IOException closed) {
            // the check is over
        }
    }

    /** The ports on which another process listens. */
    public List<Integer> inUse() {
        return List.copyOf(inUse);
    }

    /** The peers' ports, as {@code host:port}, that took no connection within the time limit. */
    public static List<String> unreachable(List<Member> peers, Duration limit) {
        RetryPolicy<Boolean> retries =
                RetryPolicy.<Boolean>builder()
                        .handleResult(false)
                        .withMaxAttempts(-1)
                        .withMaxDuration(limit)
                        .withDelay(limit.dividedBy(60))
                        .build();
        List<CompletableFuture<List<String>>> attempts = new ArrayList<>();
        for (Member peer : peers) {
            for (int port : portsOf(peer)) {
                attempts.add(
                        CompletableFuture.supplyAsync(
                                () ->
                                        Failsafe.with(retries).get(() -> connects(peer, port))
                                                ? List.of()
                                                : List.of(peer.host() + ":" + port),
                                PortProbe::inBackground));
            }
        }
        return attempts.stream().flatMap(attempt -> attempt.join().stream()).distinct().toList();
    }

    /** Whether a port of this host takes a connection now. */
    public static boolean connects(Member peer, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(peer.host(), port), CONNECT_TIMEOUT_MS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void inBackground(Runnable work) {
        Thread thread = new Thread(work, "port-check");
        thread.setDaemon(true);
        thread.start();
    }

    /** A loopback address whose four ports are free, below the ports of outgoing connections. */
    static Member freeLoopbackAddress() throws IOException {
        for (int attempt = 0; attempt < 100; attempt++) {
            Member address =
                    new Member("127.0.0.1", ThreadLocalRandom.current().nextInt(21_000, 31_000));
            if (portsOf(address).stream().allMatch(PortProbe::isFree)) {
                return address;
            }
        }
        throw new IOException("found no free ports between 20000 and 32000");
    }

    /** Whether this machine has such a port, and nothing listens on it. */
    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException | IllegalArgumentException taken) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
    }
}
