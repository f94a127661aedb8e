package dev.catamaran.tool.upgrade.report;

import dev.catamaran.tool.upgrade.watch.Event;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** The report's chart of live against visible instances, each as an SVG path. */
record InstanceChart(
        int widestGap, int most, String visible, String live, Instant begin, Instant end) {

    // the lengths of the axes in the template
    private static final int WIDTH = 940;
    private static final int HEIGHT = 150;

    /** Empty unless the watcher has seen instances at two different times. */
    static Optional<InstanceChart> of(List<Event> events) {
        List<Event> samples =
                events.stream().filter(event -> event.kind() == Event.Kind.SAMPLE).toList();
        int most = samples.stream().mapToInt(Event::live).max().orElse(0);
        if (most == 0 || samples.get(0).atMs() >= samples.get(samples.size() - 1).atMs()) {
            return Optional.empty();
        }
        int widestGap =
                samples.stream().mapToInt(one -> one.live() - one.visible()).max().orElse(0);
        String visible = line(samples, Event::visible, most);
        String live = line(samples, Event::live, most);
        Instant begin = time(samples.get(0));
        Instant end = time(samples.get(samples.size() - 1));
        return Optional.of(new InstanceChart(widestGap, most, visible, live, begin, end));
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
