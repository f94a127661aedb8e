package dev.catamaran.tool.upgrade.plan;

import static dev.catamaran.tool.release.NacosReleases.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.plan.PathPlanner;
import dev.catamaran.tool.plan.Situation;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.plan.VersionRange;
import dev.catamaran.tool.plan.Way.Kind;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.container.ReleaseImages;
import dev.catamaran.tool.upgrade.file.Example;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.file.Way;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows what {@code plan} prints, and asks the driver's own checks about it. */
class PlanAgreesWithDriverTest {
    private static final List<String> UNLISTED = List.of("1.5.0", "2.6.0", "3.4.0", "4.0.0");
    private static final List<String> RELEASES =
            Stream.of(
                            NacosReleases.ALL.stream().map(MemberVersion::text).toList(),
                            List.of("2.5.5", "3.2.4"),
                            UNLISTED)
                    .flatMap(List::stream)
                    .toList();
    private static final Set<String> UNTESTED = Set.of("untested-target");
    private static UpgradeFile file;

    @BeforeAll
    static void readExample() throws Exception {
        List<Member> members =
                Stream.of("n0", "n1", "n2").map(host -> new Member(host, 8848)).toList();
        file = UpgradeFileReader.parse("upgrade.yaml", Example.SYSTEMD.text(members, "/nacos"));
    }

    private record Servers(int count, Storage storage) {
        Situation situation(String from, String to) {
            return new Situation(
                    VersionRange.of(version(from)),
                    VersionRange.of(version(to)),
                    count,
                    count == 1,
                    storage,
                    OptionalLong.empty());
        }

        ClusterState running(String release) {
            Software software =
                    switch (version(release).major()) {
                        case 1 -> Software.NACOS_1;
                        case 2 -> Software.NACOS_2;
                        default -> Software.NACOS_3;
                    };
            Map<String, String> leaders =
                    count == 1
                            ? Map.of()
                            : Map.of(storage == Storage.EMBEDDED ? "nacos_config" : "naming", "n0");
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
                                                    leaders,
                                                    Optional.empty()))
                            .toList());
        }

        List<String> refusals(String from, String to, Set<String> accepted) {
            Way way = count > 1 && !version(from).below2() ? Way.ROLLING : Way.of(count, from);
            if (way != Way.STAGED) {
                return SwapPlanner.obstacles(running(from), way, List.of(to), accepted).stream()
                        .map(Finding::text)
                        .toList();
            }
            List<String> refusals = new ArrayList<>(Planner.obstacles(running(from), file));
            try {
                ReleaseImages.require(to, way);
            } catch (IOException e) {
                refusals.add(e.getMessage());
            }
            return refusals;
        }

        List<Finding> offlineRefusals(String from, String to, Set<String> accepted) {
            return SwapPlanner.obstacles(running(from), Way.OFFLINE, List.of(to), accepted);
        }

        boolean accepts(String from, String to) {
            return refusals(from, to, UNTESTED).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"3, EXTERNAL", "3, EMBEDDED", "1, EXTERNAL", "1, EMBEDDED"})
    void forEveryPair(int count, Storage storage) {
        Servers servers = new Servers(count, storage);
        for (String from : RELEASES) {
            for (String to : RELEASES) {
                followAdvice(servers, from, to);
                if (!UNLISTED.contains(from)) {
                    followRemedies(servers, from, to);
                }
            }
        }
    }

    private static void followAdvice(Servers servers, String from, String to) {
        String pair = from + " to " + to;
        var advised = PathPlanner.advised(servers.situation(from, to));
        assertThat(advised.isEmpty())
                .as(pair)
                .isEqualTo(
                        from.equals(to)
                                || UNLISTED.contains(from)
                                || UNLISTED.contains(to)
                                || (to.equals("3.3.0") && !from.startsWith("3.")));
        List<String> commands =
                advised.stream()
                        .flatMap(way -> way.hops().stream())
                        .flatMap(hop -> hop.commands().stream())
                        .toList();
        List<String> targets = matches("--(?:to|then) nacos-server-(\\S+)\\.tar", commands);
        if (servers.accepts(from, to)) {
            assertThat(targets).as(pair).containsExactly(to);
        } else if (servers.accepts(from, "2.5.2") && servers.accepts("2.5.2", to)) {
            assertThat(targets).as(pair).containsExactly("2.5.2", to);
        } else if (servers.count() > 1 && servers.offlineRefusals(from, to, UNTESTED).isEmpty()) {
            assertThat(targets).as(pair).containsExactly(to);
            assertThat(commands.get(0)).as(pair).contains("--offline");
            assertThat(
                            servers.offlineRefusals(
                                    from, to, Set.copyOf(matches("--accept (\\S+)", commands))))
                    .as(pair)
                    .isEmpty();
            return;
        } else {
            assertThat(targets).as(pair).isEmpty();
            if (!version(to).below2()) {
                advised.ifPresent(way -> assertThat(way.kind()).as(pair).isEqualTo(Kind.PARALLEL));
            }
        }
        Set<String> accepted = Set.copyOf(matches("--accept (\\S+)", commands));
        String at = from;
        for (String target : targets) {
            assertThat(servers.refusals(at, target, accepted)).as(pair).isEmpty();
            at = target;
        }
    }

    private static void followRemedies(Servers servers, String from, String to) {
        List<String> refusals = servers.refusals(from, to, UNTESTED);
        for (String target : matches("name (\\S+) as the target", refusals)) {
            assertThat(servers.refusals(from, target, Set.of())).as("%s", refusals).isEmpty();
        }
        for (String target : matches("can go on to (\\S+)", refusals)) {
            assertThat(servers.accepts("2.5.1", target)).as("%s", refusals).isTrue();
        }
        for (String first : matches("go to (\\S+) by hand", refusals)) {
            assertThat(PathPlanner.plan(servers.situation(from, first)))
                    .anyMatch(way -> way.kind() == Kind.ROLLING && way.isOpen());
            assertThat(new Servers(servers.count(), Storage.EXTERNAL).accepts(first, "2.5.1"))
                    .as("%s", refusals)
                    .isTrue();
        }
    }

    private static List<String> matches(String regex, List<String> lines) {
        return Pattern.compile(regex)
                .matcher(String.join("\n", lines))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "2.0.2, 2.5.1, 2.5.1",
        "2.0.3, 2.3.2 2.2.3 2.5.1, 2.2.3 2.3.2 2.5.1",
        "2.2.3, 2.1.2 2.2.3 3.0.3 2.5.1, 2.5.1"
    })
    void aRollPassesOnlyTheSuppliedReleasesBetweenSourceAndTarget(
            String from, String supplied, String passed) {
        List<Step> steps =
                SwapPlanner.upgrade(
                        new Servers(3, Storage.EXTERNAL).running(from),
                        Way.ROLLING,
                        CheckResult.ofReleases(List.of(supplied.split(" "))),
                        false);
        assertThat(steps.stream().filter(Step::swapsForward).map(Step::to))
                .containsExactlyElementsOf(
                        Stream.of(passed.split(" ")).flatMap(to -> Stream.of(to, to, to)).toList());
    }
}
