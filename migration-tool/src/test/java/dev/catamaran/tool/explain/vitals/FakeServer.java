package dev.catamaran.tool.explain.vitals;

import dev.catamaran.tool.members.PortAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.Message;
import org.apache.hc.core5.http.URIScheme;
import org.apache.hc.core5.http.impl.bootstrap.HttpAsyncServer;
import org.apache.hc.core5.http.impl.bootstrap.HttpServer;
import org.apache.hc.core5.http.impl.bootstrap.ServerBootstrap;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.nio.AsyncRequestConsumer;
import org.apache.hc.core5.http.nio.AsyncServerRequestHandler;
import org.apache.hc.core5.http.nio.entity.BasicAsyncEntityConsumer;
import org.apache.hc.core5.http.nio.support.AsyncResponseBuilder;
import org.apache.hc.core5.http.nio.support.BasicRequestConsumer;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.http2.HttpVersionPolicy;
import org.apache.hc.core5.http2.impl.nio.bootstrap.H2ServerBootstrap;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.IOReactorConfig;

/** A real server as it looks from outside: one HTTP port, three gRPC ports, one clock. */
public final class FakeServer implements AutoCloseable {

    /** It hears by this one, too. */
    private static final String NAME = "localhost";

    private final int port;
    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private final List<HttpAsyncServer> grpc = new ArrayList<>();
    private final HttpServer http;
    private volatile Duration ahead = Duration.ZERO;
    private volatile String secret = "";
    private volatile String checkAnswer = "ServerCheckResponse";

    /** Answers at a free port and at those that belong to it, but for some. */
    public FakeServer(int... closedOffsets) throws Exception {
        port = PortAllocator.choose(1).get(0);
        http =
                ServerBootstrap.bootstrap()
                        .setCanonicalHostName("127.0.0.1")
                        .setLocalAddress(InetAddress.getLoopbackAddress())
                        .setListenerPort(port)
                        .register("*", (request, response, context) -> answer(request, response))
                        .register(
                                NAME,
                                "*",
                                (request, response, context) -> answer(request, response))
                        .create();
        http.start();
        for (int offset : List.of(-1000, 1000, 1001)) {
            if (java.util.Arrays.stream(closedOffsets).noneMatch(closed -> closed == offset)) {
                grpc.add(grpc(port + offset, offset < 0));
            }
        }
        with("/nacos/v1/ns/operator/metrics", "{\"status\":\"UP\"}");
        with("/nacos/v1/ns/service/list", "{\"count\":0,\"doms\":[]}");
    }

    private HttpAsyncServer grpc(int port, boolean raft)
            throws InterruptedException, ExecutionException {
        HttpAsyncServer server =
                H2ServerBootstrap.bootstrap()
                        .setCanonicalHostName("127.0.0.1")
                        .setVersionPolicy(HttpVersionPolicy.FORCE_HTTP_2)
                        // the one before at this port may have left connections that are ending
                        .setIOReactorConfig(
                                IOReactorConfig.custom().setSoReuseAddress(true).build())
                        .register("*", new ServerCheck(raft, () -> checkAnswer))
                        .register(NAME, "*", new ServerCheck(raft, () -> checkAnswer))
                        .create();
        server.start();
        server.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), URIScheme.HTTP)
                .get();
        return server;
    }

    /** Says what real servers say to {@code ServerCheckRequest}, and refuses any other question. */
    private record ServerCheck(boolean raft, Supplier<String> type)
            implements AsyncServerRequestHandler<Message<HttpRequest, byte[]>> {

        @Override
        public AsyncRequestConsumer<Message<HttpRequest, byte[]>> prepare(
                HttpRequest request, EntityDetails entity, HttpContext context) {
            return new BasicRequestConsumer<>(new BasicAsyncEntityConsumer());
        }

        @Override
        public void handle(
                Message<HttpRequest, byte[]> message, ResponseTrigger trigger, HttpContext context)
                throws org.apache.hc.core5.http.HttpException, IOException {
            // a frame of 26 bytes: the type in the metadata, an empty object as body
            String question = new String(message.getBody(), StandardCharsets.ISO_8859_1);
            boolean known =
                    !raft
                            && message.getHead().getPath().equals("/Request/request")
                            && question.contains("\u001a\u0012ServerCheckRequest")
                            && question.charAt(4) == question.length() - 5;
            AsyncResponseBuilder answer = AsyncResponseBuilder.create(200);
            if (known && type.get().isEmpty()) {
                answer.addHeader("content-type", "application/grpc").addHeader("grpc-status", "7");
            } else if (known) {
                answer.setEntity(
                        "\u0000…" + type.get() + "{}", ContentType.create("application/grpc"));
            } else {
                // a method that a server does not have is refused without a body
                answer.addHeader("content-type", "application/grpc").addHeader("grpc-status", "12");
            }
            trigger.submitResponse(answer.build(), context);
        }
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    /** Answers a path with 200 from now on. */
    public FakeServer with(String path, String text) {
        answers.put(path, text);
        return this;
    }

    /** Answers gRPC with PERMISSION_DENIED, as a member does to callers that are no members. */
    public void denyStrangers() {
        checkAnswer = "";
    }

    /** Sends away whoever connects by gRPC, as one that does not serve now. */
    public void refuseClients() {
        checkAnswer = "ErrorResponse";
    }

    /** Lives in the future. */
    public FakeServer ahead(Duration by) {
        ahead = by;
        return this;
    }

    /** Wants a login, or this header, {@code name: value}. */
    public FakeServer shut(String header) {
        secret = header;
        return this;
    }

    private void answer(ClassicHttpRequest request, ClassicHttpResponse response) {
        response.setHeader(
                "Date",
                DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
                        .format(ZonedDateTime.now(ZoneOffset.UTC).plus(ahead)));
        String path = request.getPath().replaceAll("\\?.*", "");
        boolean inside =
                secret.isEmpty()
                        || java.util.Arrays.stream(request.getHeaders())
                                .anyMatch(one -> one.toString().equals(secret));
        String text = answers.getOrDefault(request.getPath(), answers.get(path));
        if (path.endsWith("/service/list") && !inside) {
            response.setCode(403);
        } else if (text == null) {
            response.setCode(404);
        } else if (text.matches("(?s)50[03] .*")) {
            response.setCode(Integer.parseInt(text.substring(0, 3)));
            response.setEntity(new StringEntity(text.substring(4)));
        } else {
            response.setCode(200);
            response.setEntity(new StringEntity(text, ContentType.APPLICATION_JSON));
        }
    }

    @Override
    public void close() {
        grpc.forEach(server -> server.close(CloseMode.GRACEFUL));
        http.close(CloseMode.IMMEDIATE);
    }
}
