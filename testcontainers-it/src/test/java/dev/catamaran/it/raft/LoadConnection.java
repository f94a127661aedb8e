package dev.catamaran.it.raft;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.CloseMode;

/**
 * One connection of a load, for one thread. Clients share the processors with the servers that are
 * measured, so they do without the pool and the interceptors of a full HTTP client.
 */
final class LoadConnection implements AutoCloseable {

    private static final int ANSWER_LIMIT_MS = 10_000;

    private final URI server;
    private DefaultBHttpClientConnection connection =
            new DefaultBHttpClientConnection(Http1Config.DEFAULT);

    /** Connects to {@code ip:port} when it is first used, and again when that has hung up. */
    LoadConnection(String address) {
        this.server = URI.create("http://" + address);
    }

    /** Posts to a path with its query; whether the answer is {@code ok}. Repeats nothing. */
    boolean post(String target) {
        return send("POST", target).filter("ok"::equals).isPresent();
    }

    /** Sends a request without a body, once; returns the answer's body if its status is 200. */
    Optional<String> send(String method, String target) {
        ClassicHttpRequest request = new BasicClassicHttpRequest(method, null, null, target);
        request.addHeader(HttpHeaders.HOST, server.getAuthority());
        request.addHeader(HttpHeaders.CONTENT_LENGTH, "0");
        try {
            if (!connection.isOpen()) {
                connect();
            }
            connection.sendRequestHeader(request);
            connection.flush();
            ClassicHttpResponse response = connection.receiveResponseHeader();
            if (response == null) {
                throw new IOException(server + " hung up");
            }
            connection.receiveResponseEntity(response);
            String text = EntityUtils.toString(response.getEntity());
            if (!DefaultConnectionReuseStrategy.INSTANCE.keepAlive(
                    request, response, HttpCoreContext.create())) {
                close();
            }
            return response.getCode() == 200 ? Optional.of(text) : Optional.empty();
        } catch (IOException | HttpException unanswered) {
            close();
            return Optional.empty();
        }
    }

    private void connect() throws IOException {
        connection = new DefaultBHttpClientConnection(Http1Config.DEFAULT);
        Socket socket = new Socket(server.getHost(), server.getPort());
        connection.bind(socket);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(ANSWER_LIMIT_MS);
    }

    @Override
    public void close() {
        connection.close(CloseMode.IMMEDIATE);
    }
}
