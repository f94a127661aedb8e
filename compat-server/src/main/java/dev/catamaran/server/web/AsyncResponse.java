package dev.catamaran.server.web;

import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.write.ReadView;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ResponseEntity;

/**
 * Writes the response to an asynchronous request from the thread that completes it. Returning a
 * future to Spring would send the request through all filters and the dispatcher a second time,
 * which costs a registration more than decoding, logging and applying it.
 */
public final class AsyncResponse {

    private static final Logger LOG = LoggerFactory.getLogger(AsyncResponse.class);

    private AsyncResponse() {}

    /** Takes over the call: nothing else may be written to it. */
    public static void send(
            HttpServletRequest request,
            HttpServletResponse response,
            CompletableFuture<ResponseEntity<String>> answer) {
        if (answer.isDone() && !answer.isCompletedExceptionally()) {
            sendNow(response, answer.join());
            return;
        }
        AsyncContext call = request.startAsync();
        // a write always ends; the container may not give the response to somebody else meanwhile
        call.setTimeout(0);
        Api api = Api.of(request);
        answer.whenComplete(
                (entity, failure) ->
                        end(call, response, entity == null ? failed(api, failure) : entity));
    }

    /** Sends an answer from the thread of the call. */
    public static void sendNow(HttpServletResponse response, ResponseEntity<String> answer) {
        byte[] body = head(response, answer);
        response.setContentLength(body.length);
        try {
            response.getOutputStream().write(body);
        } catch (IOException e) {
            LOG.debug("client-gone because=\"{}\"", e.getMessage());
        }
    }

    private static void end(
            AsyncContext call, HttpServletResponse response, ResponseEntity<String> answer) {
        try {
            write(response, answer);
        } catch (IOException | IllegalStateException e) {
            // there is nobody to answer, and nothing is wrong here
            LOG.debug("client-gone because=\"{}\"", e.getMessage());
        } finally {
            complete(call);
        }
    }

    private static ResponseEntity<String> failed(Api api, @Nullable Throwable failure) {
        Throwable cause = failure == null ? null : failure.getCause();
        if (cause instanceof BadRequest refusal) {
            return api.refused(refusal);
        }
        if (cause instanceof ReadView.NotLoaded early) {
            return api.failed(503, "not now: " + early.getMessage());
        }
        LOG.error("request-failed", failure);
        return api.failed(500, "caused: " + failure);
    }

    private static void complete(AsyncContext call) {
        try {
            call.complete();
        } catch (IllegalStateException e) {
            LOG.debug("client-gone because=\"{}\"", e.getMessage());
        }
    }

    /** Sets status and headers, and returns the body. */
    private static byte[] head(HttpServletResponse response, ResponseEntity<String> answer) {
        response.setStatus(answer.getStatusCode().value());
        answer.getHeaders()
                .forEach(
                        (name, values) -> values.forEach(value -> response.addHeader(name, value)));
        String body = answer.getBody();
        return (body == null ? "" : body).getBytes(StandardCharsets.UTF_8);
    }

    private static void write(HttpServletResponse response, ResponseEntity<String> answer)
            throws IOException {
        byte[] bytes = head(response, answer);
        // Left in the buffer, for the container to send. Told the length it would send from this
        // thread, and a client that reads no answers would hold up the raft.
        response.setBufferSize(bytes.length + 1);
        response.getOutputStream().write(bytes);
    }
}
