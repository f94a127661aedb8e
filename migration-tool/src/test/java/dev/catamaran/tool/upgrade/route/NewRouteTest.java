package dev.catamaran.tool.upgrade.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewRouteTest {

    private static final String FILE =
            """
            platform: docker
            way: rolling
            docker: {dir: own, image: catamaran, nacos2-image: "%s"}
            nodes: [{address: "a:8848", container: a}, {address: "b:8848", container: b}, {address: "c:8848", container: c}]
            """;

    private final List<Finding> findings = new ArrayList<>();

    private NewRoute plan(
            Strategy strategy, String running, String target, List<String> via, String... present)
            throws InterruptedException {
        NewRoute route =
                new NewRoute(List.of(new TargetPlugins(target, List.of("adapter.jar"))), via);
        Set<String> readable = new HashSet<>(route.named());
        readable.addAll(List.of(present));
        route.plan(
                strategy,
                running,
                artifact ->
                        NacosReleases.inName(artifact).filter(any -> readable.contains(artifact)),
                findings);
        return route;
    }

    @Test
    void theReleasesInBetweenAreTakenFromBesideTheTarget() throws Exception {
        NewRoute route =
                plan(
                        Strategy.STAGED,
                        "1.4.8",
                        "nacos:v3.3.2",
                        List.of(),
                        "nacos:v2.5.5",
                        "nacos:v3.2.4");

        UpgradeFile file =
                UpgradeFileReader.parse("new", FILE.formatted(route.target()) + route.lines());
        assertThat(findings).isEmpty();
        assertThat(route.notes())
                .containsExactly("The route: Nacos 1.4.8 to 2.5.5 to 3.2.4 to 3.3.2.");
        assertThat(file.targets())
                .containsExactly(
                        new TargetPlugins("nacos:v2.5.5", List.of()),
                        new TargetPlugins("nacos:v3.2.4", List.of()),
                        new TargetPlugins("nacos:v3.3.2", List.of("adapter.jar")));
    }

    @Test
    void theRunningReleaseGivesAFileForRestarts() throws Exception {
        for (Strategy strategy : List.of(Strategy.ROLLING, Strategy.SINGLE, Strategy.OFFLINE)) {
            NewRoute route = plan(strategy, "2.5.5", "nacos:v2.5.5", List.of());

            assertThat(findings).isEmpty();
            assertThat(route.target()).isEqualTo("nacos:v2.5.5");
        }
        plan(Strategy.ROLLING, "2.5.5", "nacos:v2.5.2", List.of());
        assertThat(findings).isNotEmpty();
    }

    @Test
    void eachMissingArchiveIsNamed() throws Exception {
        plan(Strategy.STAGED, "1.4.8", "/3.3.2/nacos-server-3.3.2.zip", List.of());

        assertThat(findings)
                .extracting(Finding::text)
                .satisfiesExactly(
                        first ->
                                assertThat(first)
                                        .contains(
                                                "release-needed", "/3.3.2/nacos-server-2.5.5.zip"),
                        second ->
                                assertThat(second)
                                        .contains("/3.3.2/nacos-server-3.2.4.zip", "--via"));
    }

    @Test
    void aReleaseOfViaIsPassedOnlyIfTheRouteNeedsIt() throws Exception {
        NewRoute route =
                plan(Strategy.ROLLING, "2.0.3", "nacos:v3.1.1", List.of("own:2.2.3", "own:2.5.2"));

        assertThat(findings).isEmpty();
        assertThat(route.target()).isEqualTo("own:2.5.2");
        assertThat(route.notes()).contains("The route does not need own:2.2.3.");
    }

    @ParameterizedTest
    @CsvSource({
        "ROLLING, 2.5.5, 2.5.2",
        "ROLLING, 2.0.3, 2.2.3",
        "STAGED, 1.4.0, 2.5.5",
        "SINGLE, 2.2.3, 9.0.0"
    })
    void noFileIsWrittenThatTheCheckWouldRefuseForItsVersions(
            Strategy strategy, String running, String target) throws Exception {
        plan(strategy, running, "nacos:v" + target, List.of());

        assertThat(findings).extracting(Finding::check).containsExactly("no-way");
    }

    @ParameterizedTest
    @CsvSource({"2.0.3, 'n:2.5.2 n:3.2.4'", "2.5.1, n:3.2.4"})
    void aFileWithViaIsReadAsARoute(String running, String targets) throws Exception {
        UpgradeFile file =
                UpgradeFileReader.parse(
                        "old", FILE.formatted("n:3.2.4") + "via: ['n:2.2.3', 'n:2.5.2']\n");

        Route route = Route.of(file, MemberVersion.parse(running), NacosReleases::inName);

        assertThat(route.legs()).extracting(Leg::artifact).containsExactly(targets.split(" "));
    }

    @Test
    void oneReleaseWithThenPluginsIsARouteToo() throws Exception {
        UpgradeFile file =
                UpgradeFileReader.parse(
                        "old",
                        FILE.formatted("n:2.5.5") + "then: 'n:3.2.4'\nthen-plugins: [a.jar]\n");

        assertThat(file.then()).containsExactly(new TargetPlugins("n:3.2.4", List.of("a.jar")));
    }
}
