package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.explain.vitals.Vitals;
import dev.catamaran.tool.explain.vitals.Vitals.Paused;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Names what an upgrade job has left in a cluster, and switches that are off without a job. Pure.
 */
final class PauseRules {

    private static final String TAKE_OVER =
            "unless the job still runs, resume it where it was started, or repeat its command"
                + " elsewhere with --take-over. catamaran upgrade check lists all that it holds";

    private PauseRules() {}

    static List<Finding> findings(List<Vitals> all) {
        Optional<String> job =
                all.stream().flatMap(one -> one.paused().lock().stream()).findFirst();
        String remedy =
                job.isPresent()
                        ? TAKE_OVER
                        : "no upgrade job has recorded this. Unless you want it, turn the switch on"
                                + " as docs/troubleshooting.md shows";
        List<Finding> found = new ArrayList<>();
        add(
                found,
                "upgrade-unfinished",
                servers(all, paused -> paused.lock().isPresent()),
                "upgrade job %s has not ended".formatted(job.orElse("")),
                "it has locked the cluster, and may have left probes, temporary settings and"
                        + " changed Services",
                remedy);
        add(
                found,
                "health-checks-off",
                servers(all, Paused::healthChecks),
                "health checks are off",
                "persistent instances keep their health, and instances that send no heartbeats do"
                        + " not expire",
                remedy);
        add(
                found,
                "pushes-off",
                servers(all, Paused::pushes),
                "pushes are off",
                "subscribers learn of changes late or not at all",
                remedy);
        return found;
    }

    private static List<String> servers(List<Vitals> all, Predicate<Paused> shows) {
        return all.stream().filter(one -> shows.test(one.paused())).map(Vitals::address).toList();
    }

    private static void add(
            List<Finding> found,
            String id,
            List<String> servers,
            String what,
            String why,
            String remedy) {
        if (!servers.isEmpty()) {
            found.add(
                    new Finding(
                            id,
                            Severity.WARNING,
                            0,
                            "",
                            "now",
                            what,
                            why,
                            servers,
                            List.of(remedy)));
        }
    }
}
