package dev.catamaran.tool.explain.vitals;

import dev.catamaran.tool.explain.vitals.HttpLook.Answer;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Which clients are connected to servers of 2.x, by what they call themselves. Clients of 1.x call
 * over HTTP and leave no connection to be counted.
 */
final class ClientInventory {

    private static final String CONNECTIONS = "/nacos/v2/core/loader/current";

    /** What other servers call themselves. */
    private static final String SERVER = "Nacos-Server";

    private static final String UNNAMED = "without a name";

    private ClientInventory() {}

    /** Connections of all these servers, by client and version. */
    static SortedMap<String, Integer> of(HttpLook http, List<URI> servers, List<URI> members) {
        SortedMap<String, Integer> clients = new TreeMap<>();
        servers.forEach(server -> count(ask(http, server, CONNECTIONS), clients));
        for (URI member : members) {
            ask(http, member, "/catamaran/v1/status")
                    .at("/clients/byVersion")
                    .properties()
                    .forEach(
                            one ->
                                    clients.merge(
                                            one.getKey(), one.getValue().asInt(0), Integer::sum));
        }
        return Collections.unmodifiableSortedMap(clients);
    }

    private static JsonNode ask(HttpLook http, URI server, String path) {
        try {
            Answer answer = http.get(server, path);
            return VitalsReader.json(answer.ok() ? answer.text() : "");
        } catch (IOException silent) {
            // who does not answer is named elsewhere
            return VitalsReader.json("");
        }
    }

    private static void count(JsonNode connections, SortedMap<String, Integer> clients) {
        for (JsonNode connection : connections) {
            JsonNode who = connection.path("metaInfo");
            String version = who.path("version").asString("");
            boolean peer =
                    version.startsWith(SERVER)
                            || who.at("/labels/source").asString("").equals("cluster");
            if (who.isObject() && !peer) {
                clients.merge(version.isBlank() ? UNNAMED : version.strip(), 1, Integer::sum);
            }
        }
    }
}
