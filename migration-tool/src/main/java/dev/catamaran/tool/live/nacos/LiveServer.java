package dev.catamaran.tool.live.nacos;

import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.HttpClientFactory;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.UnreachableException;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RateLimiter;
import dev.failsafe.RetryPolicy;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.ProxySelector;
import java.net.SocketTimeoutException;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.routing.SystemDefaultRoutePlanner;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.ParseException;
import org.apache.hc.core5.http.io.HttpClientResponseHandler;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * One server and how to speak to it: logs in when it must, logs in again when the token is old, and
 * repeats what failed for a moment. Every call made through it may be made twice. May be used by
 * several threads.
 */
public final class LiveServer implements AutoCloseable {

    private static final Timeout CONNECT_LIMIT = Timeout.ofSeconds(3);

    /** Real servers give a write up after 5 s. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(8);

    /**
     * Long enough for an election (7 s measured), and with one more answer still shorter than the
     * lease of a job.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Duration MAX_ANSWER_LIMIT = Duration.ofMinutes(10);

    private static final int MAX_CONNECTIONS = 64;

    /** Longer answers are read by {@link #stream}. */
    private static final int MAX_ANSWER_CHARS = 64 << 20;

    /** What a 500 says when the cluster is electing or a peer did not answer. */
    private static final Pattern PASSING_FAILURE =
            Pattern.compile(
                    "leader|raft(?! protocol already stop)|majority|consistency|time ?out|timed out"
                            + "|connect|proxy|unavailable|try again",
                    Pattern.CASE_INSENSITIVE);

    /** Any other 500 most likely refuses the request itself, and is repeated for about a second. */
    private static final int MAX_ATTEMPTS_AT_500 = 4;

    /** Every version answers one of these below its context path. */
    private static final List<String> LANDMARKS =
            List.of(ServerApi.STATE, ServerApi.METRICS, ServerApi.STATE_V3);

    private final CloseableHttpClient http;
    private final Login login;
    private final Duration answerLimit;

    /** The answer limits that have grown, by the path of their calls. */
    private final Map<String, Duration> longerLimits = new ConcurrentHashMap<>();

    private final Duration patienceLimit;
    private final RetryPolicy<ServerReply> patience;
    private final RetryPolicy<ServerReply> briefly;

    private volatile ServerAddress address;
    private volatile boolean located;
    private volatile @Nullable RateLimiter<Object> rate;

    /** Whether it ever answered: only then a refused connection may be a restart. */
    private volatile boolean reached;

    /** Connects to nobody yet. */
    public LiveServer(ServerAddress address, Credentials credentials) {
        this(address, credentials, PATIENCE);
    }

    /**
     * Connects to nobody yet.
     *
     * @param patience how long {@link #call} repeats a request that fails for a passing reason
     */
    public LiveServer(ServerAddress address, Credentials credentials, Duration patience) {
        this(address, credentials, patience, ANSWER_LIMIT);
    }

    /**
     * Connects to nobody yet.
     *
     * @param patience how long {@link #call} repeats a request that fails for a passing reason
     * @param answerLimit how long the server may stay silent during one answer
     */
    public LiveServer(
            ServerAddress address,
            Credentials credentials,
            Duration patience,
            Duration answerLimit) {
        this(address, () -> credentials, patience, answerLimit);
    }

    /** The same for credentials that may change. */
    public LiveServer(
            ServerAddress address,
            Supplier<Credentials> credentials,
            Duration patience,
            Duration answerLimit) {
        this.address = requireNonNull(address, "address is null");
        this.http = client(answerLimit);
        this.answerLimit = answerLimit;
        this.patienceLimit = patience;
        this.login = new Login(credentials, this::send);
        this.patience =
                RetryPolicy.<ServerReply>builder()
                        .handle(IOException.class)
                        .abortOn(RefusedException.class)
                        .abortOn(failure -> !reached && (isNobody(failure) || isTls(failure)))
                        .handleResultIf(LiveServer::mayPass)
                        .withBackoff(Duration.ofMillis(100), Duration.ofSeconds(3))
                        .withJitter(0.2)
                        .withMaxAttempts(-1)
                        .withMaxDuration(patience)
                        .build();
        this.briefly =
                RetryPolicy.<ServerReply>builder()
                        .handleIf((reply, failure) -> failure == null && isUnexplained(reply))
                        .withBackoff(Duration.ofMillis(100), Duration.ofSeconds(1))
                        .withMaxAttempts(MAX_ATTEMPTS_AT_500)
                        .build();
    }

