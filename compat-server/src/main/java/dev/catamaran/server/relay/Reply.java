package dev.catamaran.server.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where the answer to a relayed call goes. One thread at a time uses it. */
abstract class Reply {

    private static final Logger LOG = LoggerFactory.getLogger(Reply.class);

    /** The request attribute that has {@link HttpRelay} close the caller's connection. */
    static final String ABORT = Reply.class.getName() + ".abort";

    abstract void head(int status, List<Header> headers);

    abstract void write(byte[] bytes, int length) throws IOException;

    /** Ends the answer in order. */
    abstract void complete();

    /**
     * Takes back what was written. If some of it has been sent, closes the connection instead and
     * returns false: ending in order would pass half a configuration off as a whole one.
     */
    abstract boolean resetOrAbort();

    /** Answers with a refusal of the member's own. */
    final void refuse(int status, String reason) {
        List<Header> headers = new ArrayList<>();
        headers.add(new BasicHeader("Content-Type", "text/plain;charset=UTF-8"));
        if (status == HttpServletResponse.SC_SERVICE_UNAVAILABLE) {
            headers.add(new BasicHeader("Retry-After", "1"));
        }
        byte[] text = (reason + "\n").getBytes(UTF_8);
        try {
            head(status, headers);
            write(text, text.length);
        } catch (IOException | IllegalStateException callerGone) {
            LOG.debug("relay-caller-gone because=\"{}\"", callerGone.toString());
        } finally {
            complete();
        }
    }

    /** Streams the answer through the servlet response. */
    static final class Streamed extends Reply {
        private final AsyncContext async;
        private final HttpServletResponse response;

        Streamed(AsyncContext async, HttpServletResponse response) {
            this.async = async;
            this.response = response;
            // every attempt ends, by its own timeout at the latest
            async.setTimeout(0);
        }

        @Override
        void head(int status, List<Header> headers) {
            response.setStatus(status);
            headers.forEach(header -> response.addHeader(header.getName(), header.getValue()));
        }

        @Override
        void write(byte[] bytes, int length) throws IOException {
            response.getOutputStream().write(bytes, 0, length);
        }

        @Override
        void complete() {
            try {
                async.complete();
            } catch (IllegalStateException alreadyEnded) {
                LOG.debug("relay-caller-gone because=\"{}\"", alreadyEnded.toString());
            }
        }

        @Override
        boolean resetOrAbort() {
            if (!response.isCommitted()) {
                response.reset();
                return true;
            }
            async.getRequest().setAttribute(ABORT, true);
            async.dispatch();
            return false;
        }
    }

    /** Collects the answer to a long poll, a list of changed keys, for its parked connection. */
    static final class Parked extends Reply {
        private final CallerConnection connection;
        private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);
        private List<Header> headers = List.of();
        private int status = HttpServletResponse.SC_SERVICE_UNAVAILABLE;

        Parked(CallerConnection connection) {
            this.connection = connection;
        }

        @Override
        void head(int status, List<Header> headers) {
            this.status = status;
            this.headers =
                    headers.stream()
                            .filter(header -> !header.getName().equalsIgnoreCase("Content-Length"))
                            .toList();
        }

        @Override
        void write(byte[] bytes, int length) {
            body.write(bytes, 0, length);
        }

        @Override
        void complete() {
            connection.answer(status, headers, body.toByteArray());
        }

        @Override
        boolean resetOrAbort() {
            body.reset();
            return true;
        }
    }
}
