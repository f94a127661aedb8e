package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewGroupsTest {

    /** Beginning a group raises its term, and the answer to the next heartbeat deposes a leader. */
    @Test
    void aGroupWhoseLeaderHasCalledIsNotBegunAgain(@TempDir Path home) throws IOException {
        List<String> all = ThreeMembers.freeAddresses();
        String self = all.get(0);
        String leader = PeerAddresses.peer(all.get(1)).toString();
        Duration never = Duration.ofHours(1);
        try (JRaftServer member =
                new JRaftServer(
                        new JRaftSettings(
                                home, self, all, all, never, never, RaftAccess.MEMBERS, false))) {
            member.newGroups().askFirst();
            member.start(new FixedWatch(FixedWatch.in(Phase.LEGACY, 0)));
            RaftGroup led = member.group(Groups.INSTANCES);
            ((NodeImpl) led.node().orElseThrow())
                    .handleAppendEntriesRequest(
                            AppendEntriesRequest.newBuilder()
                                    .setGroupId(led.name())
                                    .setServerId(leader)
                                    .setPeerId(PeerAddresses.peer(self).toString())
                                    .setTerm(2)
                                    .setPrevLogIndex(493)
                                    .setPrevLogTerm(2)
                                    .setCommittedIndex(493)
                                    .build(),
                            null);

            member.newGroups().look(List.of(self), List.of(), false);

            assertThat(led.view().leader()).isEqualTo(leader);
            assertThat(led.view().peers()).isEmpty();
            assertThat(member.group(Groups.TRANSITION).view().peers()).hasSize(1);
            assertThat(member.newGroups().areOpen()).isTrue();
        }
    }
}
