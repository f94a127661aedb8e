package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parameter checks of Nacos 2.3 and later, as one server has them set.
 *
 * @param checked whether the server checks parameters at all
 * @param maxMetadata most characters in all keys and values of one record's metadata
 */
public record ParameterLimits(boolean checked, int maxMetadata) {

    public static final ParameterLimits NONE = new ParameterLimits(false, Integer.MAX_VALUE);
    public static final ParameterLimits DEFAULT = new ParameterLimits(true, 1_024);

    /** Fits the 8 KiB that Tomcat allows a request's head by default. */
    private static final int PROBE_LENGTH = 6_000;

    private static final Pattern LIMIT = Pattern.compile("should not exceed (\\d{1,9})");

    /**
     * Asks the server by two reads, which pass the same checks as writes. Operators can switch the
     * checks off or raise the limit; the defaults hold where the server does not tell.
     */
    public static ParameterLimits of(LiveServer server, ServerKind kind) throws IOException {
        if (!kind.has(Trait.CHECKS_PARAMETERS)) {
            return NONE;
        }
        String path = kind.isV3() ? "/v3/admin/ns/ops/switches" : ServerApi.SWITCHES;
        if (server.probe(ServerCall.of("GET", path).with("namespaceId", "not.legal")).isOk()) {
            return NONE;
        }
        String metadata = "{\"k\":\"" + "v".repeat(PROBE_LENGTH) + "\"}";
        ServerReply reply = server.probe(ServerCall.of("GET", path).with("metadata", metadata));
        if (reply.isOk()) {
            return new ParameterLimits(true, Integer.MAX_VALUE);
        }
        Matcher limit = LIMIT.matcher(reply.text());
        return limit.find() ? new ParameterLimits(true, Integer.parseInt(limit.group(1))) : DEFAULT;
    }
}
