package dev.catamaran.it.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Addresses of servers on this machine. A server takes its port P and P − 1000 (raft), P + 1000 and
 * P + 1001 (gRPC), the last three on all addresses of the machine, so servers differ by their
 * ports.
 */
public final class Addresses {

    private static final int[] OFFSETS = {-1000, 0, 1000, 1001};

    /** Even the raft port is clear of the default ports, which others may have in use. */
    private static final int FIRST = 11_000;

    /** Below the range from which systems hand out ports for outgoing connections. */
    private static final int LAST = 29_990;

    private static final int STEP = 10;
    private static final int TRIES = 200;

    /** A JVM claims a last digit by listening at this port plus the digit. */
    private static final int CLAIMS = 9_990;

    /** Open as long as this JVM runs. */
    private static @Nullable ServerSocket claim;

    private Addresses() {}

    /**
     * The last digit of this JVM's ports. A port looks free until its server has started, and again
     * during a restart, so JVMs that run at once must not choose from the same ports.
     */
    private static synchronized int lastDigit() {
        for (int digit = 8; claim == null && digit >= 0; digit -= 2) {
            try {
                claim = new ServerSocket(CLAIMS + digit, 1, InetAddress.getLoopbackAddress());
            } catch (IOException taken) {
                // another JVM has this digit
            }
        }
        return claim == null ? 8 : claim.getLocalPort() - CLAIMS;
    }

    /**
     * Addresses that nobody uses: of containers to come, or on 127.0.0.1 with ports that are all
     * free now. These begin at a random place.
     *
     * @throws IOException if none were found
     */
    public static List<String> free(int count) throws IOException {
        return ServerMode.chosen() == ServerMode.DOCKER
                ? Containers.here().addresses(count)
                : freePorts(count);
    }

    private static List<String> freePorts(int count) throws IOException {
        Random random = new Random();
        for (int i = 0; i < TRIES; i++) {
            int steps = (LAST - FIRST) / STEP - count;
            int first = FIRST + STEP * random.nextInt(steps) + lastDigit();
            List<String> addresses = new ArrayList<>();
            for (int port = first; addresses.size() < count && isFree(port); port += STEP) {
                addresses.add("127.0.0.1:" + port);
            }
            if (addresses.size() == count) {
                return addresses;
            }
        }
        throw new IOException(
                "no " + count + " free blocks of ports from " + FIRST + " to " + LAST);
    }

    static String host(String address) {
        return address.substring(0, address.lastIndexOf(':'));
    }

    static int port(String address) {
        try {
            return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("not ip:port: " + address, e);
        }
    }

    private static boolean isFree(int port) {
        for (int offset : OFFSETS) {
            try (ServerSocket socket = new ServerSocket()) {
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(port + offset));
            } catch (IOException e) {
                return false;
            }
        }
        return true;
    }
}
