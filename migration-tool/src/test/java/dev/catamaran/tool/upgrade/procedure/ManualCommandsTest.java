package dev.catamaran.tool.upgrade.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.CatamaranTool;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.file.Example;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Parses the manual's commands with the real command line. A block whose commands name a step must
 * name its strategy after the language, as in {@code sh rolling}.
 */
class ManualCommandsTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```sh *(\\w*)\n(.*?)```");
    private static final Pattern COMMAND =
            Pattern.compile("(?m)(?:^|[ ;(])(?:\\./)?catamaran ([^|;&<>#\n]*)");
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|\\S)+");
    private static final Pattern STEP_IN_TEXT = Pattern.compile("`[^`\n]*--until [a-z][^`\n]*`");

    private static final Map<String, JobProgress> PLANS = new HashMap<>();

    /** Building it takes most of a second, and it can parse any number of commands. */
    private static final CommandLine TOOL = CatamaranTool.commandLine();

    @BeforeAll
    static void plan() throws Exception {
        List<Member> members =
                Stream.of("n0", "n1", "n2").map(host -> new Member(host, 8848)).toList();
        UpgradeFile file =
                UpgradeFileReader.parse("upgrade.yaml", Example.SYSTEMD.text(members, "/nacos"));
        Planning planning =
                new Planning(
                        new Observer(file, null, null, null),
                        null,
                        Set.of(),
                        Optional.empty(),
                        false,
                        List.of());
        for (Strategy strategy : Strategy.values()) {
            JobSpec spec =
                    planning.spec(
                            JobSpec.Purpose.UPGRADE, "2.2.3", "2.5.5", JobSpec.Database.MYSQL);
            List<Step> steps =
                    Upgrade.of(strategy) instanceof Direct direct
                            ? direct.outline(spec.from(), spec.to(), 3, spec.database(), false)
                            : new Staged()
                                    .steps(planning, running(3, Software.NACOS_1, "1.4.3"), spec);
            PLANS.put(strategy.key(), JobProgress.of(spec, steps));
        }
    }

    @Test
    void everyCommandOfTheManualIsValid() throws Exception {
        List<Path> pages = new ArrayList<>(List.of(Path.of("../README.md")));
        try (Stream<Path> files = Files.walk(Path.of("../docs"))) {
            files.filter(file -> file.toString().matches(".*(?<!zh-CN)\\.md")).forEach(pages::add);
        }
        List<String> faults = new ArrayList<>();
        for (Path page : pages) {
            faults(Files.readString(page)).forEach(fault -> faults.add(page + ": " + fault));
        }
        assertThat(faults).isEmpty();
    }

    @Test
    void aStepMustBeInThePlanOfItsStrategy() {
        String pause = "```sh %s\ncatamaran upgrade upgrade.yaml \\\n  --until soak  # pauses\n```";
        assertThat(faults(pause.formatted("staged"))).isEmpty();
        assertThat(faults(pause.formatted("rolling")))
                .singleElement()
                .asString()
                .contains("no step soak");
        assertThat(faults(pause.formatted(""))).singleElement().asString().contains("strategy");
        assertThat(faults("Add `--until soak`.")).singleElement().asString().contains("block");
    }

    @Test
    void aWrongOptionOrAMissingOneIsFound() {
        assertThat(faults("```sh\ncatamaran upgrade init --too x\nssh a catamaran status\n```"))
                .hasSize(2);
    }

    private static List<String> faults(String page) {
        List<String> faults = new ArrayList<>();
        STEP_IN_TEXT
                .matcher(page)
                .results()
                .forEach(
                        step ->
                                faults.add(
                                        step.group() + " cannot be checked; move it into a block"));
        for (MatchResult block : BLOCK.matcher(page).results().toList()) {
            // any variable stands for an address, which is also a valid path
            String script =
                    block.group(2)
                            .replace("\\\n", " ")
                            .replaceAll("\\$\\([^)]*\\)", "1")
                            .replaceAll("\\$\\w+", "127.0.0.1:8848")
                            .replaceAll("(?m)(^| )#.*|docker .*", "");
            for (MatchResult command : COMMAND.matcher(script).results().toList()) {
                fault(command.group(1), block.group(1))
                        .ifPresent(fault -> faults.add(command.group().strip() + ": " + fault));
            }
        }
        return faults;
    }

    private static Optional<String> fault(String arguments, String strategy) {
        String[] words =
                WORD.matcher(arguments)
                        .results()
                        .map(word -> word.group().replaceAll("[\"']", ""))
                        .toArray(String[]::new);
        // the launcher starts a member without the tool
        if (words[0].equals("serve")) {
            return Optional.empty();
        }
        ParseResult parsed;
        try {
            parsed = TOOL.parseArgs(words);
        } catch (ParameterException e) {
            return Optional.of(e.getMessage());
        }
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        String step = parsed.matchedOptionValue("--until", "");
        if (step.isEmpty()) {
            return Optional.empty();
        } else if (!PLANS.containsKey(strategy)) {
            return Optional.of("the block must name its strategy, one of " + PLANS.keySet());
        }
        return PLANS.get(strategy).position(step).isPresent()
                ? Optional.empty()
                : Optional.of("the %s strategy has no step %s".formatted(strategy, step));
    }

    private static ClusterState running(int count, Software software, String release) {
        return new ClusterState(
                IntStream.range(0, count)
                        .mapToObj(
                                i ->
                                        new NodeState(
                                                "n" + i,
                                                software,
                                                release,
                                                List.of(),
                                                Map.of(),
                                                Map.of(),
                                                Optional.empty()))
                        .toList());
    }
}
