package dev.catamaran.it.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.legacyraft.sim.RealVersion;
import dev.catamaran.legacyraft.sim.ScriptedServers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A member of ours as a process, beside the scripted servers of the simulation: they speak as 1.1
 * does, which is published nowhere, and over HTTP.
 */
@InSuite(Suite.JOINS_A_REAL_CLUSTER)
@Tag("full")
class ScriptedPeersIT {

    private static final Duration SOON = Duration.ofMinutes(3);
    private static final int SERVICES = 10;

    @Test
    void itTakesPartAndKeepsWhatServersThatWereWipedLack() throws Exception {
        ServerCluster cluster = ClusterPlan.of(OurCluster.kind(), 3).prepare();
        ServerNode ours = cluster.node(0);
        List<String> scripted = cluster.addresses().subList(1, 3);
        List<HttpServer> fronts = new ArrayList<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (cluster;
                ScriptedServers real =
                        new ScriptedServers(RealVersion.V1_1, scripted, List.of(ours.address()))) {
            for (String server : scripted) {
                fronts.add(front(real, server, threads));
            }
            real.start();
            ours.start();
            for (int i = 0; i < SERVICES; i++) {
                String service = "s" + i;
                await(service).atMost(SOON).until(() -> register(ours, service));
            }
            for (String server : scripted) {
                await(server + " has all")
                        .atMost(SOON)
                        .until(() -> real.copyOf(server).size() == 2 * SERVICES);
            }

            scripted.forEach(real::loseDisk);

            // long enough for an election among them, and for a few beats of whoever won it
            await().atMost(SOON).pollDelay(Duration.ofSeconds(45)).until(() -> true);
            for (int i = 0; i < SERVICES; i++) {
                assertThat(list(ours, "s" + i)).contains("127.8.0.1");
            }
        } finally {
            fronts.forEach(front -> front.stop(0));
            threads.shutdownNow();
        }
    }

    private static boolean register(ServerNode ours, String service) {
        try {
            return ours.api()
                    .send(
                            "POST",
                            "/v1/ns/instance",
                            Map.of(
                                    "serviceName", service,
                                    "ip", "127.8.0.1",
                                    "port", "80",
                                    "ephemeral", "false"))
                    .isOk();
        } catch (IOException notUp) {
            return false;
        }
    }

    private static String list(ServerNode ours, String service) throws IOException {
        NacosApi.Reply reply =
                ours.api().get("/v1/ns/instance/list", Map.of("serviceName", service));
        return reply.text();
    }

    private static HttpServer front(ScriptedServers real, String server, ExecutorService threads)
            throws IOException {
        int colon = server.lastIndexOf(':');
        HttpServer front =
                HttpServer.create(
                        new InetSocketAddress(
                                server.substring(0, colon),
                                Integer.parseInt(server.substring(colon + 1))),
                        0);
        front.setExecutor(threads);
        front.createContext("/", exchange -> answer(real, server, exchange));
        front.start();
        return front;
    }

    private static void answer(ScriptedServers real, String server, HttpExchange exchange)
            throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            Map.Entry<Integer, byte[]> said =
                    real.take(
                                    server,
                                    exchange.getRequestMethod(),
                                    exchange.getRequestURI().toString(),
                                    body)
                            .get(10, TimeUnit.SECONDS);
            exchange.sendResponseHeaders(said.getKey(), said.getValue().length);
            exchange.getResponseBody().write(said.getValue());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(e);
        }
    }
}
