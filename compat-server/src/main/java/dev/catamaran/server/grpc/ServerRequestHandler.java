package dev.catamaran.server.grpc;

import static dev.catamaran.server.rpc.Replies.ILLEGAL;
import static dev.catamaran.server.rpc.Replies.error;
import static dev.catamaran.server.rpc.Replies.noHandler;
import static dev.catamaran.server.rpc.Replies.ok;
import static dev.catamaran.server.rpc.Replies.read;
import static dev.catamaran.server.rpc.Replies.say;
import static java.util.Objects.requireNonNull;

import dev.catamaran.server.lease.distro.GrpcDistroImporter;
import dev.catamaran.server.member.identity.SourceAddress;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.member.report.MemberRoster.Receipt;
import dev.catamaran.server.member.report.MemberRoster.Received;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Forms;
import dev.catamaran.server.naming.JsonFields;
import dev.catamaran.server.relay.ChangeNotice;
import dev.catamaran.server.rpc.Desk;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.transition.Caller;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What this member answers to servers of 2.2.1 and later (spec: jraft-groups 7.5). They hold a
 * connection to every member of their list, and repeat for ever what nobody answers.
 */
public final class ServerRequestHandler implements Desk {

    private final MemberRoster roster;
    private final Map<String, String> identity;
    private final GrpcDistroImporter distro;
    private final ConnectionBalancer balancer;
    private final Consumer<ChangeNotice> notices;

    /**
     * A handler.
     *
     * @param roster takes reports
     * @param identity header that proves membership to its secret; empty when none is configured
     */
    public ServerRequestHandler(
            MemberRoster roster,
            Map<String, String> identity,
            GrpcDistroImporter distro,
            ConnectionBalancer balancer,
            Consumer<ChangeNotice> notices) {
        this.notices = notices;
        this.balancer = balancer;
        this.distro = distro;
        this.roster = requireNonNull(roster, "roster is null");
        this.identity = Map.copyOf(identity);
    }

    @Override
    public String callers() {
        return "servers";
    }

    @Override
    public String otherwise() {
        return "Nacos 2.x servers cannot exchange ephemeral instances with this member";
    }

    @Override
    public Optional<String> refusal(String source) {
        return SourceAddress.membersAt(roster.addresses(), source).isEmpty()
                ? Optional.of("for members only: source address " + source + " is no member's")
                : Optional.empty();
    }

    @Override
    public CompletableFuture<Payload> answer(Payload asked, Caller from) {
        if (asked.type().equals("DistroDataRequest")) {
            return CompletableFuture.completedFuture(
                    distro.answer(asked.json(), from.connection()));
        }
        JsonNode message = read(asked.json());
        return CompletableFuture.completedFuture(
                switch (asked.type()) {
                    case "ServerCheckRequest" ->
                            say(
                                    "ServerCheckResponse",
                                    ok(message)
                                            .put("connectionId", from.connection())
                                            .put("supportAbilityNegotiation", false));
                    case "HealthCheckRequest" -> say("HealthCheckResponse", ok(message));
                    case "ConfigChangeClusterSyncRequest" -> {
                        notices.accept(ChangeNotice.of(message));
                        yield say("ConfigChangeClusterSyncResponse", ok(message));
                    }
                    case "ServerLoaderInfoRequest" ->
                            say(
                                    "ServerLoaderInfoResponse",
                                    ok(message)
                                            .set(
                                                    "loaderMetrics",
                                                    Forms.labels(balancer.metrics())));
                    case "ServerReloadRequest" -> reload(message);
                    case "MemberReportRequest" -> report(asked, message, from.source());

                    // on this one a server goes on by HTTP
                    default -> noHandler(asked.type());
                });
    }

    private Payload reload(JsonNode message) {
        try {
            JsonFields fields = new JsonFields(message, "");
            boolean moved =
                    balancer.shed(fields.requiredInt("reloadCount"), fields.text("reloadServer"));
            return say("ServerReloadResponse", ok(message).put("message", moved ? "ok" : "ignore"));
        } catch (BadRequest refusal) {
            return error(ILLEGAL, refusal.reason());
        }
    }

    /** Servers before 2.5 prove themselves by HTTP only, where they are sent then. */
    private Payload report(Payload asked, JsonNode message, String source) {
        if (!isIdentified(asked)) {
            return noHandler(asked.type());
        }
        byte[] node = message.path("node").toString().getBytes(StandardCharsets.UTF_8);
        Receipt receipt = roster.receive(node, source);
        if (receipt.received() == Received.ILLEGAL) {
            return error(ILLEGAL, "Node information is illegal");
        }
        ObjectNode answer = ok(message);
        answer.set("node", read(roster.selfJson().getBytes(StandardCharsets.UTF_8)));
        return say("MemberReportResponse", answer);
    }

    @Override
    public void gone(Caller from) {
        distro.disconnected(from.connection());
    }

    private boolean isIdentified(Payload asked) {
        return identity.entrySet().stream()
                .allMatch(
                        expected ->
                                MessageDigest.isEqual(
                                        expected.getValue().getBytes(StandardCharsets.UTF_8),
                                        asked.headers()
                                                .getOrDefault(expected.getKey(), "")
                                                .getBytes(StandardCharsets.UTF_8)));
    }
}
