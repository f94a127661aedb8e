package dev.catamaran.server.relay;

import java.util.List;
import org.apache.hc.core5.http.Header;

/**
 * The connection of an HTTP request. A long poll waits on it instead of in an asynchronous servlet
 * request, whose buffers are ten times as large as all else that the poll needs.
 */
public interface CallerConnection {

    /** The request attribute that holds it. */
    String ATTRIBUTE = CallerConnection.class.getName();

    /**
     * Discards the servlet response, and keeps the caller waiting for {@link #answer}.
     *
     * @param onClose runs if the connection is closed before that
     * @return false if the member is short of sockets, and nothing was changed
     */
    boolean park(Runnable onClose);

    /**
     * Answers the parked request, once, from another thread than the one that parked it.
     *
     * @param headers without those that frame the body
     */
    void answer(int status, List<Header> headers, byte[] body);
}
