package dev.catamaran.history.instances;

import static dev.catamaran.history.instances.Allowance.BESIDE_NACOS;
import static dev.catamaran.history.instances.Allowance.CHECKS_PAUSED;
import static dev.catamaran.history.instances.Allowance.CONSUMER_POLL;
import static dev.catamaran.history.instances.Allowance.CONSUMER_RECOVERY;
import static dev.catamaran.history.instances.Allowance.DISTRUSTED_REMOVAL;
import static dev.catamaran.history.instances.Allowance.MEMBERSHIP_CHANGE;
import static dev.catamaran.history.instances.Allowance.MEMBER_OUTAGE;
import static dev.catamaran.history.instances.Allowance.NACOS_SNAPSHOT;
import static dev.catamaran.history.instances.Allowance.NACOS_STOPPING;
import static dev.catamaran.history.instances.Allowance.REPORTED_AS_CLOSED;
import static dev.catamaran.history.instances.Allowance.SCHEDULING;
import static dev.catamaran.history.instances.Allowance.SERVED_BY_NACOS;

import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Lifetime.Holder;
import dev.catamaran.history.instances.Recording.Outage;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** By when members and consumers must show what happened to an ephemeral instance. */
final class Deadlines {

    /** Whatever the allowances, members are right this long after an event. */
    private static final long CEILING_MS = 250_000;

    /** However many steps follow each other, together they delay an expiry by no more. */
    private static final long STEPS_CEILING_MS = 120_000;

    private static final long AMONG_MEMBERS_MS = 1_000;
    private static final long THROUGH_NACOS_MS = 4_000;
    private static final long SCHEDULING_MS = 2_000;

    /** After a membership change, members distrust a Nacos server's omissions for a while. */
    private static final long DISTRUST_WINDOW_MS = 30_000;

    private static final long DISTRUSTED_REMOVAL_MS = 19_000;
    private static final long CLOSED_CONNECTION_MS = 6_000;
    private static final long SILENCE_MS = 31_000;
    private static final long SILENCE_UNDER_NACOS_MS = 40_000;

    /** Nacos takes up to 33 s to close a silent connection. */
    private static final long SILENT_CONNECTION_AT_NACOS_MS = 33_000 + CLOSED_CONNECTION_MS;

    private static final long HEARTBEAT_INTERVAL_MS = 5_000;
    private static final long MEMBERSHIP_CHANGE_MS = 30_000;
    private static final long INHERITED_BY_NACOS_1_MS = 60_000;

    /** Nacos checks every 5 s, and its removal then has to reach the members. */
    private static final long AFTER_PAUSE_MS = 5_000 + THROUGH_NACOS_MS;

    /** Nacos replicates a write about a second after it has acknowledged it. */
    private static final long UNREPLICATED_MS = 2_000;

    /** Leases last renewed through a silent member are frozen for at most this long. */
    private static final long LONGEST_FREEZE_MS = 180_000;

    /** A client that lost its server has sent a heartbeat to another, or has reconnected. */
    private static final long CLIENT_RECOVERY_MS = 10_000;

    /** The longest interval at which a 1.x subscriber is told to poll. */
    private static final long POLL_1X_MS = 10_000;

    private final Recording run;
    private final Set<Allowance> granted;
    private final long schedulingMs;
    private final long slackMs;

    Deadlines(Recording run, Set<Allowance> granted) {
        this.run = run;
        this.granted = granted;
        this.schedulingMs = granted.contains(SCHEDULING) ? SCHEDULING_MS : 0;
        this.slackMs = run.membersShareProcessors() ? schedulingMs : 0;
    }

    /** When a write that was acknowledged at this time must show. */
    long visible(long acknowledged) {
        boolean nacos = besideNacos(acknowledged, acknowledged);
        return acknowledged + (nacos ? THROUGH_NACOS_MS : AMONG_MEMBERS_MS) + slackMs;
    }

