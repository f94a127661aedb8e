package dev.catamaran.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Chooses the ports of a member under test. They lie below the range that the system uses for
 * outgoing connections, so that no connection of another test takes one before the member starts.
 */
public final class MemberPorts {
    private static final int FIRST = 12_000;
    private static final int LAST = 31_000;

    private MemberPorts() {}

    /** Returns an HTTP port that is free, together with its raft port and its two gRPC ports. */
    public static int free() throws IOException {
        // random, because several test JVMs choose at the same time
        return ThreadLocalRandom.current()
                .ints(100, FIRST, LAST)
                .filter(http -> IntStream.of(-1000, 0, 1000, 1001).allMatch(n -> isFree(http + n)))
                .findFirst()
                .orElseThrow(() -> new IOException("no free ports from " + FIRST + " to " + LAST));
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }
}
