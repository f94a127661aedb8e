package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.CliRequests.ResetPeerRequest;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import dev.catamaran.judgement.Phase;
import dev.catamaran.server.stack.WriteDeadline;
import dev.catamaran.wire.CarriedWrites;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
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

    /** On a lossy network one came 26 s late, and undid two that were acknowledged meanwhile. */
    @Test
    void aWriteThatIsLateIsNotLookedAt() throws Exception {
        try (ThreeMembers members =
                new ThreeMembers(
                        root,
                        new FixedWatch(FixedWatch.in(Phase.JRAFT, 3)),
                        new RaftAccess(true, Optional.empty()))) {
            String address = members.addresses().get(0);
            members.start(address);
            AtomicLong heldUpNanos = new AtomicLong();
            WriteDeadline deadline =
                    new WriteDeadline(
                            Duration.ofMinutes(1), () -> System.nanoTime() - heldUpNanos.get());
            RpcClient client = RpcFactoryHelper.rpcFactory().createRpcClient();
            client.init(new RpcOptions());
            ThrowingCallable write =
                    () ->
                            client.invokeSync(
                                    PeerAddresses.peer(address).getEndpoint(),
                                    CarriedWrites.getDefaultInstance(),
                                    ThreeMembers.SOON.toMillis());
            Runnable isRefused =
                    () -> assertThatThrownBy(write).hasStackTraceContaining("too late");
            try {
                // the first brings the clock
                DeadlineHeader.over(deadline, isRefused);
                heldUpNanos.set(Duration.ofMinutes(2).toNanos());
                DeadlineHeader.over(deadline, isRefused);
                DeadlineHeader.over(deadline, () -> assertThatNoException().isThrownBy(write));
            } finally {
                client.shutdown();
            }
        }
    }
}
