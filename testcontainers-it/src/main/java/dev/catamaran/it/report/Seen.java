package dev.catamaran.it.report;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a test has used and measured.
 *
 * @param parts servers, homes and clients, for example {@code nacos 2.0.4 as 1.4.2}, {@code home of
 *     1.4.2}, {@code client 2.5.2}, {@code catamaran}, {@code servers at 10.0.0.1:8848}
 * @param ways how servers ran: {@code process}, {@code locally built image} and the like
 * @param seeds seeds of what was drawn
 * @param figures what is to stand side by side
 */
public record Seen(List<String> parts, List<String> ways, List<Long> seeds, List<Figure> figures) {

    /** Nothing yet. */
    public static final Seen NOTHING = new Seen(List.of(), List.of(), List.of(), List.of());

    /** Servers of which only their owner knows the version. */
    private static final Pattern OTHERS = Pattern.compile("(servers at|image) .*");

    private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)+");

    public Seen {
        parts = List.copyOf(parts);
        ways = List.copyOf(ways);
        seeds = List.copyOf(seeds);
        figures = List.copyOf(figures);
    }

    /**
     * One result of a story that was played on several kinds of servers.
     *
     * @param story the same words for all of them
     * @param who whose result it is, for example {@code nacos 2.0.4} or {@code ours}
     * @param value for example {@code 0 of 577 lost}
     */
    public record Figure(String story, String who, String value) {}

    /** Both together, each thing once. */
    Seen and(Seen more) {
        return new Seen(
                union(parts, more.parts),
                union(ways, more.ways),
                union(seeds, more.seeds),
                union(figures, more.figures));
    }

    private static <T> List<T> union(List<T> some, List<T> more) {
        LinkedHashSet<T> all = new LinkedHashSet<>(some);
        all.addAll(more);
        return List.copyOf(all);
    }

    /** The servers and homes that took part, each once; empty if ours were alone. */
    List<String> versions() {
        List<String> versions = new ArrayList<>();
        for (String part : parts) {
            Matcher found = VERSION.matcher(part);
            if (OTHERS.matcher(part).matches()) {
                versions.add(part);
            } else if (found.find() && !part.startsWith("client ")) {
                versions.add(part.startsWith("home") ? "home of " + found.group() : found.group());
            }
        }
        return versions.stream().distinct().toList();
    }
}
