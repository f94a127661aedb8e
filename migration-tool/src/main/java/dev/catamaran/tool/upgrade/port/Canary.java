package dev.catamaran.tool.upgrade.port;

import dev.catamaran.tool.model.UpgradeLock;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * An instance or a config that the driver writes for itself. Each persistent one has a service of
 * its own, since Nacos 1.x overwrites close changes of one service.
 *
 * @param number the node through which it is written, from 1
 * @param ofWatcher whether the watcher writes it, and not a gate
 */
public record Canary(Kind kind, int number, boolean ofWatcher) {

    /** The group of all canaries, in the default namespace. */
    public static final String GROUP = UpgradeLock.GROUP;

    /** Names the job that is upgrading the cluster. */
    public static final Canary LOCK = new Canary(Kind.PERSISTENT, 0, false);

    /** The gate's persistent canary of the first node. */
    public static final Canary FIRST = new Canary(Kind.PERSISTENT, 1, false);

    /** The config whose history dates each reading of the content. */
    public static final Canary FIRST_CONFIG = new Canary(Kind.CONFIG, 1, false);

    /** What is written. */
    public enum Kind {
        PERSISTENT,
        EPHEMERAL,
        CONFIG
    }

    /** Its service name or data id. */
    public String name() {
        if (kind == Kind.EPHEMERAL) {
            // Shared, so that the watcher's instance keeps the service from becoming empty between
            // two gates: Nacos 1.3 removes an empty one, and may never replicate it again.
            return "ephemeral-" + number;
        }
        String role = ofWatcher ? "-watch-" : "-canary-";
        return equals(LOCK)
                ? UpgradeLock.SERVICE
                : kind.name().toLowerCase(Locale.ROOT) + role + number;
    }

    public static List<Canary> ofGate(UpgradeFile file) {
        return throughEveryNode(file, false);
    }

    public static List<Canary> ofWatcher(UpgradeFile file) {
        return throughEveryNode(file, true);
    }

    private static List<Canary> throughEveryNode(UpgradeFile file, boolean ofWatcher) {
        List<Canary> all = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            if (kind != Kind.CONFIG || file.hasConfigs()) {
                for (int number = 1; number <= file.nodes().size(); number++) {
                    all.add(new Canary(kind, number, ofWatcher));
                }
            }
        }
        return all;
    }
}
