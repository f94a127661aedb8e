package dev.catamaran.tool.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The plan for people. */
public final class PathText {

    private PathText() {}

    /** The plan as lines, the advised way first. */
    public static String of(Situation s) {
        StringBuilder text = new StringBuilder();
        line(
                text,
                "From "
                        + s.source().text()
                        + " to "
                        + s.target().text()
                        + ", "
                        + (s.standalone() ? "standalone" : s.nodes() + " nodes")
                        + ", storage "
                        + s.storage().name().toLowerCase(Locale.ROOT)
                        + (s.records().isPresent()
                                ? ", " + s.records().getAsLong() + " records"
                                : ""));
        if (!s.source().isExact()) {
            line(
                    text,
                    "The servers may run "
                            + s.source().span()
                            + ": the stops of all these count, and the steps begin at the oldest");
        }
        if (!s.target().isExact()) {
            line(
                    text,
                    "The target may be "
                            + s.target().span()
                            + ": the stops of all these count, and the steps end at the newest");
        }
        Optional<Way> advised = PathPlanner.advised(s);
        List<Way> ways = new ArrayList<>(PathPlanner.plan(s));
        ways.sort(Comparator.comparing(way -> !advised.equals(Optional.of(way))));
        for (Way way : ways) {
            line(text, "");
            boolean best = advised.map(way::equals).orElse(false);
            line(text, name(way) + (way.isOpen() ? best ? " (advised)" : " (open)" : " (closed)"));
            way.stops().forEach(stop -> stop(text, stop));
            way.risks().forEach(risk -> line(text, "  risk    " + risk));
            for (int i = 0; i < way.hops().size(); i++) {
                hop(text, i + 1, way.hops().get(i));
            }
            if (way.isOpen()) {
                line(
                        text,
                        "  takes   about "
                                + duration(way.seconds())
                                + " of work of machines, without the time to think");
            }
        }
        return text.toString();
    }

    private static String name(Way way) {
        return switch (way.kind()) {
            case ROLLING ->
                    "Rolling: replace the servers one by one, "
                            + (way.driver() ? "with catamaran upgrade" : "on their homes");
            case SINGLE -> "Single: replace the server with catamaran upgrade";
            case OFFLINE -> "Offline: stop all servers, and replace them with catamaran upgrade";
            case PARALLEL -> "Parallel: fill a new cluster, move the clients";
            case STAGED -> "Staged: replace the servers by Catamaran members, then by Nacos 2.x";
            case DIRECT -> "Direct: replace the servers by the wanted version at once";
        };
    }

    private static void stop(StringBuilder text, Way.Stop stop) {
        line(text, "  STOP    " + stop.id() + ": " + stop.what());
        line(text, "          instead: " + stop.instead());
    }

    private static void hop(StringBuilder text, int number, Hop hop) {
        line(text, "");
        line(
                text,
                "  "
                        + number
                        + ". "
                        + hop.title()
                        + (hop.seconds() > 0 ? ", about " + duration(hop.seconds()) : "")
                        + (hop.noWayBack() ? "  <- no way back after this" : ""));
        line(text, "     why    " + hop.why());
        lines(text, "     check  ", hop.checks());
        lines(text, "     run    ", hop.commands());
    }

    private static void lines(StringBuilder text, String head, List<String> lines) {
        lines.forEach(line -> line(text, head + line));
    }

    static String duration(long seconds) {
        if (seconds < 90) {
            return seconds + " s";
        }
        long minutes = (seconds + 59) / 60;
        return minutes < 90 ? minutes + " min" : minutes / 60 + " h " + minutes % 60 + " min";
    }

    private static void line(StringBuilder text, String line) {
        text.append(line).append(System.lineSeparator());
    }
}
