package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.it.server.NacosClient.Instance;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ExpectedInstancesTest {
    private static final String IP = "127.0.0.1";
    private static final Instance ENABLED = new Instance(IP + ":8080", true, true);
    private static final Instance DISABLED = new Instance(IP + ":8080", true, false);

    private final ExpectedInstances expected = new ExpectedInstances();

    @Test
    void anInstanceIsDueFromItsReplicationUntilItsDeregistrationBegins() {
        expected.registered(IP, 0);
        assertThat(expected.missing(Set.of(), 4_999)).isEmpty();
        assertThat(expected.missing(Set.of(), 5_000)).containsExactly(IP);
        assertThat(expected.missing(Set.of(IP), 5_000)).isEmpty();
        expected.deregistering(IP);
        assertThat(expected.missing(Set.of(), 5_000)).isEmpty();
    }

    @Test
    void twoEntriesOfOneAddressAreDuplicatesEvenIfTheyDiffer() {
        assertThat(expected.unexpected(List.of(ENABLED, DISABLED), 0))
                .isEqualTo(Map.of(Kind.LISTED_TWICE, List.of(IP)));
    }

    @Test
    void anOfflineInstanceMayOnlyBeListedAsDisabled() {
        expected.takenOffline(IP, 10);
        assertThat(expected.unexpected(List.of(ENABLED), 9)).isEmpty();
        assertThat(expected.unexpected(List.of(DISABLED), 10)).isEmpty();
        assertThat(expected.unexpected(List.of(ENABLED), 10))
                .containsOnlyKeys(Kind.OFFLINE_IN_SERVICE);
    }

    @Test
    void anEndedInstanceMayStayFor15Seconds() {
        expected.deregistered(IP, 0);
        assertThat(expected.unexpected(List.of(ENABLED), 15_000)).isEmpty();
        assertThat(expected.unexpected(List.of(ENABLED), 15_001))
                .containsOnlyKeys(Kind.ENDED_LISTED);
    }
}
