package dev.catamaran.tool.explain.vitals;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What was seen of one real server from where the tool runs. Whatever could not be seen is empty.
 *
 * @param address {@code ip:port} that was asked
 * @param ahead how far its clock is ahead of this machine's, to the second
 * @param ports its other ports
 * @param notReady what it says of itself while it serves nobody; empty while it is ready
 * @param mixed services that no copy of 2.x can hold as they are, each with the reason
 * @param unread how many services were left out of that look
 * @param door who gets in without a login
 * @param paused what an upgrade job or an operator has paused
 */
public record Vitals(
        String address,
        Optional<Duration> ahead,
        List<Port> ports,
        Optional<String> notReady,
        List<String> mixed,
        int unread,
        Door door,
        Paused paused) {

    public Vitals {
        requireNonNull(address, "address is null");
        requireNonNull(ahead, "ahead is null");
        ports = List.copyOf(ports);
        requireNonNull(notReady, "notReady is null");
        mixed = List.copyOf(mixed);
        requireNonNull(door, "door is null");
    }

    /**
     * What an upgrade job pauses, and an operator may have paused too.
     *
     * @param lock the job that has locked the cluster
     */
    public record Paused(Optional<String> lock, boolean healthChecks, boolean pushes) {

        static final Paused NOT_SEEN = new Paused(Optional.empty(), false, false);
    }

    /** What a port of a server is for. */
    public enum Role {
        /** Members elect and copy by it. */
        RAFT,
        /** Clients of 2.x connect to it. */
        CLIENTS,
        /** Servers of 2.x report to each other and copy ephemeral instances by it. */
        MEMBERS
    }

    /**
     * One port.
     *
     * @param number the port
     * @param role what it is for
     * @param trouble why nobody can speak gRPC there; empty while all is well
     */
    public record Port(int number, Role role, Optional<String> trouble) {}

    /** Who gets in without a login. */
    public enum Door {
        /** It was not to be seen. */
        UNKNOWN,
        /** Everybody: logins are off. */
        OPEN,
        /** Whoever sends the pair that every server up to 2.2.0 was delivered with. */
        DEFAULT_IDENTITY,
        /** Whoever calls itself a server. */
        USER_AGENT,
        /** Nobody. */
        CLOSED
    }
}
