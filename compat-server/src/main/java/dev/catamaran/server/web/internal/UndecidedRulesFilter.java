package dev.catamaran.server.web.internal;

import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.web.AsyncResponse;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Turns away the raft messages of other Catamaran members until this one knows by which rules the
 * 1.x raft plays. The sender repeats them, as for a member that is still down.
 */
public final class UndecidedRulesFilter implements Filter {
    private final BooleanSupplier undecided;

    public UndecidedRulesFilter(BooleanSupplier undecided) {
        this.undecided = undecided;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest call = (HttpServletRequest) request;
        if (undecided.getAsBoolean()
                && !"GET".equals(call.getMethod())
                && HttpMemberClient.USER_AGENT.equals(call.getHeader("User-Agent"))) {
            AsyncResponse.sendNow(
                    (HttpServletResponse) response,
                    Responses.text(
                            503,
                            "not now: this member does not know yet whether Nacos servers take"
                                    + " part"));
        } else {
            chain.doFilter(request, response);
        }
    }
}
