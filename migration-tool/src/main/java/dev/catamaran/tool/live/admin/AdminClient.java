package dev.catamaran.tool.live.admin;

import dev.catamaran.registry.settings.JobToken;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerReply;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls the admin API of one member. No call is repeated. */
public final class AdminClient {

    private static final String BASE = "/catamaran/v1";
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .build();

    /** Reads the token that the driver has given the members. */
    public interface JobTokenSource {
        Optional<String> read() throws IOException;
    }

    private final LiveServer server;
    private final String token;
    private final JobTokenSource jobToken;

    /**
     * Connects to nobody yet.
     *
     * @param token sent in place of the server's login; empty for none
     * @param jobToken asked only after a refusal, because not every member has that token
     */
    public AdminClient(LiveServer server, String token, JobTokenSource jobToken) {
        this.jobToken = jobToken;
        this.server = server;
        this.token = token;
    }

    /** The status with every field. */
    public JsonNode statusJson() throws IOException {
        ServerReply reply = send(ServerCall.atRoot(BASE + "/status"));
        if (reply.status() < 500 && !reply.anyJson().has("phase")) {
            throw new RefusedException(
                    server.address().root()
                            + " answers, but is not a Catamaran member. Name a member; for Nacos"
                            + " servers there is catamaran doctor");
        }
        return reply.json();
    }

    public MemberStatus status() throws IOException {
        return bind(statusJson(), MemberStatus.class);
    }

    /** Why the cluster stays where it is. */
    public List<Reason> explain() throws IOException {
        return List.of(get("/explain", Reason[].class));
    }

    /** The answer to a path below {@code /catamaran/v1}. */
    public <T> T get(String path, Class<T> type) throws IOException {
        return bind(send(ServerCall.atRoot(BASE + path)).json(), type);
    }

    /**
     * Changes a setting of this member alone.
     *
     * @return false if the member is of a release without that route
     */
    public boolean post(String path, Map<String, String> body) throws IOException {
        ServerReply reply =
                send(
                        ServerCall.atRoot("POST", BASE + path)
                                .jsonBody(JSON.writeValueAsString(body)));
        if (!reply.isOk() && !reply.isNoRoute()) {
            throw reply.unexpected();
        }
        return reply.isOk();
    }

    /**
     * Sends an order once.
     *
     * @throws IOException if it certainly was not followed
     */
    public OrderResult order(Order order) throws IOException {
        server.token();
        ServerReply reply;
        try {
            reply =
                    send(
                            ServerCall.atRoot("POST", BASE + order.path())
                                    .jsonBody(JSON.writeValueAsString(order.body())));
        } catch (RefusedException | ConnectException notSent) {
            throw notSent;
        } catch (IOException lost) {
            return unknown(String.valueOf(lost.getMessage()));
        }
        if (reply.isOk()) {
            return bind(reply.json(), OrderResult.class);
        }
        boolean refused = reply.status() < 500 || reply.status() == 503;
        if (reply.anyJson().isArray()) {
            return OrderResult.of(
                    refused ? OrderResult.REFUSED : OrderResult.UNKNOWN,
                    List.of(bind(reply.anyJson(), Reason[].class)));
        }
        if (refused) {
            throw reply.unexpected();
        }
        return unknown(String.valueOf(reply.unexpected().getMessage()));
    }

    private static OrderResult unknown(String evidence) {
        return OrderResult.of(
                OrderResult.UNKNOWN,
                List.of(
                        new Reason(
                                "outcome-unknown",
                                null,
                                null,
                                evidence,
                                "read the status before you repeat the order")));
    }

    private ServerReply send(ServerCall call) throws IOException {
        ServerReply reply =
                server.probe(
                        token.isEmpty() ? call : call.header("Authorization", "Bearer " + token));
        if (reply.isForbidden() && token.isEmpty() && !server.token().isEmpty()) {
            reply = server.once(call);
        }
        Optional<String> other = reply.isForbidden() ? jobToken.read() : Optional.empty();
        if (other.isPresent()) {
            reply = server.probe(call.header("Authorization", "Bearer " + other.get()));
        }
        if (reply.isForbidden()) {
            throw new RefusedException(
                    server.address().root()
                            + " takes this call only from an admin. Name one with --from-user, or a"
                            + " file with the admin token with --token-file. The driver keeps that"
                            + " token in the file "
                            + JobToken.FILE
                            + ", beside the saved settings");
        }
        return reply;
    }

    /** Reads an answer into a record. */
    public static <T> T bind(JsonNode json, Class<T> type) throws IOException {
        T value;
        try {
            value = JSON.treeToValue(json, type);
        } catch (JacksonException e) {
            throw new IOException("the answer is not understood: " + e.getOriginalMessage(), e);
        }
        if (value == null) {
            throw new IOException("the answer is empty");
        }
        return value;
    }
}
