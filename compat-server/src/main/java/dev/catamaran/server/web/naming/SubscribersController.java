package dev.catamaran.server.web.naming;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.client.PushService;
import dev.catamaran.server.client.Subscriber;
import dev.catamaran.server.client.Subscription;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Who wants to be told of a service (spec: legacy-raft 8.4). Each member knows the clients that are
 * connected to it, so all are asked unless the caller is one of them.
 */
@RestController
final class SubscribersController {

    private static final String PATH = "/nacos/v1/ns/service/subscribers";

    /** A member that does not answer by then is left out, as real servers leave it out. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final byte[] NO_BODY = {};
    private static final int OK = 200;

    private final PushService push;
    private final MemberRoster roster;
    private final HttpMemberClient client;

    SubscribersController(PushService push, MemberRoster roster, HttpMemberClient client) {
        this.push = push;
        this.roster = requireNonNull(roster, "roster is null");
        this.client = requireNonNull(client, "client is null");
    }

    /** A part of the name is enough, as on real servers. */
    @GetMapping(PATH)
    CompletableFuture<ResponseEntity<String>> subscribers(HttpServletRequest request) {
        Params params = new Params(request);
        String namespace = params.namespace();
        String part = params.required("serviceName");
        int page = Math.max(1, (int) params.number("pageNo", 1));
        int size = Math.max(0, (int) params.number("pageSize", 1_000));
        List<CompletableFuture<List<String>>> told = new ArrayList<>();
        told.add(CompletableFuture.completedFuture(here(namespace, part)));
        if (params.flag(true, "aggregation")) {
            roster.addresses().stream()
                    .filter(member -> !member.equals(roster.self()))
                    .forEach(member -> told.add(at(member, namespace, part)));
        }
        return CompletableFuture.allOf(told.toArray(CompletableFuture[]::new))
                .thenApply(
                        all -> {
                            Set<String> found = new TreeSet<>();
                            told.forEach(one -> found.addAll(one.join()));
                            return answer(found, (long) (page - 1) * size, size);
                        });
    }

    private static ResponseEntity<String> answer(Set<String> found, long skipped, int size) {
        String shown = String.join(",", found.stream().skip(skipped).limit(size).toList());
        return Responses.json(
                OK, "{\"subscribers\":[" + shown + "],\"count\":" + found.size() + "}");
    }

    private List<String> here(String namespace, String part) {
        return push
                .subscriptions(
                        key -> key.namespace().equals(namespace) && key.grouped().contains(part))
                .stream()
                .map(subscription -> subscriber(subscription).toString())
                .toList();
    }

    private static ObjectNode subscriber(Subscription wanted) {
        Subscriber client = wanted.subscriber();
        ObjectNode node = Forms.JSON.createObjectNode();
        node.put("addrStr", client.port() == 0 ? client.ip() : client.ip() + ":" + client.port());
        node.put("agent", client.agent());
        node.put("app", client.app());
        node.put("ip", client.ip());
        node.put("port", client.port());
        node.put("namespaceId", wanted.service().namespace());
        node.put("serviceName", wanted.service().grouped());
        node.put("cluster", wanted.selection().clusters());
        return node;
    }

    private CompletableFuture<List<String>> at(String member, String namespace, String part) {
        String query =
                "?aggregation=false&pageNo=1&pageSize=100000&namespaceId="
                        + URLEncoder.encode(namespace, StandardCharsets.UTF_8)
                        + "&serviceName="
                        + URLEncoder.encode(part, StandardCharsets.UTF_8);
        return client.send("GET", member, PATH + query, "text/plain", NO_BODY, PATIENCE)
                .handle((answer, failure) -> failure == null ? read(answer) : List.of());
    }

    private static List<String> read(MemberResponse answer) {
        if (answer.status() != OK) {
            return List.of();
        }
        try {
            return Forms.JSON
                    .readTree(answer.body())
                    .path("subscribers")
                    .valueStream()
                    .filter(JsonNode::isObject)
                    .map(JsonNode::toString)
                    .toList();
        } catch (JacksonException noList) {
            return List.of();
        }
    }
}
