package dev.catamaran.tool.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.Advisory;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityStateTest {

    private static SecurityState cluster(String release, Exposure... exposures) {
        return new SecurityState(release, true, Set.of(exposures), Set.of());
    }

    @ParameterizedTest
    @CsvSource({
        "1.4.0, true, false, CVE-2021-29441",
        "1.4.1, true, false, ''",
        "1.4.5, false, true, raft-deserialization",
        "1.4.6, true, true, ''",
        "2.2.2, true, false, raft-deserialization",
        "2.2.3, false, true, ''",
        "3.0.0, false, true, QVD-2026-59388",
        "3.2.3, false, false, QVD-2026-59388",
        "3.2.3, true, true, ''",
        "3.2.4, false, true, ''"
    })
    void aCriticalAdvisoryNeedsItsReleaseAndItsCondition(
            String release, boolean authenticates, boolean isCluster, String expected) {
        Set<Exposure> exposures = authenticates ? Set.of() : Set.of(Exposure.NO_AUTHENTICATION);
        SecurityState state = new SecurityState(release, isCluster, exposures, Set.of());

        assertThat(
                        String.join(
                                " ",
                                state.advisories().stream()
                                        .filter(Advisory::isCritical)
                                        .map(Advisory::id)
                                        .toList()))
                .isEqualTo(expected);
    }

    @Test
    void thePreferredPatchesHaveOnlyLesserHoles() {
        assertThat(cluster("2.5.5").advisories())
                .map(Advisory::id)
                .containsExactly("open-raft-port", "lasting-tokens");
        assertThat(cluster("3.2.4").advisories()).isNotEmpty().noneMatch(Advisory::isCritical);
        assertThat(cluster("3.3.2").advisories()).isEmpty();
    }

    @Test
    void theSummaryNamesWhatIsClosedAndTheRemedyOfWhatIsOpen() {
        SecurityState before = cluster("1.4.3", Exposure.TOKEN_SECRET, Exposure.USER_AGENT);
        SecurityState after = cluster("2.5.2", Exposure.TOKEN_SECRET, Exposure.SERVER_IDENTITY);

        assertThat(after.summaryLines(Optional.of(before)))
                .satisfiesExactly(
                        closed ->
                                assertThat(closed)
                                        .contains("closed: raft-deserialization", "user agent")
                                        .doesNotContain("token secret"),
                        lesser ->
                                assertThat(lesser)
                                        .contains(
                                                "open: tomcat-and-jackson",
                                                "open-raft-port",
                                                "upgrade to Nacos 3.3.2")
                                        .doesNotContain("raft-deserialization"),
                        open ->
                                assertThat(open)
                                        .contains(
                                                "open: a published token secret; a published"
                                                        + " server identity",
                                                "catamaran upgrade secure"));
    }
}
