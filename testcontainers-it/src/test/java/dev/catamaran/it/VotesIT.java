package dev.catamaran.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.server.boot.FaultPlanter;
import dev.catamaran.tool.members.LaunchSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Two candidates ask a member of the raft of 1.x for its vote (spec: legacy-raft 3.3). The test
 * plays them, since live ones ask in the same term only by chance; a real server shows that the
 * expected answers are the right ones.
 */
@InSuite(Suite.JOINS_A_REAL_CLUSTER)
@Tag("full")
class VotesIT {

    private static final String TWICE = "a second vote in one term";
    private static final Duration UP = Duration.ofMinutes(8);

    /** More than the member's own campaigns add between two questions. */
    private static final long TERMS_AHEAD = 1_000;

    private long term;

    @Test
    void aRealServerGivesOneVoteInATerm() throws Exception {
        assertOneVoteInATerm(RealServers.nacos("2.0.4").keepingLegacyRaft());
    }

    @Test
    void oursGivesOneVoteInATerm() throws Exception {
        assertOneVoteInATerm(ours(Distribution.here().server()));
    }

    @Test
    @InSuite(Suite.PLANTED_FAULTS)
    void aMemberThatAnswersVotesWronglyIsCaught() throws Exception {
        ServerKind broken = ours(Distribution.here().brokenServer(FaultPlanter.VOTES_FOR_ALL));

        assertThatThrownBy(() -> assertOneVoteInATerm(broken))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(TWICE);
    }

    private static ServerKind ours(LaunchSpec launch) {
        return new CatamaranServer(launch, List.of()).setting("catamaran.legacy.rules", "shared");
    }

    private void assertOneVoteInATerm(ServerKind kind) throws IOException {
        try (ServerCluster cluster = ClusterPlan.of(kind, 3).prepare()) {
            ServerNode voter = cluster.node(0);
            String one = cluster.node(1).address();
            String other = cluster.node(2).address();
            voter.start();

            awaitVote(voter, one);
            assertThat(ask(voter, other, term)).as(TWICE).isNotEqualTo(other);
            assertThat(ask(voter, other, term - 1)).as("a vote in a past term").isNotEqualTo(other);
            awaitVote(voter, other);
        }
    }

    private void awaitVote(ServerNode voter, String candidate) {
        await("the vote of " + voter)
                .atMost(UP)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(
                        () -> {
                            term += TERMS_AHEAD;
                            assertThat(ask(voter, candidate, term)).isEqualTo(candidate);
                        });
    }

    /** Whom the member says it votes for. */
    private static String ask(ServerNode voter, String candidate, long term) throws IOException {
        Map<String, Object> peer =
                Map.of(
                        "ip",
                        candidate,
                        "voteFor",
                        candidate,
                        "term",
                        term,
                        "leaderDueMs",
                        15_000,
                        "heartbeatDueMs",
                        5_000,
                        "state",
                        "CANDIDATE");
        Map<String, String> form = Map.of("vote", JsonMapper.shared().writeValueAsString(peer));
        NacosApi.Reply reply = voter.api().postAsMember("/v1/ns/raft/vote", form);
        assertThat(reply.isOk()).as("%s answered %s", voter, reply).isTrue();
        return JsonMapper.shared().readTree(reply.text()).path("voteFor").asString("");
    }
}
