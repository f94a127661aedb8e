package dev.catamaran.server.lease;

/** Whether a lease is listed and, if not, why it ended. */
public enum LeaseState {
    ACTIVE,
    /** Its connection has closed. It stays listed until the client had time to register again. */
    CLOSING,
    /** Its connection closed and the grace period is over. */
    CLOSED,
    /** Its client removed it. */
    DEREGISTERED,
    /** No heartbeat came in time, or the server that held its connection is gone. */
    EXPIRED,
    /** The Nacos server that owns it no longer lists it. */
    DROPPED;

    boolean isLive() {
        return this == ACTIVE || this == CLOSING;
    }
}
