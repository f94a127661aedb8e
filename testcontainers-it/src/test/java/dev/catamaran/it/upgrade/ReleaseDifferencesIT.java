package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.ReleaseCalls.ADMIN;
import static dev.catamaran.it.upgrade.ReleaseCalls.ANONYMOUS;
import static dev.catamaran.it.upgrade.ReleaseCalls.USER;
import static dev.catamaran.tool.release.ReleaseDifferences.DEFAULT;
import static dev.catamaran.tool.release.ReleaseDifferences.MEMBER;
import static dev.catamaran.tool.release.ReleaseDifferences.MISSING;
import static dev.catamaran.tool.release.ReleaseDifferences.SEPARATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosApi.Reply;
import dev.catamaran.tool.release.GeneratedDifferences;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.ReleaseDifferences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Sends the same calls to each release and to a member, and verifies the table of differences. */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
class ReleaseDifferencesIT {
    private static final List<String> RELEASES =
            List.of(
                    "1.3.2", "1.4.3", "2.0.3", "2.1.2", "2.2.3", "2.3.2", "2.4.3", "2.5.1", "2.5.2",
                    "3.0.3", "3.1.1", MEMBER);
    private static final String UPSTREAM = "2.5.2";

    /** Names a folder of earlier replies. Only the releases that it lacks are started. */
    private static final String REPLIES = "catamaran.it.replies";

    private static final Set<String> WHOLE_NAMESPACES =
            Set.of(ANONYMOUS, USER, "public:*:*", "other:*:*");

    /** Documented, but every release takes its persistent instance for an ephemeral one. */
    private static final String NEVER_WORKED = "route PUT /v2/ns/health/instance";

    @Test
    void theTableHasEveryDifference() throws IOException {
        Map<String, Map<String, String>> measured = new TreeMap<>();
        for (String release : RELEASES) {
            answers(replies(release))
                    .forEach(
                            (probe, answer) ->
                                    measured.computeIfAbsent(probe, same -> new HashMap<>())
                                            .put(release, answer));
        }
        List<String> rows = new ArrayList<>();
        measured.forEach(
                (probe, byRelease) -> {
                    List<String> answers =
                            RELEASES.stream()
                                    .map(release -> byRelease.getOrDefault(release, MISSING))
                                    .toList();
                    if (!probe.equals(NEVER_WORKED)) {
                        assertThat(answers)
                                .as("some release serves " + probe)
                                .anyMatch(answer -> !answer.equals(MISSING));
                    }
                    if (belongsInTable(probe, answers)) {
                        rows.add(row(probe, answers));
                    }
                });
        Files.write(Path.of("target/differences.txt"), rows);

        assertThat(ReleaseDifferences.probes())
                .map(
                        probe ->
                                row(
                                        probe,
                                        RELEASES.stream()
                                                .map(
                                                        release ->
                                                                ReleaseDifferences.answer(
                                                                        probe, release))
                                                .toList()))
                .as("the table; the measured rows are in target/differences.txt")
                .containsExactlyInAnyOrderElementsOf(rows);
    }

    /** GeneratedCallsIT covers the routes that the adapter restores or breaks. */
    @ParameterizedTest
    @MethodSource("preferredReleases")
    void aPreferredReleaseAnswersAsTheTableSays(String release) throws IOException {
        Map<String, String> measured = answers(replies(release));
        boolean hasAdapter = !ReleaseServers.adapter(release).isEmpty();
        Predicate<String> dependsOnAdapter =
                probe ->
                        hasAdapter
                                && probe.startsWith("route ")
                                && (ReleaseDifferences.answer(probe, release).equals(MISSING)
                                        || new GeneratedDifferences(release, release, true)
                                                        .route(probe.substring("route ".length()))
                                                == GeneratedDifferences.Route.REMOVED);

        assertThat(ReleaseDifferences.probes())
                .filteredOn(dependsOnAdapter.negate())
                .allSatisfy(
                        probe ->
                                assertThat(measured.getOrDefault(probe, MISSING))
                                        .as(probe)
                                        .isEqualTo(ReleaseDifferences.answer(probe, release)));
    }

    static Stream<String> preferredReleases() {
        return NacosReleases.PREFERRED.stream().map(Object::toString);
    }

