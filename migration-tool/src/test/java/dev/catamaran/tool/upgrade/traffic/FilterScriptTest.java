package dev.catamaran.tool.upgrade.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code filter.sh} between two network namespaces that have no route out. Needs root. */
@Tag("slow")
class FilterScriptTest {

    private static final Bash LOCAL = Bash.of(CommandProcess.WITHOUT_JOB, List.of("bash", "-s"));

    /** The last part of each caller's address. */
    private static final Map<String, Integer> CALLERS = Map.of("driver", 2, "peer", 3, "client", 4);

    private final String server = "catamaran-filter-" + ProcessHandle.current().pid();
    private final String callers = server + "-callers";
    private Process listener;
    private boolean onHost;
    private Map<String, String> inPod = Map.of();

    /** Stands in for Nacos, until its input ends. */
    public static final class Listener {
        public static void main(String[] none) throws IOException {
            try (ServerSocket http = new ServerSocket(8848, 1000);
                    ServerSocket grpc = new ServerSocket(9848, 1000);
                    ServerSocket between = new ServerSocket(9849, 1000);
                    ServerSocket raft = new ServerSocket(7848, 1000)) {
                System.out.println(List.of(http, grpc, between, raft));
                System.in.readAllBytes();
            }
        }

        private Listener() {}
    }

    @BeforeEach
    void start() throws Exception {
        assumeTrue(
                LOCAL.run("command -v nft && ip netns add " + server + " && echo made; true")
                                .contains("made")
                        || Boolean.getBoolean("require.programs"),
                "needs root, iproute2 and nftables");
        listener =
                new ProcessBuilder(
                                "ip",
                                "netns",
                                "exec",
                                server,
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                Listener.class.getName())
                        .start();
        LOCAL.run(
                """
                set -e
                ip netns add %2$s
                ip -n %1$s link add eth0 up type veth peer name eth0 netns %2$s
                ip -n %1$s address add 10.43.0.1/24 dev eth0
                ip -n %2$s link set eth0 up
                for n in 2 3 4; do ip -n %2$s address add 10.43.0.$n/24 dev eth0; done
                ip netns exec %1$s nft add table inet operators
                """
                        .formatted(server, callers));
        assertThat(listener.getInputStream().read()).isPositive();
    }

    @AfterEach
    void stop() throws Exception {
        if (listener != null) {
            listener.destroyForcibly();
            LOCAL.run("ip netns delete %s; ip netns delete %s".formatted(server, callers));
        }
    }

    private String filter(String hidden, String action, int seconds) throws Exception {
        Bash without =
                script ->
                        (onHost ? shellIn(server) : LOCAL)
                                .run(
                                        "command() { [[ ! $2 =~ ^(%s)$ ]] && builtin command \"$@\"; }\n%s"
                                                .formatted(hidden, script));
        Map<String, String> variables =
                new HashMap<>(
                        Map.of(
                                "name",
                                "catamaran_8848",
                                "address",
                                "10.43.0.1",
                                "port",
                                "8848",
                                "ports",
                                "8848",
                                "context",
                                "/nacos",
                                "driver",
                                "10.43.0.2",
                                "peers",
                                "10.43.0.3 fd00::3",
                                "proxies",
                                "none",
                                "proxy_users",
                                ""));
        variables.putAll(
                Map.of(
                        "action",
                        action,
                        "seconds",
                        "" + seconds,
                        "pid",
                        onHost ? "" : "" + listener.pid()));
        variables.putAll(inPod);
        return without.call("filter.sh", variables);
    }

    private static Bash shellIn(String namespace) {
        return Bash.of(
                CommandProcess.WITHOUT_JOB,
                List.of("ip", "netns", "exec", namespace, "bash", "-s"));
    }

    private List<String> refused() throws Exception {
        StringBuilder script = new StringBuilder();
        CALLERS.forEach(
                (name, number) ->
                        script.append(
                                """
                                ip route replace 10.43.0.1 dev eth0 src 10.43.0.%d
                                for port in 7848 8848 9848 9849; do (: <>/dev/tcp/10.43.0.1/$port) || echo %s:$port; done
                                """
                                        .formatted(number, name)));
        return shellIn(callers).run(script.toString()).lines().toList();
    }

    @Test
    void itCountsOnlyTheProbesThatWouldPass() throws Exception {
        inPod = Map.of("kubelet", "10.43.0.9", "probe_ports", "8848");
        filter("none", "count", 60);
        assertThat(refused()).isEmpty();
        assertThat(filter("none", "counted", 60)).isEqualTo("none");

        inPod = Map.of("kubelet", "10.43.0.4", "probe_ports", "8848");
        filter("none", "count", 60);
        assertThat(refused()).isEmpty();
        assertThat(filter("none", "counted", 60)).isEqualTo("nftables");
    }

