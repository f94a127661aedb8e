package dev.catamaran.server.member;

import dev.catamaran.server.rpc.Payload;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Calls to the gRPC cluster port of Nacos 2.x servers. */
@FunctionalInterface
public interface ServerRpc {
    /**
     * Sends a request.
     *
     * @param address the server's {@code ip:port} as in the member list
     * @param type the simple name of the request
     * @return the response; fails if there is none
     */
    CompletableFuture<Payload> request(String address, String type, String json, Duration timeout);
}
