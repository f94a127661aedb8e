package dev.catamaran.tool.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.explain.logs.LogLine;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Findings tell how a node stands when its log ends. */
class LatestStateTest {

    private static final String ELECTION = "leader timeout, start voting,leader: null, term: 7";
    private static final String NO_LEADER = "[IS LEADER] no leader is available now!";
    private static final String LEADER = "10.0.0.2:8848 has become the LEADER";
    private static final String GROUP_LED = "Raft group g has leader 10.0.0.2:7848";
    private static final String GROUP_UNLED = "Raft group g has leader null";
    private static final String UP = "Upgrade to 2.0.X";
    private static final String DOWN = "Downgrade to 1.X";
    private static final String NOT_READY = "upgrade check result false";

    private final NodeStory.Builder log = new NodeStory.Builder();

    static Stream<Arguments> incidents() {
        return Stream.of(
                Arguments.of("legacy-raft-without-leader", ELECTION, LEADER),
                Arguments.of("legacy-raft-without-leader", NO_LEADER, "data added/updated, key=k"),
                Arguments.of(
                        "legacy-raft-without-leader",
                        "vote a:1 as leader, term: 2",
                        "start to close old raft protocol!!!"),
                Arguments.of("address-changed", notInConfiguration(5, 4), GROUP_LED),
                Arguments.of(
                        "address-changed",
                        notInConfiguration(5, 4),
                        "Node <g/10.0.0.5:7848> init, term=1, lastLogId=LogId [index=1, term=1],"
                                + " conf=10.0.0.5:7848, oldConf=."),
                Arguments.of("join-failed", "Failed to join the cluster, retry...", GROUP_LED),
                Arguments.of("store-failed", "Node <g/10.0.0.5:7848> got error: x", GROUP_LED),
                Arguments.of("start-failed", "Nacos failed to start", "Nacos started successfully"),
                Arguments.of("writes-refused", "Raft put failed.", LEADER));
    }

    @ParameterizedTest
    @MethodSource("incidents")
    void anIncidentNeedsActionUntilItEndsAndAgainWhenItReturns(
            String id, String symptom, String end) {
        repeat(0, 90, symptom);
        assertThat(finding(id).severity()).isIn(Severity.OUTAGE, Severity.STUCK);

        at(110, end);
        assertThat(finding(id).severity()).isEqualTo(Severity.WARNING);
        assertThat(explained().needsAction()).isFalse();

        at(115, "cache loaded, datum count: 1, current term: 1");
        repeat(120, 200, symptom);
        assertThat(finding(id).severity()).isIn(Severity.OUTAGE, Severity.STUCK);
    }

    @Test
    void aFailedStartWithoutARefusedReadIsNotBlamedOnTheLeader() {
        at(0, "Nacos failed to start");
        assertThat(finding("start-failed").toString())
                .contains("Caused by")
                .doesNotContain("leader");
    }

    @Test
    void namesTheAddressThatTheNodeHasNow() {
        // the current file is read before the rotated one
        repeat(9_000, 9_050, notInConfiguration(6, 5));
        repeat(0, 50, notInConfiguration(5, 4));

        assertThat(finding("address-changed").node()).isEqualTo("10.0.0.6:7848");
        assertThat(finding("address-changed").what()).endsWith("configuration 10.0.0.5:7848");
    }

    @Test
    void theLeaderOfAnotherGroupEndsNothing() {
        at(0, notInConfiguration(5, 4));
        at(0, "Node <g/10.0.0.5:7848> got error: x");
        at(60, "Raft group other has leader 10.0.0.2:7848");

        assertThat(explained().findings())
                .extracting(Finding::severity)
                .containsExactly(Severity.OUTAGE, Severity.OUTAGE);
    }

    @Test
    void theLastWordOnAGroupCountsAlsoWhenItRepeatsAnEarlierOne() {
        at(0, GROUP_LED);
        at(10, GROUP_UNLED);
        at(20, GROUP_LED);
        assertThat(explained().findings()).isEmpty();

        at(30, GROUP_UNLED);
        assertThat(finding("group-without-leader").severity()).isEqualTo(Severity.STUCK);
    }

    @Test
    void electionsThatSucceedAreNoIncident() {
        at(0, ELECTION);
        at(18, ELECTION);
        at(20, LEADER);
        // the same leader wins again, which Nacos does not log
        at(1_000, ELECTION);
        at(5_000, ELECTION);

        assertThat(explained().findings()).isEmpty();
    }

    @Test
    void aServerThatHasLeftThe1xRaftNeedsNoLeaderThere() {
        at(0, "start to close old raft protocol!!!");
        repeat(10, 500, NO_LEADER);

        assertThat(explained().needsAction()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {UP, "Check whether close double write"})
    void aFallBackIsOverWhenTheNodeIsIn2xAgain(String recovery) {
        at(0, DOWN);
        repeat(5, 200, NOT_READY);
        at(300, recovery);
        at(400, "any other line");

        assertThat(finding("fell-back-on-unknown-version").what())
                .contains("over by 2026-01-01 10:05:00");
        assertThat(explained().needsAction()).isFalse();
    }

    @Test
    void aRestartInto1xEndsNoFallBack() {
        at(0, DOWN);
        at(300, "Check whether close double write");
        repeat(305, 400, NOT_READY);

        assertThat(finding("fell-back-on-unknown-version").severity()).isEqualTo(Severity.OUTAGE);
        assertThat(finding("never-ready").severity()).isEqualTo(Severity.STUCK);
    }

    @Test
    void aMemberEventThatIsCutOffIsNoShorterList() {
        at(0, "member change, event: MembersChangeEvent{members=[Member{ip='a', port=1, state=UP}");

        assertThat(log.build("n").entries()).isEmpty();
    }

    private static String notInConfiguration(int self, int stored) {
        return ("Node <g/10.0.0.%d:7848> can't do preVote as it is not in conf <ConfigurationEntry"
                        + " [id=LogId [index=1, term=1], conf=10.0.0.%d:7848, oldConf=]>.")
                .formatted(self, stored);
    }

    private void repeat(int from, int to, String message) {
        for (int second = from; second <= to; second += 15) {
            at(second, message);
        }
    }

    private void at(int second, String message) {
        log.add(
                new LogLine(
                        LocalDateTime.of(2026, 1, 1, 10, 0).plusSeconds(second),
                        "INFO",
                        message,
                        "f:1",
                        ""));
    }

    private Explained explained() {
        return Explained.ofLogs(List.of(log.build("n")), List.of());
    }

    private Finding finding(String id) {
        List<Finding> found =
                explained().findings().stream().filter(one -> one.id().equals(id)).toList();
        assertThat(found).as(id).hasSize(1);
        return found.get(0);
    }
}
