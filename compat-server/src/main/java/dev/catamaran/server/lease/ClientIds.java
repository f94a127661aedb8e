package dev.catamaran.server.lease;

import dev.catamaran.registry.records.InstanceKey;

/**
 * Names the holder of a lease as Nacos 2.x does: {@code ip:port#true} for an instance that beats
 * over HTTP, the connection id for one that a gRPC connection holds.
 */
public final class ClientIds {
    private static final String BEATING = "#true";

    private ClientIds() {}

    /** The id of the HTTP client at an instance's address. */
    public static String beating(InstanceKey key) {
        return key.address() + BEATING;
    }

    public static boolean isBeating(String client) {
        return client.endsWith(BEATING);
    }

    /** The {@code ip:port} in the id of an HTTP client. */
    public static String address(String client) {
        return client.substring(0, client.length() - BEATING.length());
    }
}
