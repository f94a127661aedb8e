package dev.catamaran.server.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Tells a Nacos server that a configuration has changed. It carries no content: the server reads
 * the database, so order and repeats do no harm. The components are the fields of Nacos's {@code
 * ConfigChangeClusterSyncRequest}.
 */
public record ChangeNotice(
        String dataId,
        String group,
        String tenant,
        String tag,
        boolean beta,
        String grayName,
        long lastModified) {

    /** The notice in a {@code ConfigChangeClusterSyncRequest}. */
    public static ChangeNotice of(JsonNode request) {
        return new ChangeNotice(
                text(request, "dataId"),
                text(request, "group"),
                text(request, "tenant"),
                text(request, "tag"),
                request.path("beta").asBoolean(false),
                text(request, "grayName"),
                request.path("lastModified").asLong(-1));
    }

    static String text(JsonNode request, String field) {
        return request.path(field).isString() ? request.path(field).asString() : "";
    }

    /**
     * The notices for a write. Whether {@code public} means the default tenant depends on the
     * version.
     */
    static List<ChangeNotice> ofWrite(
            String dataId, String group, String tenant, String tag, boolean beta, long nowMs) {
        return (tenant.equals("public") ? Stream.of("", tenant) : Stream.of(tenant))
                .map(one -> new ChangeNotice(dataId, group, one, tag, beta, "", nowMs))
                .toList();
    }

    String httpPath() {
        return "/v1/cs/communication/dataChange?dataId="
                + URLEncoder.encode(dataId, UTF_8)
                + "&group="
                + URLEncoder.encode(group, UTF_8)
                + (tenant.isEmpty() ? "" : "&tenant=" + URLEncoder.encode(tenant, UTF_8))
                + (tag.isEmpty() ? "" : "&tag=" + URLEncoder.encode(tag, UTF_8));
    }

    Map<String, String> httpHeaders() {
        return Map.of(
                "lastModified", Long.toString(lastModified), "isBeta", Boolean.toString(beta));
    }

    /** Roughly the memory that it takes. */
    int bytes() {
        return 256
                + 2
                        * (dataId.length()
                                + group.length()
                                + tenant.length()
                                + tag.length()
                                + grayName.length());
    }
}
