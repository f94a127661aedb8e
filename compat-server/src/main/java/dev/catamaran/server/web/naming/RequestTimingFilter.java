package dev.catamaran.server.web.naming;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.http.Outcome;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.springframework.web.servlet.HandlerMapping;

/**
 * Times the naming routes as {@code http_server_requests}, with the labels of a Nacos server.
 * Spring's own filter would miss the routes of {@link InstanceServlet}, and costs more per call.
 */
public final class RequestTimingFilter implements Filter {
    private static final Set<String> METHODS = Set.of("GET", "POST", "PUT", "PATCH", "DELETE");
    private static final String UNKNOWN = "UNKNOWN";

    private final MeterRegistry registry;
    private final Map<Series, Timer> timers = new ConcurrentHashMap<>();

    private record Series(String method, String route, int status) {}

    public RequestTimingFilter(MeterRegistry registry) {
        this.registry = registry;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest call = (HttpServletRequest) request;
        HttpServletResponse answer = (HttpServletResponse) response;
        long begun = System.nanoTime();
        chain.doFilter(request, response);
        String method = METHODS.contains(call.getMethod()) ? call.getMethod() : UNKNOWN;
        String route = route(call);
        Runnable record =
                () ->
                        timers.computeIfAbsent(
                                        new Series(method, route, answer.getStatus()), this::timer)
                                .record(System.nanoTime() - begun, TimeUnit.NANOSECONDS);
        if (request.isAsyncStarted()) {
            request.getAsyncContext().addListener(new OnComplete(record));
        } else {
            record.run();
        }
    }

    /** Only a mapped route becomes a label: callers must not be able to add series. */
    private static String route(HttpServletRequest request) {
        if (InstanceServlet.PATHS.contains(request.getServletPath())) {
            return request.getServletPath();
        }
        return request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE)
                        instanceof String pattern
                ? pattern
                : UNKNOWN;
    }

    private Timer timer(Series series) {
        return Timer.builder("http_server_requests")
                .tag("exception", "None")
                .tag("method", series.method())
                .tag("outcome", Outcome.forStatus(series.status()).name())
                .tag("status", String.valueOf(series.status()))
                .tag("uri", series.route().replaceFirst("^/nacos", ""))
                .register(registry);
    }

    private record OnComplete(Runnable action) implements AsyncListener {
        @Override
        public void onComplete(AsyncEvent event) {
            action.run();
        }

        @Override
        public void onTimeout(AsyncEvent event) {}

        @Override
        public void onError(AsyncEvent event) {}

        @Override
        public void onStartAsync(AsyncEvent event) {}
    }
}
