package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.Faults.Point;
import dev.catamaran.tool.upgrade.Scenario.Direction;
import dev.catamaran.tool.upgrade.Scenario.Option;
import dev.catamaran.tool.upgrade.ScenarioRun.Recovery;
import dev.catamaran.tool.upgrade.driver.Driver;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs the scenarios of one set-up: each without a fault, and then with one fault per run. The
 * properties are described in docs/testing.md.
 */
@Tag("slow")
@ResourceLock("HostNames")
public abstract class ScenarioContract {

    private record Fault(Point point, Recovery recovery) {
        @Override
        public String toString() {
            return point + ", " + recovery;
        }
    }

    @TempDir Path folders;

    /** What the operator passes to {@code --accept}. */
    protected Set<String> accepted = Set.of();

    /** The value in the table's column {@code setup}. */
    protected abstract String name();

    protected abstract Setup create(ScenarioRun run) throws Exception;

    /** How many faults a scenario gets without {@code -Pfull}. */
    protected abstract int sampleSize(Scenario scenario);

    /** A sample leaves such calls out, since a kill there leaves the same state as one nearby. */
    protected boolean onlyReads(String call) {
        return false;
    }

    protected List<Scenario> rows() throws IOException {
        return Scenario.all().stream().filter(row -> row.setup().equals(name())).toList();
    }

