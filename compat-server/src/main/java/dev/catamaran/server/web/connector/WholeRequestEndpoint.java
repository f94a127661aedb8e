package dev.catamaran.server.web.connector;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.limit.CallerLimits;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;

/**
 * Accepts connections as {@link WholeRequestChannel}s. At its limit Tomcat would stop accepting, so
 * that one caller's idle connections could lock all others out; this closes some of them instead.
 */
final class WholeRequestEndpoint extends NioEndpoint {

    /** How many connections are closed at a time, because finding them means looking at all. */
    private static final int EVICTED = 64;

    private CallerLimits limits = CallerLimits.OF_THIS_PROCESS;

    /** Only the acceptor's thread uses it. */
    private @Nullable SocketChannel accepted;

    CallerLimits limits() {
        return limits;
    }

    void limits(CallerLimits given) {
        limits = given;
    }

    @Override
    protected boolean setSocketOptions(SocketChannel socket) {
        if (isFull()) {
            evict();
        }
        if (isFull()) {
            // Tomcat closes only the sockets that it has already wrapped
            destroySocket(socket);
            return false;
        }
        accepted = socket;
        return super.setSocketOptions(socket);
    }

    @Override
    protected NioChannel createChannel(SocketBufferHandler unused) {
        return new WholeRequestChannel(requireNonNull(accepted), limits);
    }

    private boolean isFull() {
        return connections.size() >= limits.httpConnections() || limits.isOutOfSockets();
    }

    private record Idle(SocketWrapperBase<NioChannel> connection, long sinceMs) {}

    /** Closes the connections that have been silent longest, of the address with most idle ones. */
    private void evict() {
        Map<String, List<Idle>> bySource = new HashMap<>();
        for (SocketWrapperBase<NioChannel> connection : connections.values()) {
            if (connection.getSocket() instanceof WholeRequestChannel channel
                    && isIdle(connection)) {
                bySource.computeIfAbsent(channel.source(), source -> new ArrayList<>())
                        .add(new Idle(connection, ((NioSocketWrapper) connection).getLastRead()));
            }
        }
        List<Idle> most =
                bySource.values().stream().max(Comparator.comparing(List::size)).orElse(List.of());
        int wanted = Math.min(EVICTED, most.size() / 8 + 1);
        for (Idle idle : most.stream().sorted(Comparator.comparing(Idle::sinceMs)).toList()) {
            if (closeIfIdle(idle.connection()) && --wanted == 0) {
                return;
            }
        }
    }

    private static boolean isIdle(SocketWrapperBase<NioChannel> connection) {
        return connection.getCurrentProcessor() == null
                && connection.getSocket() instanceof WholeRequestChannel channel
                && !channel.isParked();
    }

    /** A connection that a thread is serving has no current processor; only its lock shows it. */
    private static boolean closeIfIdle(SocketWrapperBase<NioChannel> connection) {
        if (!connection.getLock().tryLock()) {
            return false;
        }
        try {
            boolean idle = isIdle(connection);
            if (idle) {
                connection.close();
            }
            return idle;
        } finally {
            connection.getLock().unlock();
        }
    }
}
