package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Phase;
import dev.catamaran.server.stack.jraft.GroupCommands.End;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class GroupCommandsTest {

    @TempDir Path root;

    @Test
    void leadershipMovesToTheNamedMemberAndOnlyTheLeaderMovesIt() throws Exception {
        FixedWatch watch = new FixedWatch(FixedWatch.in(Phase.JRAFT, 1));
        try (ThreeMembers members = ThreeMembers.started(root, watch)) {
            members.awaitReady();
            JRaftServer leader = members.leaderOf(Groups.INSTANCES);
            JRaftServer next =
                    members.all().stream().filter(one -> one != leader).findFirst().orElseThrow();
            String address = members.addressOf(next);
            List<String> peer = List.of(PeerAddresses.peer(address).toString());

            assertThat(run(next, "transferLeader", peer))
                    .isEqualTo(new End.Elsewhere(members.addressOf(leader)));
            assertThat(run(leader, "transferLeader", peer)).isEqualTo(new End.Done());
            await().atMost(ThreeMembers.SOON)
                    .until(() -> members.leaderOf(Groups.INSTANCES) == next);
            assertThat(run(next, "removePeer", peer)).isInstanceOf(End.Failed.class);
            assertThat(run(next, "doSnapshot", peer)).isEqualTo(new End.Done());
        }
    }

    private static End run(JRaftServer member, String command, List<String> peers)
            throws Exception {
        return member.commands().run(Groups.INSTANCES, command, peers).get(30, TimeUnit.SECONDS);
    }
}
