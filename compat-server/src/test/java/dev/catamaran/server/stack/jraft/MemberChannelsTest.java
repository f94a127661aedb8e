package dev.catamaran.server.stack.jraft;

import static org.awaitility.Awaitility.await;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MemberChannelsTest {
    /** Only an idle channel looks its peer's name up again before it connects. */
    @Test
    @Tag("slow")
    void anUnusedChannelForgetsItsPeersAddress() throws IOException {
        Server peer =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .build()
                        .start();
        ManagedChannel channel =
                new MemberChannels(Optional.empty(), new CallerCluster())
                        .builderForAddress("127.0.0.1", peer.getPort())
                        .usePlaintext()
                        .build();
        try {
            await().until(() -> channel.getState(true) == ConnectivityState.READY);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> channel.getState(false) == ConnectivityState.IDLE);
        } finally {
            channel.shutdownNow();
            peer.shutdownNow();
        }
    }
}
