package dev.catamaran.server.health;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceKey;
import java.net.MalformedURLException;
import java.net.URL;

/**
 * An instance and how it is to be checked.
 *
 * @param key the instance
 * @param checker what its cluster wants
 * @param port port to knock at
 */
record CheckTarget(InstanceKey key, HealthChecker checker, int port) {

    CheckTarget {
        requireNonNull(key, "key is null");
        requireNonNull(checker, "checker is null");
    }

    /**
     * What an HTTP check asks for. As in Nacos, its path is resolved against the instance, so it
     * may be a whole URL.
     *
     * @throws MalformedURLException if the path makes no HTTP URL
     */
    URL url() throws MalformedURLException {
        URL url =
                new URL(new URL("http", key.ip(), port, ""), ((HealthChecker.Http) checker).path());
        if (!url.getProtocol().equals("http") && !url.getProtocol().equals("https")) {
            throw new MalformedURLException("the checker's path is no HTTP URL");
        }
        return url;
    }

    /** The host that the check connects to. */
    String host() {
        try {
            return checker instanceof HealthChecker.Http ? url().getHost() : key.ip();
        } catch (MalformedURLException failsWhenChecked) {
            return key.ip();
        }
    }
}
