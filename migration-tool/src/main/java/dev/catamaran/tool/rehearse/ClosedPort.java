package dev.catamaran.tool.rehearse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * A loopback port that is bound but refuses connections. The writers' instances use it, so health
 * checks reach no other program on this machine, and their failures are written while clients
 * write.
 */
final class ClosedPort implements AutoCloseable {

    private final Socket socket = new Socket();

    private ClosedPort() {}

    static ClosedPort reserve() {
        ClosedPort port = new ClosedPort();
        try {
            port.socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        } catch (IOException e) {
            port.close();
            throw new UncheckedIOException("no loopback port is free for health checks", e);
        }
        return port;
    }

    int number() {
        return socket.getLocalPort();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
