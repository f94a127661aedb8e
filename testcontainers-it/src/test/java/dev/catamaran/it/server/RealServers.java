package dev.catamaran.it.server;

import dev.catamaran.it.report.Witness;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/** Real servers for tests: had, or the test is skipped and says why. */
public final class RealServers {

    /** System property: with {@code true}, a server that cannot be had is a failure. */
    private static final String REQUIRED = "require.real.servers";

    /** System property: versions, comma separated; tests with others are skipped. */
    private static final String ONLY = "catamaran.it.only";

    private RealServers() {}

    /** The server of this version; aborts the test where it cannot be had or is not wanted. */
    public static NacosServer nacos(String version) throws IOException {
        String only = System.getProperty(ONLY, "");
        NacosServer server = NacosServer.of(version);
        if (!only.isEmpty() && !List.of(only.split(",")).contains(version)) {
            Witness.part(server.title());
            Assumptions.abort(version + " is not among -D" + ONLY + "=" + only);
        }
        demand(server);
        return server;
    }

    /**
     * Aborts the test where servers cannot be started in the way that was chosen ({@link
     * ServerMode}).
     */
    public static void demandMode() throws IOException {
        Optional<String> whyNot = ServerMode.whyNot();
        if (whyNot.isEmpty()) {
            return;
        }
        String text = "no containers on this machine: " + whyNot.get();
        // whoever names an image wants a verdict on it
        if (Boolean.getBoolean(REQUIRED) || ImageServer.given().isPresent()) {
            throw new IOException(text);
        }
        System.err.println("NOT RUN, " + text);
        Assumptions.abort(text);
    }

    /** Aborts the test where this server cannot be had. */
    public static void demand(NacosServer server) throws IOException {
        demandMode();
        try {
            server.fetch();
        } catch (ReleaseUnavailable e) {
            if (Boolean.getBoolean(REQUIRED)) {
                throw e;
            }
            Witness.part(server.title());
            System.err.println("NOT RUN, " + e.getMessage());
            Assumptions.abort(e.getMessage());
        }
    }
}
