package dev.catamaran.it.upgrade;

import dev.catamaran.it.upgrade.Lifetime.Ending;
import dev.catamaran.it.upgrade.Lifetime.Holder;
import dev.catamaran.it.upgrade.Recording.Role;
import dev.catamaran.it.upgrade.Recording.Span;

/** By when a Catamaran member must show what happened to an ephemeral instance. */
final class Deadlines {

    private static final long AMONG_MEMBERS_MS = 1_000;
    private static final long THROUGH_NACOS_MS = 4_000;

    /** After a membership change, members distrust a Nacos server's omissions for a while. */
    private static final long DISTRUST_WINDOW_MS = 30_000;

    private static final long DISTRUSTED_REMOVAL_MS = 19_000;
    private static final long CLOSED_CONNECTION_MS = 6_000;
    private static final long SILENCE_MS = 31_000;
    private static final long SILENCE_UNDER_NACOS_MS = 40_000;
    private static final long MEMBERSHIP_CHANGE_MS = 30_000;
    private static final long INHERITED_BY_NACOS_1_MS = 60_000;

    /** Nacos checks every 5 s, and its removal then has to reach the members. */
    private static final long AFTER_PAUSE_MS = 5_000 + THROUGH_NACOS_MS;

    /** Nacos replicates a write about a second after it has acknowledged it. */
    private static final long UNREPLICATED_MS = 2_000;

    /** One heartbeat may still go to the stopped server; the next registers the instance again. */
    private static final long REGISTERED_AGAIN_MS = 10_000;

    private final Recording run;

    Deadlines(Recording run) {
        this.run = run;
    }

    /** When a write that was acknowledged at this time must show. */
    long visible(long acknowledged) {
        return acknowledged
                + (run.nacosRan(acknowledged, acknowledged) ? THROUGH_NACOS_MS : AMONG_MEMBERS_MS);
    }

    long listed(Lifetime instance) {
        long acknowledged = instance.registration().to();
        return visible(acknowledged) + (mayDieWithNacos(acknowledged) ? REGISTERED_AGAIN_MS : 0);
    }

    /** When it must be gone; {@link Recording#NEVER} or later if its end is not certain. */
    long gone(Lifetime instance) {
        long ended = instance.end().to();
        if (instance.ending() != Ending.DEREGISTERED
                || mayDieWithNacos(ended)
                || mayReturnFromSnapshot(ended)) {
            return expired(instance, ended);
        }
        boolean distrusted =
                run.nacosRan(ended, ended)
                        && changesDuring(ended - DISTRUST_WINDOW_MS, visible(ended));
        if (distrusted) {
            return ended + DISTRUSTED_REMOVAL_MS;
        }
        // The application exits at once, and Nacos 2.x then reports only the closed connection.
        boolean reportedAsClosed =
                instance.holder() == Holder.CONNECTION && run.ran(Role.NACOS_2, ended, ended);
        return reportedAsClosed ? ended + CLOSED_CONNECTION_MS : visible(ended);
    }

    private long expired(Lifetime instance, long died) {
        boolean beats = instance.holder() == Holder.HEARTBEATS;
        long deadline = died + CLOSED_CONNECTION_MS;
        if (beats && run.nacosRan(died, died + SILENCE_MS)) {
            deadline = died + SILENCE_UNDER_NACOS_MS;
        } else if (beats || instance.ending() == Ending.HOST_LOST) {
            deadline = died + SILENCE_MS;
        }
        for (Span step : run.steps()) {
            if (step.overlaps(died, deadline)) {
                boolean inherited = beats && run.ran(Role.NACOS_1, step.to(), step.to());
                deadline += inherited ? INHERITED_BY_NACOS_1_MS : MEMBERSHIP_CHANGE_MS;
                if (beats && run.ran(Role.NACOS_2, step.to(), step.to())) {
                    // The join is a second change: a new owner counts the silence from its start.
                    deadline =
                            Math.max(
                                    deadline,
                                    Math.min(
                                            deadline + MEMBERSHIP_CHANGE_MS,
                                            step.to() + SILENCE_UNDER_NACOS_MS));
                }
            }
        }
        for (Span pause : run.pauses()) {
            if (beats && pause.overlaps(died, deadline)) {
                deadline = Math.max(deadline, pause.to() + AFTER_PAUSE_MS);
            }
        }
        return deadline;
    }

    private boolean changesDuring(long from, long to) {
        return run.steps().stream().anyMatch(step -> step.overlaps(from, to));
    }

    /**
     * A starting Nacos 2.x server sends the snapshot that it loaded to all others, and hears of no
     * removal until it has joined.
     */
    private boolean mayReturnFromSnapshot(long removed) {
        return run.steps().stream()
                .filter(step -> removed <= step.to())
                .flatMap(step -> run.snapshotLoads().stream().filter(step::contains))
                .anyMatch(loaded -> loaded - UNREPLICATED_MS <= removed);
    }

    /** Whether a Nacos server may have acknowledged a write and stopped before passing it on. */
    boolean mayDieWithNacos(long acknowledged) {
        return run.tenures().stream()
                .filter(tenure -> tenure.role().isNacos())
                .anyMatch(
                        tenure ->
                                tenure.stopping().from() - UNREPLICATED_MS <= acknowledged
                                        && acknowledged <= tenure.stopping().to());
    }

    /** Whether an operator's switch may hide the instance at some time in this span. */
    boolean mayBeOff(Lifetime instance, Span span) {
        return span.overlaps(instance.switchOff().from(), visible(instance.switchOn().to()));
    }

    boolean mustBeOff(Lifetime instance, Span span) {
        return visible(instance.switchOff().to()) <= span.from()
                && span.to() < instance.switchOn().from();
    }
}