    /** A call that a release adds breaks no caller, and a member replaces only 1.x. */
    private static boolean belongsInTable(String probe, List<String> answers) {
        boolean on1x = !answers.get(RELEASES.indexOf("1.4.3")).equals(MISSING);
        return probe.matches("(namespace|permission) .*")
                || answers.stream()
                                .limit(on1x ? RELEASES.size() : RELEASES.indexOf(MEMBER))
                                .dropWhile(MISSING::equals)
                                .distinct()
                                .count()
                        > 1;
    }

    private static String row(String probe, List<String> answers) {
        StringBuilder row = new StringBuilder(probe + " |");
        for (int i = 0; i < RELEASES.size(); i++) {
            if (RELEASES.get(i).equals(MEMBER)
                    || !answers.get(i).equals(i == 0 ? MISSING : answers.get(i - 1))) {
                row.append(' ').append(RELEASES.get(i)).append('=').append(answers.get(i));
            }
        }
        return row.toString();
    }

    private static Map<String, Map<String, Reply>> replies(String release) throws IOException {
        Path file =
                Files.createDirectories(
                                Supplies.root()
                                        .resolve(
                                                System.getProperty(
                                                        REPLIES,
                                                        "testcontainers-it/target/replies")))
                        .resolve(release + ".json");
        if (System.getProperty(REPLIES) == null || !Files.exists(file)) {
            boolean member = release.equals(MEMBER);
            JsonMapper.shared()
                    .writeValue(file, ReleaseServers.record(member ? UPSTREAM : release, member));
        }
        return JsonMapper.shared().readValue(file, new TypeReference<>() {});
    }

    /** Reduces raw replies to the terms of the table. */
    private static Map<String, String> answers(Map<String, Map<String, Reply>> replies) {
        Map<String, String> answers = new HashMap<>();
        replies.forEach(
                (probe, byCaller) -> {
                    String[] words = probe.split(" ", 2);
                    Reply admin = byCaller.get(ADMIN);
                    switch (words[0]) {
                        case "route" -> answers.put(probe, access(byCaller));
                        case "content" ->
                                answers.put(
                                        probe,
                                        Stream.of("stored", "beta", "tag")
                                                .filter(
                                                        kind ->
                                                                admin.text()
                                                                        .contains(
                                                                                kind + "-content"))
                                                .findFirst()
                                                .orElse("status-" + admin.status()));

                        case "read", "write", "listen", "register", "list" -> {
                            boolean isDefault =
                                    switch (words[0]) {
                                        case "read" -> admin.text().contains(ReleaseCalls.CONTENT);
                                        case "listen" ->
                                                admin.isOk() && !admin.text().contains("plain");
                                        case "write" ->
                                                replies.get("written " + words[1])
                                                        .get(ADMIN)
                                                        .text()
                                                        .contains(ReleaseCalls.CONTENT);
                                        default -> isInDefaultCatalog(replies, words[1]);
                                    };
                            answers.put("namespace " + probe, isDefault ? DEFAULT : SEPARATE);
                            answers.put(
                                    "permission " + probe,
                                    allowed(byCaller, WHOLE_NAMESPACES::contains));
                            if (probe.endsWith("''")) {
                                answers.put(
                                        "patterns " + probe,
                                        allowed(
                                                byCaller,
                                                caller -> !WHOLE_NAMESPACES.contains(caller)));
                            }
                        }
                        default -> {}
                    }
                });
        return answers;
    }

    /** Nacos 2.0 describes any service that it is asked for, so only its catalog tells. */
    private static boolean isInDefaultCatalog(
            Map<String, Map<String, Reply>> replies, String protocolAndNamespace) {
        String service = protocolAndNamespace.replace(" ", "-in-").replace("'", "");
        return replies.get("route GET /v1/ns/catalog/services")
                .get(ADMIN)
                .text()
                .contains('"' + service + '"');
    }

    private static String allowed(Map<String, Reply> byCaller, Predicate<String> among) {
        List<String> callers =
                byCaller.keySet().stream()
                        .filter(among)
                        .filter(
                                caller ->
                                        !caller.equals(ADMIN)
                                                && byCaller.get(caller).status()
                                                        == byCaller.get(ADMIN).status())
                        .toList();
        return callers.isEmpty() ? "none" : String.join(",", callers);
    }

    private static String access(Map<String, Reply> byCaller) {
        if (byCaller.get(ANONYMOUS).isOk()) {
            return "anyone";
        } else if (byCaller.get(USER).isOk()) {
            return "user";
        } else if (byCaller.get(ADMIN).status() == 403) {
            return "nobody";
        }
        return byCaller.get(ADMIN).isOk() ? "admin" : MISSING;
    }
}
