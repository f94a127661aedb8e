package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.plan.Stores;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One job of each procedure and of each rollback, on a simulated cluster that drops no call. */
enum SimulatedJob {
    STAGED(3, "", "2.5.1"),
    STAGED_ROLLBACK(3, "", ""),
    ROLLING(3, "2.2.3", "2.5.1"),
    ROLLING_DOUBLE_WRITE(3, "2.0.3", "2.5.1"),
    ROLLING_ROLLBACK(3, "2.2.3", "2.2.3"),
    SINGLE(1, "1.4.3", "2.5.1"),
    SINGLE_ROLLBACK(1, "1.4.3", "1.4.3"),
    OFFLINE(3, "1.4.3", "2.5.1"),
    OFFLINE_ROLLBACK(3, "1.4.3", "1.4.3"),
    RESTART(3, "2.5.1", "2.5.1"),
    SECURE(3, "2.5.1", "2.5.1"),
    SECURE_CONTAINERS(3, "2.5.1", "2.5.1"),
    SECURE_WITH_CACHE(3, "2.5.1", "2.5.1");

    private final int servers;
    private final String first;

    /** The release at the end, where no members come in between. */
    final String last;

    SimulatedJob(int servers, String first, String last) {
        this.servers = servers;
        this.first = first;
        this.last = last;
    }

    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean hasMembers() {
        return first.isEmpty();
    }

    boolean rollsBack() {
        return name().endsWith("ROLLBACK");
    }

    /** The cluster just before the job. */
    Simulation prepare() {
        Simulation run = new Simulation(new SimulatedCluster(1, servers), "anna");
        run.cluster.dropsCalls = false;
        if (!hasMembers()) {
            run.cluster.swaps.begin(first, "2.5.1");
        }
        switch (this) {
            case ROLLING_DOUBLE_WRITE -> run.cluster.swaps.stores = new Stores(true, true);
            case OFFLINE, OFFLINE_ROLLBACK -> {
                run.cluster.swaps.offline = true;
                run.cluster.mayStopAll = true;
            }
            case SECURE, SECURE_CONTAINERS -> {
                run.cluster.security.inContainers = this == SECURE_CONTAINERS;
                // as the jobs of release 0.6.0 were
                run.accepted = Set.of("authentication-pause");
                Map<String, String> settings = new HashMap<>(SecureTest.STOCK);
                settings.put(SecuritySettings.TOKEN_LIFETIME, "600");
                run.cluster.security.install(settings);
            }
            case SECURE_WITH_CACHE -> run.cluster.security.install(SecureTest.STOCK);
            case STAGED_ROLLBACK -> run.until = Optional.of("jraft");
            case ROLLING_ROLLBACK -> run.until = Optional.of("roll-2");
            default -> {}
        }
        if (rollsBack()) {
            run.upgrade();
            run.until = Optional.empty();
        }
        return run;
    }

    /** Begins or resumes the job. */
    Driver.Result run(Simulation run) {
        return switch (this) {
            case RESTART -> run.restart();
            case SECURE, SECURE_CONTAINERS, SECURE_WITH_CACHE -> run.secure();
            default -> rollsBack() ? run.rollback() : run.upgrade();
        };
    }
}
