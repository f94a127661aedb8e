package dev.catamaran.server.health;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Which instances one member checks. All members of a cluster, real ones too, share them out by one
 * rule, so that each is checked by one (spec: legacy-raft 7.1, jraft-groups 6.5). Pure.
 *
 * @param targets this member's share, by instance
 * @param outOfReach instances of its share that it must not knock at
 */
record CheckShare(Map<InstanceKey, CheckTarget> targets, int outOfReach) {

    static final CheckShare NONE = new CheckShare(Map.of(), 0);

    CheckShare {
        targets = Collections.unmodifiableMap(targets);
    }

    static CheckShare of(CheckDuty duty, CheckRules rules, CheckReach reach) {
        Map<InstanceKey, CheckTarget> targets = new HashMap<>();
        int outOfReach = 0;
        for (ServiceEntry entry : duty.table().entries().values()) {
            if (!rules.check(entry.key())) {
                continue;
            }
            for (InstanceRecord instance : entry.instances().values()) {
                if (instance.ephemeral() || isMarked(instance) || !isOwn(duty, instance.key())) {
                    continue;
                }
                HealthChecker checker = checker(entry, instance.key());
                if (checker instanceof HealthChecker.None) {
                    continue;
                }
                CheckTarget target =
                        new CheckTarget(instance.key(), checker, port(entry, instance.key()));
                if (reach.covers(target.host())) {
                    targets.put(instance.key(), target);
                } else {
                    outOfReach++;
                }
            }
        }
        return new CheckShare(targets, outOfReach);
    }

    /** Nacos 1.x does not check a marked instance. The field exists only in its store. */
    private static boolean isMarked(InstanceRecord instance) {
        return "true".equals(instance.extras().fields().get("marked"));
    }

    /** Whether an instance is this member's to check. */
    static boolean isOwn(CheckDuty duty, InstanceKey key) {
        return duty.self().equals(owner(duty, key));
    }

    /** The primary says by which rule: one epoch, one answer. */
    static String owner(CheckDuty duty, InstanceKey key) {
        return duty.owner(duty.primary() == Stack.LEGACY ? key.service().grouped() : key.address());
    }

    private static HealthChecker checker(ServiceEntry entry, InstanceKey key) {
        ClusterRecord cluster = entry.clusters().get(key.cluster());
        return cluster == null ? HealthChecker.DEFAULT : cluster.checker();
    }

    /** Real servers ask a database at its own port, whatever its cluster says. */
    private static int port(ServiceEntry entry, InstanceKey key) {
        ClusterRecord cluster = entry.clusters().get(key.cluster());
        return cluster == null
                        || cluster.useInstancePort()
                        || cluster.checker() instanceof HealthChecker.Mysql
                ? key.port()
                : cluster.checkPort();
    }
}
