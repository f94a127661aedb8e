package dev.catamaran.tool.upgrade.report;

import static dev.catamaran.tool.model.Html.escape;

import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.watch.Event;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The report's picture, as inline SVG: a lane for each server over time, with steps and
 * disturbances.
 */
final class LaneChart {
    private static final int LEFT = 170;
    private static final int WIDTH = 800;
    private static final int LANE = 44;
    private static final int CHAR_WIDTH = 7;
    private static final int TICKS = 4;

    private final List<String> nodes;
    private final long beginMs;
    private final long spanMs;
    private final StringBuilder svg = new StringBuilder();

    private LaneChart(List<String> nodes, List<StepResult> steps) {
        this.nodes = nodes;
        this.beginMs = steps.stream().mapToLong(StepResult::beganMs).min().orElseThrow();
        long endMs = steps.stream().mapToLong(StepResult::endedMs).max().orElseThrow();
        this.spanMs = Math.max(1, endMs - beginMs);
    }

    /** Empty before the first step has ended. */
    static String html(List<String> nodes, JobProgress progress, List<Event> events) {
        List<StepResult> steps =
                Stream.concat(progress.done().stream(), progress.failures().stream()).toList();
        if (steps.isEmpty()) {
            return "";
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
        return """
        <div class="table"><svg class="lanes" viewBox="0 0 1000 %d" role="img" aria-label="the steps and disturbances of each server over time">
        %s</svg></div>
        <p class="note">Blue: a server is replaced. Grey: a step for all servers. Amber dot: a brief disturbance.
        Red: harm, or a step that stopped. Point at one for its details. Times are UTC.</p>
        """
                .formatted((nodes.size() + 1) * LANE + 22, chart.svg);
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
            svg.append(
                    "<text y='%d'>%s</text><rect x='%d' y='%d' width='%d' height='32' fill='#eef1f5'/>\n"
                            .formatted(y(node) + 20, escape(label), LEFT, y(node), WIDTH));
        }
        for (int tick = 0; tick <= TICKS; tick++) {
            long atMs = beginMs + spanMs * tick / TICKS;
            svg.append(
                    "<text x='%d' y='%d' text-anchor='middle' fill='#5a6675'>%tT</text>\n"
                            .formatted(
                                    x(atMs),
                                    (nodes.size() + 1) * LANE + 12,
                                    Instant.ofEpochMilli(atMs).atZone(ZoneOffset.UTC)));
        }
    }

    private void addStep(StepResult step, String colour) {
        long left = x(step.beganMs());
        long width = Math.max(2, x(step.endedMs()) - left - 1);
        String label = step.step().length() * (long) CHAR_WIDTH + 4 < width ? step.step() : "";
        svg.append(
                "<g><title>%s</title><rect x='%d' y='%d' width='%d' height='19' rx='2' fill='%s'/><text x='%d' y='%d' fill='#fff'>%s</text></g>\n"
                        .formatted(
                                escape(step.step() + ": " + step.summary()),
                                left,
                                y(step.node()),
                                width,
                                colour,
                                left + 4,
                                y(step.node()) + 14,
                                escape(label)));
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
        String dot = "<circle cx='%d' cy='%d' r='4' fill='%s'><title>%s</title></circle>\n";
        long x = x(event.atMs());
        firstLines.forEach(
                (node, line) -> svg.append(dot.formatted(x, y(node) + 25, colour, escape(line))));
    }
}
