package dev.catamaran.server.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.server.relay.RelaySettings;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.util.List;

/**
 * Serves the cluster's context path, where it is not {@code /nacos}, by presenting its calls to all
 * later filters and handlers under {@code /nacos}.
 */
public final class ContextPathFilter implements Filter {

    private static final String NACOS = RelaySettings.DEFAULT_CONTEXT_PATH;

    /** These stay where they are when the context path is the root. */
    private static final List<String> OWN = List.of(NACOS, "/catamaran", "/actuator");

    private final String contextPath;

    public ContextPathFilter(String contextPath) {
        this.contextPath = contextPath;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest http = (HttpServletRequest) request;
        String path = http.getServletPath();
        if (!isBelow(contextPath, path)
                || (contextPath.isEmpty() && OWN.stream().anyMatch(own -> isBelow(own, path)))) {
            chain.doFilter(request, response);
            return;
        }
        String mapped = NACOS + path.substring(contextPath.length());
        String uri =
                org.springframework.web.util.UriUtils.encodePath(mapped, UTF_8).replace(";", "%3B");
        chain.doFilter(
                new HttpServletRequestWrapper(http) {
                    @Override
                    public String getServletPath() {
                        return mapped;
                    }

                    @Override
                    public String getRequestURI() {
                        return uri;
                    }
                },
                response);
    }

    private static boolean isBelow(String prefix, String path) {
        return path.equals(prefix) || path.startsWith(prefix + "/");
    }
}