    /** A call through a NodePort has the kubelet's address. */
    @Test
    void aSingleServerAdmitsOnlyProbesFromItsNode() throws Exception {
        inPod =
                Map.of(
                        "kubelet",
                        "10.43.0.4",
                        "probe_ports",
                        "8848",
                        "probe_paths",
                        "/nacos/v1/console/health/liveness",
                        "address",
                        "");
        filter("none", "peers", 60);

        assertThat(refused()).contains("client:9848").doesNotContain("client:8848");
        String script =
                """
                ip route replace 10.43.0.1 dev eth0 src 10.43.0.4
                for path in console/health/liveness ns/instance/list; do
                    exec 3<>/dev/tcp/10.43.0.1/8848
                    echo "GET /nacos/v1/$path HTTP/1.1" >&3
                    read -rt 1 <&3; (($? > 128)) && echo open || echo reset
                done 2>/dev/null
                """;
        assertThat(shellIn(callers).run(script).lines()).containsExactly("open", "reset");
    }

    @ParameterizedTest
    @CsvSource({"nftables, iptables-restore", "iptables, nft"})
    void itRefusesOnlyTheRightCallersAndExpires(String program, String hidden) throws Exception {
        assumeTrue(
                Boolean.getBoolean("require.programs")
                        || program.equals("nftables")
                        || !LOCAL.run("command -v iptables; true").isEmpty(),
                "needs iptables");
        assertThat(filter(hidden, "probe", 60)).startsWith(program);
        assertThat(refused()).isEmpty();

        filter(hidden, "http_peers", 60);
        assertThat(refused())
                .containsOnly(
                        "client:8848", "client:9848", "client:9849", "peer:9848", "peer:9849");
        filter(hidden, "peers", 60);
        assertThat(refused()).containsOnly("client:8848", "client:9848", "peer:9848");
        filter(hidden, "driver", 60);
        assertThat(refused()).containsOnly("client:8848", "client:9848", "peer:8848", "peer:9848");

        filter(hidden, "starting", 60);
        assertThat(refused()).hasSize(6).noneMatch(one -> one.matches("driver.*|.*7848"));
        filter(hidden, "isolated", 60);
        assertThat(refused()).hasSize(7).doesNotContain("driver:8848", "peer:7848");

        onHost = true;
        filter(hidden, "driver", 60);
        assertThat(refused()).contains("client:8848");
        shellIn(server).run("ip address add 10.43.0.9/32 dev eth0");
        assertThat(filter(hidden, "probe", 60))
                .contains("second=10.43.0.9")
                .doesNotContain("floating=");
        shellIn(callers)
                .run(
                        "ip route add 10.43.0.9 dev eth0 src 10.43.0.4 && :"
                                + " <>/dev/tcp/10.43.0.9/8848");
        assertThat(filter(hidden, "probe", 60))
                .contains("floating=10.43.0.9")
                .doesNotContain("10.43.0.1");

        filter(hidden, "driver", 1);
        await().until(() -> refused().isEmpty());

        filter(hidden, "everyone", 60);
        filter(hidden, "everyone", 60);
        assertThat(LOCAL.run("ip netns exec " + server + " nft list ruleset"))
                .contains("operators")
                .doesNotContain("catamaran");
    }

    @ParameterizedTest
    @ValueSource(strings = {"iptables-restore", "nft"})
    void aReadOnlyServerTakesNoWriteFromTheAddressOfTheDriverOrAPeer(String hidden)
            throws Exception {
        assumeTrue(!LOCAL.run("command -v iptables; true").isEmpty(), "needs iptables");
        filter(hidden, "read_only", 60);
        String script =
                """
                for from in 2 3; do
                    ip route replace 10.43.0.1 dev eth0 src 10.43.0.$from
                    for call in 'GET /nacos/v1/ns/instance/list' 'POST /nacos/v1/auth/login' \\
                        'POST /nacos/v1/ns/instance' 'DELETE /nacos/v3/admin/cs/config'; do
                        exec 3<>/dev/tcp/10.43.0.1/8848
                        echo "$call HTTP/1.1" >&3
                        read -rt 0.3 <&3; (($? > 128)) && echo open || echo reset
                    done
                done
                """;

        assertThat(shellIn(callers).run(script).lines())
                .containsExactly(
                        "open", "open", "reset", "reset", "open", "open", "reset", "reset");
        assertThat(refused())
                .containsOnly("client:8848", "client:9848", "peer:9848", "driver:9848");
    }

    @Test
    void withoutAProgramItSaysSo() throws Exception {
        assertThat(filter("nft|iptables.*", "peers", 60)).isEqualTo("none");
        assertThat(refused()).isEmpty();
    }
}
