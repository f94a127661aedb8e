package dev.catamaran.it.calls;

import java.io.IOException;
import java.util.Map;

/** A server that generated calls are sent to. Several threads call it. */
public interface Server {
    /** What came back, before it is split into aspects. */
    record Reply(int status, String contentType, String body) {}

    Reply send(Operation operation, Map<String, String> parameters)
            throws IOException, InterruptedException;
}
