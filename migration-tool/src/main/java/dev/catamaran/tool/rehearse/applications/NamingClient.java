package dev.catamaran.tool.rehearse.applications;

import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A Nacos client of either generation. Public because the 2.x implementation lives in another class
 * loader.
 */
public interface NamingClient extends AutoCloseable {

    /** Registers an ephemeral instance and keeps it registered. */
    void register(String service, String ip, int port) throws IOException;

    void deregister(String service, String ip, int port) throws IOException;

    /** Calls {@code listener} with each new list, as a map from {@code ip:port} to health. */
    void subscribe(String service, Consumer<Map<String, Boolean>> listener) throws IOException;

    /** Ends heartbeats and connections without deregistering anything. */
    @Override
    void close() throws IOException;
}
