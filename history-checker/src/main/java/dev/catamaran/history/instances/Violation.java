package dev.catamaran.history.instances;

import dev.catamaran.history.instances.Recording.Listing;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One broken promise.
 *
 * @param time when it was first seen
 * @param note what the list showed of the instance; for rule 4, the address or service
 * @param instance null for rule 4
 * @param deadline from when the observer had to be right; {@code time} for a rule without one
 */
public record Violation(
        Rule rule,
        String observer,
        long time,
        String note,
        @Nullable Lifetime instance,
        long deadline) {

    /** The note for a list without the instance. */
    public static final String LACKS = "lacks";

    /** The promises, numbered as in {@code docs/how-to/test-the-whole-upgrade.md}. */
    public enum Rule {
        MISSING("1: a live instance is missing"),
        UNHEALTHY("1: a live instance is unhealthy"),
        LATE_REGISTRATION("2: a registration does not show in time"),
        LATE_DEREGISTRATION("2: a deregistration does not show in time"),
        FLIPPED_BACK("2: a deregistered instance is back"),
        STALE("3: a dead instance is listed past its deadline"),
        DUPLICATE("4: an instance is listed twice"),
        EMPTY("4: the list is empty while instances live"),
        SWITCHED_ON("5: an instance that was switched off is listed"),
        DISAGREES("6: the list is wrong after quiet"),
        EXPIRED_BY_NACOS("7: Nacos expired a live instance"),
        WRITE_UNDONE("8: an acknowledged persistent write is undone");

        private final String text;

        Rule(String text) {
            this.text = text;
        }
    }

    /** A violation that one list shows. */
    public static Violation in(Listing list, Rule rule, String note, @Nullable Lifetime instance) {
        long time = list.call().from();
        return new Violation(rule, list.observer(), time, note, instance, time);
    }

    /** The instance, address or service. */
    public String subject() {
        return instance == null ? note : instance.name();
    }

    /** One line, with times as {@code clock} prints them. */
    public String text(LongFunction<String> clock) {
        String what = instance == null ? note : (note + " " + instance.text(clock)).strip();
        return "%s rule %s at %s: %s".formatted(clock.apply(time), rule.text, observer, what);
    }
}
