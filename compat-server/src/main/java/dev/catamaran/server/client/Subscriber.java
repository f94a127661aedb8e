package dev.catamaran.server.client;

/**
 * A client that wants to be told of changes.
 *
 * @param ip the address that it called from
 * @param port its UDP port; 0 for a gRPC client
 * @param agent what it says it is, as {@code Nacos-Java-Client:v2.0.3}
 * @param app the name of the application, as it says
 */
public record Subscriber(String ip, int port, String agent, String app) {
    /** The texts are only shown to operators, so longer ones are cut. */
    private static final int MAX_TEXT = 256;

    public Subscriber {
        agent = agent.substring(0, Math.min(agent.length(), MAX_TEXT));
        app = app.substring(0, Math.min(app.length(), MAX_TEXT));
    }
}
