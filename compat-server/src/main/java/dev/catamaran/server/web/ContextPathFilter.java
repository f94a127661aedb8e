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
 * Presents a call to all later filters and handlers under its usual path: below {@code /nacos},
 * whatever the cluster's context path is, and without the trailing slash that Nacos 1.x and 2.x
 * ignore in a naming route.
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
        String mapped = withoutTrailingSlash(belowNacos(path));
        if (mapped.equals(path)) {
            chain.doFilter(request, response);
            return;
        }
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

    private String belowNacos(String path) {
        boolean stays =
                contextPath.equals(NACOS)
                        || !isBelow(contextPath, path)
                        || (contextPath.isEmpty()
                                && OWN.stream().anyMatch(own -> isBelow(own, path)));
        return stays ? path : NACOS + path.substring(contextPath.length());
    }

    private static String withoutTrailingSlash(String path) {
        return path.endsWith("/") && path.matches(NACOS + "/v[12]/ns/.+")
                ? path.substring(0, path.length() - 1)
                : path;
    }

    private static boolean isBelow(String prefix, String path) {
        return path.equals(prefix) || path.startsWith(prefix + "/");
    }
}
