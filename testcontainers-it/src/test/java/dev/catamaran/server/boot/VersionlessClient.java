package dev.catamaran.server.boot;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.report.MemberReporter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Leaves the version out of what this member reports. */
final class VersionlessClient implements MemberClient {

    private final MemberClient client;

    VersionlessClient(MemberClient client) {
        this.client = requireNonNull(client, "client is null");
    }

    @Override
    public CompletableFuture<MemberResponse> send(
            String method,
            String address,
            String pathAndQuery,
            String contentType,
            byte[] body,
            Duration timeout) {
        byte[] sent = pathAndQuery.equals(MemberReporter.PATH) ? without(body) : body;
        return client.send(method, address, pathAndQuery, contentType, sent, timeout);
    }

    private static byte[] without(byte[] body) {
        JsonNode report = JsonMapper.shared().readTree(body);
        if (report.path("extendInfo") instanceof ObjectNode extend) {
            extend.remove("version");
            extend.put("readyToUpgrade", false);
        }
        return JsonMapper.shared().writeValueAsBytes(report);
    }
}
