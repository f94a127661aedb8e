package dev.catamaran.history.instances;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.catamaran.history.instances.Recording.Expiry;
import dev.catamaran.history.instances.Recording.Host;
import dev.catamaran.history.instances.Recording.Listing;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.Violation.Rule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Judges the ephemeral instances of a recording, in the lists of members and of consumers. An
 * observer is judged from its first list of a service on.
 */
public final class EphemeralJudge {

    /** How long after quiet has begun members and consumers must agree. */
    public static final long AGREEMENT_MS = 10_000;

    /** The same for Nacos servers. */
    public static final long NACOS_AGREEMENT_MS = 65_000;

    private final Recording run;
    private final Deadlines deadlines;
    private final Map<String, List<Lifetime>> byService;
    private final Collection<List<Listing>> series;

    public EphemeralJudge(Recording run) {
        this.run = run;
        this.deadlines = new Deadlines(run, EnumSet.allOf(Allowance.class));
        this.byService =
                run.lifetimes().stream()
                        .filter(Lifetime::isEphemeral)
                        .collect(groupingBy(Lifetime::service));
        this.series =
                run.listings().stream()
                        .filter(listing -> byService.containsKey(listing.service()))
                        .collect(
                                groupingBy(
                                        listing -> List.of(listing.observer(), listing.service()),
                                        LinkedHashMap::new,
                                        toList()))
                        .values();
    }

    /** Rules 1 to 7, in the order of time; the first breach of each by instance and observer. */
    public List<Violation> violations() {
        List<Violation> all = new ArrayList<>(inListsOf(Role.CATAMARAN));
        tracks(Role.CONSUMER).forEach(track -> all.addAll(track.violations(deadlines)));
        // members write to Nacos servers, so they can switch an instance on there
        tracks(Role.NACOS_1, Role.NACOS_2, Role.CONSUMER)
                .filter(track -> track.instance().switchOff().from() < Recording.NEVER)
                .flatMap(track -> track.asMember(deadlines).stream())
                .filter(violation -> violation.rule() == Rule.SWITCHED_ON)
                .forEach(all::add);
        run.quiets().forEach(quiet -> all.addAll(disagreements(quiet)));
        all.addAll(falseExpiries());
        all.sort(Comparator.comparingLong(Violation::time));
        return all;
    }

    /** Rules 1 to 5 as they hold for members, applied to the observers of any role. */
    public List<Violation> inListsOf(Role role) {
        List<Violation> all = new ArrayList<>();
        tracks(role).forEach(track -> all.addAll(track.asMember(deadlines)));
        series(role).forEach(lists -> all.addAll(malformed(lists)));
        return all;
    }

    /**
     * For each allowance, how many instances would break a rule at a member or consumer without it.
     * Allowances that none needed are left out.
     */
    public Map<Allowance, Long> allowancesNeeded() {
        Deadlines strict = new Deadlines(run, Set.of());
        List<Track> excused =
                tracks(Role.CATAMARAN, Role.CONSUMER)
                        .filter(track -> !track.violations(strict).isEmpty())
                        .filter(track -> track.violations(deadlines).isEmpty())
                        .toList();
        Map<Allowance, Long> needed = new EnumMap<>(Allowance.class);
        for (Allowance allowance : Allowance.values()) {
            Deadlines without = new Deadlines(run, EnumSet.complementOf(EnumSet.of(allowance)));
            long instances =
                    excused.stream()
                            .filter(track -> !track.violations(without).isEmpty())
                            .map(Track::instance)
                            .distinct()
                            .count();
            if (instances > 0) {
                needed.put(allowance, instances);
            }
        }
        return needed;
    }

    /** Names an instance that an observer is still wrong about, but not yet past the deadline. */
    public Optional<String> undecided() {
        return tracks(Role.CATAMARAN, Role.CONSUMER)
                .filter(track -> track.isUndecided(deadlines))
                .findFirst()
                .map(track -> track.instance().name() + " at " + track.observer());
    }

