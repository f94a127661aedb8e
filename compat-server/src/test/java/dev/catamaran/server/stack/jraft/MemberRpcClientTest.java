package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import dev.catamaran.server.MemberPorts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A real 1.x server has no raft port, and JRaft asks for it for as long as it is in the list. */
class MemberRpcClientTest {

    private static final int TIMEOUT_MS = 3_000;

    @Test
    void aPortThatDoesNotAnswerIsToldOnceAndOnceMoreWhenItDoes() throws Exception {
        RaftPort.prepare(RaftAccess.MEMBERS);
        Endpoint peer = new Endpoint("127.0.0.1", MemberPorts.free());
        Logger logger = (Logger) LoggerFactory.getLogger(MemberRpcClient.class);
        ListAppender<ILoggingEvent> told = new ListAppender<>();
        told.start();
        logger.addAppender(told);
        RpcClient client = RpcFactoryHelper.rpcFactory().createRpcClient();
        client.init(new RpcOptions());
        try {
            for (int i = 0; i < 5; i++) {
                assertThat(ping(client, peer)).isNotZero();
            }
            assertThat(messages(told)).singleElement().asString().startsWith("raft-port-silent");

            RpcServer server = RaftRpcServerFactory.createAndStartRaftRpcServer(peer);
            try {
                await().atMost(Duration.ofSeconds(30)).until(() -> ping(client, peer) == 0);
                assertThat(ping(client, peer)).isZero();
            } finally {
                server.shutdown();
            }
            assertThat(messages(told)).hasSize(2).last().asString().startsWith("raft-port-answers");
        } finally {
            client.shutdown();
            logger.detachAppender(told);
        }
    }

    private static List<String> messages(ListAppender<ILoggingEvent> told) {
        return told.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private static int ping(RpcClient client, Endpoint peer) throws Exception {
        PingRequest ping = PingRequest.newBuilder().setSendTimestamp(1).build();
        return ((ErrorResponse) client.invokeSync(peer, ping, TIMEOUT_MS)).getErrorCode();
    }
}
