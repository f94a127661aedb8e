package dev.catamaran.tool.live;

import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.async.H2AsyncClientBuilder;
import org.apache.hc.client5.http.impl.async.HttpAsyncClients;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.util.Timeout;

/**
 * Sets up every HTTP client of the tool. Each client has timeouts and never retries by itself: only
 * the caller knows whether a request is safe to send twice. Callers add their user agent and their
 * policy on redirects and cookies to the returned builder.
 */
public final class HttpClientFactory {

    private final ConnectionConfig connections;
    private final RequestConfig requests;

    /**
     * Creates a factory for clients with these timeouts.
     *
     * @param responseTimeout the longest that a server may stay silent during a response
     */
    public HttpClientFactory(Timeout connectTimeout, Timeout responseTimeout) {
        this.connections =
                ConnectionConfig.custom()
                        .setConnectTimeout(connectTimeout)
                        .setSocketTimeout(responseTimeout)
                        .build();
        this.requests = RequestConfig.custom().setResponseTimeout(responseTimeout).build();
    }

    /** A blocking HTTP/1.1 client with the library's small default connection pool. */
    public HttpClientBuilder http1() {
        return http1(
                PoolingHttpClientConnectionManager.DEFAULT_MAX_CONNECTIONS_PER_ROUTE,
                PoolingHttpClientConnectionManager.DEFAULT_MAX_TOTAL_CONNECTIONS);
    }

    /** A blocking HTTP/1.1 client with a connection pool of the given size. */
    public HttpClientBuilder http1(int connectionsPerServer, int connectionsInTotal) {
        return http1(
                PoolingHttpClientConnectionManagerBuilder.create()
                        // client certificates come from javax.net.ssl.keyStore
                        .useSystemProperties()
                        .setMaxConnPerRoute(connectionsPerServer)
                        .setMaxConnTotal(connectionsInTotal));
    }

    /** A blocking HTTP/1.1 client for a server with a certificate authority of its own. */
    public HttpClientBuilder http1(SSLContext tls) {
        return http1(
                PoolingHttpClientConnectionManagerBuilder.create()
                        .setTlsSocketStrategy(new DefaultClientTlsStrategy(tls)));
    }

    private HttpClientBuilder http1(PoolingHttpClientConnectionManagerBuilder pool) {
        return HttpClients.custom()
                // the upgrade check tells its own calls from those of applications by this name
                .setUserAgent("Catamaran")
                .setConnectionManager(
                        pool.setDnsResolver(HostNames.RESOLVER)
                                .setDefaultConnectionConfig(connections)
                                .build())
                .setDefaultRequestConfig(requests)
                .disableAutomaticRetries();
    }

    /** Makes builders of WebSockets, which only the JDK's client has. */
    public Supplier<WebSocket.Builder> webSockets(SSLContext tls) {
        HttpClient client = HttpClient.newBuilder().sslContext(tls).build();
        return () ->
                client.newWebSocketBuilder()
                        .connectTimeout(connections.getConnectTimeout().toDuration());
    }

    /** An asynchronous HTTP/2 client, for gRPC ports. */
    public H2AsyncClientBuilder http2() {
        return HttpAsyncClients.customHttp2()
                .setDefaultConnectionConfig(connections)
                .setDefaultRequestConfig(requests)
                .disableAutomaticRetries();
    }
}
