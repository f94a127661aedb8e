package dev.catamaran.tool.upgrade.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.job.Mark;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.restart.RestartFacts.Condition;
import dev.catamaran.tool.upgrade.restart.RestartFacts.Purpose;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares each file in {@code restart-plans} with the plan for the facts at its top. {@code
 * -Dplans.update=true} rewrites the lists.
 */
class RestartPlanTest {

    private static final Path PLANS = Path.of("src/test/resources/restart-plans");
    private static final String SEPARATOR = "----\n";

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(PLANS)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void theFileListsTheActionsOfItsFacts(Path file) throws IOException {
        StringBuilder text = new StringBuilder(head(file) + SEPARATOR);
        for (Action action : RestartPlan.of(facts(file))) {
            String condition =
                    switch (action.lastStage()) {
                        case SERVING -> "if the old server answers";
                        case DOWN -> "unless it has been stopped";
                        case STOPPED -> "unless the next server answers";
                        case STARTED -> "";
                    };
            text.append("%-30s%s".formatted(action.name(), condition).strip()).append('\n');
        }
        if (Boolean.getBoolean("plans.update")) {
            Files.writeString(file, text);
        }
        assertThat(file)
                .as("to accept the change, add -Dplans.update=true")
                .hasContent(text.toString());
    }

    /** The simulations fail if an action uses a mark that it has not declared. */
    @ParameterizedTest
    @MethodSource("files")
    void noActionReadsAMarkThatOnlyALaterActionWrites(Path file) throws IOException {
        assertThat(readTooEarly(RestartPlan.of(facts(file)))).isEmpty();
    }

    @Test
    void aPlanInTheWrongOrderIsFound() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : files()) {
            List<Action> reversed = new ArrayList<>(RestartPlan.of(facts(file)));
            Collections.reverse(reversed);
            found.addAll(readTooEarly(reversed));
        }
        assertThat(found).anyMatch(problem -> problem.endsWith(Mark.DRAINED.name()));
    }

    private static List<String> readTooEarly(List<Action> plan) {
        Set<Mark> unwritten = EnumSet.noneOf(Mark.class);
        for (Action action : plan) {
            // an action that reads and writes a mark only clears what an earlier one has set
            action.writes().stream()
                    .filter(mark -> !action.reads().contains(mark))
                    .forEach(unwritten::add);
        }
        List<String> problems = new ArrayList<>();
        for (Action action : plan) {
            action.reads().stream()
                    .filter(unwritten::contains)
                    .forEach(mark -> problems.add(action.name() + " reads " + mark));
            unwritten.removeAll(action.writes());
        }
        return problems;
    }

    @Test
    void theManualExplainsEveryAction() throws IOException {
        String manual = Files.readString(Path.of("../docs/driver/actions.md"));
        Set<String> unexplained = new TreeSet<>();
        for (Path file : files()) {
            RestartPlan.of(facts(file))
                    .forEach(action -> unexplained.add(action.name().replaceFirst("^try-", "")));
        }
        unexplained.removeIf(name -> manual.contains("`" + name + "`"));
        assertThat(unexplained).isEmpty();
    }

    private static String head(Path file) throws IOException {
        return Files.readString(file).split(SEPARATOR, -1)[0];
    }

    /** The first of the servers is the one that leaves. */
    private static RestartFacts facts(Path file) throws IOException {
        Properties given = new Properties();
        given.load(new StringReader(head(file)));
        Step step =
                new Step(
                        Step.Kind.valueOf(given.getProperty("step")),
                        Integer.parseInt(given.getProperty("number", "0")),
                        given.getProperty("from", ""),
                        given.getProperty("to", ""));
        Purpose purpose = Purpose.valueOf(given.getProperty("purpose"));
        List<NodeState> nodes = new ArrayList<>();
        for (String release : given.getProperty("servers").split(" ", -1)) {
            Software software =
                    release.equals("member")
                            ? Software.CATAMARAN
                            : Software.valueOf("NACOS_" + release.charAt(0));
            nodes.add(
                    new NodeState(
                            "node-" + nodes.size(),
                            software,
                            release,
                            List.of(),
                            Map.of(),
                            Map.of(),
                            Optional.empty()));
        }
        ManagedServer earlier = ManagedServer.earlier(step);
        ManagedServer later = ManagedServer.later(step);
        return new RestartFacts(
                step,
                purpose,
                "node-0",
                purpose == Purpose.UPGRADE ? earlier : later,
                purpose == Purpose.UPGRADE ? later : earlier,
                new ClusterState(nodes),
                Stream.of(given.getProperty("conditions").split(" ", -1))
                        .map(Condition::valueOf)
                        .collect(Collectors.toSet()));
    }
}
