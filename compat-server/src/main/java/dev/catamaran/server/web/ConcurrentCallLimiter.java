package dev.catamaran.server.web;

import static java.util.Objects.requireNonNull;

import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the concurrent requests from one address, so that a runaway peer cannot exhaust the
 * threads and memory of this member (spec: legacy-raft 9.2 S3).
 */
final class ConcurrentCallLimiter {

    private final int most;

    /** Addresses with open calls only. */
    private final Map<String, Integer> open = new ConcurrentHashMap<>();

    ConcurrentCallLimiter(int most) {
        this.most = most;
    }

    /** Lets a call go on, or answers 503 when too many of its address are open. */
    void pass(
            String source,
            HttpServletRequest request,
            HttpServletResponse response,
            FilterChain chain)
            throws IOException, ServletException {
        if (open.merge(source, 1, Integer::sum) > most) {
            end(source);
            response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
            response.setContentType("text/plain;charset=UTF-8");
            response.getWriter()
                    .write("caused: " + most + " calls of " + source + " are open already;");
            return;
        }
        boolean goesOn = false;
        try {
            chain.doFilter(request, response);
            goesOn = request.isAsyncStarted();
            if (goesOn) {
                requireNonNull(request.getAsyncContext()).addListener(new AtItsEnd(source));
            }
        } finally {
            if (!goesOn) {
                end(source);
            }
        }
    }

    /** Calls of an address that are open now. */
    int open(String source) {
        return open.getOrDefault(source, 0);
    }

    private void end(String source) {
        open.computeIfPresent(source, (any, calls) -> calls > 1 ? calls - 1 : null);
    }

    /** What is answered later counts until then; the container calls this once at the end. */
    private final class AtItsEnd implements AsyncListener {

        private final String source;

        AtItsEnd(String source) {
            this.source = source;
        }

        @Override
        public void onComplete(AsyncEvent event) {
            end(source);
        }

        @Override
        public void onTimeout(AsyncEvent event) {
            // completed next
        }

        @Override
        public void onError(AsyncEvent event) {
            // completed next
        }

        @Override
        public void onStartAsync(AsyncEvent event) {
            event.getAsyncContext().addListener(this);
        }
    }
}
