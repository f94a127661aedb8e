package dev.catamaran.tool.release;

import dev.catamaran.judgement.MemberVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What an upgrade changes, from {@code generated-differences.txt}. That table has each measured
 * release's own routes, and the differences that generated calls have shown. {@code
 * generated-channels.txt} adds its pushes, its metrics, and the effect of service settings.
 *
 * <p>A release counts as the measured one of its minor version. If that is not measured, it may
 * behave like either neighbour.
 *
 * @param hasAdapter whether the target gets the plugin that serves the v1 and v2 routes on 3.2
 */
public record GeneratedDifferences(String from, String to, boolean hasAdapter) {

    public GeneratedDifferences(String from, String to) {
        this(from, to, false);
    }

    /** The cell of a route that only the legacy adapter serves. */
    public static final String ADAPTER = "adapter";

    /** The cell of a route that both the server and the adapter map, so that it fails with both. */
    public static final String WITHOUT_ADAPTER = "no-adapter";

    private static final String YES = "yes";

    /** Whether the target serves a route. */
    public enum Route {
        SERVED,
        REMOVED,
        UNKNOWN
    }

    /** One cell for each measured release, oldest first. */
    private record Row(String kind, String name, List<String> cells) {
        boolean isServed(int release, boolean hasAdapter) {
            return cells.get(release).equals(YES)
                    || cells.get(release).equals(hasAdapter ? ADAPTER : WITHOUT_ADAPTER);
        }
    }

    private static final Map<String, List<Row>> ROWS =
            load().stream().collect(Collectors.groupingBy(Row::kind));

    private static final List<MemberVersion> MEASURED =
            rows("release")
                    .limit(1)
                    .flatMap(row -> row.cells.stream())
                    .map(NacosReleases::version)
                    .toList();

    private static final Map<String, List<Row>> PLAIN_ROUTES =
            rows("route").collect(Collectors.groupingBy(Row::name));

    /** A mapping can take any method, written {@code *}, and have variables in its path. */
    private static final List<Map.Entry<Pattern, Row>> VARIABLE_ROUTES =
            rows("route")
                    .filter(row -> row.name.contains("*") || row.name.contains("{"))
                    .map(
                            row ->
                                    Map.entry(
                                            Pattern.compile(
                                                    Pattern.quote(row.name)
                                                            .replaceAll(
                                                                    "\\*|\\{\\w+}",
                                                                    "\\\\E[^/ ?]+\\\\Q")),
                                            row))
                    .toList();

    private static final Map<GeneratedDifferences, List<String>> REMOVED_ROUTES =
            new ConcurrentHashMap<>();

    /** The parameters by which some release picks another handler for the same path. */
    public static List<String> selectors() {
        return rows("route")
                .filter(row -> row.name.contains("?"))
                .map(row -> row.name.replaceFirst(".*\\?([^=]*).*", "$1"))
                .distinct()
                .toList();
    }

    /** Whether the route can be the cause of the finding {@code route-removed}. */
    public static boolean isEverRemoved(String route) {
        List<Boolean> served =
                IntStream.range(0, MEASURED.size())
                        .mapToObj(release -> handler(route, release, false).isPresent())
                        .toList();
        return (served.contains(true) && served.lastIndexOf(false) > served.indexOf(true))
                || ReleaseDifferences.probes().contains(ReleaseDifferences.ROUTE + route);
    }

    /** Whether the adapter brings back a route that the release before the target had dropped. */
    public boolean isRestored(String route) {
        return hasAdapter
                && handler(route, floor(to), true).isPresent()
                && handler(route, floor(to), false).isEmpty()
                && handler(route, floor(to) - 1, false).isEmpty();
    }

    /** Whether some measured release lacks this field of a route's answer, or changes its type. */
    public static boolean knowsField(String route, String field) {
        return rows("field").anyMatch(row -> row.name.equals(route + " " + field));
    }

    /** Whether the target serves a route such as {@code GET /path?show=all}. */
    public Route route(String route) {
        if (!route.matches("\\S+ /v\\d/.*")) {
            // pages and the actuator are no request mappings of Nacos
            return Route.UNKNOWN;
        }
        boolean needsSelector =
                handler(route, floor(from), true).filter(h -> h.contains("?")).isPresent();
        List<Boolean> served =
                targets()
                        .mapToObj(release -> handler(route, release, hasAdapter))
                        .map(one -> one.filter(h -> h.contains("?") || !needsSelector).isPresent())
                        .toList();
        if (!served.contains(true)) {
            // a release that was not measured may have added it
            return isLaterThanMeasured() && route.contains(" /v3/") ? Route.UNKNOWN : Route.REMOVED;
        }
        return served.contains(false) || isLaterThanMeasured() ? Route.UNKNOWN : Route.SERVED;
    }

