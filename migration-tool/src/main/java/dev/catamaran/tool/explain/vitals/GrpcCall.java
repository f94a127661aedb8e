package dev.catamaran.tool.explain.vitals;

import com.google.protobuf.CodedOutputStream;
import dev.catamaran.tool.live.HttpClientFactory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.hc.client5.http.async.methods.SimpleHttpRequest;
import org.apache.hc.client5.http.async.methods.SimpleHttpResponse;
import org.apache.hc.client5.http.async.methods.SimpleRequestBuilder;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/**
 * The question with which clients and servers of 2.x begin on a gRPC port (spec: jraft-groups 7.1,
 * 7.2). It registers nothing there. gRPC is HTTP/2, so the HTTP client can ask it.
 */
final class GrpcCall implements AutoCloseable {

    private static final Timeout CONNECT_LIMIT = Timeout.ofSeconds(2);

    /** As long as real clients wait for the answer. */
    private static final Timeout ANSWER_LIMIT = Timeout.ofSeconds(3);

    /** Both, and no more: a port that is dropped by a firewall never answers. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final String QUESTION = "ServerCheckRequest";
    private static final String ANSWER = "ServerCheckResponse";
    private static final String REFUSAL = "ErrorResponse";
    private static final String PERMISSION_DENIED = "7";

    private static final int METADATA = 2;
    private static final int BODY = 3;
    private static final int METADATA_TYPE = 3;
    private static final int ANY_VALUE = 2;

    private final CloseableHttpAsyncClient http;

    GrpcCall() {
        http =
                new HttpClientFactory(CONNECT_LIMIT, ANSWER_LIMIT)
                        .http2()
                        .disableRedirectHandling()
                        .build();
        http.start();
    }

    /** Why nobody can speak to a server of 2.x there; empty if it answers as one. */
    Optional<String> checkServer(String host, int port) {
        Reply reply = ask(host, port);
        // one that does not serve now says so: the way to it is open
        boolean server =
                reply.body().contains(ANSWER) || reply.body().contains(REFUSAL) || reply.denied();
        return reply.trouble().isEmpty() && !server
                ? Optional.of("it speaks gRPC, but is no server of 2.x")
                : reply.trouble();
    }

    /** Why nobody can speak gRPC there; empty if somebody does, whatever it serves. */
    Optional<String> checkGrpc(String host, int port) {
        return ask(host, port).trouble();
    }

    /**
     * An answer, or why there is none.
     *
     * @param denied whether the call was refused by its source, as a Catamaran member refuses all
     *     but other members at the servers' port
     */
    private record Reply(Optional<String> trouble, String body, boolean denied) {
        static Reply none(String trouble) {
            return new Reply(Optional.of(trouble), "", false);
        }
    }

    private Reply ask(String host, int port) {
        if (port < 1 || port > 65_535) {
            return Reply.none("there is no such port");
        }
        SimpleHttpRequest request =
                SimpleRequestBuilder.post(
                                URI.create("http://" + host + ":" + port + "/Request/request"))
                        .addHeader("te", "trailers")
                        .setBody(framed(payload()), ContentType.create("application/grpc"))
                        .build();
        Future<SimpleHttpResponse> answer = http.execute(request, null);
        try {
            return read(answer.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException e) {
            return Reply.none(why(e.getCause() == null ? e : e.getCause()));
        } catch (TimeoutException e) {
            answer.cancel(true);
            return Reply.none("no answer within " + PATIENCE.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Reply.none("interrupted");
        }
    }

    private static Reply read(SimpleHttpResponse response) {
        // an answer without a body has no type but in its header: that to an unknown method
        Header type = response.getFirstHeader("content-type");
        if (type == null || !type.getValue().startsWith("application/grpc")) {
            return Reply.none("what answers there does not speak gRPC");
        }
        Header status = response.getFirstHeader("grpc-status");
        byte[] body = response.getBodyBytes();
        return new Reply(
                Optional.empty(),
                body == null ? "" : new String(body, StandardCharsets.ISO_8859_1),
                status != null && status.getValue().equals(PERMISSION_DENIED));
    }

    private static String why(Throwable failure) {
        return failure.getMessage() == null
                ? failure.getClass().getSimpleName()
                : failure.getMessage();
    }

    private static byte[] payload() {
        byte[] metadata = field(METADATA_TYPE, QUESTION.getBytes(StandardCharsets.UTF_8));
        byte[] body = field(ANY_VALUE, "{}".getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream payload = new ByteArrayOutputStream();
        payload.writeBytes(field(METADATA, metadata));
        payload.writeBytes(field(BODY, body));
        return payload.toByteArray();
    }

    private static byte[] field(int number, byte[] value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(bytes);
            out.writeByteArray(number, value);
            out.flush();
        } catch (IOException e) {
            throw new AssertionError("memory does not fail", e);
        }
        return bytes.toByteArray();
    }

    /** A message goes behind a zero (not compressed) and its length in four bytes. */
    private static byte[] framed(byte[] message) {
        return ByteBuffer.allocate(message.length + 5)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array();
    }

    @Override
    public void close() {
        http.close(CloseMode.GRACEFUL);
    }
}
