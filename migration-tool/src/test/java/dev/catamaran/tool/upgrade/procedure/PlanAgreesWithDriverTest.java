package dev.catamaran.tool.upgrade.procedure;

import static dev.catamaran.tool.release.NacosReleases.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.plan.PathPlanner;
import dev.catamaran.tool.plan.Situation;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.plan.VersionRange;
import dev.catamaran.tool.plan.Way;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.upgrade.file.Example;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.route.Route;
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
                            List.of("2.5.9", "3.2.9"),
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
            return refusals(from, to, accepted, false);
        }

        List<String> refusals(String from, String to, Set<String> accepted, boolean offline) {
            Strategy strategy = Strategy.of(count, from, offline);
            List<Finding> findings =
                    new ArrayList<>(Upgrade.of(strategy).obstacles(running(from), file));
            if (findings.isEmpty()) {
                Route.obstacle(
                                new UpgradePolicy.Run(strategy, version(from), version(to)),
                                accepted)
                        .ifPresent(findings::add);
            }
            return findings.stream().map(Finding::text).toList();
        }

        /** Whether some route of at most three jobs leads there. */
        boolean reaches(String from, String to, boolean offline, int hops) {
            return refusals(from, to, UNTESTED, offline).isEmpty()
                    || (hops > 0
                            && NacosReleases.PREFERRED.stream()
                                    .map(MemberVersion::text)
                                    .anyMatch(
                                            hop ->
                                                    refusals(from, hop, UNTESTED, offline).isEmpty()
                                                            && reaches(
                                                                    hop, to, offline, hops - 1)));
        }

        boolean accepts(String from, String to) {
            return refusals(from, to, UNTESTED).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 3, EXTERNAL", "1, 3, EMBEDDED", "2, 1, EXTERNAL", "3, 1, EMBEDDED"})
    void forEveryPair(int kind, int count, Storage storage) {
        Servers servers = new Servers(count, storage);
        for (String from : RELEASES) {
            for (String to : RELEASES) {
                // each pair still comes up with one of the four kinds of servers
                if (!Boolean.getBoolean("catamaran.full")
                        && (RELEASES.indexOf(from) + RELEASES.indexOf(to)) % 4 != kind) {
                    continue;
                }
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
                .isEqualTo(from.equals(to) || UNLISTED.contains(from) || UNLISTED.contains(to));
        List<String> commands =
                advised.stream()
                        .flatMap(way -> way.hops().stream())
                        .flatMap(hop -> hop.commands().stream())
                        .toList();
        List<String> targets = matches("--(?:to|then) nacos-server-(\\S+)\\.tar", commands);
        boolean offline = !servers.reaches(from, to, false, 2);
        if (servers.accepts(from, to)) {
            assertThat(targets).as(pair).containsExactly(to);
        } else if (servers.reaches(from, to, offline, 2)) {
            assertThat(targets).as(pair).endsWith(to);
            assertThat(commands.get(0).contains("--offline")).as(pair).isEqualTo(offline);
        } else {
            assertThat(targets).as(pair).isEmpty();
            if (!version(to).below2()) {
                advised.ifPresent(
                        way -> assertThat(way.kind()).as(pair).isEqualTo(Way.Kind.PARALLEL));
            }
        }

        Set<String> accepted = Set.copyOf(matches("--accept (\\S+)", commands));
        String at = from;
        for (String target : targets) {
            assertThat(servers.refusals(at, target, accepted, offline)).as(pair).isEmpty();
            at = target;
        }
    }

    private static void followRemedies(Servers servers, String from, String to) {
        List<String> refusals = servers.refusals(from, to, UNTESTED);
        for (String target : matches("name (\\S+) as the target", refusals)) {
            assertThat(servers.refusals(from, target, Set.of())).as("%s", refusals).isEmpty();
        }
        for (String hop : matches("go through ([\\d.]+\\d)", refusals)) {
            assertThat(servers.accepts(from, hop)).as("%s", refusals).isTrue();
        }
        for (String first : matches("go to (\\S+) by hand", refusals)) {
            assertThat(PathPlanner.plan(servers.situation(from, first)))
                    .anyMatch(way -> way.kind() == Way.Kind.ROLLING && way.isOpen());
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
}
