package dev.catamaran.it.upgrade;

import dev.catamaran.history.instances.EphemeralJudge;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Host;
import dev.catamaran.history.instances.Recording.Listing;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The further rules of the heavy load. They need the servers' logs, so they are applied after the
 * cluster has stopped. Pure.
 */
final class HeavyJudge {
    private HeavyJudge() {}

    static List<String> violations(Recording run, Figures figures) {
        // Nacos also logs expiries in an earlier rollback, and while the test shuts down
        Span judged = new Span(run.listings().get(0).call().from(), run.end());
        List<String> all = new ArrayList<>();
        for (Violation violation : new EphemeralJudge(run).violations()) {
            if (violation.rule() != Violation.Rule.EXPIRED_BY_NACOS
                    || judged.contains(violation.time())) {
                all.add(violation.text(Observation::time));
            }
        }
        if (run.snapshotLoads().stream().noneMatch(judged::contains)) {
            all.add("no log shows a Nacos 2.x joining: logs are missing or in another time zone");
        }
        if (!memberShowedRecovery(run)) {
            all.add("no member showed a persistent instance as unhealthy and then as healthy");
        }
        for (Observation read : figures.failed(Observation.Kind.CONFIG_READ)) {
            if (run.quiets().stream()
                    .anyMatch(
                            quiet ->
                                    quiet.from() + EphemeralJudge.AGREEMENT_MS <= read.from()
                                            && read.from() <= quiet.to())) {
                all.add(
                        read.server()
                                + " has a stale config in a quiet period: "
                                + read.problems());
            }
        }
        return all;
    }

    private static boolean memberShowedRecovery(Recording run) {
        Set<List<String>> unhealthy = new HashSet<>();
        for (Listing list : run.listings()) {
            if (list.role() == Role.CATAMARAN && Workload.STORES.contains(list.service())) {
                for (Host host : list.hosts()) {
                    List<String> key = List.of(list.observer(), list.service(), host.address());
                    if (!host.healthy()) {
                        unhealthy.add(key);
                    } else if (unhealthy.contains(key)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
