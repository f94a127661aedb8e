package dev.catamaran.server.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.HttpTrouble;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.async.methods.SimpleHttpRequest;
import org.apache.hc.client5.http.async.methods.SimpleHttpResponse;
import org.apache.hc.client5.http.async.methods.SimpleRequestProducer;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.client5.http.impl.async.HttpAsyncClients;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.nio.AsyncRequestProducer;
import org.apache.hc.core5.http.nio.AsyncResponseConsumer;
import org.apache.hc.core5.http2.HttpVersionPolicy;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.pool.PoolConcurrencyPolicy;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.util.Timeout;

/** The HTTP connections to upstreams. It never repeats a request and follows no redirect. */
public final class UpstreamClient implements AutoCloseable {

    /**
     * Marks every call, so that a member refuses one that reaches it and no call goes in circles.
     */
    public static final String RELAYED = "X-Catamaran-Relayed";

    private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(1);

    /** Below the time after which Tomcat closes an idle connection. */
    private static final Timeout IDLE = Timeout.ofSeconds(10);

    private static final Duration OWN_CALL_TIMEOUT = Duration.ofSeconds(3);

    /** Each long poll has a connection; {@link HttpRelay} limits their number. */
    private static final int MAX_CONNECTIONS = 100_000;

    /** A connection has three buffers of this size. They grow to the longest head that it sends. */
    static final int BUFFER_BYTES = 1 << 10;

    private final Map<String, String> identity;
    private final CloseableHttpAsyncClient http;

    /**
     * A started client.
     *
     * @param identity the header that proves membership; empty if none is configured
     */
    public UpstreamClient(Map<String, String> identity) {
        this.identity = Map.copyOf(identity);
        this.http =
                HttpAsyncClients.custom()
                        .setIoReactorExceptionCallback(HttpTrouble::log)
                        .setConnectionManager(
                                PoolingAsyncClientConnectionManagerBuilder.create()
                                        .setPoolConcurrencyPolicy(PoolConcurrencyPolicy.LAX)
                                        .setMaxConnPerRoute(MAX_CONNECTIONS)
                                        .setDefaultTlsConfig(
                                                TlsConfig.custom()
                                                        .setVersionPolicy(
                                                                HttpVersionPolicy.FORCE_HTTP_1)
                                                        .build())
                                        .setDefaultConnectionConfig(
                                                ConnectionConfig.custom()
                                                        .setConnectTimeout(CONNECT_TIMEOUT)
                                                        .setIdleTimeout(IDLE)
                                                        .build())
                                        .build())
                        .setHttp1Config(Http1Config.custom().setBufferSize(BUFFER_BYTES).build())
                        .setIOReactorConfig(
                                IOReactorConfig.custom()
                                        .setIoThreadCount(1)
                                        .setTcpNoDelay(true)
                                        .build())
                        .evictIdleConnections(IDLE)
                        .disableAutomaticRetries()
                        .disableRedirectHandling()
                        .disableCookieManagement()
                        .disableContentCompression()
                        .disableAuthCaching()
                        .setUserAgent("Catamaran-Relay")
                        .build();
        http.start();
    }

    /** This member's own GET, made as a server of the cluster. */
    public CompletableFuture<SimpleHttpResponse> get(
            Upstream server, String pathAndQuery, Map<String, String> headers) {
        SimpleHttpRequest request = request("GET", server, pathAndQuery);
        request.setHeader("User-Agent", HttpMemberClient.USER_AGENT);
        identity.forEach(request::setHeader);
        headers.forEach(request::setHeader);
        return send(request);
    }

    /** Posts a form without this member's identity. */
    public CompletableFuture<SimpleHttpResponse> post(Upstream server, String path, String form) {
        SimpleHttpRequest request = request("POST", server, path);
        request.setBody(form, ContentType.APPLICATION_FORM_URLENCODED.withCharset(UTF_8));
        return send(request);
    }

    /** The body of an answer as text. */
    public static String text(SimpleHttpResponse response) {
        return new String(requireNonNullElse(response.getBodyBytes(), new byte[0]), UTF_8);
    }

    private static SimpleHttpRequest request(String method, Upstream server, String pathAndQuery) {
        SimpleHttpRequest request =
                new SimpleHttpRequest(
                        method, host(server), server.base().getRawPath() + pathAndQuery);
        request.setHeader(RELAYED, "true");
        return request;
    }

    static HttpHost host(Upstream server) {
        URI base = server.base();
        return new HttpHost(base.getScheme(), base.getHost(), server.port());
    }

    private CompletableFuture<SimpleHttpResponse> send(SimpleHttpRequest request) {
        return send(
                        SimpleRequestProducer.create(request),
                        org.apache.hc.client5.http.async.methods.SimpleResponseConsumer.create(),
                        OWN_CALL_TIMEOUT)
                .orTimeout(2 * OWN_CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Sends a request. Failing the result from outside closes the connection.
     *
     * @param silence how long the server may send nothing
     */
    <T> CompletableFuture<T> send(
            AsyncRequestProducer request, AsyncResponseConsumer<T> consumer, Duration silence) {
        HttpClientContext context = HttpClientContext.create();
        context.setRequestConfig(
                RequestConfig.custom().setResponseTimeout(Timeout.of(silence)).build());
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            Future<T> call = http.execute(request, consumer, context, new Completion<>(result));
            result.whenComplete(
                    (done, failure) -> {
                        if (failure != null) {
                            call.cancel(true);
                        }
                    });
        } catch (IllegalStateException closed) {
            result.completeExceptionally(closed);
        }
        return result;
    }

    private record Completion<T>(CompletableFuture<T> result) implements FutureCallback<T> {
        @Override
        public void completed(T value) {
            result.complete(value);
        }

        @Override
        public void failed(Exception failure) {
            result.completeExceptionally(failure);
        }

        @Override
        public void cancelled() {
            result.completeExceptionally(new IOException("the call was cancelled"));
        }
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }
}
