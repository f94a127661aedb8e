package dev.catamaran.server.lease;

import java.util.concurrent.CompletableFuture;

/** Carries lease batches between Catamaran members. */
public interface LeaseTransport {
    /**
     * Sends a batch.
     *
     * @return the reply; fails with {@link AbsentException} if certainly no member that holds
     *     leases runs at the address, and with anything else if that is unknown
     */
    CompletableFuture<LeaseBatch.Reply> send(String member, LeaseBatch batch);

    /** The port is closed, or the server behind it does not have the lease route. */
    final class AbsentException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public AbsentException(String message) {
            super(message, null, false, false);
        }
    }
}
