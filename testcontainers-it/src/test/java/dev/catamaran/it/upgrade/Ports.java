package dev.catamaran.it.upgrade;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.Map;

/** Listens at the addresses of persistent instances, so that TCP health checks find them up. */
final class Ports implements AutoCloseable {

    static final int PORT = 7070;

    private final Map<String, ServerSocketChannel> listeners = new HashMap<>();

    synchronized void open(String ip) throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open();
        listeners.put(ip, listener);
        listener.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        listener.bind(new InetSocketAddress(ip, PORT)).configureBlocking(false);
    }

    synchronized boolean isOpen(String ip) {
        return listeners.containsKey(ip);
    }

    synchronized void close(String ip) throws IOException {
        ServerSocketChannel listener = listeners.remove(ip);
        if (listener != null) {
            listener.close();
        }
    }

    /** The kernel answers the checks; their connections only have to leave the backlog. */
    synchronized void drain() throws IOException {
        for (ServerSocketChannel listener : listeners.values()) {
            for (SocketChannel check = listener.accept();
                    check != null;
                    check = listener.accept()) {
                check.close();
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        for (ServerSocketChannel listener : listeners.values()) {
            listener.close();
        }
        listeners.clear();
    }
}
