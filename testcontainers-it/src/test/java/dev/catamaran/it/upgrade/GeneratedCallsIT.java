package dev.catamaran.it.upgrade;

import static dev.catamaran.tool.release.ReleaseDifferences.MEMBER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.calls.Comparison;
import dev.catamaran.it.calls.Difference;
import dev.catamaran.it.calls.Generator;
import dev.catamaran.it.calls.Mappings;
import dev.catamaran.it.calls.Reviews;
import dev.catamaran.it.calls.Runner;
import dev.catamaran.it.calls.Search;
import dev.catamaran.it.calls.Server;
import dev.catamaran.it.calls.Table;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosDistribution;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.tool.release.GeneratedDifferences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends generated sequences of calls to each release and to a member. Every difference must have a
 * review, and the table that the check reads must be the one that the servers give.
 */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
class GeneratedCallsIT {
    static final List<String> RELEASES =
            List.of("1.3.2", "1.4.3", "2.0.3", "2.2.3", "2.5.5", "3.1.1", "3.2.4");

    /** A member stands between these releases, and relays configs to the later one. */
    private static final List<String> AROUND_MEMBER = List.of("1.4.3", "2.5.5");

    private static final Path INPUTS = Path.of("src/test/resources/calls");
    private static final Path TABLE =
            Path.of(
                    "../migration-tool/src/main/resources/dev/catamaran/tool/release/generated-differences.txt");

    private static final long FIRST_SEED = Long.getLong("catamaran.it.seed", 1);
    private static final int SEEDS = Integer.getInteger("catamaran.it.seeds", 3);
    private static final int SEQUENCES_PER_SEED = 400;

    @Test
    void everyDifferenceIsReviewed() throws Exception {
        List<ServerCluster> started = new ArrayList<>();
        try {
            search(start(started));
        } finally {
            for (ServerCluster cluster : started) {
                cluster.close();
            }
        }
    }

    /** Returns the address of each server. */
    static Map<String, String> start(List<ServerCluster> started) throws IOException {
        Map<String, String> addresses = new HashMap<>();
        for (String release : RELEASES) {
            started.add(ReleaseServers.startOpen(release));
            addresses.put(release, started.get(started.size() - 1).node(0).api().address());
        }
        started.add(ReleaseServers.startOpenMember(addresses.get(AROUND_MEMBER.get(1))));
        addresses.put(MEMBER, started.get(started.size() - 1).node(0).api().address());
        return addresses;
    }

    static void search(Map<String, String> addresses) throws IOException, InterruptedException {
        Map<String, RemoteServer> servers = new HashMap<>();
        addresses.forEach(
                (name, at) -> servers.put(name, new RemoteServer(at, !name.startsWith("1."))));
        try {
            servers.forEach(GeneratedCallsIT::stopHealthChecks);
            searchAt(servers);
        } finally {
            servers.values().forEach(RemoteServer::close);
        }
    }

    private static void searchAt(Map<String, RemoteServer> servers)
            throws IOException, InterruptedException {
        Generator generator = new Generator(Files.readAllLines(INPUTS.resolve("operations.txt")));
        Reviews reviews = new Reviews(Files.readAllLines(INPUTS.resolve("reviews.txt")));
        Runner runner = new Runner(Map.<String, Server>copyOf(servers), Duration.ofSeconds(1));
        Search search = new Search(runner, comparisons());
        search.recall(
                Files.readAllLines(INPUTS.resolve("differences.txt")).stream()
                        .map(line -> Difference.parse(line, generator))
                        .toList());
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            List<Difference> added =
                    search.explore(
                            seed == 1
                                    ? generator.simplest()
                                    : generator.generate(seed, SEQUENCES_PER_SEED));
            System.out.printf(
                    "seed %d: %d new sequences, %d of them unreviewed; %d calls and %d unstable"
                            + " differences so far%n",
                    seed,
                    added.size(),
                    added.stream().filter(one -> reviews.of(one).isEmpty()).count(),
                    runner.callsSent(),
                    search.unstable().size());
            write(
                    "differences.txt",
                    search.found().stream().map(Difference::toString).sorted().toList());
            write("unstable.txt", search.unstable().stream().map(Difference::toString).toList());
        }
        List<String> table = new Table(RELEASES, search, reviews).lines(routes());
        write(TABLE.getFileName().toString(), table);

        assertThat(search.found())
                .filteredOn(one -> reviews.of(one).isEmpty())
                .as("differences without a review in " + INPUTS.resolve("reviews.txt"))
                .isEmpty();
        assertThat(Files.readAllLines(TABLE))
                .as("the check's table; the measured one is in target/calls")
                .containsExactlyElementsOf(table);
    }

    private static List<Comparison> comparisons() {
        List<Comparison> comparisons =
                new ArrayList<>(List.of(new Comparison(MEMBER, AROUND_MEMBER)));
        for (int i = 1; i < RELEASES.size(); i++) {
            comparisons.add(new Comparison(RELEASES.get(i), List.of(RELEASES.get(i - 1))));
        }
        return comparisons;
    }

    /** Otherwise an answer would depend on how long its sequence has taken. */
    private static void stopHealthChecks(String name, RemoteServer server) {
        Map<String, String> off = Map.of("entry", "check", "value", "false", "debug", "true");
        await(name + " to stop its health checks")
                .atMost(Duration.ofMinutes(1))
                .until(() -> server.http("PUT", "/v1/ns/operator/switches", off).status() == 200);
    }

    /** The table's cell for each route of each release. */
    private static Map<String, Map<String, String>> routes() throws IOException {
        Map<String, Map<String, String>> routes = new HashMap<>();
        for (String release : RELEASES) {
            Map<String, String> cells = new HashMap<>();
            for (Path jar : ReleaseServers.adapter(release)) {
                Mappings.of(jar).forEach(route -> cells.put(route, GeneratedDifferences.ADAPTER));
            }
            Path server = NacosDistribution.open(Supplies.archive(release)).jar();
            Set<String> own = new HashSet<>();
            for (Path file : ClusterRun.filesIn(server.getParent().getParent())) {
                if (file.toString().endsWith(".jar")) {
                    own.addAll(Mappings.of(file));
                }
            }
            own.forEach(
                    route ->
                            cells.merge(
                                    route,
                                    "yes",
                                    (both, map) -> GeneratedDifferences.WITHOUT_ADAPTER));
            assertThat(cells).as(release).containsKey("GET /v1/ns/instance/list");
            routes.put(release, cells);
        }
        return routes;
    }

    private static void write(String file, List<String> lines) throws IOException {
        Files.write(Files.createDirectories(Path.of("target/calls")).resolve(file), lines);
    }
}
