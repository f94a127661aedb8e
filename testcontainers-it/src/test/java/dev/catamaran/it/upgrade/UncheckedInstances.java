package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.Workload.untilAcknowledged;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.NacosApi;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Persistent instances whose cluster has no health checker, at addresses that refuse connections.
 * All but the last are healthy, and only a wrong probe or a lost write can change that.
 */
final class UncheckedInstances {

    private static final int COUNT = 9;
    private static final int SERVICES = 3;
    private static final Map<String, String> NO_CHECKER =
            Map.of(
                    "checkPort",
                    "80",
                    "useInstancePort4Check",
                    "true",
                    "healthChecker",
                    "{\"type\":\"NONE\"}");

    private UncheckedInstances() {}

    static void register(List<NacosApi> servers) {
        NacosApi server = servers.get(0);
        for (int i = 1; i <= COUNT; i++) {
            int number = i;
            if (number <= SERVICES) {
                untilAcknowledged(() -> call(server, "POST", "/v1/ns/service", number, Map.of()));
                untilAcknowledged(() -> call(server, "PUT", "/v1/ns/cluster", number, NO_CHECKER));
            }
            Map<String, String> health = Map.of("healthy", "" + (number < COUNT));
            untilAcknowledged(() -> call(server, "POST", "/v1/ns/instance", number, health));
        }
        await("the health of the unchecked instances")
                .atMost(Duration.ofMinutes(1))
                .during(Duration.ofSeconds(6))
                .until(() -> servers.stream().allMatch(one -> wrongAt(one).isEmpty()));
    }

    /** The instances whose health is wrong at a server. */
    static List<String> wrongAt(NacosApi server) {
        List<String> wrong = new ArrayList<>();
        for (int i = 1; i <= COUNT; i++) {
            try {
                String list =
                        call(
                                server,
                                "GET",
                                "/v1/ns/instance/list",
                                i,
                                Map.of("healthyOnly", "true"));

                if (list.contains("\"" + ip(i) + "\"") != (i < COUNT)) {
                    wrong.add(ip(i));
                }
            } catch (IOException e) {
                wrong.add(ip(i));
            }
        }
        return wrong;
    }

    private static String ip(int number) {
        return "127.24.0." + number;
    }

    /** Each service has three instances, so that no protection threshold hides an unhealthy one. */
    private static String call(
            NacosApi server, String method, String path, int number, Map<String, String> values)
            throws IOException {
        Map<String, String> query = new HashMap<>(values);
        query.putAll(
                Map.of(
                        "serviceName",
                        "DEFAULT_GROUP@@unchecked-" + number % SERVICES,
                        "clusterName",
                        "DEFAULT",
                        "ip",
                        ip(number),
                        "port",
                        "9",
                        "ephemeral",
                        "false"));
        // with another agent, init would take the test for a script whose writes must not wait
        NacosApi.Reply reply =
                server.send(method, path, query, Map.of("User-Agent", "Catamaran-Test"));
        if (!reply.isOk()) {
            throw new IOException(method + " " + path + ": " + reply);
        }
        return reply.text();
    }
}
