package dev.catamaran.tool.upgrade.port;

import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A platform's means to keep callers away from a server. Thread-safe. */
public interface TrafficControl {
    /** Begins a description of something that applications do not notice. */
    String ROUTINE = "While a server is replaced, ";

    /** For a platform that cannot reach into its nodes. */
    TrafficControl NONE = new TrafficControl() {};

    /** After this time a packet filter's rules expire, and a short hold ends by its timer. */
    Duration TIMEOUT = Duration.ofSeconds(45);

    /** The ID by which the operator accepts that a cluster is restarted without a packet filter. */
    String NO_FILTER = "no-packet-filter";

    /** What can happen without a packet filter. */
    String RISK =
            "clients can reach a server while it stops and starts. They may then read old configs"
                    + " or incomplete lists, and an acknowledged write can be lost";

    /**
     * HTTP requests that set a server's switch back after a delay.
     *
     * @param name a timer replaces the earlier one of this name
     * @param requests they hold a token; none to cancel the timer
     */
    record Timer(String name, Duration delay, List<String> requests) {
        public static final String PUSHES = "pushes";
        public static final String CHECKS = "checks";
        public static final String WRITES = "writes";

        public static Timer cancelling(String name) {
            return new Timer(name, Duration.ZERO, List.of());
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** Who may call a server. */
    enum Access {
        EVERYONE,
        /** Other servers and the driver. Clients keep the connections that they have. */
        PEERS,
        /** As {@link #PEERS}, but clients lose their connections too. */
        ONLY_PEERS,
        /**
         * As {@link #ONLY_PEERS}, and nobody can write. The driver is refused too, because
         * applications may share its address or that of a server.
         */
        READ_ONLY,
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
     * Sets a timer on the node itself, so that a switch is set back even if the driver's machine is
     * lost.
     *
     * @return false if the platform has no means to do so at this node
     */
    default boolean sendLater(String address, Timer timer)
            throws IOException, InterruptedException {
        return false;
    }

    /** Whether a server has a packet filter. Known once it has been restricted. */
    default boolean filters(String address) {
        return false;
    }

    /** Whether writes can be delayed for this server. Known once it has been restricted. */
    default boolean canDelayWrites(String address) {
        return false;
    }

    /** Delays clients' HTTP naming writes at all servers for this long from now; zero ends that. */
    default void delayWrites(Duration time) throws IOException, InterruptedException {}

    /** Why servers get no packet filter, each with its remedy; empty if all get one. */
    default List<Finding> obstacles() throws InterruptedException {
        return List.of(
                noFilter(
                        "",
                        "your own commands have no packet filter",
                        "write a file with catamaran upgrade init --ssh, --compose or"
                                + " --statefulset. Or keep clients away yourself with the hooks"
                                + " before-node and after-node, and add packet-filter: false to the"
                                + " file"));
    }

    /** The finding for a server without a packet filter. */
    static Finding noFilter(String node, String reason, String remedy) {
        return new Finding(
                node,
                NO_FILTER,
                reason + ", so " + RISK,
                remedy + ". To go on without a filter, add --accept " + NO_FILTER);
    }

    /** Tells the operator what will be done to keep clients away, or what its absence costs. */
    default List<String> describe() throws InterruptedException {
        return List.of();
    }
}
