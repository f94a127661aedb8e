package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.CliRequests.ResetPeerRequest;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import dev.catamaran.judgement.Phase;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftPortTest {

    @TempDir Path root;

    /** Real servers ask to change the voters of groups of these names all the while. */
    @Test
    void aPortThatIsOpenToAnyAddressStillKeepsItsVoters() throws Exception {
        FixedWatch watch = new FixedWatch(FixedWatch.in(Phase.JRAFT, 3));
        try (ThreeMembers members =
                new ThreeMembers(root, watch, new RaftAccess(false, Optional.empty()))) {
            String address = members.addresses().get(0);
            JRaftServer member = members.start(address);
            PeerId peer = PeerAddresses.peer(address);
            ResetPeerRequest alone =
                    ResetPeerRequest.newBuilder()
                            .setGroupId(Groups.INSTANCES)
                            .setPeerId(peer.toString())
                            .addNewPeers(peer.toString())
                            .build();
            RpcClient client = RpcFactoryHelper.rpcFactory().createRpcClient();
            client.init(new RpcOptions());
            try {
                assertThatThrownBy(
                                () ->
                                        client.invokeSync(
                                                peer.getEndpoint(),
                                                alone,
                                                ThreeMembers.SOON.toMillis()))
                        .hasStackTraceContaining("not changed over the network");
            } finally {
                client.shutdown();
            }
            assertThat(member.group(Groups.INSTANCES).view().peers()).hasSize(3);
        }
    }
}
