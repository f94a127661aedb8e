package dev.catamaran.it.upgrade;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.catamaran.history.instances.EphemeralJudge;
import dev.catamaran.history.instances.Lifetime;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Host;
import dev.catamaran.history.instances.Recording.Listing;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Violation;
import dev.catamaran.history.instances.Violation.Rule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The figures of a run, by which the upgrade is compared with a rolling restart of Nacos. */
final class Summary {

    private final Recording run;
    private final EphemeralJudge judge;

    Summary(Recording run) {
        this.run = run;
        this.judge = new EphemeralJudge(run);
    }

    /** Each figure under its title. */
    Map<String, String> figures() {
        Map<String, String> figures = new LinkedHashMap<>();
        Map<String, Long> instances =
                run.lifetimes().stream()
                        .filter(Lifetime::isEphemeral)
                        .collect(
                                groupingBy(
                                        one -> one.holder() + " " + one.ending(),
                                        TreeMap::new,
                                        counting()));
        figures.put("ephemeral instances, by how they ended", instances.toString());
        for (Role role : Role.values()) {
            if (run.listings().stream().anyMatch(listing -> listing.role() == role)) {
                figures.put("lists of " + role, seenBy(role));
            }
        }
        figures.put("live instances that Nacos expired", "" + judge.falseExpiries().size());
        figures.put("instances that needed each allowance", judge.allowancesNeeded().toString());
        PersistentJudge persistent = new PersistentJudge(run);
        Map<PersistentJudge.Cause, Long> lost =
                persistent.losses().stream()
                        .collect(groupingBy(PersistentJudge.Loss::cause, TreeMap::new, counting()));
        figures.put(
                "persistent writes",
                persistent.acknowledged() + " acknowledged, lost: " + (lost.isEmpty() ? 0 : lost));
        return figures;
    }

    private String seenBy(Role role) {
        List<Violation> found = judge.inListsOf(role);
        return ("%d live instances lost, for %.0f instance-seconds; %d shown late, %d listed past"
                        + " their deadline, %d switched on again, %d services empty")
                .formatted(
                        subjects(found, Set.of(Rule.MISSING, Rule.UNHEALTHY)),
                        missingMs(role) / 1000.0,
                        subjects(found, Set.of(Rule.LATE_REGISTRATION)),
                        subjects(
                                found,
                                Set.of(Rule.STALE, Rule.LATE_DEREGISTRATION, Rule.FLIPPED_BACK)),
                        subjects(found, Set.of(Rule.SWITCHED_ON)),
                        subjects(found, Set.of(Rule.EMPTY)));
    }

    private static long subjects(List<Violation> found, Set<Rule> rules) {
        return found.stream()
                .filter(violation -> rules.contains(violation.rule()))
                .map(Violation::subject)
                .distinct()
                .count();
    }

    /** For how long observers lacked instances that they had shown, summed over both. */
    long missingMs(Role role) {
        long sum = 0;
        for (List<Listing> series : judge.series(role).toList()) {
            Set<String> shown = new HashSet<>();
            for (int i = 0; i + 1 < series.size(); i++) {
                Listing listing = series.get(i);
                listing.hosts().forEach(host -> shown.add(host.address()));
                long missing =
                        judge.due(listing).stream()
                                .map(Lifetime::address)
                                .filter(one -> shown.contains(one) && !listing.hasHealthy(one))
                                .count();
                sum += missing * (series.get(i + 1).call().from() - listing.call().from());
            }
        }
        return sum;
    }

    /** How often observers of a role showed a persistent instance turn healthy again. */
    long recoveries(Role role) {
        Map<List<String>, Boolean> wasHealthy = new HashMap<>();
        long recoveries = 0;
        for (Listing listing : run.listings()) {
            if (listing.role() == role && PersistentWriter.SERVICES.contains(listing.service())) {
                for (Host host : listing.hosts()) {
                    Boolean before =
                            wasHealthy.put(
                                    List.of(listing.observer(), host.address()), host.healthy());
                    recoveries += Boolean.FALSE.equals(before) && host.healthy() ? 1 : 0;
                }
            }
        }
        return recoveries;
    }
}
