package dev.catamaran.tool.upgrade.report;

import dev.catamaran.tool.upgrade.watch.Event;
import java.time.Instant;
import java.util.List;
import java.util.function.ToIntFunction;

/** The report's chart of live against visible instances, as inline SVG. */
final class InstanceChart {

    private static final int WIDTH = 940;
    private static final int HEIGHT = 150;

    private InstanceChart() {}

    /** Empty unless the watcher has seen instances at two different times. */
    static String html(List<Event> events) {
        List<Event> samples =
                events.stream().filter(event -> event.kind() == Event.Kind.SAMPLE).toList();
        int most = samples.stream().mapToInt(Event::live).max().orElse(0);
        if (most == 0 || samples.get(0).atMs() >= samples.get(samples.size() - 1).atMs()) {
            return "";
        }
        int widestGap =
                samples.stream().mapToInt(one -> one.live() - one.visible()).max().orElse(0);
        return """
        <details><summary>Ephemeral instances</summary>
        <p class="note">Blue: those that any node lists as healthy. Red: those at the node that lists
        the fewest, where that is less; at worst it lacked %d. Of up to 200 services.</p>
        <svg viewBox="-50 -10 1000 185" role="img" aria-label="live and visible instances over time">
        <path d="M0 0V%dH%d" fill="none" stroke="#c5ccd6"/>
        <path d="%s" fill="none" stroke="#c9372c" stroke-width="1.5"/>
        <path d="%s" fill="none" stroke="#2563b8" stroke-width="2"/>
        <g fill="#5a6675"><text y="168">%s</text><g text-anchor="end"><text x="%d" y="168">%s</text>
        <text x="-6" y="4">%d</text><text x="-6" y="154">0</text></g></g></svg></details>
        """
                .formatted(
                        widestGap,
                        HEIGHT,
                        WIDTH,
                        line(samples, Event::visible, most),
                        line(samples, Event::live, most),
                        time(samples.get(0)),
                        WIDTH,
                        time(samples.get(samples.size() - 1)),
                        most);
    }

    /** A step line, since a sample is recorded when a count changes. */
    private static String line(List<Event> samples, ToIntFunction<Event> count, int most) {
        long begin = samples.get(0).atMs();
        long span = samples.get(samples.size() - 1).atMs() - begin;
        StringBuilder path = new StringBuilder();
        for (Event sample : samples) {
            long x = (sample.atMs() - begin) * WIDTH / span;
            long y = HEIGHT - (long) count.applyAsInt(sample) * HEIGHT / most;
            path.append(path.isEmpty() ? "M0 " + y : "H" + x + "V" + y);
        }
        return path.toString();
    }

    private static Instant time(Event sample) {
        return Instant.ofEpochSecond(sample.atMs() / 1000);
    }
}
