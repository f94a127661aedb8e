package dev.catamaran.server.ops;

import java.util.Optional;

/** Whether this member can serve now. */
@FunctionalInterface
public interface Readiness {

    /** Whether this member takes writes and answers every list. Probes are told this. */
    boolean ready();

    /**
     * Whether the stack that answers has a leader and this member's copy of it is loaded. After a
     * cold start this holds before {@link #ready}, while clients register again. Other servers go
     * by it, so that they keep forwarding those registrations.
     */
    default boolean takesWrites() {
        return ready();
    }

    /** What of this member has stopped until it begins anew; empty while nothing has. */
    default Optional<String> broken() {
        return Optional.empty();
    }
}
