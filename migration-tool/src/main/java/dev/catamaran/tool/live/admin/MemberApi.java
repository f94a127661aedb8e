package dev.catamaran.tool.live.admin;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.live.HttpClientFactory;
import dev.catamaran.tool.records.RecordReader;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.ParseException;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks members what an operator would ask them, by the same HTTP interface. */
public final class MemberApi implements AutoCloseable {

    private static final String BASE = "/catamaran/v1";
    private static final Timeout CONNECT_LIMIT = Timeout.ofSeconds(1);

    /** An order waits for a commit; a dump of records takes a moment. */
    private static final Timeout ANSWER_LIMIT = Timeout.ofSeconds(15);

    private static final int MAX_CONNECTIONS = 16;

    /**
     * What a member said.
     *
     * @param status HTTP status
     * @param text body
     */
    public record Reply(int status, String text) {
        public boolean isOk() {
            return status == 200;
        }
    }

    private final CloseableHttpClient http;
    private final JsonMapper json = JsonMapper.builder().build();

    public MemberApi() {
        this.http =
                new HttpClientFactory(CONNECT_LIMIT, ANSWER_LIMIT)
                        .http1(MAX_CONNECTIONS, 4 * MAX_CONNECTIONS)
                        .build();
    }

    /**
     * The member's status.
     *
     * @throws IOException if the member does not answer, or not in this form
     */
    public ClusterStatus status(String member) throws IOException {
        Reply reply = get(member, BASE + "/status");
        try {
            return ClusterStatus.read(tree(reply.text()));
        } catch (IllegalArgumentException e) {
            throw new IOException(member + " answered no status: " + reply.text(), e);
        }
    }

    /**
     * The records of one stack of the member.
     *
     * @throws IOException if the member does not answer, or not in this form
     */
    public RegistryTable records(String member, Stack stack) throws IOException {
        Reply reply = get(member, BASE + "/records?stack=" + stack.name().toLowerCase(Locale.ROOT));
        return RecordReader.read(reply.text()).table();
    }

    /**
     * Orders the cluster into a phase.
     *
     * @param confirm whether the operator knows that there is no way back
     * @throws IOException if it is unknown whether the order arrived
     */
    public Reply order(String member, Phase to, boolean confirm) throws IOException {
        HttpPost request = new HttpPost("http://" + member + BASE + "/phase");
        String body =
                json.writeValueAsString(
                        Map.of("to", to.name(), "confirm", confirm, "reason", "rehearsal"));
        request.setEntity(new StringEntity(body, ContentType.APPLICATION_JSON));
        return send(request);
    }

    /**
     * The instances that the member lists for a service of the default namespace, as a map from
     * {@code ip:port} to health.
     *
     * @throws IOException if the member does not answer, or not with a list
     */
    public Map<String, Boolean> health(String member, String group, String service)
            throws IOException {
        String name = URLEncoder.encode(group + "@@" + service, StandardCharsets.UTF_8);
        Reply reply = get(member, "/nacos/v1/ns/instance/list?serviceName=" + name);
        try {
            List<Host> hosts = json.readValue(reply.text(), InstanceList.class).hosts();
            Map<String, Boolean> health = new HashMap<>();
            for (Host host : hosts == null ? List.<Host>of() : hosts) {
                health.put(host.ip() + ":" + host.port(), host.healthy());
            }
            return health;
        } catch (JacksonException e) {
            throw new IOException(member + " answered no instance list: " + reply.text(), e);
        }
    }

    private record InstanceList(@Nullable List<Host> hosts) {}

    private record Host(String ip, int port, boolean healthy) {}

    private Reply get(String member, String path) throws IOException {
        Reply reply = send(new HttpGet("http://" + member + path));
        if (!reply.isOk()) {
            throw new IOException(member + " answered " + reply.status() + ": " + reply.text());
        }
        return reply;
    }

    private JsonNode tree(String text) throws IOException {
        try {
            return json.readTree(text);
        } catch (JacksonException e) {
            throw new IOException("not JSON: " + text, e);
        }
    }

    private Reply send(ClassicHttpRequest request) throws IOException {
        return http.execute(request, MemberApi::reply);
    }

    private static Reply reply(ClassicHttpResponse response) throws IOException {
        try {
            return new Reply(
                    response.getCode(),
                    EntityUtils.toString(response.getEntity(), StandardCharsets.UTF_8));
        } catch (ParseException e) {
            throw new IOException("unreadable answer", e);
        }
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }
}
