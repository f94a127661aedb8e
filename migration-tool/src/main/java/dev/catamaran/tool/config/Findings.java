package dev.catamaran.tool.config;

import java.util.ArrayList;
import java.util.List;

/**
 * Findings of one sort, of which a report keeps a bounded number.
 *
 * @param count how many there are
 * @param first the first of them
 */
public record Findings<T>(long count, List<T> first) {

    static final int MAX_KEPT = 10_000;

    public Findings {
        first = List.copyOf(first);
    }

    /** Collects findings from several threads. */
    static final class Collector<T> {
        private final int most;
        private final List<T> first = new ArrayList<>();
        private long count;

        Collector() {
            this(MAX_KEPT);
        }

        Collector(int most) {
            this.most = most;
        }

        synchronized void add(T finding) {
            if (count++ < most) {
                first.add(finding);
            }
        }

        synchronized long count() {
            return count;
        }

        synchronized Findings<T> result() {
            return new Findings<>(count, first);
        }
    }
}
