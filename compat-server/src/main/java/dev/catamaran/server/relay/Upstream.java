package dev.catamaran.server.relay;

import java.net.URI;

/**
 * A Nacos server to which calls can be relayed.
 *
 * @param base its URL with the context path and no slash at the end
 * @param member whether it is in the member list; otherwise it is a companion
 * @param hasGrpc false for Nacos 1.x
 */
public record Upstream(URI base, boolean member, boolean hasGrpc, State state) {

    /** What the probes have found. */
    public enum State {
        UNTRIED,
        /** It has never answered, so it has served no client yet. */
        STARTING,
        UP,
        DOWN
    }

    /** {@code host:port} of its HTTP port. */
    public String address() {
        return base.getHost() + ":" + port();
    }

    int port() {
        if (base.getPort() >= 0) {
            return base.getPort();
        }
        return "https".equals(base.getScheme()) ? 443 : 80;
    }

    public boolean isUp() {
        return state == State.UP;
    }
}
