package dev.catamaran.server.relay;

import java.net.URI;
import java.util.List;

/**
 * Where calls are relayed to.
 *
 * @param contextPath the cluster's context path, such as {@code /nacos}; empty for the root
 * @param companions the URLs of {@code catamaran.config.upstream}, each with its context path
 */
public record RelaySettings(String contextPath, List<URI> companions) {

    /** The context path under which the routes are written in this program. */
    public static final String DEFAULT_CONTEXT_PATH = "/nacos";

    public RelaySettings {
        companions = List.copyOf(companions);
    }
}
