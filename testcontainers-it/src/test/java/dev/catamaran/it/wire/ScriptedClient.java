package dev.catamaran.it.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.RpcPort;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.awaitility.core.ConditionTimeoutException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Plays one script against one server, and acknowledges pushes as the SDKs do. */
final class ScriptedClient implements AutoCloseable {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Pattern NOT_IN_URL = Pattern.compile("[^\\w/?&=@:,.-]+");
    private static final ContentType FORM =
            ContentType.APPLICATION_FORM_URLENCODED.withCharset(UTF_8);

    private final Script script;
    private final URI server;
    private final CloseableHttpClient http =
            HttpClients.custom().disableDefaultUserAgent().disableAutomaticRetries().build();
    private final DatagramSocket udp = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final ManagedChannel grpc;
    private final BlockingQueue<ObjectNode> pushes = new LinkedBlockingQueue<>();

    /** The hosts of the last push. Scripts that expect pushes subscribe to an empty service. */
    private JsonNode hosts = JSON.createArrayNode();

    ScriptedClient(Script script, String address) throws IOException {
        this.script = script;
        this.server = URI.create("http://" + address + "/nacos/v1/ns/");
        this.grpc =
                ManagedChannelBuilder.forAddress(
                                server.getHost(), server.getPort() + RpcPort.FOR_CLIENTS)
                        .usePlaintext()
                        .build();
        Thread receiver = new Thread(this::receiveDatagrams, "udp-pushes");
        receiver.setDaemon(true);
        receiver.start();
    }

    /** Returns one message for each step but the set-up, which has no reply. */
    List<Message> play() throws InterruptedException {
        List<Message> messages = new ArrayList<>();
        for (Script.Step step : script.steps()) {
            if (step.verb().equals("ConnectionSetupRequest")) {
                openStream(step);
            } else if (step.verb().equals("PUSH")) {
                ObjectNode push = pushes.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
                messages.add(new Message(script, step, push == null ? timedOut(null) : push));
            } else {
                messages.add(new Message(script, step, reply(step)));
            }
        }
        return messages;
    }

    /** The pushes that no step has waited for. */
    List<String> unexpectedPushes() {
        return pushes.stream().map(push -> script.client() + ": " + push).toList();
    }

    private ObjectNode reply(Script.Step step) {
        ObjectNode[] last = {null};
        try {
            await().pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .atMost(LIMIT)
                    .until(
                            () -> {
                                last[0] = step.isGrpc() ? call(step) : send(step);
                                // 503 means that nothing was done, and the SDKs try again
                                return last[0].path("status").asInt(0) != 503
                                        && step.until().matcher(last[0].toString()).find();
                            });
            return last[0];
        } catch (ConditionTimeoutException e) {
            return timedOut(last[0]);
        }
    }

    private static ObjectNode timedOut(ObjectNode last) {
        return JSON.createObjectNode().set("timedOut", last);
    }

    private ObjectNode send(Script.Step step) throws IOException {
        String[] parts =
                step.argument()
                        .replace("$UDP", Integer.toString(udp.getLocalPort()))
                        .replace("$LONG", "x".repeat(500_000))
                        .split(" \\| ", 2);
        String path =
                NOT_IN_URL
                        .matcher(parts[0])
                        .replaceAll(run -> URLEncoder.encode(run.group(), UTF_8));
        ClassicHttpRequest request = new BasicClassicHttpRequest(step.verb(), server.resolve(path));
        script.headers().forEach(request::setHeader);
        if (parts.length > 1) {
            request.setEntity(new StringEntity(parts[1], FORM));
        }
        return http.execute(
                request,
                response ->
                        JSON.createObjectNode()
                                .put("status", response.getCode())
                                .set(
                                        "body",
                                        Message.body(
                                                EntityUtils.toString(
                                                        response.getEntity(), UTF_8))));
    }

    private ObjectNode call(Script.Step step) {
        return tree(
                ClientCalls.blockingUnaryCall(
                        grpc,
                        RpcPort.REQUEST,
                        CallOptions.DEFAULT.withDeadlineAfter(LIMIT.toSeconds(), TimeUnit.SECONDS),
                        payload(step.verb(), step.argument())));
    }

    private static Payload payload(String type, String json) {
        return new Payload(type, Map.of(), json.getBytes(UTF_8), "127.0.0.1");
    }

    private static ObjectNode tree(Payload payload) {
        return JSON.createObjectNode()
                .put("type", payload.type())
                .set("body", Message.body(new String(payload.json(), UTF_8)));
    }

    private void openStream(Script.Step setup) {
        ClientCall<Payload, Payload> stream = grpc.newCall(RpcPort.STREAM, CallOptions.DEFAULT);
        stream.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(Payload request) {
                        ObjectNode push = tree(request);
                        ObjectNode ack = JSON.createObjectNode().put("resultCode", 200);
                        ack.put("requestId", push.at("/body/requestId").asString(""));
                        stream.sendMessage(
                                payload(
                                        request.type().replace("Request", "Response"),
                                        ack.toString()));
                        if (request.type().equals("NotifySubscriberRequest")) {
                            pushed(push, push.at("/body/serviceInfo/hosts"));
                        } else if (!request.type().equals("ClientDetectionRequest")) {
                            pushes.add(push);
                        }
                    }
                },
                new Metadata());
        stream.request(Integer.MAX_VALUE);
        stream.sendMessage(payload(setup.verb(), setup.argument()));
    }

    private void receiveDatagrams() {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[65_536], 65_536);
                udp.receive(packet);
                InputStream in = new ByteArrayInputStream(packet.getData(), 0, packet.getLength());
                ObjectNode push =
                        JSON.readTree(packet.getData()[0] == '{' ? in : new GZIPInputStream(in))
                                .asObject();
                packet.setData(
                        JSON.writeValueAsBytes(
                                Map.of(
                                        "type", "push-ack",
                                        "lastRefTime", push.path("lastRefTime").asString(),
                                        "data", "")));
                udp.send(packet);
                push.set("data", Message.body(push.path("data").stringValue()));
                pushed(JSON.createObjectNode().set("body", push), push.at("/data/hosts"));
            }
        } catch (IOException e) {
            if (!udp.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Both servers repeat a state at times of their own choice, so only changes are kept. */
    private synchronized void pushed(ObjectNode push, JsonNode newHosts) {
        if (!newHosts.equals(hosts)) {
            hosts = newHosts;
            pushes.add(push);
        }
    }

    @Override
    public void close() throws IOException {
        grpc.shutdownNow();
        udp.close();
        http.close();
    }
}
