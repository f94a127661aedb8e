package dev.catamaran.tool.vitals;

import dev.catamaran.tool.live.ClusterAccess;
import java.io.IOException;
import java.net.URI;
import java.util.List;

/** Finds clusters that have the root context path, which an address cannot tell from none. */
public final class ContextPath {

    /** Needs no login in any version. */
    private static final String STATE = "/v1/console/server/state";

    private ContextPath() {}

    /** The written context path; but "" for the default if the first server to answer has that. */
    public static String of(List<URI> servers, String written) {
        if (!written.equals(ClusterAccess.DEFAULT_CONTEXT)) {
            return written;
        }
        try (HttpLook http = new HttpLook(ClusterAccess.ANONYMOUS)) {
            for (URI server : servers) {
                try {
                    return !answers(http, server, written) && answers(http, server, "")
                            ? ""
                            : written;
                } catch (IOException silent) {
                    // who does not answer is named elsewhere
                }
            }
        }
        return written;
    }

    private static boolean answers(HttpLook http, URI server, String context) throws IOException {
        return VitalsReader.json(http.get(server, context + STATE).text()).has("version");
    }
}
