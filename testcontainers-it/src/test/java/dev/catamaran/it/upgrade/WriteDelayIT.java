package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the driver's packet filter between the Java clients, nginx and a mock server, in a network
 * namespace with no route out. Nothing removes the delay, as after a killed driver.
 */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
@Tag("alone")
class WriteDelayIT {

    private static final String SERVER = "127.0.0.10:8848";
    private static final String NGINX = "127.0.0.1:18848";

    /** Its connections come from a peer's address, as on a Nacos host. */
    private static final String NGINX_CONFIG =
            """
            user www-data; pid pid; error_log stderr; events {}
            http {
                access_log off;
                server { listen 18848; location / { proxy_pass http://127.0.0.10:8848; proxy_bind 127.0.0.3; } }
            }
            """;

    @Test
    void delayedWritesArriveOnceAndInOrder(@TempDir Path folder) throws IOException {
        Supplies.requireRootAnd("unshare", "ip", "nft", "iptables", "nginx", "curl");
        NacosClient.fetch(Workload.CLIENT_1);
        NacosClient.fetch(Workload.CLIENT_2);
        Files.writeString(folder.resolve("nginx.conf"), NGINX_CONFIG);
        Files.copy(
                Supplies.root()
                        .resolve(
                                "migration-tool/src/main/resources/dev/catamaran/tool/upgrade/traffic/filter.sh"),
                folder.resolve("filter.sh"));
        String cache = "catamaran.it.cache";
        ProcessBuilder isolated =
                new ProcessBuilder(
                        "unshare",
                        "--net",
                        "--pid",
                        "--mount-proc",
                        "--kill-child",
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.home=" + folder,
                        "-D" + cache + "=" + System.getProperty(cache, "target/real-servers"),
                        InNamespace.class.getName(),
                        folder.toString());
        isolated.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        String output = Hosts.execute(isolated);
        System.out.println(output);
        assertThat(output).contains("nftables passed", "iptables passed");
    }

    record InNamespace(Path folder, List<String> writes, ExecutorService threads) {

        public static void main(String[] arguments) throws Exception {
            // the clients' threads would keep the process alive
            Thread.currentThread()
                    .setUncaughtExceptionHandler(
                            (thread, failure) -> {
                                thread.getThreadGroup().uncaughtException(thread, failure);
                                Runtime.getRuntime().halt(1);
                            });
            new InNamespace(
                            Path.of(arguments[0]),
                            new CopyOnWriteArrayList<>(),
                            Executors.newCachedThreadPool())
                    .run();
            Runtime.getRuntime().halt(0);
        }

        private void run() throws Exception {
            bash("ip link set lo up && nginx -p \"$PWD\" -c nginx.conf -e stderr");
            HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.10", 8848), 50);
            server.createContext("/", this::answer);
            server.setExecutor(threads);
            server.start();
            List<NacosClient> clients = new ArrayList<>();
            for (String version : List.of(Workload.CLIENT_1, Workload.CLIENT_2)) {
                NacosClient direct =
                        NacosClient.connect(version, List.of(SERVER), folder.resolve(version));
                clients.addAll(List.of(direct, direct.another(List.of(NGINX))));
                direct.register("warm-up", "127.1.0.1", 80, Map.of());
            }
            for (String program : List.of("nftables", "iptables")) {
                assertThat(filter(program, "probe"))
                        .isEqualTo(program + " proxy=nginx=" + bash("id -u www-data"));
                delay(program, clients);
                filter(program, "proxy");
                assertThat(status("GET", NGINX, "cs/configs")).isEqualTo("502");
                assertThat(status("GET", SERVER, "cs/configs")).isEqualTo("200");
                filter(program, "isolated");
                assertThat(status("GET", SERVER, "cs/configs")).isEqualTo("200");
                assertThatIOException()
                        .isThrownBy(() -> status("POST", SERVER, "cs/configs"))
                        .withMessageContaining("reset");
                assertThatIOException()
                        .isThrownBy(() -> status("POST", SERVER, "core/cluster/report"))
                        .withMessageContaining("reset");
                filter(program, "everyone");
                System.out.println(program + " passed");
            }
        }

        private void delay(String program, List<NacosClient> clients) throws Exception {
            writes.clear();
            filter(program, "delay");
            Recorder clock = new Recorder();
            long began = clock.now();
            List<Future<Long>> ends = new ArrayList<>();
            for (NacosClient client : clients) {
                String ip = "127.1.1." + ends.size();
                ends.add(
                        threads.submit(
                                () -> {
                                    client.register("orders", ip, 80, Map.of());
                                    client.deregister("orders", ip, 80);
                                    client.register("orders", ip, 80, Map.of());
                                    return clock.now() - began;
                                }));
            }
            for (String way : List.of(SERVER, NGINX)) {
                assertThat(
                                List.of(
                                        status("GET", way, "ns/instance/list"),
                                        status("PUT", way, "ns/instance/beat"),
                                        status("POST", way, "cs/configs")))
                        .containsOnly("200");
            }
            status("POST", SERVER, "ns/instance?ip=127.1.2.1 --interface 127.0.0.3");
            assertThat(writes)
                    .as("only a peer's write has passed")
                    .containsExactly("POST 127.1.2.1");
            for (int i = 0; i < ends.size(); i++) {
                String ip = "127.1.1." + i;
                System.out.printf("%s: %s took %d ms%n", program, ip, ends.get(i).get());
                assertThat(writes)
                        .filteredOn(write -> write.endsWith(ip))
                        .containsExactly("POST " + ip, "DELETE " + ip, "POST " + ip);
            }
        }

        private void answer(HttpExchange call) throws IOException {
            try (call) {
                String parameters =
                        call.getRequestURI()
                                + "&"
                                + new String(call.getRequestBody().readAllBytes(), UTF_8);
                if (call.getRequestURI().getPath().endsWith("/ns/instance")) {
                    writes.add(
                            call.getRequestMethod()
                                    + parameters.replaceFirst(".*[?&]ip=([^&]*).*", " $1"));
                }
                call.sendResponseHeaders(200, 2);
                call.getResponseBody().write("ok".getBytes(UTF_8));
            }
        }

        private String status(String method, String address, String route) throws IOException {
            return bash(
                    "curl --noproxy '*' -sSm 20 -o /dev/null -w '%%{http_code}' -X %s %s/nacos/v1/%s"
                            .formatted(method, address, route));
        }

        private String filter(String program, String action) throws IOException {
            return bash(
                    """
                    command() { [ "%s/$2" != iptables/nft ] && builtin command "$@"; }
                    action=%s name=catamaran address=127.0.0.10 port=8848 ports=8848 context=/nacos pid=
                    driver=127.0.0.2 peers=127.0.0.3 proxies=nginx proxy_users=$(id -u www-data) seconds=6
                    . ./filter.sh
                    """
                            .formatted(program, action));
        }

        private String bash(String script) throws IOException {
            return Hosts.execute(
                    new ProcessBuilder("bash", "-c", script).directory(folder.toFile()));
        }
    }
}
