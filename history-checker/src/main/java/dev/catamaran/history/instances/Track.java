package dev.catamaran.history.instances;

import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Recording.Listing;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.Violation.Rule;
import java.util.ArrayList;
import java.util.List;

/**
 * One instance in all lists of its service at one observer.
 *
 * @param end until when a consumer held its last list
 */
record Track(Lifetime instance, List<Listing> series, long end) {

    Role role() {
        return series.get(0).role();
    }

    String observer() {
        return series.get(0).observer();
    }

    /** The breaches of what is promised for this kind of observer. */
    List<Violation> violations(Deadlines deadlines) {
        return role() == Role.CONSUMER ? asConsumer(deadlines) : asMember(deadlines);
    }

    /**
     * A list counts against its server only if it is wrong for every moment of the call, so a slow
     * poll never makes a violation.
     */
    List<Violation> asMember(Deadlines deadlines) {
        List<Violation> found = new ArrayList<>();
        whileLive(deadlines, found);
        afterEnd(deadlines, found);
        return found;
    }

    private void whileLive(Deadlines deadlines, List<Violation> found) {
        long due = deadlines.listed(instance);
        long steady = deadlines.mayDieWithMember(instance.registration()) ? due : Long.MIN_VALUE;
        Span mayBeOff = deadlines.mayBeOff(instance);
        Span mustBeOff = deadlines.mustBeOff(instance);
        // an observer that came later has no excuse for not having heard of it
        boolean shown = due <= series.get(0).call().from();
        for (Listing listing : series) {
            Span call = listing.call();
            boolean listed = listing.has(instance.address());
            if (listed && mustBeOff.contains(call)) {
                add(found, Rule.SWITCHED_ON, call.from(), mustBeOff.from());
            }
            if (instance.isLiveDuring(call) && !mayBeOff.overlaps(call) && steady <= call.from()) {
                if (listed && !listing.hasHealthy(instance.address())) {
                    add(found, Rule.UNHEALTHY, call.from(), due);
                } else if (!listed && (shown || due <= call.from())) {
                    add(found, shown ? Rule.MISSING : Rule.LATE_REGISTRATION, call.from(), due);
                }
            }
            shown |= listed;
        }
    }

    private void afterEnd(Deadlines deadlines, List<Violation> found) {
        long due = deadlines.gone(instance);
        boolean isFinal =
                instance.ending() == Ending.DEREGISTERED
                        && !deadlines.mayDieWithMember(instance.end());
        boolean shown = false;
        boolean removed = false;
        for (Listing listing : series) {
            long time = listing.call().from();
            if (!listing.has(instance.address())) {
                removed |= shown && instance.end().to() <= time;
                continue;
            }
            shown = true;
            if (removed && isFinal) {
                add(found, Rule.FLIPPED_BACK, time, due);
            } else if (due <= time) {
                add(found, overdue(), time, due);
            }
        }
    }

    /** A consumer keeps each list until the next, so it is judged for every moment. */
    private List<Violation> asConsumer(Deadlines deadlines) {
        List<Violation> found = new ArrayList<>();
        missedByConsumer(deadlines, found);
        long due = deadlines.atConsumer(observer(), deadlines.gone(instance));
        long wrongFrom = Recording.NEVER;
        for (int i = 0; i < series.size(); i++) {
            Span held = held(i);
            if (held.to() < due || !series.get(i).has(instance.address())) {
                wrongFrom = Recording.NEVER;
                continue;
            }
            wrongFrom = Math.min(wrongFrom, Math.max(held.from(), due));
            if (wrongFrom + deadlines.toleratedAtConsumer(wrongFrom) <= held.to()) {
                add(found, overdue(), wrongFrom, due);
            }
        }
        return found;
    }

    private void missedByConsumer(Deadlines deadlines, List<Violation> found) {
        // until then members may differ, and a client may ask one after the other
        long steady = deadlines.listed(instance);
        long due = deadlines.atConsumer(observer(), steady);
        Span off = deadlines.mayBeOff(instance);
        long on = deadlines.atConsumer(observer(), off.to());
        long ends = instance.end().from();
        boolean shown = false;
        long wrongFrom = Recording.NEVER;
        for (int i = 0; i < series.size() && series.get(i).call().to() < ends; i++) {
            Listing listing = series.get(i);
            Span held = held(i);
            long from = shown && steady <= held.from() ? held.from() : Math.max(held.from(), due);
            from = off.from() <= from ? Math.max(from, on) : from;
            long to = Math.min(held.to(), ends - 1);
            boolean right = listing.hasHealthy(instance.address());
            shown |= right;
            if (right || to < from) {
                wrongFrom = Recording.NEVER;
                continue;
            }
            wrongFrom = Math.min(wrongFrom, from);
            if (wrongFrom + deadlines.toleratedAtConsumer(wrongFrom) <= to) {
                Rule absent = shown ? Rule.MISSING : Rule.LATE_REGISTRATION;
                add(
                        found,
                        listing.has(instance.address()) ? Rule.UNHEALTHY : absent,
                        wrongFrom,
                        due);
            }
        }
    }

    /** Whether the observer's last list is wrong, but not yet past the deadline. */
    boolean isUndecided(Deadlines deadlines) {
        int last = series.size() - 1;
        Listing listing = series.get(last);
        boolean lives = instance.ending() == Ending.NONE;
        if (lives ? listing.hasHealthy(instance.address()) : !listing.has(instance.address())) {
            return false;
        }
        long due = lives ? deadlines.listed(instance) : deadlines.gone(instance);
        return role() == Role.CONSUMER
                ? held(last).to() < deadlines.atConsumer(observer(), due)
                : listing.call().from() < due;
    }

    private Span held(int index) {
        long from = series.get(index).call().to();
        long next = index + 1 < series.size() ? series.get(index + 1).call().to() : end;
        return new Span(from, Math.max(from, next - 1));
    }

    private Rule overdue() {
        return instance.ending() == Ending.DEREGISTERED ? Rule.LATE_DEREGISTRATION : Rule.STALE;
    }

    /** Keeps the first breach of each rule. */
    private void add(List<Violation> found, Rule rule, long time, long deadline) {
        if (found.stream().noneMatch(known -> known.rule() == rule)) {
            found.add(new Violation(rule, observer(), time, "", instance, deadline));
        }
    }
}