    private static CloseableHttpClient client(Duration answerLimit) {
        return new HttpClientFactory(CONNECT_LIMIT, Timeout.of(answerLimit))
                .http1(MAX_CONNECTIONS, MAX_CONNECTIONS)
                // not a Java client: 1.x lets those update only what exists (legacy-raft 8.1)
                .setUserAgent("Catamaran-Migrate")
                // follows http.proxyHost and https.proxyHost
                .setRoutePlanner(new SystemDefaultRoutePlanner(ProxySelector.getDefault()))
                .disableRedirectHandling()
                .disableCookieManagement()
                .build();
    }

    /** Nobody listens there, or it has no such name: waiting would only hide a typing mistake. */
    private static boolean isNobody(Throwable failure) {
        return failure instanceof ConnectException
                || failure instanceof UnknownHostException
                || failure instanceof ConnectTimeoutException;
    }

    private static boolean isTls(Throwable failure) {
        return failure instanceof SSLException;
    }

    /** The address; after the first request, with the context path at which the server answers. */
    public ServerAddress address() {
        return address;
    }

    /**
     * Finds the context path, once. An address that names none stands for {@code /nacos}, or for
     * the root if only that answers.
     *
     * @throws IOException if the server cannot be reached
     */
    public ServerAddress locate() throws IOException {
        if (!located) {
            synchronized (this) {
                if (!located && hasRootContext()) {
                    address = new ServerAddress(address.root(), "");
                }
                located = true;
            }
        }
        return address;
    }

    private boolean hasRootContext() throws IOException {
        if (!address.context().equals(ServerAddress.DEFAULT_CONTEXT)) {
            return false;
        }
        for (String path : LANDMARKS) {
            if (send(ServerCall.of("GET", path), "").status() != 404) {
                return false;
            }
        }
        for (String path : LANDMARKS) {
            ServerReply reply = send(ServerCall.atRoot(path), "");
            if (reply.isOk() && reply.anyJson().isObject()) {
                return true;
            }
        }
        return false;
    }

    /** A token that is good for now; empty without a user. */
    public String token() throws IOException {
        locate();
        return login.token();
    }

    /** How long a token lasts that the server issues now. */
    public Duration tokenLifetime() throws IOException {
        locate();
        return Duration.ofSeconds(login.lifetimeSeconds());
    }

    /** The configured lifetime of tokens; zero if the server does not tell it. */
    public Duration steadyTokenLifetime() throws IOException, InterruptedException {
        locate();
        return Duration.ofSeconds(login.steadyLifetimeSeconds());
    }

    /** From now on, a call that would exceed this rate waits. Retries count too. */
    public void limitRate(int callsPerSecond) {
        rate = RateLimiter.smoothBuilder(callsPerSecond, Duration.ofSeconds(1)).build();
    }

    public void liftRateLimit() {
        rate = null;
    }

    private void awaitPermit() {
        RateLimiter<Object> limiter = rate;
        if (limiter != null) {
            // an interrupted driver must still be able to restore the servers' switches
            LockSupport.parkNanos(limiter.reservePermit().toNanos());
        }
    }

    Duration patience() {
        return patienceLimit;
    }

    boolean wasReached() {
        return reached;
    }

    /** Busy, electing, or fenced: a moment later the answer may be another. */
    private static boolean mayPass(ServerReply reply) {
        return reply.status() == 429
                || reply.status() == 502
                || reply.status() == 503
                || reply.status() == 504
                || (isServerError(reply) && PASSING_FAILURE.matcher(reply.text()).find());
    }

    private static boolean isUnexplained(ServerReply reply) {
        return isServerError(reply) && !mayPass(reply);
    }

    /** 1.4 answers 500 for a service that it does not have. */
    private static boolean isServerError(ServerReply reply) {
        return reply.status() == 500 && !reply.text().contains("is not found");
    }

    /**
     * Asks until there is an answer that is not a passing failure.
     *
     * @return any answer but a passing failure; a 500 if it stays one until patience runs out
     * @throws RefusedException if the server wants a login and does not get a good one
     * @throws UnreachableException if it cannot be reached, or stays busy
     */
    public ServerReply call(ServerCall call) throws IOException {
        return answered(() -> once(call));
    }

    /** Consumes the body of a good answer as it arrives. */
    public interface BodyReader<T> {
        T read(InputStream body) throws IOException;
    }

    /**
     * Like {@link #call}, for an answer too long to keep as text. The reader may be called again
     * after a broken connection, and must start afresh each time.
     *
     * @throws IOException if the answer is not 200, breaks off, or the reader fails
     */
    public <T> T stream(ServerCall call, BodyReader<T> reader) throws IOException {
        StreamedBody<T> body = new StreamedBody<>(call, reader);
        ServerReply reply =
                answered(
                        () -> {
                            ServerReply first = send(call, token(), body);
                            return first.isForbidden()
                                    ? send(call, login.again(first), body)
                                    : first;
                        });
        if (body.failure != null) {
            throw body.failure;
        }
        if (body.value == null) {
            throw reply.unexpected();
        }
        return body.value;
    }

