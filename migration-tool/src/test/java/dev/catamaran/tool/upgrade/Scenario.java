package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.upgrade.file.Way;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** A row of the table of scenarios, which the tests on real servers read too. */
public record Scenario(String setup, Way way, Direction direction, String from, String to) {

    private static final Path TABLE =
            Path.of("../testcontainers-it/src/test/resources/scenarios.csv");

    public enum Direction {
        FORWARD,
        UNDO,
        ROLLBACK,
        RESTART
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
                // the fake platforms hold no raft data to convert; OfflineTest simulates the
                // actions
                .filter(row -> row.way() != Way.OFFLINE)
                .distinct()
                .toList();
    }

    private static Scenario of(UnaryOperator<String> column) {
        return new Scenario(
                column.apply("setup"),
                Way.valueOf(column.apply("way").toUpperCase(Locale.ROOT)),
                Direction.valueOf(column.apply("direction").toUpperCase(Locale.ROOT)),
                column.apply("from"),
                column.apply("to"));
    }

    public int nodes() {
        return way == Way.SINGLE ? 1 : 3;
    }

    @Override
    public String toString() {
        return String.join(
                "-", setup, way.key(), direction.name().toLowerCase(Locale.ROOT), from, to);
    }
}
