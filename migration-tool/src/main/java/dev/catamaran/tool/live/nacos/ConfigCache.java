package dev.catamaran.tool.live.nacos;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.model.config.ConfigKey;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Compares the configs that a server would serve with known MD5s, as a client's listener does. */
public record ConfigCache(Transport transport) {

    /** Keeps a request well below Tomcat's form limit of 2 MB. */
    private static final int BATCH = 1_000;

    private static final String FIELD = "\2";
    private static final String LINE = "\1";

    /** The configs whose cached MD5 is another one. An empty MD5 stands for a deleted config. */
    public Set<ConfigKey> differing(Map<ConfigKey, String> md5s) throws IOException {
        List<String> lines = new ArrayList<>();
        md5s.forEach(
                (key, md5) ->
                        lines.add(
                                String.join(FIELD, key.dataId(), key.group(), md5)
                                        + (key.namespace().isEmpty() ? "" : FIELD + key.namespace())
                                        + LINE));
        Set<ConfigKey> differing = new HashSet<>();
        for (int from = 0; from < lines.size(); from += BATCH) {
            String batch =
                    String.join("", lines.subList(from, Math.min(from + BATCH, lines.size())));
            ServerCall poll =
                    ServerCall.of("POST", ConfigClient.V1 + "/listener")
                            .header("Long-Pulling-Timeout", "30000")
                            .header("Long-Pulling-Timeout-No-Hangup", "true")
                            .with("Listening-Configs", batch);
            for (String line :
                    URLDecoder.decode(transport.send(poll).requireOk().text().strip(), UTF_8)
                            .split(LINE, -1)) {
                String[] fields = line.split(FIELD, -1);
                if (fields.length > 1) {
                    differing.add(
                            new ConfigKey(
                                    fields.length > 2 ? fields[2] : "", fields[1], fields[0]));
                }
            }
        }
        return differing;
    }

    /** The same for Nacos 3.2 and later, which have no HTTP route for listeners. */
    public static Set<ConfigKey> differingOverGrpc(LiveServer server, Map<ConfigKey, String> md5s)
            throws IOException {
        List<Map<String, String>> contexts = new ArrayList<>();
        md5s.forEach(
                (key, md5) ->
                        contexts.add(
                                Map.of(
                                        "tenant",
                                        key.namespace(),
                                        "group",
                                        key.group(),
                                        "dataId",
                                        key.dataId(),
                                        "md5",
                                        md5)));
        Set<ConfigKey> differing = new HashSet<>();
        try (GrpcConnection connection = new GrpcConnection(server)) {
            for (int from = 0; from < contexts.size(); from += BATCH) {
                var batch = contexts.subList(from, Math.min(from + BATCH, contexts.size()));
                JsonNode answer =
                        connection.request(
                                "ConfigBatchListenRequest",
                                Map.of("listen", true, "configListenContexts", batch));
                GrpcConnection.requireSuccess(answer);
                for (JsonNode changed : answer.path("changedConfigs")) {
                    differing.add(
                            new ConfigKey(
                                    changed.path("tenant").asString(""),
                                    changed.path("group").asString(""),
                                    changed.path("dataId").asString("")));
                }
            }
        }
        return differing;
    }
}
