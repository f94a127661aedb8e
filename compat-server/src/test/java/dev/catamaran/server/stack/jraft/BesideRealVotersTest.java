package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import dev.catamaran.judgement.MemberEvidence;
import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.v1.BatchRequests;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.stack.WriteResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member of ours whose address real 1.4 servers have among the voters of their group. */
@Tag("full")
class BesideRealVotersTest {

    @TempDir Path root;

    @Test
    void leavesTheLeadToRealServersAndTakesNoSnapshotOfAPart() throws Exception {
        FixedWatch watch = new FixedWatch(FixedWatch.in(Phase.LEGACY, 0));
        try (ThreeMembers members = ThreeMembers.started(root, watch)) {
            members.awaitReady();
            JRaftServer ours = members.leaderOf(Groups.KEY_VALUES);
            String self = members.addressOf(ours);
            List<MemberInfo> seen =
                    members.addresses().stream().map(one -> info(one, one.equals(self))).toList();
            RaftGroup group = ours.group(Groups.KEY_VALUES);
            long term = group.leaderTerm().orElseThrow();
            group.propose(KeyValuesState.put(SwitchRecord.DEFAULTS), term).join();

            ours.keepVoters(Optional::empty, () -> seen);

            assertThat(snapshot(group).isOk()).as("a snapshot of a part").isFalse();
            await("a real server leads")
                    .atMost(ThreeMembers.SOON)
                    .until(
                            () ->
                                    Groups.REGISTRY.stream()
                                            .map(ours::group)
                                            .map(RaftGroup::leader)
                                            .allMatch(
                                                    leader ->
                                                            leader.filter(one -> !one.equals(self))
                                                                    .isPresent()));
            assertThat(ours.views().get(Groups.KEY_VALUES).peers()).hasSize(3);
        }
    }

    @Test
    void passesOnAWriteThatANacosServerHasSentToTheFormerLeader() throws Exception {
        FixedWatch watch = new FixedWatch(FixedWatch.in(Phase.JRAFT, 4));
        RpcClient rpc = RpcFactoryHelper.rpcFactory().createRpcClient();
        try (ThreeMembers members = ThreeMembers.started(root, watch)) {
            members.awaitReady();
            // only then do members take the writes of Nacos servers
            watch.set(FixedWatch.in(Phase.FINALIZED, 5));
            rpc.init(new RpcOptions());
            JRaftServer leader = members.leaderOf(Groups.SERVICES);
            String nacos = members.addressOf(leader);
            String follower =
                    members.addresses().stream()
                            .filter(one -> !one.equals(nacos))
                            .findFirst()
                            .orElseThrow();
            ServiceKey orders = ServiceKey.of("", "", "orders");
            WriteRequest write = ServicesState.put(ServiceRecord.ofDefaults(orders));
            LeaderClient sender = new LeaderClient(rpc);
            assertThat(sender.send(follower, write).join())
                    .as("while a member leads")
                    .isEqualTo(
                            new WriteResult.NotNow("this member does not lead " + Groups.SERVICES));

            ((JRaftStack) members.member(follower).stack()).dispatcher().real(Set.of(nacos));

            assertThat(sender.send(follower, write).join()).isInstanceOf(WriteResult.Done.class);
            assertThat(leader.stack().copy().table().entry(orders)).isPresent();
        } finally {
            rpc.shutdown();
        }
    }

    @Test
    void asksOneRealServerAfterTheOtherAmongThoseThatAnswer() {
        PeerId one = new PeerId("127.0.0.1", 7001);
        PeerId two = new PeerId("127.0.0.1", 7002);
        PeerId ours = new PeerId("127.0.0.1", 7003);
        assertThat(LeadershipOffer.next(List.of(two, ours, one), Set.of(one, two), 0))
                .contains(one);
        assertThat(LeadershipOffer.next(List.of(two, ours, one), Set.of(one, two), 1))
                .contains(two);
        assertThat(LeadershipOffer.next(List.of(ours, two), Set.of(one, two), 0)).contains(two);
        assertThat(LeadershipOffer.next(List.of(ours), Set.of(one, two), 0)).isEmpty();
    }

    /** A real 2.0 server that takes a seat later would take them for the records of today. */
    @Test
    void whatRealServersLeftBehindGoesWhenAllMembersAreOursAndOnTheirWayUp() throws Exception {
        FixedWatch watch = new FixedWatch(FixedWatch.in(Phase.LEGACY, 0));
        try (ThreeMembers members = ThreeMembers.started(root, watch)) {
            JRaftServer leader = members.leaderOf(Groups.KEY_VALUES);
            RaftGroup group = leader.group(Groups.KEY_VALUES);
            KeyValuesState state = (KeyValuesState) group.state();
            long term = group.leaderTerm().orElseThrow();
            group.propose(KeyValuesState.put(SwitchRecord.DEFAULTS), term).join();
            group.propose(record(), term).join();
            List<MemberInfo> ours =
                    members.addresses().stream().map(one -> info(one, true)).toList();

            leader.keepVoters(Optional::empty, () -> ours);

            await().during(Duration.ofSeconds(3)).until(() -> state.copy().datums().size() == 2);
            watch.set(FixedWatch.in(Phase.MIRRORING, 1));
            await().atMost(ThreeMembers.SOON).until(() -> state.records().isEmpty());
            assertThat(state.switches()).isPresent();
        }
    }

    private static WriteRequest record() {
        String key = new LegacyKey.Service(ServiceKey.of("", "", "orders")).text();
        return Payloads.request(
                Groups.KEY_VALUES,
                BatchRequests.WRITE,
                BatchRequests.encodeWrite(List.of(new LegacyDatum(key, 0, "{}"))));
    }

    private static Status snapshot(RaftGroup group) {
        CompletableFuture<Status> end = new CompletableFuture<>();
        group.node().orElseThrow().snapshot(end::complete);
        return end.join();
    }

    private static MemberInfo info(String address, boolean self) {
        return new MemberInfo(
                address,
                self,
                self ? MemberInfo.Kind.CATAMARAN : MemberInfo.Kind.REAL,
                Optional.empty(),
                MemberInfo.Reach.GOOD,
                MemberEvidence.Sightings.NONE);
    }
}
