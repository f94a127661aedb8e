package dev.catamaran.server.web;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.naming.Params;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Answers no client while this member is out of service. Real servers pass clients' calls on to it
 * as to any member; those are refused as <em>retry</em>, too, unless they concern leases.
 */
public final class OutOfServiceFilter implements Filter {

    private static final List<String> OF_CLIENTS =
            List.of(
                    "/nacos/v1/ns/instance",
                    "/nacos/v1/ns/service",
                    "/nacos/v1/ns/cluster",
                    "/nacos/v1/ns/catalog",
                    "/nacos/v1/ns/health",
                    "/nacos/v1/ns/api",
                    "/nacos/v2/ns/instance",
                    "/nacos/v2/ns/service",
                    "/nacos/v2/ns/catalog",
                    "/nacos/v2/ns/health",
                    "/nacos/v2/ns/client");

    private static final Set<String> FORWARDED =
            Set.of(
                    "/nacos/v1/ns/instance",
                    "/nacos/v1/ns/instance/beat",
                    "/nacos/v1/ns/instance/statuses",
                    "/nacos/v1/ns/service/status",
                    "/nacos/v2/ns/instance",
                    "/nacos/v2/ns/instance/beat");
    private static final int NOT_NOW = 503;

    private final Supplier<Optional<String>> outOfService;
    private final BooleanSupplier ephemeralByDefault;

    /**
     * A filter.
     *
     * @param outOfService why this member serves nobody; empty while it does
     */
    public OutOfServiceFilter(
            Supplier<Optional<String>> outOfService, BooleanSupplier ephemeralByDefault) {
        this.ephemeralByDefault = ephemeralByDefault;
        this.outOfService = requireNonNull(outOfService, "outOfService is null");
    }

    /**
     * Nacos servers give every listed server a share of the ephemeral instances and forward the
     * calls for it. Those need no stack, and refusing them would lose the whole share.
     */
    private boolean isForwardedLease(HttpServletRequest request) {
        return request.getHeader("User-Agent") != null
                && Collections.list(request.getHeaders("User-Agent")).stream()
                        .anyMatch(agent -> agent.contains("Nacos-Server"))
                && FORWARDED.contains(String.valueOf(request.getServletPath()))
                && new Params(request).flag(ephemeralByDefault.getAsBoolean(), "ephemeral");
    }

    /** Whether a call is one that clients make, as opposed to operators and the rafts. */
    static boolean isOfClients(HttpServletRequest request) {
        return OF_CLIENTS.stream().anyMatch(String.valueOf(request.getServletPath())::startsWith);
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest call = (HttpServletRequest) request;
        Optional<String> because = isOfClients(call) ? outOfService.get() : Optional.empty();
        if (because.isEmpty() || isForwardedLease(call)) {
            chain.doFilter(request, response);
            return;
        }
        HttpServletResponse http = (HttpServletResponse) response;
        http.setStatus(NOT_NOW);
        http.setHeader("Retry-After", "5");
        http.setContentType("text/plain;charset=UTF-8");
        http.getWriter().write("not now: " + because.get() + "\n");
    }
}
