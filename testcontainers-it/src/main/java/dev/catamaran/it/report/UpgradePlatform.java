package dev.catamaran.it.report;

import java.util.Optional;

/** Where the driver upgrades a cluster: a column of the matrix of upgrades. */
public enum UpgradePlatform {
    HOSTS("hosts"),
    COMPOSE("Compose"),
    KUBERNETES("Kubernetes"),
    OWN_COMMANDS("own commands"),
    DOCKER("docker run");

    private final String title;

    UpgradePlatform(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** How an upgrade on this platform is written among the {@link Seen#ways} of a test. */
    String way(String upgrade) {
        return upgrade + " on " + title;
    }

    /** The reverse of {@link #way}; empty for a way that is no upgrade on this platform. */
    Optional<String> upgradeOf(String way) {
        String ending = way("");
        return way.endsWith(ending)
                ? Optional.of(way.substring(0, way.length() - ending.length()))
                : Optional.empty();
    }
}
