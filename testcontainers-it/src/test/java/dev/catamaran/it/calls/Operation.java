package dev.catamaran.it.calls;

import java.util.List;

/**
 * A kind of call that the generator can send.
 *
 * @param method an HTTP method, or {@code GRPC} with the request's type as the path
 * @param query the parameters of its plainest form
 * @param variations each sets one or more parameters, as {@code name=value&name=value}
 */
public record Operation(
        String name,
        Operation.Kind kind,
        String method,
        String path,
        String query,
        List<String> variations) {

    public enum Kind {
        WRITE,
        READ,
        /** A read whose values depend on the whole server, so that only its fields are compared. */
        FIELDS
    }

    public boolean isGrpc() {
        return method.equals("GRPC");
    }
}
