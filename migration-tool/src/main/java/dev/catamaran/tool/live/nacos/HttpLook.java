package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.live.HttpClientFactory;
import dev.catamaran.tool.live.ServerAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/** How diagnosis asks any server of a cluster: once, with short timeouts and a fixed token. */
public final class HttpLook implements AutoCloseable {

    private static final Timeout CONNECT_LIMIT = Timeout.ofSeconds(2);
    private static final Timeout ANSWER_LIMIT = Timeout.ofSeconds(10);

    /** The metrics of a large 2.0 cluster name every service that differs. */
    private static final int MAX_ANSWER = 16 * 1024 * 1024;

    private final CloseableHttpClient http =
            new HttpClientFactory(CONNECT_LIMIT, ANSWER_LIMIT)
                    .http1()
                    .setUserAgent("Catamaran-Doctor")
                    .disableRedirectHandling()
                    .build();

    private final ClusterAccess access;

    public HttpLook(ClusterAccess access) {
        this.access = access;
    }

    /** Asks this server with the cluster's token. */
    public Transport at(URI base) {
        return call -> send(base, call, access.token());
    }

    /** Asks this server without the token. */
    public Transport anonymous(URI base) {
        return call -> send(base, call, "");
    }

    private ServerReply send(URI base, ServerCall call, String token) throws IOException {
        try {
            return http.execute(
                    call.request(new ServerAddress(base.toString(), access.context()), token),
                    response -> ServerReply.of(call, response, text(response)));
        } catch (URISyntaxException e) {
            throw new IOException("not an address: " + base, e);
        }
    }

    private static String text(ClassicHttpResponse response) throws IOException {
        if (response.getEntity() == null) {
            return "";
        }
        try (InputStream body = response.getEntity().getContent()) {
            byte[] bytes = body.readNBytes(MAX_ANSWER + 1);
            if (bytes.length > MAX_ANSWER) {
                throw new IOException("its answer is larger than " + MAX_ANSWER + " bytes");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }
}