    /** Later rows of a combination only vary its releases, and get no sample of faults. */
    private Scenario firstRow(Strategy way, Direction direction, Set<Option> options)
            throws IOException {
        return rows().stream()
                .filter(one -> one.way() == way && one.direction() == direction)
                .filter(one -> one.options().equals(options))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isSelected(String property, Object candidate) {
        return Pattern.compile(System.getProperty("scenario." + property, ""))
                .matcher(candidate.toString())
                .find();
    }

    @TestFactory
    protected Stream<DynamicTest> scenarios() throws IOException {
        return (isQuickRun() ? withoutRepetitions(rows()) : rows())
                .stream()
                        .filter(row -> isSelected("row", row))
                        .map(
                                row ->
                                        DynamicTest.dynamicTest(
                                                row.toString(), () -> survivesFaults(row)));
    }

    protected static boolean isQuickRun() {
        return !Boolean.getBoolean("catamaran.full")
                && System.getProperty("scenario.sample") == null
                && System.getProperty("scenario.row") == null;
    }

    /** An undo ends with a whole upgrade, and most rows differ from another only in a patch. */
    private static List<Scenario> withoutRepetitions(List<Scenario> rows) {
        Function<Scenario, List<Object>> kind =
                row ->
                        List.of(
                                row.way(),
                                row.options(),
                                Trait.NACOS_3.test(row.to()),
                                Trait.MIGRATES_AI_REGISTRY.test(row.to()));
        Set<List<Object>> seen = new HashSet<>();
        rows.stream()
                .filter(row -> row.direction() == Direction.UNDO)
                .forEach(row -> seen.add(List.of(kind.apply(row), Direction.FORWARD)));
        return rows.stream()
                .filter(row -> seen.add(List.of(kind.apply(row), row.direction())))
                .toList();
    }

    /** Replays a fault that once exposed a bug, whatever the sample holds. */
    protected void survivesKillAfter(
            String call, Strategy way, Direction direction, boolean rollsBack, Option... options)
            throws Exception {
        survives(Faults.Kind.KILL_AFTER, call, 0, way, direction, rollsBack, options);
    }

    /** The same for any kind of fault. */
    protected void survives(
            Faults.Kind kind,
            String call,
            int step,
            Strategy way,
            Direction direction,
            boolean rollsBack,
            Option... options)
            throws Exception {
        Scenario row = firstRow(way, direction, Set.of(options));
        Fault fault =
                new Fault(
                        new Point(kind, call, step),
                        rollsBack ? Recovery.ROLL_BACK : Recovery.RESUME);
        assertThat(play(row, Optional.of(fault), platform -> platform).hasStruck()).isTrue();
    }

    /** Runs a scenario without a fault, on a set-up that a test has changed. */
    protected void passes(
            Strategy way, Direction direction, String from, String to, Option... options)
            throws Exception {
        play(
                new Scenario(name(), way, direction, from, to, Set.of(options)),
                Optional.empty(),
                platform -> platform);
    }

    /** Upgrades the single server of a set-up that a test has changed. */
    protected Driver.Result upgradeSingleServer() throws Exception {
        ScenarioRun run =
                new ScenarioRun(
                        new Scenario(
                                name(),
                                Strategy.SINGLE,
                                Direction.FORWARD,
                                "2.2.3",
                                "2.5.2",
                                Set.of()),
                        folders,
                        Optional.empty());
        return run.upgradeOnce(create(run));
    }

    private void survivesFaults(Scenario row) throws Exception {
        Set<Point> points = play(row, Optional.empty(), platform -> platform).points;
        assertThat(points).isNotEmpty();
        List<Fault> faults = sample(row, points);
        List<AssertionError> failures = new ArrayList<>();
        for (Fault fault : faults) {
            try {
                assertThat(play(row, Optional.of(fault), platform -> platform).hasStruck())
                        .as("%s was reached", fault)
                        .isTrue();
            } catch (AssertionError failure) {
                System.err.println(failure.getMessage().lines().findFirst().orElse(""));
                failures.add(failure);
            }
        }
        System.out.printf(
                "%s: %d points, %d runs with a fault, %d failed%n",
                row, points.size(), faults.size(), failures.size());
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    private List<Fault> sample(Scenario row, Set<Point> points) throws IOException {
        List<Recovery> recoveries =
                row.direction() == Direction.FORWARD || row.direction() == Direction.UNDO
                        ? List.of(Recovery.values())
                        : List.of(Recovery.RESUME);
        List<Fault> faults =
                points.stream()
                        .sorted(Comparator.comparing(Point::toString))
                        .flatMap(
                                point ->
                                        recoveries.stream()
                                                .map(recovery -> new Fault(point, recovery)))
                        .filter(fault -> isSelected("fault", fault))
                        .collect(Collectors.toCollection(ArrayList::new));
        if (Boolean.getBoolean("catamaran.full") && Integer.getInteger("scenario.sample") == null) {
            return faults;
        }
        faults.removeIf(fault -> onlyReads(fault.point().call()));
        Collections.shuffle(
                faults, new Random(Long.getLong("scenario.seed", 0) + row.toString().hashCode()));
        // the kinds take turns, since kills would crowd out the others
        Map<Faults.Kind, Integer> counts = new HashMap<>();
        Map<Fault, Integer> turns = new HashMap<>();
        faults.forEach(
                fault -> turns.put(fault, counts.merge(fault.point().kind(), 1, Integer::sum)));
        return faults.stream()
                .sorted(Comparator.comparing(turns::get))
                .limit(
                        Integer.getInteger(
                                "scenario.sample",
                                row.equals(firstRow(row.way(), row.direction(), row.options()))
                                        ? sampleSize(row)
                                        : 0))
                .toList();
    }

    private Faults play(Scenario row, Optional<Fault> fault, UnaryOperator<Platform> bug)
            throws Exception {
        ScenarioRun run =
                new ScenarioRun(
                        row, Files.createTempDirectory(folders, "run"), fault.map(Fault::point));
        run.plantedBug = bug;
        run.accepted = accepted;
        try {
            run.play(create(run), fault.map(Fault::recovery).orElse(Recovery.RESUME));
            return run.faults();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "%s, %s: %s\n%s"
                            .formatted(
                                    row,
                                    fault.map(Fault::toString).orElse("no fault"),
                                    e.toString().replaceAll("\\s+", " "),
                                    run.output()),
                    e);
        } finally {

            HomeCopy.remove(run.folder());
        }
    }

    @Test
    protected void catchesAStartBeforeItsDataIsPrepared() throws IOException {
        Scenario shortest =
                rows().stream()
                        .filter(row -> row.direction() == Direction.FORWARD)
                        .min(Comparator.comparing(Scenario::nodes))
                        .orElseThrow();

        assertThatThrownBy(() -> play(shortest, Optional.empty(), StartsTooEarly::new))
                .isInstanceOf(AssertionError.class)
                .cause()
                .hasMessageFindingMatch("(start|prepare)-(new|nacos2)");
    }

    /** A planted bug: the target starts first, and its data is prepared afterwards. */
    private record StartsTooEarly(Platform real) implements Platform {

        @Override
        public void run(CommandName name, String address, Step step)
                throws StepFailedException, InterruptedException {
            if (name == CommandName.PREPARE_NEW || name == CommandName.PREPARE_NACOS2) {
                real.run(
                        step.to().isEmpty() ? CommandName.START_NACOS2 : CommandName.START_NEW,
                        address,
                        step);
            }
            if (name != CommandName.START_NEW && name != CommandName.START_NACOS2) {
                real.run(name, address, step);
            }
        }

        @Override
        public PlatformInspector inspector() {
            return real.inspector();
        }
    }
}
