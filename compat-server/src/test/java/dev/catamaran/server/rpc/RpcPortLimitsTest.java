package dev.catamaran.server.rpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.catamaran.server.limit.CallerLimits;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RpcPortLimitsTest {
    private static final Duration NEVER = Duration.ofMinutes(10);

    /** One address may have 1.5 MB in flight. */
    private static final long HEAP = 10_000_000;

    private static final String MEGABYTE = "x".repeat(1_000_000);

    private final CompletableFuture<Boolean> holding = new CompletableFuture<>();
    private final CompletableFuture<Payload> held = new CompletableFuture<>();
    private CallerLimits limits;
    private RpcPort port;
    private int number;
    private ManagedChannel channel;

    private final class Answers implements Desk {
        @Override
        public String callers() {
            return "clients";
        }

        @Override
        public String otherwise() {
            return "the test fails";
        }

        @Override
        public CompletableFuture<Payload> answer(Payload asked, Caller from) {
            if (asked.type().equals("Hold")) {
                holding.complete(true);
                return held;
            }
            String json = asked.type().equals("Large") ? MEGABYTE + MEGABYTE : "{}";
            return CompletableFuture.completedFuture(Payload.of("Answer", json));
        }
    }

    private void open(long heap, Duration timeout) throws IOException {
        limits = new CallerLimits(heap, 1_000, timeout);
        number = RpcCaller.freePort();
        port = new RpcPort(new Answers(), (request, reply, nanos) -> {}, limits);
        port.open("127.0.0.1:" + (number - RpcPort.FOR_CLIENTS), RpcPort.FOR_CLIENTS);
        channel = NettyChannelBuilder.forAddress("127.0.0.1", number).usePlaintext().build();
    }

    @AfterEach
    void everythingIsGivenBack() {
        channel.shutdownNow();
        try {
            until(() -> limits.inFlight().taken() + limits.openCalls().taken() == 0);
        } finally {
            port.close();
        }
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(2)).atMost(Duration.ofSeconds(60)).until(condition);
    }

    private Payload ask(String type, String json, CallOptions options) {
        return ClientCalls.blockingUnaryCall(
                channel, RpcPort.REQUEST, options, Payload.of(type, json));
    }

    private Payload ask(String type, String json) {
        return ask(type, json, CallOptions.DEFAULT);
    }

    @Test
    void aMessageCountsUntilItIsHandledEvenIfItsCallerCancels() throws IOException {
        open(HEAP, NEVER);
        Future<Payload> first =
                ClientCalls.futureUnaryCall(
                        channel.newCall(RpcPort.REQUEST, CallOptions.DEFAULT),
                        Payload.of("Hold", MEGABYTE));
        until(holding::isDone);
        first.cancel(true);

        assertThatThrownBy(() -> ask("Any", MEGABYTE)).hasMessageContaining("RESOURCE_EXHAUSTED");
        assertThat(ask("Any", "{}").type()).isEqualTo("Answer");

        held.complete(Payload.of("Answer", "{}"));
        until(() -> limits.inFlight().taken() == 0);
        assertThat(ask("Any", MEGABYTE).type()).isEqualTo("Answer");
    }

    @Test
    void aCompressedMessageAndAnAnswerCountToo() throws IOException {
        open(HEAP, NEVER);
        CallOptions gzip = CallOptions.DEFAULT.withCompression("gzip");

        assertThat(ask("Any", "{}", gzip).type()).isEqualTo("Answer");
        assertThatThrownBy(() -> ask("Any", MEGABYTE + MEGABYTE, gzip))
                .isInstanceOf(io.grpc.StatusRuntimeException.class);
        assertThat(RpcCaller.json(ask("Large", "{}")).path("message").asString())
                .startsWith("not now");
    }

    @Test
    void oneConnectionTooManyIsClosed() throws IOException {
        // one address may have one connection
        open(100_000, NEVER);
        assertThat(ask("Any", "{}").type()).isEqualTo("Answer");

        try (Socket second = new Socket(InetAddress.getLoopbackAddress(), number)) {
            second.setSoTimeout(40_000);
            assertThat(second.getInputStream().read()).isEqualTo(-1);
        }

        assertThat(ask("Any", "{}").type()).isEqualTo("Answer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/Request/request", "/BiRequestStream/requestBiStream"})
    void aStalledMessageLosesItsConnection(String path) throws IOException {
        open(HEAP, Duration.ofMillis(1));
        StringBuilder headers = new StringBuilder();
        for (String header :
                List.of(
                        ":method POST",
                        ":scheme http",
                        ":path " + path,
                        "te trailers",
                        "content-type application/grpc")) {
            headers.append('\0');
            for (String text : header.split(" ", 2)) {
                headers.append((char) text.length()).append(text);
            }
        }

        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), number)) {
            socket.setSoTimeout(40_000);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(ISO_8859_1));
            frame(out, 4, 0, 0, "");
            frame(out, 1, 4, 1, headers.toString());
            // five bytes announce a message of 65,536, and one of those follows
            frame(out, 0, 0, 1, "\0\0\1\0\0x");

            assertThat(socket.getInputStream().readAllBytes()).as("all until the end").isNotEmpty();
        }
    }

    /** Writes an HTTP/2 frame. */
    private static void frame(DataOutputStream out, int type, int flags, int stream, String bytes)
            throws IOException {
        out.writeInt(bytes.length() << 8 | type);
        out.writeByte(flags);
        out.writeInt(stream);
        out.write(bytes.getBytes(ISO_8859_1));
    }
}
