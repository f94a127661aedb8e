package dev.catamaran.tool.live.nacos.replay;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reduces a page of Prometheus metrics to what a dashboard selects them by: the name, the labels'
 * names, and the values by which Nacos tells its own metrics apart. An example is {@code
 * nacos_monitor{module=config,name=longPolling}}.
 */
public final class MetricNames {
    private static final Pattern SAMPLE = Pattern.compile("([a-zA-Z_:][\\w:]*)(\\{.*})? \\S.*");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
    private static final int NAMED = 4;

    private MetricNames() {}

    public static Set<String> of(String page) {
        return page.lines()
                .map(SAMPLE::matcher)
                .filter(Matcher::matches)
                .map(MetricNames::series)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String series(Matcher sample) {
        String name = sample.group(1);
        return LABEL.matcher(String.valueOf(sample.group(2)))
                .results()
                .map(
                        label ->
                                isOfNacos(name) && label.group(1).matches("module|name")
                                        ? label.group(1)
                                                + "="
                                                + label.group(2).replaceAll("\\W", "_")
                                        : label.group(1))
                .sorted()
                .collect(Collectors.joining(",", name + "{", "}"));
    }

    public static boolean isOfNacos(String series) {
        return series.startsWith("nacos_");
    }

    public static String family(String series) {
        return series.substring(0, series.indexOf('{'));
    }

    /** Whether a query for the first series finds the second, which may have further labels. */
    public static boolean selects(String series, String other) {
        return family(series).equals(family(other)) && labels(other).containsAll(labels(series));
    }

    private static List<String> labels(String series) {
        return Pattern.compile("[,}]")
                .splitAsStream(series.substring(series.indexOf('{') + 1))
                .filter(label -> !label.isEmpty())
                .toList();
    }

    /** Names the first few, Nacos's own first, each with its new spelling if one is added. */
    public static String describe(Collection<String> gone, Collection<String> added) {
        return gone.stream()
                        .sorted(
                                Comparator.comparing((String one) -> !isOfNacos(one))
                                        .thenComparing(Comparator.naturalOrder()))
                        .limit(NAMED)
                        .map(one -> one.replace("{}", "") + successor(one, added))
                        .collect(Collectors.joining(", "))
                + (gone.size() > NAMED ? " and " + (gone.size() - NAMED) + " more" : "");
    }

    private static String successor(String series, Collection<String> added) {
        return added.stream()
                .filter(one -> letters(one).equals(letters(series)))
                .findFirst()
                .map(one -> " (now " + one.replaceFirst(".*(name=\\w+).*", "$1") + ")")
                .orElse("");
    }

    private static String letters(String series) {
        return series.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }
}
