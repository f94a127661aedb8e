package dev.catamaran.tool.live.nacos;

import java.io.IOException;

/**
 * Sends requests to one server. The caller of the API chooses it, and with it what is repeated:
 * {@link LiveServer#call}, {@link LiveServer#once}, {@link LiveServer#probe} or {@link
 * HttpLook#at}.
 */
@FunctionalInterface
public interface Transport {

    ServerReply send(ServerCall call) throws IOException;
}
