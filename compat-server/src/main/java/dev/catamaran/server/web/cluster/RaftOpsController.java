package dev.catamaran.server.web.cluster;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.stack.jraft.GroupCommands;
import dev.catamaran.server.stack.jraft.GroupCommands.End;
import dev.catamaran.server.web.Responses;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Operators' commands on raft groups, in the form of real servers (spec: jraft-groups 1.7). */
@RestController
public final class RaftOpsController {

    private static final String PATH = "/nacos/v1/core/ops/raft";
    private static final String FROM_MEMBER = "fromMember";
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int OK = 200;
    private static final int FAILED = 500;

    private final GroupCommands commands;
    private final HttpMemberClient client;

    RaftOpsController(GroupCommands commands, HttpMemberClient client) {
        this.commands = requireNonNull(commands, "commands is null");
        this.client = requireNonNull(client, "client is null");
    }

    /**
     * A command.
     *
     * @param name what to do
     * @param peers raft addresses it is about
     * @param sentOn whether another member sent it here: it goes no further then
     */
    private record Order(String name, List<String> peers, boolean sentOn) {}

    @PostMapping({PATH, "/nacos/v2/core/ops/raft"})
    CompletableFuture<ResponseEntity<String>> run(
            @RequestBody byte[] body,
            @RequestParam(name = FROM_MEMBER, defaultValue = "false") boolean fromMember) {
        JsonNode json;
        try {
            json = Forms.JSON.readTree(body);
        } catch (JacksonException notJson) {
            return CompletableFuture.completedFuture(
                    answer(new End.Failed("the body is no JSON object with command and value")));
        }
        String value = json.path("value").asString("");
        List<String> peers =
                Arrays.stream(value.split(",", -1))
                        .map(String::trim)
                        .filter(peer -> !peer.isEmpty())
                        .toList();
        Order order = new Order(json.path("command").asString(""), peers, fromMember);
        String group = json.path("groupId").asString("");
        List<String> groups = group.isEmpty() ? commands.names() : List.of(group);
        CompletableFuture<End> end = CompletableFuture.completedFuture(new End.Done());
        for (String one : groups) {
            end = after(end, () -> each(one, order));
        }
        return end.thenApply(RaftOpsController::answer);
    }

    /** Generators of ids: the naming of real servers has none either. */
    @GetMapping("/nacos/v1/core/ops/idInfo")
    ResponseEntity<String> idInfo() {
        return Responses.json(OK, "{\"code\":200,\"message\":null,\"data\":{}}");
    }

    /** The same in the form of 2.x. */
    @GetMapping("/nacos/v2/core/ops/ids")
    ResponseEntity<String> ids() {
        return Responses.json(OK, "{\"code\":0,\"message\":\"success\",\"data\":[]}");
    }

    /** Several are removed one after the other, each looked at anew. */
    private CompletableFuture<End> each(String group, Order order) {
        if (!order.name().equals("removePeers")) {
            return one(group, order);
        }
        CompletableFuture<End> end = CompletableFuture.completedFuture(new End.Done());
        for (String peer : order.peers()) {
            Order remove = new Order("removePeer", List.of(peer), order.sentOn());
            end = after(end, () -> one(group, remove));
        }
        return end;
    }

    private static CompletableFuture<End> after(
            CompletableFuture<End> before, Supplier<CompletableFuture<End>> next) {
        return before.thenCompose(
                end ->
                        end instanceof End.Done
                                ? next.get()
                                : CompletableFuture.completedFuture(end));
    }

    private CompletableFuture<End> one(String group, Order order) {
        return commands.run(group, order.name(), order.peers())
                .thenCompose(
                        end ->
                                end instanceof End.Elsewhere elsewhere
                                        ? sendOn(elsewhere.member(), group, order)
                                        : CompletableFuture.completedFuture(end));
    }

    private CompletableFuture<End> sendOn(String member, String group, Order order) {
        if (order.sentOn()) {
            return CompletableFuture.completedFuture(
                    new End.Failed("the leader of " + group + " has just changed; try again"));
        }
        ObjectNode body = Forms.JSON.createObjectNode();
        body.put("groupId", group).put("command", order.name());
        body.put("value", String.join(",", order.peers()));
        return client.send(
                        "POST",
                        member,
                        PATH + "?" + FROM_MEMBER + "=true",
                        "application/json",
                        Forms.JSON.writeValueAsBytes(body),
                        LIMIT)
                .handle(
                        (response, failure) ->
                                failure == null
                                        ? told(member, response.body())
                                        : new End.Failed(
                                                "outcome unknown: "
                                                        + member
                                                        + " did not answer: "
                                                        + failure.getMessage()));
    }

    private static End told(String member, byte[] body) {
        try {
            JsonNode answer = Forms.JSON.readTree(body);
            return answer.path("code").asInt(0) == OK
                    ? new End.Done()
                    : new End.Failed(member + ": " + answer.path("message").asString("no reason"));
        } catch (JacksonException notJson) {
            return new End.Failed(member + " answered something else");
        }
    }

    /** Real servers answer failures with HTTP 200 too; the code stands inside. */
    private static ResponseEntity<String> answer(End end) {
        ObjectNode node = Forms.JSON.createObjectNode();
        if (end instanceof End.Failed failed) {
            node.put("code", FAILED).put("message", failed.because()).putNull("data");
        } else {
            node.put("code", OK).putNull("message").putNull("data");
        }
        return Responses.json(OK, node.toString());
    }
}
