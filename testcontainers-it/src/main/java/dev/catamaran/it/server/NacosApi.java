package dev.catamaran.it.server;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.ParseException;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.net.URIBuilder;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import tools.jackson.databind.json.JsonMapper;

/**
 * Speaks to one server as any client of its HTTP API would; nothing is ever repeated behind the
 * back.
 */
public final class NacosApi implements AutoCloseable {

    private static final Timeout CONNECT_LIMIT = Timeout.ofSeconds(2);

    /**
     * A persistent write waits for a majority; a paused member answers when it is woken or never.
     */
    private static final Timeout ANSWER_LIMIT = Timeout.ofSeconds(10);

    /** As many calls at once as any suite makes; with fewer, clients would wait for each other. */
    private static final int CONNECTIONS = 128;

    /** What members show each other, as {@code application.properties} of these suites says. */
    private static final Header IDENTITY = new BasicHeader("serverIdentity", "security");

    /**
     * What a server said.
     *
     * @param status HTTP status
     * @param text body
     */
    public record Reply(int status, String text) {

        public boolean isOk() {
            return status == 200;
        }

        @Override
        public String toString() {
            return status + " " + text;
        }
    }

    /** A member can restart within the default 2 s, and its old connections are then dead. */
    private static final TimeValue RECHECK_AFTER = TimeValue.ofMilliseconds(500);

    private boolean followsV3;
    private Map<String, String> adminLogin = Map.of();

    private final String address;
    private final CloseableHttpClient http;
    private volatile Map<String, String> credentials = Map.of();

    /** Speaks to the server at {@code ip:port}. */
    public NacosApi(String address) {
        this.address = address;
        this.http =
                HttpClients.custom()
                        .setConnectionManager(
                                PoolingHttpClientConnectionManagerBuilder.create()
                                        .setDefaultConnectionConfig(
                                                ConnectionConfig.custom()
                                                        .setConnectTimeout(CONNECT_LIMIT)
                                                        .setSocketTimeout(ANSWER_LIMIT)
                                                        .setValidateAfterInactivity(RECHECK_AFTER)
                                                        .build())
                                        .setMaxConnPerRoute(CONNECTIONS)
                                        .setMaxConnTotal(CONNECTIONS)
                                        .build())
                        .setDefaultRequestConfig(
                                RequestConfig.custom().setResponseTimeout(ANSWER_LIMIT).build())
                        .disableAutomaticRetries()
                        .disableCookieManagement()
                        .build();
    }

    /**
     * Has this client observe a cluster on its way to Nacos 3.3. The driver ignores its calls, and
     * it repeats a call in the v3 API where the v1 API is gone.
     */
    public NacosApi followingV3() {
        followsV3 = true;
        return this;
    }

    /** The same for a cluster whose v3 admin API alone needs this login. */
    public NacosApi followingV3(Map<String, String> login) {
        adminLogin = login;
        return followingV3();
    }

    public String address() {
        return address;
    }

    /** Sends this access token from now on, except in the calls that are made as a member. */
    public void useToken(String token) {
        credentials = Map.of("Authorization", "Bearer " + token);
    }

    /**
     * Reads {@code path} below {@code /nacos}; a path below {@code /catamaran/} is taken as it is.
     *
     * @throws IOException if no answer came
     */
    public Reply get(String path, Map<String, String> parameters) throws IOException {
        return send("GET", path, parameters);
    }

    /** Reads as the test's observer, which the driver does not take for an operator's script. */
    public Reply observe(String path, Map<String, String> parameters) throws IOException {
        return send("GET", path, parameters, Map.of("User-Agent", "Catamaran-Test"));
    }

    /**
     * Reads {@code path} as another member would: a server that wants a login opens to it.
     *
     * @throws IOException if no answer came
     */
    Reply getAsMember(String path) throws IOException {
        HttpUriRequestBase request = new HttpUriRequestBase("GET", uri(path, Map.of()));
        request.addHeader(IDENTITY);
        return http.execute(request, NacosApi::reply);
    }

