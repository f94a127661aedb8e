package dev.catamaran.it.upgrade;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Carries one client's connections to the servers, so that its death has an exact time: a client
 * takes seconds to shut down. A crash closes the connections; falling silent leaves them open, as
 * when the client's machine loses power.
 */
final class Relay implements Closeable {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int BIND_TRIES = 50;

    private final List<String> addresses = new ArrayList<>();
    private final Queue<Closeable> listeners = new ConcurrentLinkedQueue<>();
    private final Queue<Closeable> sockets = new ConcurrentLinkedQueue<>();
    private volatile boolean silent;
    private volatile boolean crashed;

    /** The client connects to the ports that it is given, and to those {@code portOffset} above. */
    Relay(List<String> servers, int portOffset) throws IOException {
        for (String server : servers) {
            URI target = URI.create("//" + server);
            addresses.add("127.0.0.1:" + listenInPair(target, portOffset));
        }
    }

    /** Returns the lower port, at which a gRPC client logs in over HTTP. */
    private int listenInPair(URI target, int portOffset) throws IOException {
        for (int tries = 1; ; tries++) {
            ServerSocket upper = listen(0, target.getHost(), target.getPort() + portOffset);
            int port = upper.getLocalPort() - portOffset;
            try {
                if (portOffset != 0) {
                    listen(port, target.getHost(), target.getPort());
                }
                return port;
            } catch (BindException taken) {
                upper.close();
                if (tries == BIND_TRIES) {
                    throw taken;
                }
            }
        }
    }

    private ServerSocket listen(int port, String host, int target) throws IOException {
        ServerSocket listener = new ServerSocket(port, 0, LOOPBACK);
        listeners.add(listener);
        inThread(() -> accept(listener, host, target));
        return listener;
    }

    /** What the client is given in place of the servers' addresses. */
    List<String> addresses() {
        return List.copyOf(addresses);
    }

    void fallSilent() {
        silent = true;
    }

    /**
     * Closes every connection, later ones too. The ports stay bound until {@link #close}: another
     * relay could take them, and carry the last heartbeats of the client that is shutting down.
     */
    void crash() throws IOException {
        crashed = true;
        silent = true;
        for (Closeable socket : sockets) {
            socket.close();
        }
    }

    private void accept(ServerSocket listener, String host, int target) throws IOException {
        while (!silent || crashed) {
            Socket client = listener.accept();
            if (crashed) {
                client.close();
                continue;
            }
            sockets.add(client);
            try {
                Socket server = new Socket(host, target);
                sockets.add(server);
                inThread(() -> copy(client, server));
                inThread(() -> copy(server, client));
            } catch (IOException serverIsDown) {
                client.close();
            }
        }
    }

    private void copy(Socket from, Socket to) throws IOException {
        byte[] buffer = new byte[8192];
        try {
            to.setTcpNoDelay(true);
            int length;
            while ((length = from.getInputStream().read(buffer)) >= 0 && !silent) {
                to.getOutputStream().write(buffer, 0, length);
            }
        } finally {
            if (!silent) {
                to.close();
            }
        }
    }

    private static void inThread(Recorder.Call task) {
        Thread thread =
                new Thread(
                        () -> {
                            try {
                                task.run();
                            } catch (IOException closed) {
                                // a closed socket is how each of these threads ends
                            }
                        },
                        "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        crash();
        for (Closeable listener : listeners) {
            listener.close();
        }
    }
}
