package dev.catamaran.server.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.NameValuePair;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.nio.AsyncRequestProducer;
import org.apache.hc.core5.http.nio.entity.BasicAsyncEntityProducer;
import org.apache.hc.core5.http.nio.support.BasicRequestProducer;
import org.apache.hc.core5.net.WWWFormCodec;

/**
 * A caller's request as it goes upstream. Query and body stay the bytes that came: Nacos decodes
 * the listener's field twice, and an import is multipart.
 *
 * @param path below the context path
 * @param query without the question mark; empty if there is none
 */
record RelayedRequest(String method, String path, String query, List<Header> headers, byte[] body) {

    private static final Set<String> HOP_BY_HOP =
            Set.of(
                    "connection",
                    "keep-alive",
                    "proxy-authenticate",
                    "proxy-authorization",
                    "proxy-connection",
                    "te",
                    "trailer",
                    "transfer-encoding",
                    "upgrade",
                    "http2-settings");

    private static final Set<String> SET_BY_CLIENT = Set.of("host", "content-length", "expect");

    /** The fields that say what a write changes. */
    private static final Set<String> KEY_FIELDS =
            Set.of(
                    "dataId",
                    "group",
                    "tenant",
                    "namespaceId",
                    "tag",
                    "beta",
                    "import",
                    "clone",
                    "delType");

    /** Longer than any key that Nacos takes, even if each of its bytes is escaped. */
    private static final int FIELD_BYTES = 4 << 10;

    private static final int HEADER_BYTES = 100;
    private static final int LONG_HEAD_COPIES = 6;

    static RelayedRequest of(HttpServletRequest request, String path, byte[] body) {
        List<Header> headers = new ArrayList<>();
        for (String name : Collections.list(request.getHeaderNames())) {
            if (!isHopByHop(name) && !SET_BY_CLIENT.contains(name.toLowerCase(Locale.ROOT))) {
                Collections.list(request.getHeaders(name))
                        .forEach(value -> headers.add(new BasicHeader(name, value)));
            }
        }
        // Nacos selects beta content by this address. X-Forwarded-For would outrank a proxy's
        // X-Real-IP.
        if (request.getHeader("X-Forwarded-For") == null
                && request.getHeader("X-Real-IP") == null) {
            headers.add(new BasicHeader("X-Forwarded-For", request.getRemoteAddr()));
        }
        headers.add(new BasicHeader(UpstreamClient.RELAYED, "true"));
        return new RelayedRequest(
                request.getMethod(),
                path,
                requireNonNullElse(request.getQueryString(), ""),
                headers,
                body);
    }

    static boolean isHopByHop(String header) {
        return HOP_BY_HOP.contains(header.toLowerCase(Locale.ROOT));
    }

    String header(String name) {
        return headers.stream()
                .filter(header -> header.getName().equalsIgnoreCase(name))
                .map(Header::getValue)
                .findFirst()
                .orElse("");
    }

    private int headLength() {
        int length = path.length() + query.length();
        for (Header header : headers) {
            length += header.getName().length() + header.getValue().length();
        }
        return length;
    }

    /** The heap that this request takes while it is open. The HTTP client copies a long head. */
    int heapBytes() {
        int copies = hasLongHead() ? LONG_HEAD_COPIES : 2;
        return body.length + HEADER_BYTES * headers.size() + copies * headLength();
    }

    private boolean hasLongHead() {
        return headLength() > 2 * UpstreamClient.BUFFER_BYTES;
    }

    AsyncRequestProducer to(Upstream server) {
        String target = server.base().getRawPath() + path + (query.isEmpty() ? "" : "?" + query);
        BasicHttpRequest request =
                new BasicHttpRequest(
                        method, UpstreamClient.host(server), target.isEmpty() ? "/" : target);
        headers.forEach(request::addHeader);
        if (hasLongHead()) {
            // a pooled connection would keep its grown buffers, which no later call accounts for
            request.addHeader("Connection", "close");
        }
        return new BasicRequestProducer(
                request, body.length == 0 ? null : new BasicAsyncEntityProducer(body, null));
    }

    /** Reads a form field by field: a list of all its fields can be forty times as large as it. */
    private static void readKeyFields(byte[] form, Map<String, String> values) {
        int start = 0;
        for (int end = 0; end <= form.length; end++) {
            if (end == form.length || form[end] == '&') {
                // the shortest name of a key field has three letters
                if (end - start >= 3) {
                    String field =
                            new String(form, start, Math.min(end - start, FIELD_BYTES), UTF_8);
                    for (NameValuePair pair : WWWFormCodec.parse(field, UTF_8)) {
                        if (KEY_FIELDS.contains(pair.getName())) {
                            values.putIfAbsent(
                                    pair.getName(), requireNonNullElse(pair.getValue(), ""));
                        }
                    }
                }
                start = end + 1;
            }
        }
    }

    /** The changes that this write makes; none if it does not show its keys, as an import. */
    List<ChangeNotice> changes(long nowMs) {
        boolean isForm = header("Content-Type").startsWith("application/x-www-form-urlencoded");
        Map<String, String> values = new HashMap<>();
        readKeyFields(query.getBytes(UTF_8), values);
        if (isForm) {
            readKeyFields(body, values);
        }
        if (!values.containsKey("dataId")
                || Stream.of("import", "clone", "delType").anyMatch(values::containsKey)) {
            return List.of();
        }
        return ChangeNotice.ofWrite(
                values.getOrDefault("dataId", ""),
                values.getOrDefault("group", ""),
                values.getOrDefault(path.startsWith("/v2") ? "namespaceId" : "tenant", ""),
                values.getOrDefault("tag", ""),
                !header("betaIps").isBlank() || "true".equals(values.get("beta")),
                nowMs);
    }
}