    /**
     * Posts as another member would: a server without a leader refuses everybody else.
     *
     * @throws IOException if no answer came
     */
    public Reply postAsMember(String path, Map<String, String> parameters) throws IOException {
        HttpUriRequestBase request = new HttpUriRequestBase("POST", uri(path, parameters));
        request.addHeader(IDENTITY);
        request.addHeader("User-Agent", "Nacos-Server:1.3.2");
        return http.execute(request, NacosApi::reply);
    }

    /**
     * Sends a request without a body; the parameters go into the query.
     *
     * @throws IOException if no answer came: it may have been done all the same
     */
    public Reply send(String method, String path, Map<String, String> parameters)
            throws IOException {
        return send(method, path, parameters, Map.of());
    }

    /**
     * The same with these headers.
     *
     * @throws IOException if no answer came: it may have been done all the same
     */
    public Reply send(
            String method, String path, Map<String, String> parameters, Map<String, String> headers)
            throws IOException {
        if (!followsV3) {
            return sendOnce(method, path, parameters, headers);
        }
        Map<String, String> marked = new HashMap<>(headers);
        marked.put("User-Agent", "Catamaran-Test");
        Reply reply = sendOnce(method, path, parameters, marked);
        // the answer to an unknown route names its path; a server with authentication sends 501
        Optional<V3Call> moved =
                V3Call.of(method, path, parameters)
                        .filter(
                                any ->
                                        reply.status() == 404
                                                || reply.status() == 410
                                                || reply.status() == 501)
                        .filter(any -> reply.text().contains(path));
        if (!adminLogin.isEmpty()
                && moved.filter(call -> call.path().contains("/admin/")).isPresent()) {
            String login = sendOnce("POST", "/v3/auth/user/login", adminLogin, marked).text();
            marked.put(
                    "Authorization",
                    "Bearer "
                            + JsonMapper.shared().readTree(login).path("accessToken").asString(""));
        }
        return moved.isEmpty()
                ? reply
                : moved.get()
                        .asOld(
                                sendOnce(
                                        method,
                                        moved.get().path(),
                                        moved.get().parameters(),
                                        marked));
    }

    private Reply sendOnce(
            String method, String path, Map<String, String> parameters, Map<String, String> headers)
            throws IOException {
        HttpUriRequestBase request = new HttpUriRequestBase(method, uri(path, parameters));
        credentials.forEach(request::setHeader);
        headers.forEach(request::setHeader);
        if (!method.equals("GET") && !method.equals("DELETE")) {
            request.setEntity(new StringEntity("", StandardCharsets.UTF_8));
        }
        return http.execute(request, NacosApi::reply);
    }

    /**
     * Posts a body of JSON.
     *
     * @throws IOException if no answer came: it may have been done all the same
     */
    public Reply post(String path, String json) throws IOException {
        HttpUriRequestBase request = new HttpUriRequestBase("POST", uri(path, Map.of()));
        credentials.forEach(request::setHeader);
        request.setEntity(new StringEntity(json, ContentType.APPLICATION_JSON));
        return http.execute(request, NacosApi::reply);
    }

    private URI uri(String path, Map<String, String> parameters) {
        try {
            String context = path.startsWith("/catamaran/") ? "" : "/nacos";
            URIBuilder uri = new URIBuilder("http://" + address + context + path);
            parameters.forEach(uri::addParameter);
            return uri.build();
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("not a path: " + path, e);
        }
    }

    private static Reply reply(ClassicHttpResponse response) throws IOException {
        try {
            return new Reply(
                    response.getCode(),
                    response.getEntity() == null
                            ? ""
                            : EntityUtils.toString(response.getEntity(), StandardCharsets.UTF_8));
        } catch (ParseException e) {
            throw new IOException("unreadable answer", e);
        }
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }
}
