package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Host;
import dev.catamaran.history.instances.Recording.Listing;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.Recording.Tenure;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedServer;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One address of the cluster: records which server runs there, and what it answers. */
final class Server {

    private static final Duration UP_LIMIT = Duration.ofMinutes(5);

    private final ServerNode node;
    private final Recorder recorder;
    private volatile Tenure tenure = new Tenure("", Role.NACOS_1, Span.NONE, Span.NONE);
    private volatile boolean serving;

    /** When a poll first found the port closed since the server was up. */
    private volatile long closedAt = Recording.NEVER;

    private int starts;

    Server(ServerNode node, Recorder recorder) {
        this.node = node;
        this.recorder = recorder;
    }

    ServerNode node() {
        return node;
    }

    NacosApi api() {
        return node.api();
    }

    Role role() {
        return tenure.role();
    }

    String name() {
        return tenure.name();
    }

    /** Whether a load balancer would send calls here. */
    boolean isServing() {
        return serving && closedAt == Recording.NEVER;
    }

    void start() throws IOException {
        Role role = Role.NACOS_2;
        if (node.kind() instanceof CatamaranServer) {
            role = Role.CATAMARAN;
        } else if (node.kind() instanceof SuppliedServer supplied && supplied.isOf1x()) {
            role = Role.NACOS_1;
        }
        String name = node + " (start " + ++starts + ")";
        record(new Tenure(name, role, new Span(recorder.now(), Recording.NEVER), Span.NONE));
        node.start();
    }

    void awaitUp() throws IOException {
        node.awaitUp(UP_LIMIT);
        closedAt = Recording.NEVER;
        serving = true;
    }

    /** Sends SIGTERM; a member has to drain and exit within the harness's 30 s. */
    void stop() {
        long ordered = recorder.now();
        boolean exited = node.stop();
        serving = false;
        Span ran = new Span(tenure.running().from(), recorder.now());
        Span stopping = new Span(ordered, Math.min(closedAt, ran.to()));
        record(new Tenure(name(), role(), ran, stopping));
        if (role() == Role.CATAMARAN) {
            assertThat(exited).as("%s exits within 30 s of SIGTERM", name()).isTrue();
        }
    }

    private void record(Tenure changed) {
        tenure = changed;
        recorder.put(changed);
    }

    /** Records every list that it answers, from before it is ready until it has exited. */
    void poll(List<String> services) {
        for (String service : services) {
            Tenure asked = tenure;
            boolean wasServing = serving;
            long from = recorder.now();
            NacosApi.Reply reply;
            try {
                reply =
                        api().get(
                                        "/v1/ns/instance/list",
                                        Map.of("serviceName", "DEFAULT_GROUP@@" + service));
            } catch (ConnectException closed) {
                if (wasServing) {
                    closedAt = Math.min(closedAt, recorder.now());
                }
                return;
            } catch (IOException noAnswer) {
                return;
            }
            Span call = new Span(from, recorder.now());
            // a refusal is no list: clients keep the one that they have
            if (reply.isOk() && asked.name().equals(name())) {
                recorder.add(new Listing(asked.name(), asked.role(), service, call, hosts(reply)));
            }
        }
    }

    private static List<Host> hosts(NacosApi.Reply reply) {
        List<Host> hosts = new ArrayList<>();
        for (JsonNode host : JsonMapper.shared().readTree(reply.text()).path("hosts")) {
            if (host.path("enabled").asBoolean(true)) {
                String address = host.path("ip").asString() + ":" + host.path("port").asInt();
                hosts.add(new Host(address.intern(), host.path("healthy").asBoolean()));
            }
        }
        return hosts;
    }

    /** How many members it takes for UP. */
    long membersUp() throws IOException {
        String nodes = api().get("/v1/core/cluster/nodes", Map.of()).text();
        return JsonMapper.shared()
                .readTree(nodes)
                .path("data")
                .valueStream()
                .filter(member -> member.path("state").asString("").equals("UP"))
                .count();
    }

    /** Whether it is a member that answers and is in this phase. */
    boolean isIn(Phase phase) {
        try {
            NacosApi.Reply status = api().get("/catamaran/v1/status", Map.of());
            return status.isOk()
                    && JsonMapper.shared()
                            .readTree(status.text())
                            .path("phase")
                            .asString("")
                            .equals(phase.name());
        } catch (IOException noAnswer) {
            return false;
        }
    }

    /** Pauses or resumes the expiry and health checks of this Nacos server alone. */
    void setChecks(boolean on) throws IOException {
        Map<String, String> parameters =
                Map.of("entry", "check", "value", Boolean.toString(on), "debug", "true");
        assertThat(api().send("PUT", "/v1/ns/operator/switches", parameters).text())
                .as("the answer of %s to check=%s", name(), on)
                .isEqualTo("ok");
    }
}