    /** The lists of each service at each observer of these roles, in the recorded order. */
    public Stream<List<Listing>> series(Role... roles) {
        return series.stream().filter(lists -> List.of(roles).contains(lists.get(0).role()));
    }

    private Stream<Track> tracks(Role... roles) {
        return series(roles)
                .flatMap(
                        lists ->
                                instancesOf(lists.get(0)).stream()
                                        .map(instance -> new Track(instance, lists, run.end())));
    }

    private List<Lifetime> instancesOf(Listing listing) {
        return byService.getOrDefault(listing.service(), List.of());
    }

    /** Rule 4. */
    private List<Violation> malformed(List<Listing> lists) {
        Map<String, Violation> first = new LinkedHashMap<>();
        for (Listing listing : lists) {
            Set<String> seen = new HashSet<>();
            for (Host host : listing.hosts()) {
                if (!seen.add(host.address())) {
                    first.putIfAbsent(
                            host.address(),
                            Violation.in(listing, Rule.DUPLICATE, host.address(), null));
                }
            }
            if (seen.isEmpty() && !due(listing).isEmpty()) {
                first.putIfAbsent("", Violation.in(listing, Rule.EMPTY, listing.service(), null));
            }
        }
        return List.copyOf(first.values());
    }

    /** The instances of a listing's service that a member would have to show. */
    public List<Lifetime> due(Listing listing) {
        Span call = listing.call();
        return instancesOf(listing).stream()
                .filter(instance -> instance.isLiveDuring(call))
                .filter(instance -> deadlines.listed(instance) <= call.from())
                .filter(instance -> !deadlines.mayBeOff(instance).overlaps(call))
                .toList();
    }

    /**
     * Rule 6. Members and consumers must be right from ten seconds into the quiet period on, Nacos
     * servers at its end. Instances whose deadline falls into the period are left to rule 3.
     */
    public List<Violation> disagreements(Span quiet) {
        List<Violation> all = new ArrayList<>();
        Span settled = new Span(quiet.from() + AGREEMENT_MS, quiet.to());
        for (List<Listing> lists : series) {
            List<Listing> judged =
                    lists.stream().filter(one -> settled.contains(one.call())).toList();
            if (!judged.isEmpty() && judged.get(0).role().isNacos()) {
                judged = judged.subList(judged.size() - 1, judged.size());
            }
            for (Lifetime instance : instancesOf(lists.get(0))) {
                boolean present =
                        instance.isLiveDuring(quiet)
                                && !deadlines.mayBeOff(instance).overlaps(quiet);
                boolean absent =
                        deadlines.gone(instance) <= quiet.from()
                                || deadlines.mustBeOff(instance).contains(quiet);
                judged.stream()
                        .filter(
                                one ->
                                        (present && !one.hasHealthy(instance.address()))
                                                || (absent && one.has(instance.address())))
                        .findFirst()
                        .map(
                                one ->
                                        Violation.in(
                                                one,
                                                Rule.DISAGREES,
                                                state(one, instance),
                                                instance))
                        .ifPresent(all::add);
            }
        }
        return all;
    }

    private static String state(Listing listing, Lifetime instance) {
        if (!listing.has(instance.address())) {
            return Violation.LACKS;
        }
        return listing.hasHealthy(instance.address()) ? "has" : "has unhealthy";
    }

    /** Rule 7. */
    public List<Violation> falseExpiries() {
        List<Violation> all = new ArrayList<>();
        for (Expiry expiry : run.expiries()) {
            long time = expiry.time();
            for (Lifetime instance : run.lifetimes()) {
                if (instance.address().equals(expiry.address())
                        && instance.isLiveDuring(new Span(time, time))) {
                    all.add(
                            new Violation(
                                    Rule.EXPIRED_BY_NACOS,
                                    expiry.server(),
                                    time,
                                    "",
                                    instance,
                                    time));
                }
            }
        }
        return all;
    }
}
