package dev.catamaran.it.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.BehaviorChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class SearchTest {
    private static final Path INPUTS = Path.of("src/test/resources/calls");

    private final Generator generator = new Generator(lines("operations.txt"));
    private final Reviews reviews = new Reviews(lines("reviews.txt"));

    SearchTest() throws IOException {}

    private static List<String> lines(String file) throws IOException {
        return Files.readAllLines(INPUTS.resolve(file));
    }

    /** Keeps one instance in each namespace. With the fault, it never forgets a removed one. */
    private static Server registry(boolean faulty) {
        Set<String> listed = ConcurrentHashMap.newKeySet();
        Set<String> removed = ConcurrentHashMap.newKeySet();
        return (operation, parameters) -> {
            String namespace = parameters.getOrDefault("namespaceId", "");
            switch (operation.name()) {
                case "register" -> {
                    if (!faulty || !removed.contains(namespace)) {
                        listed.add(namespace);
                    }
                }
                case "deregister" -> {
                    if (listed.remove(namespace)) {
                        removed.add(namespace);
                    }
                }
                case "list" -> {
                    String hosts = listed.contains(namespace) ? "{}" : "";
                    return new Server.Reply(200, "", "{\"hosts\":[" + hosts + "]}");
                }
                default -> {}
            }
            return new Server.Reply(200, "", "ok");
        };
    }

    @Test
    void aDifferencePlantedInAMemberIsFoundAndShrunkAndHasNoReview() throws Exception {
        Map<String, Server> servers =
                Map.of("old", registry(false), "new", registry(false), "member", registry(true));
        Search search =
                new Search(
                        new Runner(servers, Duration.ZERO),
                        List.of(
                                new Comparison("new", List.of("old")),
                                new Comparison("member", List.of("old", "new"))));

        search.explore(generator.generate(2, 2000));

        assertThat(search.found())
                .singleElement()
                .hasToString(
                        "member | register; deregister; register; list | length $.hosts | 1 -> 0")
                .matches(one -> reviews.of(one).isEmpty());
    }

    @Test
    void everyRecordedDifferenceHasAReviewAndEveryReviewADifference() throws IOException {
        List<Difference> recorded =
                lines("differences.txt").stream()
                        .map(line -> Difference.parse(line, generator))
                        .toList();

        assertThat(recorded).allMatch(one -> reviews.of(one).isPresent());
        assertThat(recorded.stream().flatMap(one -> reviews.of(one).stream()))
                .containsAll(reviews.all());
    }

    @Test
    void theCheckKnowsEveryHarmfulDifference() {
        assertThat(reviews.all())
                .filteredOn(Reviews.Review::harmful)
                .map(Reviews.Review::name)
                .hasSameElementsAs(BehaviorChange.ALL.stream().map(BehaviorChange::name).toList());
    }
}