    /** From when every member must list the instance as healthy. */
    long listed(Lifetime instance) {
        long acknowledged = instance.registration().to();
        long due = visible(acknowledged) + (mayDieWithNacos(acknowledged) ? CLIENT_RECOVERY_MS : 0);
        for (Outage outage : outagesDuring(instance.registration())) {
            due = Math.max(due, outage.span().to() + CLIENT_RECOVERY_MS + slackMs);
        }
        return Math.min(due, acknowledged + CEILING_MS);
    }

    /** From when no member may list it; {@link Recording#NEVER} or later if it may live. */
    long gone(Lifetime instance) {
        long ended = instance.end().to();
        if (instance.ending() != Ending.DEREGISTERED
                || mayDieWithNacos(ended)
                || mayDieWithMember(instance.end())
                || mayReturnFromSnapshot(ended)) {
            return Math.min(expired(instance), ended + CEILING_MS);
        }
        if (granted.contains(DISTRUSTED_REMOVAL)
                && run.nacosRan(ended, ended)
                && run.steps().stream()
                        .anyMatch(
                                one -> one.overlaps(ended - DISTRUST_WINDOW_MS, visible(ended)))) {
            return ended + DISTRUSTED_REMOVAL_MS + slackMs;
        }
        // The application exits at once, and Nacos 2.x then reports only the closed connection.
        boolean reportedAsClosed =
                granted.contains(REPORTED_AS_CLOSED)
                        && instance.holder() == Holder.CONNECTION
                        && run.ran(Role.NACOS_2, ended, ended);
        return reportedAsClosed ? ended + CLOSED_CONNECTION_MS + slackMs : visible(ended);
    }

    private long expired(Lifetime instance) {
        long died = instance.end().to();
        boolean beats = instance.holder() == Holder.HEARTBEATS;
        long timeout = CLOSED_CONNECTION_MS;
        if (beats && besideNacos(died, died + SILENCE_MS)) {
            timeout = SILENCE_UNDER_NACOS_MS;
        } else if (beats) {
            timeout = SILENCE_MS;
        } else if (instance.ending() == Ending.HOST_LOST) {
            // The recording does not say which server held the connection; Nacos 1.x holds none.
            boolean atNacos = granted.contains(BESIDE_NACOS) && run.ran(Role.NACOS_2, died, died);
            timeout = atNacos ? SILENT_CONNECTION_AT_NACOS_MS : SILENCE_MS;
        }
        long deadline = died + timeout + slackMs;
        if (granted.contains(MEMBERSHIP_CHANGE)) {
            deadline = Math.min(afterSteps(died, deadline, beats), deadline + STEPS_CEILING_MS);
        }
        for (Span pause : run.pauses()) {
            if (beats && granted.contains(CHECKS_PAUSED) && pause.overlaps(died, deadline)) {
                deadline = Math.max(deadline, pause.to() + AFTER_PAUSE_MS);
            }
        }
        return granted.contains(MEMBER_OUTAGE) ? afterOutages(instance, deadline) : deadline;
    }

    private long afterSteps(long died, long expiry, boolean beats) {
        long deadline = expiry;
        for (Span step : run.steps()) {
            boolean inherited = beats && run.ran(Role.NACOS_1, step.to(), step.to());
            // An inherited instance keeps its postdated heartbeat time until its next heartbeat.
            if (step.overlaps(inherited ? died - HEARTBEAT_INTERVAL_MS : died, deadline)) {
                deadline += inherited ? INHERITED_BY_NACOS_1_MS : MEMBERSHIP_CHANGE_MS;
                if (beats && run.ran(Role.NACOS_2, step.to(), step.to())) {
                    // The join is a second change: a new owner counts the silence from its start.
                    long anew = step.to() + SILENCE_UNDER_NACOS_MS;
                    deadline = Math.max(deadline, Math.min(deadline + MEMBERSHIP_CHANGE_MS, anew));
                }
            }
        }
        return deadline;
    }

