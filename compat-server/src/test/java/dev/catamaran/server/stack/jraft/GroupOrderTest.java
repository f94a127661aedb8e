package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.server.stack.jraft.GroupOrder.Facts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupOrderTest {

    private static final String A = "10.0.0.1:7848";
    private static final String B = "10.0.0.2:7848";
    private static final String C = "10.0.0.3:7848";
    private static final String GONE = "10.0.0.9:7848";
    private static final Set<String> ABC = Set.of(A, B, C);

    @Test
    void leadershipGoesOnlyToAVoterThatAnswers() {
        Facts facts = new Facts(A, Optional.of(A), ABC, Set.of(A, B), ABC);

        assertThat(order("transferLeader", facts, B)).isEqualTo(new GroupOrder.Transfer(B));
        assertThat(order("transferLeader", facts, A)).isEqualTo(new GroupOrder.Nothing());
        assertThat(refusal("transferLeader", facts, C)).contains("does not answer", "start it");
        assertThat(refusal("transferLeader", facts, GONE)).contains("does not vote");
    }

    @Test
    void onlyTheLeaderChangesAGroupAndEachMemberSavesItsOwnSnapshot() {
        Facts follower = new Facts(A, Optional.of(B), ABC, Set.of(), ABC);

        assertThat(order("transferLeader", follower, C)).isEqualTo(new GroupOrder.Elsewhere(B));
        assertThat(order("doSnapshot", follower, A)).isEqualTo(new GroupOrder.Snapshot());
        assertThat(order("doSnapshot", follower, C)).isEqualTo(new GroupOrder.Elsewhere(C));
        Facts leaderless = new Facts(A, Optional.empty(), ABC, Set.of(), ABC);
        assertThat(refusal("removePeer", leaderless, GONE)).contains("no leader");
    }

    /** A real leader would take any voter out that it is told to. */
    @Test
    void whoIsListedIsNotRemovedByWayOfAnotherLeaderEither() {
        Facts follower = new Facts(A, Optional.of(B), ABC, Set.of(), ABC);

        assertThat(refusal("removePeer", follower, C)).contains("in the member list");
        assertThat(order("removePeer", follower, GONE)).isEqualTo(new GroupOrder.Elsewhere(B));
    }

    /** A real leader reads each of them as the address of that voter. */
    @Test
    void norIsItRemovedUnderAnotherSpelling() {
        Facts follower = new Facts(A, Optional.of(B), ABC, Set.of(), ABC);

        for (String spelling : List.of(C + ":0", C + "::5", C.replace(":", ":0"))) {
            assertThat(refusal("removePeer", follower, spelling)).contains("is no address");
        }
    }

    @Test
    void aVoterIsRemovedOnlyWhenNobodyListsItAndAMajorityStays() {
        Set<String> four = Set.of(A, B, C, GONE);
        Facts whole = new Facts(A, Optional.of(A), four, ABC, ABC);

        assertThat(order("removePeer", whole, GONE)).isEqualTo(new GroupOrder.Remove(GONE));
        assertThat(order("removePeer", whole, "10.0.0.8:7848")).isEqualTo(new GroupOrder.Nothing());
        assertThat(refusal("removePeer", whole, C)).contains("in the member list");
        Facts torn = new Facts(A, Optional.of(A), four, Set.of(A, GONE), ABC);
        assertThat(refusal("removePeer", torn, GONE)).contains("only 1", "no majority");
    }

    /** Not "done", as if it had voted before. */
    @Test
    void whatIsNoAddressIsNamed() {
        Facts facts = new Facts(A, Optional.of(A), ABC, ABC, ABC);

        assertThat(refusal("removePeer", facts, "10.0.0.9")).startsWith("10.0.0.9 is no address");
        assertThat(refusal("transferLeader", facts, "b:x")).contains("raft port");
    }

    @Test
    void nothingThatCouldDropAcknowledgedWritesIsDone() {
        Facts facts = new Facts(A, Optional.of(A), ABC, Set.of(A), ABC);

        assertThat(refusal("resetPeers", facts, A)).contains("acknowledged", "catamaran rebuild");
        assertThat(refusal("changePeers", facts, A, B)).contains("member list");
        assertThat(refusal("restRaftCluster", facts, A)).contains("member list");
        assertThat(order("changePeers", facts, C, B, A)).isEqualTo(new GroupOrder.Nothing());
        assertThat(refusal("explode", facts)).isEqualTo("Not support command : explode");
    }

    private static GroupOrder order(String command, Facts facts, String... peers) {
        return GroupOrder.of(command, List.of(peers), facts);
    }

    private static String refusal(String command, Facts facts, String... peers) {
        return ((GroupOrder.Refused) order(command, facts, peers)).because();
    }
}