    /** Keeps what the reader made of a good answer, so that its failure causes no retry. */
    private static final class StreamedBody<T> implements HttpClientResponseHandler<ServerReply> {

        private final ServerCall call;
        private final BodyReader<T> reader;
        private @Nullable T value;
        private @Nullable IOException failure;

        StreamedBody(ServerCall call, BodyReader<T> reader) {
            this.call = call;
            this.reader = reader;
        }

        @Override
        public ServerReply handleResponse(ClassicHttpResponse response) throws IOException {
            if (response.getCode() != 200 || response.getEntity() == null) {
                return reply(call, response);
            }
            try {
                value = reader.read(response.getEntity().getContent());
                failure = null;
            } catch (IOException e) {
                failure = new IOException(call + ": " + e.getMessage(), e);
            }
            return new ServerReply(call, 200, "", Map.of());
        }
    }

    private ServerReply answered(Attempt attempt) throws IOException {
        ServerReply reply = patiently(attempt);
        if (mayPass(reply) && reply.status() != 500) {
            throw new UnreachableException(
                    address + " stayed busy: " + reply.unexpected().getMessage(), null);
        }
        return reply;
    }

    /**
     * Asks once, and logs in again if the token is refused. For requests that must not be repeated.
     *
     * @throws RefusedException if the server wants a login and does not get a good one
     */
    public ServerReply once(ServerCall call) throws IOException {
        ServerReply reply = probe(call);
        return reply.isForbidden() ? send(call, login.again(reply)) : reply;
    }

    /** Asks once and returns any answer, a 403 too. For routes that the caller can do without. */
    public ServerReply probe(ServerCall call) throws IOException {
        return send(call, token());
    }

    /** The same without credentials. */
    public ServerReply probeAnonymously(ServerCall call) throws IOException {
        locate();
        return send(call, "");
    }

    private interface Attempt {
        ServerReply run() throws IOException;
    }

    private ServerReply patiently(Attempt attempt) throws IOException {
        try {
            return Failsafe.with(patience, briefly).get(attempt::run);
        } catch (FailsafeException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (cause instanceof RefusedException refused) {
                throw refused;
            }
            throw new UnreachableException(
                    address + " cannot be reached: " + cause.getMessage() + advice(cause), cause);
        }
    }

    private String advice(Throwable failure) {
        if (isTls(failure)) {
            return ". Check that this port speaks https. For a private certificate authority or a"
                    + " client certificate, put -Djavax.net.ssl.trustStore=FILE or"
                    + " -Djavax.net.ssl.keyStore=FILE into CATAMARAN_JAVA_OPTS";
        }
        return !reached && isNobody(failure)
                ? ". Check the address and its port, and that the server runs"
                : "";
    }

    private ServerReply send(ServerCall call, String token) throws IOException {
        return send(call, token, response -> reply(call, response));
    }

    private ServerReply send(
            ServerCall call, String token, HttpClientResponseHandler<ServerReply> handler)
            throws IOException {
        awaitPermit();
        Duration limit =
                longerLimits.getOrDefault(
                        call.path(), Collections.max(List.of(answerLimit, call.leastLimit())));
        HttpClientContext context = HttpClientContext.create();
        if (call.growsWithData()) {
            context.setRequestConfig(
                    RequestConfig.custom().setResponseTimeout(Timeout.of(limit)).build());
        }
        try {
            ServerReply reply = http.execute(call.request(address, token), context, handler);
            reached = true;
            return reply;
        } catch (SocketTimeoutException late) {
            // the server goes on with the call, so a repetition with the same limit only adds load
            if (call.growsWithData() && !(late instanceof ConnectTimeoutException)) {
                longerLimits.put(
                        call.path(),
                        Collections.min(List.of(limit.multipliedBy(3), MAX_ANSWER_LIMIT)));
            }
            throw late;
        } catch (URISyntaxException e) {
            throw new RefusedException("not an address: " + address);
        }
    }

    private static ServerReply reply(ServerCall call, ClassicHttpResponse response)
            throws IOException {
        HttpEntity entity = response.getEntity();
        String text;
        try {
            text =
                    entity == null
                            ? ""
                            : EntityUtils.toString(
                                    entity, StandardCharsets.UTF_8, MAX_ANSWER_CHARS + 1);
        } catch (ParseException e) {
            throw new IOException(call + ": unreadable answer", e);
        }
        if (text.length() > MAX_ANSWER_CHARS) {
            throw new RefusedException(
                    "%s answered more than %d characters, which is more than the tool reads at once"
                            .formatted(call, MAX_ANSWER_CHARS));
        }
        return ServerReply.of(call, response, text);
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }
}
