package dev.catamaran.tool.upgrade;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A platform's means to keep callers away from a server. Thread-safe. */
public interface TrafficControl {
    /** Begins a description of something that applications do not notice. */
    String ROUTINE = "While a server is replaced, ";

    /** For a platform that cannot reach into its nodes. */
    TrafficControl NONE = new TrafficControl() {};

    /** After this time a packet filter's rules expire, and a delayed request is sent. */
    Duration TIMEOUT = Duration.ofSeconds(45);

    /** Who may call a server. */
    enum Access {
        EVERYONE,
        /** Other servers and the driver. Clients keep the connections that they have. */
        PEERS,
        /** As {@link #PEERS}, but clients lose their connections too. */
        ONLY_PEERS,
        /** As {@link #PEERS}, but other servers cannot open gRPC connections. Raft goes on. */
        HTTP_PEERS,
        /** Only the driver reaches the HTTP port. Raft and gRPC between servers go on. */
        DRIVER,
        /** As {@link #DRIVER}, and other servers cannot open gRPC connections. Raft goes on. */
        STARTING,
        /**
         * The server neither takes nor sends member reports, and the driver can only read. Raft
         * goes on.
         */
        ISOLATED
    }

    /**
     * Sets who may call a server, and reads that back. The caller repeats it within {@link
     * #TIMEOUT}.
     *
     * @return false if the platform has no means to do so at this node
     */
    default boolean restrict(String address, Access access)
            throws IOException, InterruptedException {
        return false;
    }

    /** Whether a run has left rules or a selector at this node, which may have expired since. */
    default boolean isRestricted(String address) throws IOException, InterruptedException {
        return false;
    }

    /**
     * Has the node itself send an HTTP request to its server after {@link #TIMEOUT}, so that a
     * switch is set back even if the driver's machine is lost. It replaces any earlier such
     * request.
     *
     * @param request holds a token; empty to cancel
     * @return false if the platform has no means to do so at this node
     */
    default boolean sendLater(String address, String request)
            throws IOException, InterruptedException {
        return false;
    }

    /** Whether writes can be delayed for this server. Known once it has been restricted. */
    default boolean canDelayWrites(String address) {
        return false;
    }

    /** Delays clients' HTTP naming writes at all servers for this long from now; zero ends that. */
    default void delayWrites(Duration time) throws IOException, InterruptedException {}

    /** Tells the operator what will be done to keep clients away, or what its absence costs. */
    default List<String> describe() throws InterruptedException {
        return List.of();
    }
}
