package dev.catamaran.server.member;

import java.util.List;

/** How all Nacos versions share work among servers: by the hash of a tag over the sorted list. */
public final class DistroHash {
    private DistroHash() {}

    /**
     * The server that owns a tag.
     *
     * @param servers sorted by address, and not empty
     * @param tag {@code GROUP@@service} in Nacos 1.x, {@code ip:port} in Nacos 2.x
     */
    public static <T> T owner(List<T> servers, String tag) {
        return servers.get(Math.abs(tag.hashCode() % Integer.MAX_VALUE) % servers.size());
    }
}
