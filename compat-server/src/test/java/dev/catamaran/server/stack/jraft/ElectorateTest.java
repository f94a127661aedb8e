package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.rpc.CliRequests.AddPeerRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.ChangePeersRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.GetPeersRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.RemovePeerRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.ResetPeerRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.protobuf.Message;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.wire.CarriedWrites;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ElectorateTest {

    private static final String OURS = "127.0.0.1:8848";
    private static final String REAL = "127.0.0.1:8858";
    private static final String OUR_PEER = "127.0.0.1:7848";
    private static final String REAL_PEER = "127.0.0.1:7858";
    private static final String STRANGER = "127.0.0.1:7868";

    private static final Electorate BEFORE =
            new Electorate(List.of(OURS, REAL), List.of(OURS), false, Set.of());
    private static final Electorate FINAL =
            new Electorate(List.of(OURS, REAL), List.of(OURS), true, Set.of());

    @Test
    void onlyPlannedMembersVoteBeforeTheUpgradeIsFinal() {
        for (String group : List.of(Groups.INSTANCES, Groups.KEY_VALUES, Groups.TRANSITION)) {
            assertThat(BEFORE.voters(group)).containsExactly(OURS);
            assertThat(BEFORE.isKept(group)).isTrue();
        }
        for (Message ours : fromSender(Groups.INSTANCES, OUR_PEER)) {
            assertThat(BEFORE.refusal(ours)).as(ours.getClass().getSimpleName()).isEmpty();
        }
        for (String stranger : List.of(REAL_PEER, STRANGER, "", "nonsense", OUR_PEER + ":0:1:2")) {
            for (Message foreign : fromSender(Groups.INSTANCES, stranger)) {
                assertThat(BEFORE.refusal(foreign))
                        .as(stranger + " " + foreign.getClass().getSimpleName())
                        .isNotEmpty();
            }
        }
    }

    @Test
    void allMembersOfTheListVoteTogetherOnceItIs() {
        assertThat(FINAL.voters(Groups.INSTANCES)).containsExactly(OURS, REAL);
        assertThat(FINAL.voters(Groups.TRANSITION)).containsExactly(OURS);
        for (Message real : fromSender(Groups.INSTANCES, REAL_PEER)) {
            assertThat(FINAL.refusal(real)).as(real.getClass().getSimpleName()).isEmpty();
        }
        for (Message real : fromSender(Groups.TRANSITION, REAL_PEER)) {
            assertThat(FINAL.refusal(real)).as(real.getClass().getSimpleName()).isNotEmpty();
        }
        for (Message foreign : fromSender(Groups.INSTANCES, STRANGER)) {
            assertThat(FINAL.refusal(foreign)).as(foreign.getClass().getSimpleName()).isNotEmpty();
        }
    }

    @Test
    void votersBesideRealServersAreChangedByThemselvesOnly() {
        Electorate allOurs = new Electorate(List.of(OURS), List.of(OURS), true, Set.of());

        assertThat(FINAL.isKept(Groups.INSTANCES)).isFalse();
        assertThat(FINAL.isKept(Groups.TRANSITION)).isTrue();
        assertThat(allOurs.isKept(Groups.INSTANCES)).isTrue();
    }

    @Test
    void aForwardedWriteNeedsASignatureUntilRealServersVote() {
        WriteRequest real = WriteRequest.newBuilder().setGroup(Groups.INSTANCES).build();

        assertThat(BEFORE.refusal(real)).isNotEmpty();
        assertThat(
                        BEFORE.refusal(
                                WriteMetadata.put(
                                        real, new WriteOrigin(WriteOrigin.Kind.CLIENT, 3))))
                .isEmpty();
        assertThat(FINAL.refusal(real)).isEmpty();
    }

    @Test
    void oneWriteWithoutASignatureHoldsUpAllThatCameWithIt() {
        WriteRequest real = WriteRequest.newBuilder().setGroup(Groups.INSTANCES).build();
        WriteRequest ours = WriteMetadata.put(real, new WriteOrigin(WriteOrigin.Kind.CLIENT, 3));
        CarriedWrites signed = CarriedWrites.newBuilder().addWrites(ours).addWrites(ours).build();

        assertThat(BEFORE.refusal(signed)).isEmpty();
        assertThat(BEFORE.refusal(signed.toBuilder().addWrites(real).build())).isNotEmpty();
    }

    @Test
    void whoIsInTheListIsAddedAndWhoHasLeftItIsRemoved() {
        assertThat(FINAL.refusal(peers())).isEmpty();
        assertThat(BEFORE.refusal(peers())).isNotEmpty();
        assertThat(FINAL.refusal(add(REAL_PEER))).isEmpty();
        assertThat(FINAL.refusal(add(STRANGER))).isNotEmpty();
        assertThat(BEFORE.refusal(add(OUR_PEER))).isNotEmpty();
        assertThat(FINAL.refusal(remove(STRANGER))).isEmpty();
    }

    @Test
    void anOutdatedListOfAnotherTakesNoLivingVoterAway() {
        Electorate without = new Electorate(List.of(OURS, REAL), List.of(OURS), true, Set.of(REAL));

        assertThat(FINAL.refusal(remove(REAL_PEER)).orElseThrow()).contains("stop it first");
        assertThat(without.refusal(remove(REAL_PEER))).isEmpty();
    }

    @Test
    void wholeSetsOfVotersAreNeverReplacedOverTheNetwork() {
        ChangePeersRequest change =
                ChangePeersRequest.newBuilder()
                        .setGroupId(Groups.INSTANCES)
                        .setLeaderId("")
                        .addNewPeers(REAL_PEER)
                        .build();
        ResetPeerRequest reset =
                ResetPeerRequest.newBuilder()
                        .setGroupId(Groups.INSTANCES)
                        .setPeerId(OUR_PEER)
                        .addNewPeers(REAL_PEER)
                        .build();

        assertThat(FINAL.refusal(change)).isNotEmpty();
        assertThat(FINAL.refusal(reset)).isNotEmpty();
    }

    private static GetPeersRequest peers() {
        return GetPeersRequest.newBuilder().setGroupId(Groups.INSTANCES).build();
    }

    private static AddPeerRequest add(String peer) {
        return AddPeerRequest.newBuilder()
                .setGroupId(Groups.INSTANCES)
                .setLeaderId("")
                .setPeerId(peer)
                .build();
    }

    private static RemovePeerRequest remove(String peer) {
        return RemovePeerRequest.newBuilder()
                .setGroupId(Groups.INSTANCES)
                .setLeaderId("")
                .setPeerId(peer)
                .build();
    }

    /** One of each message that names its sender. */
    private static List<Message> fromSender(String group, String sender) {
        return List.of(
                AppendEntriesRequest.newBuilder()
                        .setGroupId(group)
                        .setServerId(sender)
                        .setPeerId("127.0.0.1:7848")
                        .setTerm(1_000)
                        .setPrevLogTerm(0)
                        .setPrevLogIndex(0)
                        .setCommittedIndex(0)
                        .build(),
                RequestVoteRequest.newBuilder()
                        .setGroupId(group)
                        .setServerId(sender)
                        .setPeerId("127.0.0.1:7848")
                        .setTerm(1_000)
                        .setLastLogTerm(1_000)
                        .setLastLogIndex(1_000)
                        .setPreVote(true)
                        .build(),
                InstallSnapshotRequest.newBuilder()
                        .setGroupId(group)
                        .setServerId(sender)
                        .setPeerId("127.0.0.1:7848")
                        .setTerm(1_000)
                        .setUri("remote://127.0.0.1:7858/1")
                        .setMeta(
                                SnapshotMeta.newBuilder()
                                        .setLastIncludedIndex(1)
                                        .setLastIncludedTerm(1))
                        .build(),
                TimeoutNowRequest.newBuilder()
                        .setGroupId(group)
                        .setServerId(sender)
                        .setPeerId("127.0.0.1:7848")
                        .setTerm(1_000)
                        .build(),
                ReadIndexRequest.newBuilder().setGroupId(group).setServerId(sender).build());
    }
}
