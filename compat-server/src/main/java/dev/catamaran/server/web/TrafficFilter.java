package dev.catamaran.server.web;

import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.naming.Forms;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Obeys the switches {@code limitedUrlMap} and {@code overriddenServerStatus}. Unlike Nacos it
 * spares the operator routes, so a switch cannot lock out the call that takes it back.
 */
public final class TrafficFilter implements Filter {
    private final Supplier<SwitchRecord> switches;

    public TrafficFilter(Supplier<SwitchRecord> switches) {
        this.switches = switches;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest call = (HttpServletRequest) request;
        HttpServletResponse answer = (HttpServletResponse) response;
        SwitchRecord now = switches.get();
        OptionalInt limited = limit(call, now.text(SwitchField.LIMITED_URLS));
        String status = now.text(SwitchField.OVERRIDDEN_SERVER_STATUS);
        if ((limited.isEmpty() && admits(status, call)) || !OutOfServiceFilter.isOfClients(call)) {
            chain.doFilter(request, response);
        } else if (limited.isPresent()) {
            answer.setStatus(limited.getAsInt());
        } else {
            answer.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
            answer.setContentType("text/plain;charset=UTF-8");
            answer.getWriter().write("not now: the switch overriddenServerStatus is " + status);
        }
    }

    private static OptionalInt limit(HttpServletRequest call, String limits) {
        if (limits.equals(SwitchField.LIMITED_URLS.missing())) {
            return OptionalInt.empty();
        }
        String url = call.getRequestURI() + "?" + call.getQueryString();
        return Forms.JSON.readTree(limits).properties().stream()
                .filter(limit -> url.startsWith(limit.getKey()))
                .mapToInt(
                        limit -> limit.getValue().asInt(HttpServletResponse.SC_SERVICE_UNAVAILABLE))
                .findFirst();
    }

    private static boolean admits(String status, HttpServletRequest call) {
        return status.isBlank()
                || status.equals("UP")
                || status.equals("GET".equals(call.getMethod()) ? "READ_ONLY" : "WRITE_ONLY")
                || String.valueOf(call.getHeader("User-Agent")).startsWith("Nacos-Server");
    }
}
