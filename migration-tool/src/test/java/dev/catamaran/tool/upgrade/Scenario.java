package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.release.Strategy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A row of the table of scenarios, which the tests on real servers read too. */
public record Scenario(
        String setup,
        Strategy way,
        Direction direction,
        String from,
        String to,
        Set<Option> options) {

    private static final Path TABLE =
            Path.of("../testcontainers-it/src/test/resources/scenarios.csv");

    public enum Direction {
        FORWARD,
        UNDO,
        ROLLBACK,
        RESTART
    }

    /** The options of a cluster's row that the simulation follows. */
    public enum Option {
        TWO_SERVERS("servers=2"),
        DERBY("storage=derby|example=cluster-embedded"),
        NO_CLAIMS("no-claims"),
        ORDERED("ordered"),
        DELETED_PODS("deleted-pods");

        private final String pattern;

        Option(String pattern) {
            this.pattern = pattern;
        }

        private boolean isIn(String cell) {
            return Stream.of(cell.split(" ")).anyMatch(word -> word.matches(pattern));
        }
    }

    /** Rows that differ only in the columns for real servers count once. */
    static List<Scenario> all() throws IOException {
        List<List<String>> lines =
                Files.readAllLines(TABLE).stream()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .map(line -> List.of(line.split(",", -1)))
                        .toList();
        List<String> header = lines.get(0);
        return lines.stream()
                .skip(1)
                .map(row -> of(name -> row.get(header.indexOf(name))))
                .flatMap(Scenario::directions)
                .distinct()
                .toList();
    }

    private static Scenario of(UnaryOperator<String> column) {
        Strategy way = Strategy.valueOf(column.apply("way").toUpperCase(Locale.ROOT));
        return new Scenario(
                column.apply("setup"),
                way,
                Direction.valueOf(column.apply("direction").toUpperCase(Locale.ROOT)),
                column.apply("from"),
                column.apply("to"),
                Stream.of(Option.values())
                        .filter(
                                option ->
                                        way != Strategy.SINGLE
                                                && option.isIn(column.apply("options")))
                        .collect(Collectors.toSet()));
    }

    /** The table has only one such row for each deployment, so it runs in every direction. */
    private Stream<Scenario> directions() {
        return way == Strategy.OFFLINE || has(Option.DELETED_PODS)
                ? Stream.of(Direction.FORWARD, Direction.UNDO, Direction.ROLLBACK)
                        .map(one -> new Scenario(setup, way, one, from, to, options))
                : Stream.of(this);
    }

    public boolean has(Option option) {
        return options.contains(option);
    }

    public int nodes() {
        if (way == Strategy.SINGLE) {
            return 1;
        }
        return has(Option.TWO_SERVERS) ? 2 : 3;
    }

    public boolean usesMysql() {
        return way != Strategy.SINGLE && !has(Option.DERBY);
    }

    @Override
    public String toString() {
        return Stream.concat(
                        Stream.of(setup, way.key(), direction, from, to), options.stream().sorted())
                .map(word -> word.toString().toLowerCase(Locale.ROOT).replace('_', '-'))
                .collect(Collectors.joining("-"));
    }
}
