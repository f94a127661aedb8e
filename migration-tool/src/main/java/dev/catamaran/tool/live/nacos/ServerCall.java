package dev.catamaran.tool.live.nacos;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.ServerAddress;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.entity.UrlEncodedFormEntity;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.NameValuePair;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicNameValuePair;
import org.apache.hc.core5.net.URIBuilder;
import org.jspecify.annotations.Nullable;

/**
 * One request to a server. The parameters of a POST or PUT travel in a form body, because servers
 * write URLs to their access logs.
 */
public final class ServerCall {

    private final String method;
    private final String path;
    private final boolean outsideContext;
    private final List<NameValuePair> form = new ArrayList<>();
    private final List<NameValuePair> query = new ArrayList<>();
    private final Map<String, String> headers = new LinkedHashMap<>();
    private @Nullable HttpEntity body;
    private Duration leastLimit = Duration.ZERO;

    private ServerCall(String method, String path, boolean outsideContext) {
        this.method = requireNonNull(method, "method is null");
        this.path = requireNonNull(path, "path is null");
        this.outsideContext = outsideContext;
    }

    /** A request below the server's context path, such as {@code GET /v1/cs/configs}. */
    public static ServerCall of(String method, String path) {
        return new ServerCall(method, path, false);
    }

    /** A caller's read, sent again. */
    public static ServerCall replayed(String path, Map<String, String> parameters) {
        // one client address at every server, since it selects a config's beta
        ServerCall call = get(path).header("X-Forwarded-For", "127.0.2.1");
        parameters.forEach(call::with);
        // marks the call in an access log that has no user agents
        return call.with("replay", "CATAMARAN_UPGRADE");
    }

    static ServerCall get(String path) {
        return of("GET", path);
    }

    /** A GET beside the context path, where Catamaran members have their own interface. */
    public static ServerCall atRoot(String path) {
        return atRoot("GET", path);
    }

    /** A request beside the context path. */
    public static ServerCall atRoot(String method, String path) {
        return new ServerCall(method, path, true);
    }

    /** Adds a parameter: to the form body of a POST or PUT, to the URL of any other request. */
    public ServerCall with(String name, String value) {
        boolean hasForm = method.equals("POST") || method.equals("PUT");
        (hasForm ? form : query).add(new BasicNameValuePair(name, value));
        return this;
    }

    /** Adds a parameter to the URL whatever the method. Not for secrets. */
    public ServerCall inQuery(String name, String value) {
        query.add(new BasicNameValuePair(name, value));
        return this;
    }

    /** Sets a header. */
    public ServerCall header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    /** Sends this JSON as the body, in place of a form. */
    public ServerCall jsonBody(String text) {
        return body(text.getBytes(StandardCharsets.UTF_8), "application/json");
    }

    /** Sends these bytes as the body, in place of a form. */
    public ServerCall body(byte[] bytes, String contentType) {
        body = new ByteArrayEntity(bytes, ContentType.parse(contentType));
        return this;
    }

    /** Names a service for v1: the grouped name, which every version takes. */
    public ServerCall grouped(ServiceKey key) {
        return with("namespaceId", key.namespace())
                .with("groupName", key.group())
                .with("serviceName", key.grouped());
    }

    /** Names a service for v2 and v3: group and name apart. */
    public ServerCall apart(ServiceKey key) {
        return with("namespaceId", key.namespace())
                .with("groupName", key.group())
                .with("serviceName", key.name());
    }

    ServerCall page(long number, int size) {
        return with("pageNo", Long.toString(number)).with("pageSize", Integer.toString(size));
    }

    ServerCall instance(InstanceKey key) {
        return with("ip", key.ip())
                .with("port", Integer.toString(key.port()))
                .with("clusterName", key.cluster())
                .with("ephemeral", "false");
    }

    String path() {
        return path;
    }

    /** Whether it lists or counts rows, which a server with much data needs long for. */
    boolean growsWithData() {
        return method.equals("GET")
                && (path.matches(".*/(namespaces|namespace/list|service/names)")
                        || query.stream().anyMatch(one -> one.getName().equals("pageNo")));
    }

    public boolean isOutsideContext() {
        return outsideContext;
    }

    /** Its URL at this server. */
    public URI uri(ServerAddress server) throws URISyntaxException {
        URIBuilder uri =
                new URIBuilder(server.root() + (outsideContext ? "" : server.context()) + path);
        return (query.isEmpty() ? uri : uri.addParameters(query)).build();
    }

    /** The HTTP request, with the token in its Authorization header unless the token is empty. */
    HttpUriRequestBase request(ServerAddress server, String token) throws URISyntaxException {
        if (body != null && !form.isEmpty()) {
            throw new IllegalStateException(this + " has both a form and another body");
        }
        HttpUriRequestBase request = new HttpUriRequestBase(method, uri(server));
        if (!token.isEmpty()) {
            request.setHeader("Authorization", "Bearer " + token);
        }
        headers.forEach(request::setHeader);
        if (body != null) {
            request.setEntity(body);
        } else if (!form.isEmpty()) {
            request.setEntity(new UrlEncodedFormEntity(form, StandardCharsets.UTF_8));
        }
        return request;
    }

    /**
     * The text of a request without a body, for a program that has only a socket. Holds the token.
     */
    public String onTheWire(ServerAddress server, String token) throws IOException {
        try {
            HttpUriRequestBase request = request(server, token);
            StringBuilder text =
                    new StringBuilder(method + " " + request.getPath() + " HTTP/1.0\r\n");
            request.headerIterator()
                    .forEachRemaining(
                            header ->
                                    text.append(
                                            header.getName() + ": " + header.getValue() + "\r\n"));
            return text + "Content-Length: 0\r\n\r\n";
        } catch (URISyntaxException e) {
            throw new IOException("not an address: " + server, e);
        }
    }

    /** What was called, for messages; parameters may hold secrets and stay out. */
    @Override
    public String toString() {
        return method + " " + path;
    }

    /** Gives the server this long to answer, if the caller's own limit is shorter. */
    ServerCall allowing(Duration time) {
        leastLimit = time;
        return this;
    }

    Duration leastLimit() {
        return leastLimit;
    }
}
