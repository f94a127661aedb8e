package dev.catamaran.server.health;

import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.server.health.Evidence.Verdict;
import dev.catamaran.server.member.HttpTrouble;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.async.methods.AbstractBinResponseConsumer;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.client5.http.impl.async.HttpAsyncClients;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.ConnectionRequestTimeoutException;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.nio.support.AsyncRequestBuilder;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.http2.HttpVersionPolicy;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.util.Timeout;

/** Asks for a page and looks at the status. */
final class HttpProber implements Prober {

    /** What real servers give an instance to accept, and again to answer. */
    private static final Timeout STEP = Timeout.ofMilliseconds(500);

    /** An answer that trickles in ends as well. */
    private static final long WHOLE_MS = 2_000;

    private static final int CONNECTIONS = 256;
    private static final Pattern NOT_ASCII = Pattern.compile("[^!-~]+");
    private static final int OK = 200;
    private static final int FOUND = 302;
    private static final int UNAVAILABLE = 503;

    private final CloseableHttpAsyncClient http;

    HttpProber(ThreadFactory threads) {
        this.http =
                HttpAsyncClients.custom()
                        .setIoReactorExceptionCallback(HttpTrouble::log)
                        .setConnectionManager(
                                PoolingAsyncClientConnectionManagerBuilder.create()
                                        .setMaxConnPerRoute(CONNECTIONS)
                                        .setMaxConnTotal(CONNECTIONS)
                                        .setDefaultTlsConfig(
                                                TlsConfig.custom()
                                                        .setVersionPolicy(
                                                                HttpVersionPolicy.FORCE_HTTP_1)
                                                        .build())
                                        .setDefaultConnectionConfig(
                                                ConnectionConfig.custom()
                                                        .setConnectTimeout(STEP)
                                                        .build())
                                        .build())
                        .setIOReactorConfig(IOReactorConfig.custom().setIoThreadCount(1).build())
                        .setThreadFactory(threads)
                        // a kept connection would hide an instance that takes no new ones
                        .setConnectionReuseStrategy((request, response, context) -> false)
                        .disableAutomaticRetries()
                        .disableRedirectHandling()
                        .disableCookieManagement()
                        .disableAuthCaching()
                        .setUserAgent("catamaran-health-check")
                        .build();
        this.http.start();
    }

    @Override
    public CompletableFuture<Evidence> probe(CheckTarget target, InetAddress address) {
        long began = System.nanoTime();
        CompletableFuture<Integer> answer = new CompletableFuture<>();
        HealthChecker.Http wanted = (HealthChecker.Http) target.checker();
        try {
            Future<Integer> call = send(target, wanted, address, answer);
            answer.orTimeout(WHOLE_MS, TimeUnit.MILLISECONDS)
                    .whenComplete((status, failure) -> call.cancel(true));
        } catch (MalformedURLException | RuntimeException e) {
            // a path or header that makes no request
            answer.completeExceptionally(e);
        }
        return answer.handle(
                (status, failure) ->
                        failure == null
                                ? new Evidence(
                                        verdict(status), TcpProber.tookMs(began), "http " + status)
                                : new Evidence(
                                        verdict(failure),
                                        TcpProber.tookMs(began),
                                        "http: " + failure));
    }

    private static Verdict verdict(Throwable failure) {
        if (failure instanceof ConnectionRequestTimeoutException) {
            return Verdict.NOT_ASKED;
        }
        return failure instanceof ConnectException ? Verdict.DEAD : Verdict.BAD;
    }

    private Future<Integer> send(
            CheckTarget target,
            HealthChecker.Http wanted,
            InetAddress address,
            CompletableFuture<Integer> answer)
            throws MalformedURLException {
        URL url = target.url();
        String path = escaped(url.getFile().startsWith("/") ? url.getFile() : "/" + url.getFile());
        HttpHost host =
                new HttpHost(
                        url.getProtocol(),
                        address,
                        url.getHost().replaceAll("[\\[\\]]", ""),
                        url.getPort() < 0 ? url.getDefaultPort() : url.getPort());
        AsyncRequestBuilder request = AsyncRequestBuilder.get().setHttpHost(host).setPath(path);
        headers(wanted.headers()).forEach(request::setHeader);
        HttpClientContext context = HttpClientContext.create();
        context.setRequestConfig(
                RequestConfig.custom()
                        .setConnectionRequestTimeout(STEP)
                        .setResponseTimeout(STEP)
                        .build());
        return http.execute(
                host, request.build(), new StatusOnly(answer), null, context, new End(answer));
    }

    /** Escapes what a request line cannot hold, such as a path in Chinese. */
    private static String escaped(String path) {
        return NOT_ASCII
                .matcher(path)
                .replaceAll(
                        found ->
                                URLEncoder.encode(found.group(), StandardCharsets.UTF_8)
                                        .replace("+", "%20"));
    }

    /** Nacos goes by 200 alone, whatever code is expected; busy and moved are no proof of death. */
    static Verdict verdict(int status) {
        if (status == OK) {
            return Verdict.GOOD;
        }
        return status == UNAVAILABLE || status == FOUND ? Verdict.BAD : Verdict.DEAD;
    }

    /**
     * Headers as operators write them: {@code name:value|name:value}. Nacos drops one whose value
     * is empty or has a colon.
     */
    static Map<String, String> headers(String text) {
        Map<String, String> headers = new TreeMap<>();
        for (String one : text.split("\\|", -1)) {
            String[] parts = one.split(":", 0);
            if (parts.length == 2 && !parts[0].isBlank()) {
                headers.put(parts[0].strip(), parts[1].strip());
            }
        }
        return headers;
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }

    /** Tells the status as soon as it is there; what follows is thrown away. */
    private static final class StatusOnly extends AbstractBinResponseConsumer<Integer> {

        private final CompletableFuture<Integer> answer;

        private StatusOnly(CompletableFuture<Integer> answer) {
            this.answer = answer;
        }

        @Override
        protected void start(HttpResponse response, ContentType contentType) {
            answer.complete(response.getCode());
        }

        @Override
        public void informationResponse(HttpResponse response, HttpContext context) {
            // the answer is still to come
        }

        @Override
        protected int capacityIncrement() {
            return Short.MAX_VALUE;
        }

        @Override
        protected void data(ByteBuffer source, boolean endOfStream) {
            source.position(source.limit());
        }

        @Override
        protected Integer buildResult() {
            return 0;
        }

        @Override
        public void failed(Exception cause) {
            // told by the callback
        }

        @Override
        public void releaseResources() {
            // it holds none
        }
    }

    /** Tells why there is no status. */
    private record End(CompletableFuture<Integer> answer) implements FutureCallback<Integer> {

        @Override
        public void completed(Integer nothing) {
            // the status was told before
        }

        @Override
        public void failed(Exception failure) {
            answer.completeExceptionally(failure);
        }

        @Override
        public void cancelled() {
            answer.completeExceptionally(new IllegalStateException("no answer in time"));
        }
    }
}
