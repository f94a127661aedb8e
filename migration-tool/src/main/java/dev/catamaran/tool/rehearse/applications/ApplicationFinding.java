package dev.catamaran.tool.rehearse.applications;

import dev.catamaran.history.instances.Lifetime;
import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Violation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The first time that one consumer was wrong about one instance.
 *
 * @param what the rest of a sentence whose subject is the consumer
 */
public record ApplicationFinding(
        Kind kind, String instance, String consumer, long atMs, String what) {

    public enum Kind {
        /** A live instance was absent or unhealthy. */
        MISSED,
        /** A stopped or dead instance was listed past its deadline. */
        STALE
    }

    /** The first of each kind for each instance and consumer; takes them earliest first. */
    static List<ApplicationFinding> of(List<Violation> violations) {
        Map<List<Object>, ApplicationFinding> first = new LinkedHashMap<>();
        for (Violation violation : violations) {
            Lifetime instance = violation.instance();
            // without an instance it is an empty list, which also misses each live one
            if (instance != null) {
                ApplicationFinding one = of(violation, instance);
                first.putIfAbsent(List.of(one.kind, one.instance, one.consumer), one);
            }
        }
        return List.copyOf(first.values());
    }

    private static ApplicationFinding of(Violation violation, Lifetime instance) {
        String live = "; it was live since " + seconds(instance.registration().to());
        String ended =
                "; it %s at %s and was due to be gone at %s"
                        .formatted(
                                instance.ending() == Ending.DEREGISTERED ? "deregistered" : "died",
                                seconds(instance.end().to()),
                                seconds(violation.deadline()));
        String what =
                switch (violation.rule()) {
                    case MISSING -> "no longer listed it" + live;
                    case UNHEALTHY -> "listed it as unhealthy" + live;
                    case LATE_REGISTRATION -> "had never listed it" + live;
                    case FLIPPED_BACK -> "listed it again" + ended;
                    default -> "still listed it" + ended;
                };
        return new ApplicationFinding(
                violation.time() < instance.end().from() ? Kind.MISSED : Kind.STALE,
                Generation.of(instance).label() + " instance " + instance.name(),
                violation.observer(),
                violation.time(),
                what);
    }

    public String text() {
        return "%s %s: at %s %s %s".formatted(kind, instance, seconds(atMs), consumer, what);
    }

    private static String seconds(long ms) {
        return String.format(Locale.ROOT, "%.1fs", ms / 1000.0);
    }
}
