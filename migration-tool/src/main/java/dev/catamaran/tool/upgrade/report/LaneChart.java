package dev.catamaran.tool.upgrade.report;

import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.watch.Event;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The report's picture: a lane for each server over time, with steps and disturbances. */
final class LaneChart {
    private static final int LEFT = 170;
    private static final int WIDTH = 800;
    private static final int LANE = 44;
    private static final int CHAR_WIDTH = 7;
    private static final int TICKS = 4;

    record Lane(int x, int y, int width, String label) {}

    record Tick(long x, int y, String time) {}

    record Bar(long x, int y, long width, String colour, String title, String label) {}

    record Dot(long x, int y, String colour, String title) {}

    // what the template draws
    final int height;
    final List<Lane> lanes = new ArrayList<>();
    final List<Tick> ticks = new ArrayList<>();
    final List<Bar> bars = new ArrayList<>();
    final List<Bar> outages = new ArrayList<>();
    final List<Dot> dots = new ArrayList<>();

    private final List<String> nodes;
    private final long beginMs;
    private final long spanMs;

    private LaneChart(List<String> nodes, List<StepResult> steps) {
        this.nodes = nodes;
        this.height = (nodes.size() + 1) * LANE + 22;
        this.beginMs = steps.stream().mapToLong(StepResult::beganMs).min().orElseThrow();
        long endMs = steps.stream().mapToLong(StepResult::endedMs).max().orElseThrow();
        this.spanMs = Math.max(1, endMs - beginMs);
    }

    /** Empty before the first step has ended. */
    static Optional<LaneChart> of(List<String> nodes, JobProgress progress, List<Event> events) {
        List<StepResult> steps =
                Stream.concat(progress.done().stream(), progress.failures().stream()).toList();
        if (steps.isEmpty()) {
            return Optional.empty();
        }
        LaneChart chart = new LaneChart(nodes, steps);
        chart.addAxes();
        progress.done()
                .forEach(
                        step -> chart.addStep(step, step.node().isEmpty() ? "#5a6675" : "#2563b8"));
        progress.failures().forEach(step -> chart.addStep(step, "#c9372c"));
        for (Event event : events) {
            if (event.kind() == Event.Kind.DISTURBANCE || event.kind() == Event.Kind.HARM) {
                chart.addEvent(event);
            }
        }
        chart.addOutages(events);
        return Optional.of(chart);
    }

    /** An outage without an end lasts to the end of the chart. */
    private void addOutages(List<Event> events) {
        for (Event began : events) {
            if (began.kind() == Event.Kind.OUTAGE_BEGAN) {
                long endMs =
                        events.stream()
                                .filter(one -> one.kind() == Event.Kind.OUTAGE_ENDED)
                                .mapToLong(Event::atMs)
                                .filter(atMs -> atMs >= began.atMs())
                                .min()
                                .orElse(beginMs + spanMs);
                long left = x(began.atMs());
                long width = Math.max(2, x(endMs) - left);
                String title = "outage: %d s".formatted((endMs - began.atMs() + 999) / 1000);
                outages.add(new Bar(left, y("") + 21, width, "#1d2733", title, ""));
            }
        }
    }

    private long x(long atMs) {
        return LEFT + Math.max(0, Math.min(spanMs, atMs - beginMs)) * WIDTH / spanMs;
    }

    /** The first lane is that of the whole cluster. */
    private int y(String node) {
        return (nodes.indexOf(node) + 1) * LANE;
    }

    private void addAxes() {
        for (String node : Stream.concat(Stream.of("all servers"), nodes.stream()).toList()) {
            String label =
                    node.length() * CHAR_WIDTH < LEFT
                            ? node
                            : node.substring(0, LEFT / CHAR_WIDTH - 2) + "…";
            lanes.add(new Lane(LEFT, y(node), WIDTH, label));
        }
        for (int tick = 0; tick <= TICKS; tick++) {
            long atMs = beginMs + spanMs * tick / TICKS;
            String time = "%tT".formatted(Instant.ofEpochMilli(atMs).atZone(ZoneOffset.UTC));
            ticks.add(new Tick(x(atMs), height - 10, time));
        }
    }

    private void addStep(StepResult step, String colour) {
        long left = x(step.beganMs());
        long width = Math.max(2, x(step.endedMs()) - left - 1);
        String label = step.step().length() * (long) CHAR_WIDTH + 4 < width ? step.step() : "";
        String title = step.step() + "\n" + step.summary();
        bars.add(new Bar(left, y(step.node()), width, colour, title, label));
    }

    /** Each line of an event names first the node at which it showed. */
    private void addEvent(Event event) {
        Map<String, String> firstLines = new HashMap<>();
        for (String line : event.text().lines().toList()) {
            Stream<String> named = nodes.stream().filter(line::contains);
            String node = named.min(Comparator.comparingInt(line::indexOf)).orElse("");
            firstLines.merge(node, line, (first, later) -> first);
        }
        String colour = event.kind() == Event.Kind.HARM ? "#c9372c" : "#e8a33d";
        long x = x(event.atMs());
        firstLines.forEach((node, line) -> dots.add(new Dot(x, y(node) + 25, colour, line)));
    }
}
