package dev.catamaran.it.upgrade;

import static java.util.stream.Collectors.groupingBy;

import dev.catamaran.it.upgrade.Lifetime.Ending;
import dev.catamaran.it.upgrade.Recording.Expiry;
import dev.catamaran.it.upgrade.Recording.Host;
import dev.catamaran.it.upgrade.Recording.Listing;
import dev.catamaran.it.upgrade.Recording.Role;
import dev.catamaran.it.upgrade.Recording.Span;
import dev.catamaran.it.upgrade.Violation.Rule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges the ephemeral instances of a recording. A list counts against its server only if it is
 * wrong for every moment of the call, so a slow poll never makes a violation.
 */
final class EphemeralJudge {

    /** How long after quiet has begun members and consumers must agree. */
    static final long AGREEMENT_MS = 10_000;

    /** The same for Nacos servers. */
    static final long NACOS_AGREEMENT_MS = 65_000;

    private final Recording run;
    private final Deadlines deadlines;
    private final Map<String, List<Lifetime>> byService;

    EphemeralJudge(Recording run) {
        this.run = run;
        this.deadlines = new Deadlines(run);
        this.byService =
                run.lifetimes().stream()
                        .filter(Lifetime::isEphemeral)
                        .collect(groupingBy(Lifetime::service));
    }

    /** Rules 1 to 7, in the order of time. */
    List<Violation> violations() {
        List<Violation> all = new ArrayList<>(inListsOf(Role.CATAMARAN));
        // members write to Nacos servers, so they can switch an instance on there
        Stream.of(Role.NACOS_1, Role.NACOS_2, Role.CONSUMER)
                .flatMap(role -> inListsOf(role).stream())
                .filter(violation -> violation.rule() == Rule.SWITCHED_ON)
                .forEach(all::add);
        run.quiets().forEach(quiet -> all.addAll(disagreements(quiet)));
        all.addAll(falseExpiries());
        all.sort(Comparator.comparingLong(Violation::time));
        return all;
    }

    /**
     * Rules 1 to 5 for observers of one role; the first breach of each by instance and observer.
     */
    List<Violation> inListsOf(Role role) {
        List<Violation> all = new ArrayList<>();
        for (List<Listing> series : series()) {
            if (series.get(0).role() == role) {
                Set<List<Object>> reported = new HashSet<>();
                for (Violation one : inSeries(series)) {
                    if (reported.add(List.of(one.rule(), one.subject()))) {
                        all.add(one);
                    }
                }
            }
        }
        return all;
    }

    /** The lists of each service at each observer, in the order in which they were recorded. */
    Collection<List<Listing>> series() {
        return run.listings().stream()
                .filter(listing -> byService.containsKey(listing.service()))
                .collect(groupingBy(listing -> List.of(listing.observer(), listing.service())))
                .values();
    }

    private List<Violation> inSeries(List<Listing> series) {
        List<Violation> all = new ArrayList<>();
        List<Lifetime> instances = byService.get(series.get(0).service());
        for (Lifetime instance : instances) {
            whileLive(instance, series, all);
            afterEnd(instance, series, all);
        }
        for (Listing listing : series) {
            Set<String> seen = new HashSet<>();
            for (Host host : listing.hosts()) {
                if (!seen.add(host.address())) {
                    all.add(violation(Rule.DUPLICATE, listing, host.address()));
                }
            }
            if (seen.isEmpty() && instances.stream().anyMatch(one -> isDue(one, listing.call()))) {
                all.add(violation(Rule.EMPTY, listing, listing.service()));
            }
        }
        return all;
    }

