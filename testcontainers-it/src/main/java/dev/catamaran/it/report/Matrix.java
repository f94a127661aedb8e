package dev.catamaran.it.report;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Trials by suite and version. A trial stands under each version that took part.
 *
 * @param trials in the order of suites and names
 */
record Matrix(List<Trial> trials) {

    /** The column of trials with members alone, and of upgrades on hosts or in containers. */
    static final String OURS_ALONE = "No version recorded";

    private static final Comparator<Trial> ORDER =
            Comparator.comparing(Trial::suite).thenComparing(Trial::test).thenComparing(Trial::id);

    Matrix {
        trials = trials.stream().sorted(ORDER).toList();
    }

    /** Ours alone, then all versions that took part, oldest first. */
    List<String> columns() {
        Stream<String> versions =
                trials.stream()
                        .flatMap(trial -> trial.seen().versions().stream())
                        .distinct()
                        .sorted(Matrix::compareVersions);
        return Stream.concat(Stream.of(OURS_ALONE), versions).toList();
    }

    /** By number: 2.10 comes after 2.9. Names without one come last. */
    static int compareVersions(String one, String other) {
        if (!isNumber(one) || !isNumber(other)) {
            return isNumber(one) ? -1 : isNumber(other) ? 1 : one.compareTo(other);
        }
        int[] left = Arrays.stream(one.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
        int[] right = Arrays.stream(other.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
        return Arrays.compare(left, right);
    }

    private static boolean isNumber(String version) {
        return version.matches("\\d+(\\.\\d+)+");
    }

    List<Trial> of(Suite suite) {
        return trials.stream().filter(trial -> trial.suite() == suite).toList();
    }

    List<Trial> of(Trial.Result result) {
        return trials.stream().filter(trial -> trial.result() == result).toList();
    }

    Cell cell(Suite suite, String column) {
        return new Cell(
                of(suite).stream()
                        .filter(
                                trial ->
                                        column.equals(OURS_ALONE)
                                                ? trial.seen().versions().isEmpty()
                                                : trial.seen().versions().contains(column))
                        .toList());
    }

    /** The ways and versions that some test upgrades, on any platform. */
    List<String> upgrades() {
        return trials.stream()
                .flatMap(trial -> trial.seen().ways().stream())
                .flatMap(
                        way ->
                                Stream.of(UpgradePlatform.values())
                                        .flatMap(on -> on.upgradeOf(way).stream()))
                .distinct()
                .sorted()
                .toList();
    }

    Cell cell(String upgrade, UpgradePlatform platform) {
        return new Cell(
                trials.stream()
                        .filter(trial -> trial.seen().ways().contains(platform.way(upgrade)))
                        .toList());
    }

    /** What a suite has shown with one version, or an upgrade on one platform. */
    record Cell(List<Trial> trials) {

        boolean isEmpty() {
            return trials.isEmpty();
        }

        /** The worst of all. */
        Trial.Result result() {
            return trials.stream().map(Trial::result).min(Comparator.naturalOrder()).orElseThrow();
        }

        long count(Trial.Result result) {
            return trials.stream().filter(trial -> trial.result() == result).count();
        }

        long seconds() {
            return trials.stream().mapToLong(Trial::seconds).sum();
        }

        /** The commits or fingerprints that its tests ran on. */
        String builds() {
            return String.join(", ", trials.stream().map(Trial::build).distinct().toList());
        }

        /** For example {@code 2 passed, 1 not run}. */
        String text() {
            StringBuilder text = new StringBuilder();
            for (Trial.Result result : Trial.Result.values()) {
                if (count(result) > 0) {
                    text.append(text.isEmpty() ? "" : ", ")
                            .append(count(result))
                            .append(' ')
                            .append(Words.of(result));
                }
            }
            return text.toString();
        }
    }

    /** Figures of one story side by side. */
    record Story(String title, List<Seen.Figure> figures) {}

    List<Story> stories() {
        List<Seen.Figure> all =
                trials.stream().flatMap(trial -> trial.seen().figures().stream()).toList();
        return all.stream()
                .map(Seen.Figure::story)
                .distinct()
                .sorted()
                .map(
                        title ->
                                new Story(
                                        title,
                                        all.stream()
                                                .filter(figure -> figure.story().equals(title))
                                                .toList()))
                .toList();
    }
}