    /** The routes of the running release that the target does not serve. */
    public List<String> removedRoutes() {
        int running = floor(from);
        return REMOVED_ROUTES.computeIfAbsent(
                this,
                any ->
                        rows("route")
                                .filter(row -> row.cells.get(running).equals(YES))
                                .map(Row::name)
                                .filter(route -> route(route) == Route.REMOVED)
                                .toList());
    }

    /** The fields of this route's answer that the target leaves out, or gives another type. */
    public List<String> changedFields(String route) {
        return rows("field")
                .filter(row -> row.name.startsWith(route + " "))
                .filter(row -> !row.cells.get(floor(from)).matches("absent|null|-"))
                .filter(
                        row ->
                                targets()
                                        .mapToObj(row.cells::get)
                                        .anyMatch(
                                                type ->
                                                        !type.equals("-")
                                                                && !type.equals(
                                                                        row.cells.get(
                                                                                floor(from)))))
                .map(row -> row.name.substring(route.length() + 1))
                .toList();
    }

    /** Whether the target has this behaviour, and the running release does not. */
    public boolean introduces(BehaviorChange change) {
        return rows("behavior")
                .filter(row -> row.name.equals(change.name()))
                .filter(row -> row.cells.get(floor(from)).equals("no"))
                .anyMatch(row -> targets().mapToObj(row.cells::get).anyMatch(YES::equals));
    }

    /** A measured result of the running release, and another one of the target. */
    public record Change(String before, String after) {}

    /** How a row of this kind changes, such as a {@code push} or a {@code setting}. */
    public Optional<Change> change(String kind, String name) {
        return rows(kind).filter(row -> row.name.equals(name)).flatMap(this::changes).findFirst();
    }

    private Stream<Change> changes(Row row) {
        String before = row.cells.get(floor(from));
        return targets()
                .mapToObj(row.cells::get)
                .filter(after -> !after.equals(before) && !after.equals("-") && !before.equals("-"))
                .map(after -> new Change(before, after));
    }

    /** The metrics that the running release has and the target lacks, or else the new ones. */
    public List<String> metrics(boolean gone) {
        return rows("metric")
                .filter(row -> changes(row).anyMatch(one -> one.before.equals(YES) == gone))
                .map(Row::name)
                .toList();
    }

    public boolean isLaterThanMeasured() {
        return floor(to) == MEASURED.size() - 1 && !isMeasured(to);
    }

    /** The mapping that takes the call at a measured release, preferring one with a selector. */
    private static Optional<String> handler(String route, int release, boolean hasAdapter) {
        return Stream.of(route, before(route, '=', "="), before(route, '?', ""))
                .distinct()
                .flatMap(GeneratedDifferences::mappings)
                .filter(row -> row.isServed(release, hasAdapter))
                .map(Row::name)
                .findFirst();
    }

    private static String before(String route, char separator, String ending) {
        int end = route.indexOf(separator);
        return end < 0 ? route : route.substring(0, end) + ending;
    }

    private static Stream<Row> mappings(String route) {
        return Stream.concat(
                PLAIN_ROUTES.getOrDefault(route, List.of()).stream(),
                VARIABLE_ROUTES.stream()
                        .filter(one -> one.getKey().matcher(route).matches())
                        .map(Map.Entry::getValue));
    }

    private IntStream targets() {
        int floor = floor(to);
        return IntStream.rangeClosed(
                floor, isMeasured(to) || isLaterThanMeasured() ? floor : floor + 1);
    }

    private static boolean isMeasured(String release) {
        return minor(MEASURED.get(floor(release))) == minor(NacosReleases.version(release));
    }

    /** The last measured release that is not of a later minor version; the first if all are. */
    private static int floor(String release) {
        int minor = minor(NacosReleases.version(release));
        return (int) Math.max(0, MEASURED.stream().filter(one -> minor(one) <= minor).count() - 1);
    }

    private static int minor(MemberVersion release) {
        return release.major() * 1000 + release.minor();
    }

    private static Stream<Row> rows(String kind) {
        return ROWS.getOrDefault(kind, List.of()).stream();
    }

    private static List<Row> load() {
        return (ReleaseTable.resource("generated-differences.txt")
                        + ReleaseTable.resource("generated-channels.txt"))
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ?\\| ", 2))
                .map(
                        columns ->
                                new Row(
                                        columns[0].replaceFirst(" .*", ""),
                                        columns[0].replaceFirst("\\S+ ?", ""),
                                        List.of(columns[1].split(" ", -1))))
                .toList();
    }
}
