package dev.catamaran.server.boot;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tells every candidate of the raft of 1.x that it has this member's vote. */
final class CarelessVoter implements Filter {

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String candidate = request.getParameter("vote");
        if (candidate == null) {
            chain.doFilter(request, response);
            return;
        }
        // term and vote stay those of the candidate
        ObjectNode answer = (ObjectNode) JsonMapper.shared().readTree(candidate);
        answer.put("ip", request.getLocalAddr() + ":" + request.getLocalPort());
        answer.put("state", "FOLLOWER");
        response.setContentType("application/json");
        response.getWriter().write(answer.toString());
    }
}
