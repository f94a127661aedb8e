package dev.catamaran.server.web.connector;

import dev.catamaran.server.limit.CallerLimits;
import jakarta.servlet.ServletException;
import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.Processor;
import org.apache.coyote.http11.Http11NioProtocol;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;

/** HTTP/1.1 in which a request gets a thread and a processor only when all of it has arrived. */
public final class WholeRequestProtocol extends Http11NioProtocol {

    /** Replaces Tomcat's pool, which would also keep processors that refer to long requests. */
    @SuppressWarnings("ThreadLocalUsage") // a processor belongs to one connector
    private final ThreadLocal<@Nullable WholeRequestProcessor> spare = new ThreadLocal<>();

    /** Tomcat calls this by reflection. */
    public WholeRequestProtocol() {
        super(new WholeRequestEndpoint());
    }

    /** Has the factory's server speak this protocol. Call it after Spring's own customizers. */
    public static void install(TomcatServletWebServerFactory factory, CallerLimits limits) {
        factory.setProtocol(WholeRequestProtocol.class.getName());
        factory.addConnectorCustomizers(
                connector ->
                        ((WholeRequestProtocol) connector.getProtocolHandler()).configure(limits));
        factory.addEngineValves(new ContinueSent());
    }

    private void configure(CallerLimits limits) {
        ((WholeRequestEndpoint) getEndpoint()).limits(limits);
        setMaxHttpRequestHeaderSize(RequestFramer.MAX_HEAD_BYTES);
        setMaxConnections(-1);
        setProcessorCache(0);
        // a channel belongs to one connection, and brings its own buffers
        getEndpoint().getSocketProperties().setBufferPool(0);
        getEndpoint().getSocketProperties().setAppReadBufSize(1);
        getEndpoint().getSocketProperties().setAppWriteBufSize(1);
    }

    CallerLimits limits() {
        return ((WholeRequestEndpoint) getEndpoint()).limits();
    }

    @Override
    protected Processor createProcessor() {
        WholeRequestProcessor kept = spare.get();
        spare.set(null);
        return kept == null ? new WholeRequestProcessor(this) : kept;
    }

    /** Tomcat recycles the processor on this thread, before the thread can need it again. */
    void keepForThisThread(WholeRequestProcessor processor) {
        spare.set(processor);
    }

    /** With a JMX domain, Tomcat would register a processor each time that it asks for one. */
    @Override
    public @Nullable String getDomain() {
        return getEndpoint().isRunning() ? null : super.getDomain();
    }

    /** Keeps Tomcat from sending a second 100 after that of the channel. */
    private static final class ContinueSent extends ValveBase {
        ContinueSent() {
            super(true);
        }

        @Override
        public void invoke(Request request, Response response)
                throws IOException, ServletException {
            request.getCoyoteRequest().setExpectation(false);
            getNext().invoke(request, response);
        }
    }
}