    private void whileLive(Lifetime instance, List<Listing> series, List<Violation> found) {
        // an observer that came later has no excuse for not having heard of it
        boolean shown = deadlines.listed(instance) <= series.get(0).call().from();
        for (Listing listing : series) {
            Span call = listing.call();
            boolean listed = listing.has(instance.address());
            if (listed && deadlines.mustBeOff(instance, call)) {
                found.add(violation(Rule.SWITCHED_ON, listing, instance));
            }
            if (instance.isLiveDuring(call) && !deadlines.mayBeOff(instance, call)) {
                if (listed && !listing.hasHealthy(instance.address())) {
                    found.add(violation(Rule.UNHEALTHY, listing, instance));
                } else if (!listed && shown) {
                    found.add(violation(Rule.MISSING, listing, instance));
                } else if (!listed && isDue(instance, call)) {
                    found.add(violation(Rule.LATE_REGISTRATION, listing, instance));
                }
            }
            shown |= listed;
        }
    }

    private void afterEnd(Lifetime instance, List<Listing> series, List<Violation> found) {
        boolean deregistered = instance.ending() == Ending.DEREGISTERED;
        long deadline = deadlines.gone(instance);
        boolean shown = false;
        boolean removed = false;
        for (Listing listing : series) {
            if (!listing.has(instance.address())) {
                removed |= shown && instance.end().to() <= listing.call().from();
                continue;
            }
            shown = true;
            if (removed && deregistered) {
                found.add(violation(Rule.FLIPPED_BACK, listing, instance));
            } else if (deadline <= listing.call().from()) {
                Rule rule = deregistered ? Rule.LATE_DEREGISTRATION : Rule.STALE;
                found.add(violation(rule, listing, instance));
            }
        }
    }

    /** The instances of a listing's service that it has to show. */
    List<Lifetime> due(Listing listing) {
        return byService.get(listing.service()).stream()
                .filter(instance -> isDue(instance, listing.call()))
                .toList();
    }

    private boolean isDue(Lifetime instance, Span call) {
        return instance.isLiveDuring(call)
                && deadlines.listed(instance) <= call.from()
                && !deadlines.mayBeOff(instance, call);
    }

    /**
     * Rule 6. Members and consumers must be right from ten seconds into the quiet period on, Nacos
     * servers at its end. Instances whose deadline falls into the period are left to rule 3.
     */
    List<Violation> disagreements(Span quiet) {
        List<Violation> all = new ArrayList<>();
        for (List<Listing> series : series()) {
            List<Listing> judged =
                    series.stream()
                            .filter(one -> quiet.from() + AGREEMENT_MS <= one.call().from())
                            .filter(one -> one.call().to() <= quiet.to())
                            .toList();
            if (!judged.isEmpty() && judged.get(0).role().isNacos()) {
                judged = judged.subList(judged.size() - 1, judged.size());
            }
            for (Lifetime instance : byService.get(series.get(0).service())) {
                boolean present =
                        instance.isLiveDuring(quiet) && !deadlines.mayBeOff(instance, quiet);
                boolean absent =
                        deadlines.gone(instance) <= quiet.from()
                                || deadlines.mustBeOff(instance, quiet);
                judged.stream()
                        .filter(
                                one ->
                                        (present && !one.hasHealthy(instance.address()))
                                                || (absent && one.has(instance.address())))
                        .findFirst()
                        .map(one -> violation(Rule.DISAGREES, one, state(one, instance)))
                        .ifPresent(all::add);
            }
        }
        return all;
    }

    private static String state(Listing listing, Lifetime instance) {
        if (!listing.has(instance.address())) {
            return "lacks " + instance;
        }
        return (listing.hasHealthy(instance.address()) ? "has " : "has unhealthy ") + instance;
    }

    /** Rule 7. */
    List<Violation> falseExpiries() {
        List<Violation> all = new ArrayList<>();
        for (Expiry expiry : run.expiries()) {
            Span moment = new Span(expiry.time(), expiry.time());
            for (Lifetime instance : run.lifetimes()) {
                if (instance.address().equals(expiry.address()) && instance.isLiveDuring(moment)) {
                    all.add(
                            new Violation(
                                    Rule.EXPIRED_BY_NACOS,
                                    expiry.server(),
                                    instance.toString(),
                                    expiry.time()));
                }
            }
        }
        return all;
    }

    private static Violation violation(Rule rule, Listing listing, Object subject) {
        return new Violation(rule, listing.observer(), subject.toString(), listing.call().from());
    }
}