    /** A lease is last renewed through one member, so outages of different ones do not add up. */
    private long afterOutages(Lifetime instance, long expiry) {
        Map<String, Long> byMember = new HashMap<>();
        for (Outage outage : run.outages()) {
            Span span = outage.span();
            long deadline = byMember.getOrDefault(outage.member(), expiry);
            if (span.from() <= deadline) {
                long frozen = Math.min(span.to() - span.from(), LONGEST_FREEZE_MS);
                long anew = visible(span.from() + frozen + MEMBERSHIP_CHANGE_MS);
                long thawed = span.to() >= instance.end().from() ? deadline + frozen : deadline;
                byMember.put(outage.member(), Math.max(anew, thawed));
            }
        }
        return byMember.values().stream().reduce(expiry, Math::max);
    }

    /** From when a consumer must show what every member must show from {@code atMembers}. */
    long atConsumer(String consumer, long atMembers) {
        boolean polls = run.consumers1x().contains(consumer);
        long undisturbed = atMembers + (polls && granted.contains(CONSUMER_POLL) ? POLL_1X_MS : 0);
        // a consumer always has time for scheduling, but not twice
        long due = undisturbed + schedulingMs - slackMs;
        // a 1.x client discards the first poll after a push, so a lost push costs it two
        long recovery = (polls ? 2 * POLL_1X_MS : CLIENT_RECOVERY_MS) + schedulingMs;
        List<Span> disturbances = new ArrayList<>(run.steps());
        run.outages().forEach(outage -> disturbances.add(outage.span()));
        for (Span span : disturbances) {
            if (granted.contains(CONSUMER_RECOVERY) && span.from() <= undisturbed) {
                due = Math.max(due, span.to() + recovery);
            }
        }
        return Math.min(due, atMembers + CEILING_MS);
    }

    /** For how long a consumer may stay wrong that is wrong from this time on. */
    long toleratedAtConsumer(long from) {
        return granted.contains(SERVED_BY_NACOS) && run.nacosRan(from - 2 * POLL_1X_MS, from)
                ? EphemeralJudge.NACOS_AGREEMENT_MS
                : 0;
    }

    /** Whether a member may have acknowledged this call and gone out before passing it on. */
    boolean mayDieWithMember(Span call) {
        return !outagesDuring(call).isEmpty();
    }

    private List<Outage> outagesDuring(Span call) {
        long replicated = visible(call.to());
        return run.outages().stream()
                .filter(outage -> granted.contains(MEMBER_OUTAGE))
                .filter(outage -> outage.span().overlaps(call.from(), replicated))
                .toList();
    }

    /**
     * A starting Nacos 2.x server sends the snapshot that it loaded to all others, and hears of no
     * removal until it has joined.
     */
    private boolean mayReturnFromSnapshot(long removed) {
        return granted.contains(NACOS_SNAPSHOT)
                && run.steps().stream()
                        .filter(step -> removed <= step.to())
                        .flatMap(step -> run.snapshotLoads().stream().filter(step::contains))
                        .anyMatch(loaded -> loaded - UNREPLICATED_MS <= removed);
    }

    /** Whether a Nacos server may have acknowledged a write and stopped before passing it on. */
    private boolean mayDieWithNacos(long acknowledged) {
        return granted.contains(NACOS_STOPPING)
                && run.tenures().stream()
                        .filter(tenure -> tenure.role().isNacos())
                        .map(Recording.Tenure::stopping)
                        .anyMatch(
                                stop ->
                                        stop.overlaps(
                                                acknowledged, acknowledged + UNREPLICATED_MS));
    }

    private boolean besideNacos(long from, long to) {
        return granted.contains(BESIDE_NACOS) && run.nacosRan(from, to);
    }

    /** When an operator's switch may hide the instance at members. */
    Span mayBeOff(Lifetime instance) {
        return new Span(instance.switchOff().from(), visible(instance.switchOn().to()));
    }

    /** When it must hide it. */
    Span mustBeOff(Lifetime instance) {
        return new Span(visible(instance.switchOff().to()), instance.switchOn().from() - 1);
    }
}
