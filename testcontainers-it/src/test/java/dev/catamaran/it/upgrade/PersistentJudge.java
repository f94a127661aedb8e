package dev.catamaran.it.upgrade;

import static java.util.stream.Collectors.groupingBy;

import dev.catamaran.history.instances.Lifetime;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Listing;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.Violation;
import dev.catamaran.history.instances.Violation.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds acknowledged persistent writes that a server does not show at the end of a quiet period.
 * Nacos 1.x loses writes by itself when one of its servers stops, and no log names the writer of a
 * list. So a loss counts against Catamaran unless the recording speaks for a {@link Cause} on the
 * side of Nacos.
 */
final class PersistentJudge {

    /** A write that a stopping server had acknowledged may not have reached the others. */
    private static final long BEFORE_STOP_MS = 2_000;

    /** Nacos 1.x elects a new leader within 20 s, and hands its services to other owners. */
    private static final long AFTER_STOP_MS = 20_000;

    enum Cause {
        /** No Catamaran member had been started when the loss was found. */
        NACOS_ALONE,
        /** Nacos 1.x acknowledged it while a 1.x server stopped, and no member ever showed it. */
        NACOS_STOPPING,
        /** Only copies of Nacos 1.x servers lack it; another server and every member show it. */
        NACOS_COPY,
        /** Anything else. */
        CATAMARAN
    }

    /** One write that did not last. */
    record Loss(Cause cause, Violation violation) {}

    /** A registration ({@code present}) or a deregistration, acknowledged at {@code time}. */
    private record Write(Lifetime instance, boolean present, long time, boolean atNacos1) {

        boolean showsIn(Listing listing) {
            return listing.has(instance.address()) == present;
        }
    }

    private final Recording run;
    private final Map<String, List<Listing>> byService;

    PersistentJudge(Recording run) {
        this.run = run;
        this.byService = run.listings().stream().collect(groupingBy(Listing::service));
    }

    long acknowledged() {
        return run.lifetimes().stream()
                .filter(instance -> !instance.isEphemeral())
                .flatMap(instance -> List.of(instance.registration(), instance.end()).stream())
                .filter(call -> call.to() < Recording.NEVER)
                .count();
    }

    /** Each lost write once; a loss that ever counts against Catamaran is reported as that. */
    List<Loss> losses() {
        Map<Write, Loss> losses = new LinkedHashMap<>();
        for (Span quiet : run.quiets()) {
            Map<String, List<Listing>> last = new HashMap<>();
            for (Write write : settledWrites(quiet)) {
                List<Listing> lists =
                        last.computeIfAbsent(
                                write.instance().service(), service -> lastLists(service, quiet));
                List<Listing> wrong =
                        lists.stream()
                                .filter(listing -> !write.showsIn(listing))
                                .sorted(Comparator.comparing(one -> one.role() == Role.NACOS_1))
                                .toList();
                Loss known = losses.get(write);
                if (!wrong.isEmpty() && (known == null || known.cause() == Cause.NACOS_COPY)) {
                    losses.put(write, loss(write, wrong.get(0), wrong.size() < lists.size()));
                }
            }
        }
        return List.copyOf(losses.values());
    }

    private List<Write> settledWrites(Span quiet) {
        List<Write> writes = new ArrayList<>();
        for (Lifetime one : run.lifetimes()) {
            if (one.isEphemeral()) {
                continue;
            }
            if (one.isLiveDuring(quiet)) {
                boolean atNacos1 = one.route().registeredAtNacos1();
                writes.add(new Write(one, true, one.registration().to(), atNacos1));
            } else if (one.end().to() <= quiet.from()) {
                writes.add(
                        new Write(one, false, one.end().to(), one.route().deregisteredAtNacos1()));
            }
        }
        return writes;
    }

    private List<Listing> lastLists(String service, Span quiet) {
        Map<String, Listing> last = new LinkedHashMap<>();
        for (Listing listing : byService.getOrDefault(service, List.of())) {
            if (quiet.contains(listing.call().from()) && quiet.contains(listing.call().to())) {
                last.put(listing.observer(), listing);
            }
        }
        return List.copyOf(last.values());
    }

    private Loss loss(Write write, Listing wrong, boolean shownElsewhere) {
        String note = write.present() ? Violation.LACKS : "still has";
        return new Loss(
                cause(write, wrong, shownElsewhere),
                Violation.in(wrong, Rule.WRITE_UNDONE, note, write.instance()));
    }

    /** {@code wrong} is a Nacos 1.x server's list only if no other list is wrong. */
    private Cause cause(Write write, Listing wrong, boolean shownElsewhere) {
        if (wrong.role() == Role.NACOS_1 && shownElsewhere) {
            return Cause.NACOS_COPY;
        }
        if (!run.ran(Role.CATAMARAN, 0, wrong.call().to())) {
            return Cause.NACOS_ALONE;
        }
        Predicate<Listing> byMemberSince =
                one -> one.role() == Role.CATAMARAN && write.time() <= one.call().from();
        boolean shownByMember =
                byService.get(wrong.service()).stream()
                        .filter(byMemberSince)
                        .anyMatch(write::showsIn);
        return write.atNacos1() && isNearStopOfNacos1(write.time()) && !shownByMember
                ? Cause.NACOS_STOPPING
                : Cause.CATAMARAN;
    }

    private boolean isNearStopOfNacos1(long time) {
        return run.tenures().stream()
                .filter(tenure -> tenure.role() == Role.NACOS_1)
                .anyMatch(
                        tenure ->
                                tenure.stopping().from() - BEFORE_STOP_MS <= time
                                        && time <= tenure.running().to() + AFTER_STOP_MS);
    }
}
