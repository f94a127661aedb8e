package dev.catamaran.tool.command.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.command.CatamaranTool;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.reading.LiveRegistry;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The verbs that read a cluster, against servers that want a login. */
class ClusterLoginTest {

    private static final String TOKEN = "the-token";

    @TempDir Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private HttpServer server;
    private String address;
    private String url;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        address = "127.0.0.1:" + server.getAddress().getPort();
        url = "http://" + address;
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void planTakesNoRefusalForAClusterOfOne() throws IOException {
        nacosAtRegistry();
        String from = url + "/registry";

        assertThat(run("plan", "--from", from, "--to", "2.5.1")).isEqualTo(3);
        assertThat(err.toString()).contains("wants a login", "--from-user", "--nodes");
        assertThat(out.toString()).isEmpty();

        assertThat(
                        run(
                                "plan",
                                "--from",
                                from,
                                "--to",
                                "2.5.1",
                                "--json",
                                "--from-user",
                                "admin",
                                "--from-password-file",
                                file("right")))
                .as(err.toString())
                .isZero();
        JsonNode plan = JsonMapper.shared().readTree(out.toString());
        assertThat(plan.path("nodes").asInt()).isEqualTo(2);
        assertThat(plan.path("storage").asString()).isEqualTo("embedded");

        assertThat(
                        run(
                                "plan",
                                "--from",
                                from,
                                "--to",
                                "2.5.1",
                                "--nodes",
                                "3",
                                "--storage",
                                "external"))
                .isZero();
    }

    @Test
    void findsAServerAtTheRootContextPath() {
        open(
                "/v1/console/server/state",
                200,
                "{\"version\":\"1.4.6\",\"standalone_mode\":\"standalone\"}");

        for (String written : List.of(url + "/", url, address, url + "/index.html#/login")) {
            assertThat(run("plan", "--from", written, "--to", "2.5.1")).as(err.toString()).isZero();
            assertThat(out.toString()).contains("From 1.4.6 to 2.5.1, standalone");
            assertThat(err.toString()).contains("context path /:");
        }
        assertThat(run("explain", url + "/")).isZero();
        assertThat(out.toString()).contains("1.4.6  answers");
    }

    @Test
    void aWrongPasswordIsRefusedAndNotShown() throws IOException {
        nacosAtRegistry();

        assertThat(
                        run(
                                "explain",
                                url + "/registry",
                                "--from-user",
                                "admin",
                                "--from-password-file",
                                file("wr0ng")))
                .isEqualTo(3);
        assertThat(err.toString())
                .contains("login of user admin was refused")
                .doesNotContain("wr0ng");
    }

    @Test
    void aMemberThatWantsALoginIsNotReportedAsDown() throws IOException {
        member();

        assertThat(run("doctor", "--members", url)).isEqualTo(3);
        assertThat(err.toString()).contains(address + " wants a login");
        assertThat(run("audit", url)).isEqualTo(3);
        assertThat(err.toString()).contains(address + " wants a login");
        assertThat(run("explain", url, "--token-file", file("stale"))).isEqualTo(3);
        assertThat(err.toString()).contains("does not accept this login").doesNotContain("stale");
        assertThat(out.toString()).isEmpty();

        assertThat(run("explain", url, "--token-file", file(TOKEN))).as(err + " " + out).isZero();
        assertThat(out.toString()).contains("LEGACY");
    }

    @Test
    void aMemberWithoutAnUpstreamTakesOnlyTheAdminToken() throws IOException {
        member();
        open("/nacos/v1/auth", 501, "");

        assertThat(
                        run(
                                "explain",
                                url,
                                "--from-user",
                                "admin",
                                "--from-password-file",
                                file("right")))
                .isEqualTo(3);
        assertThat(err.toString()).contains("catamaran.config.upstream", "--token-file");
    }

    @Test
    void exportAndMigrateLogInAtAMemberAndNeedNoNamespaceList() throws IOException {
        member();
        login("/nacos");
        open("/nacos/v1/console/namespaces", 501, "");

        try (LiveRegistry registry =
                LiveRegistry.connect(
                        new LiveServer(
                                ServerAddress.parse(url).orElseThrow(),
                                new Credentials("admin", "right")),
                        Set.of(),
                        1)) {
            assertThat(registry.kind().version()).isEqualTo("0.1.0");
            assertThat(registry.unlisted(Set.of("dev"))).isEmpty();
        }
    }

    private void nacosAtRegistry() {
        login("/registry");
        open("/registry/v1/console/server/state", 200, "{\"version\":\"2.3.2\"}");
        guarded(
                "/registry/v1/core/cluster/nodes",
                """
                {"data":[{"address":"%s","extendInfo":{"raftMetaData":{"metaDataMap":{"nacos_config":{}}}}},
                {"address":"127.0.0.1:1"}]}
                """
                        .formatted(address));
    }

    private void member() {
        guarded("/", "{}");
        guarded("/catamaran/v1/status", "{\"phase\":\"LEGACY\",\"version\":\"0.1.0\"}");
        open("/catamaran/v1/healthz", 200, "{}");
    }

    private void login(String context) {
        server.createContext(
                context + "/v1/auth/users/login",
                call -> {
                    boolean right =
                            new String(call.getRequestBody().readAllBytes(), UTF_8)
                                    .equals("username=admin&password=right");
                    reply(
                            call,
                            right ? 200 : 403,
                            right ? "{\"accessToken\":\"" + TOKEN + "\"}" : "unknown user!");
                });
    }

    private void open(String path, int status, String body) {
        server.createContext(path, call -> reply(call, status, body));
    }

    private void guarded(String path, String body) {
        server.createContext(
                path,
                call -> {
                    boolean admitted =
                            ("Bearer " + TOKEN)
                                    .equals(call.getRequestHeaders().getFirst("Authorization"));
                    reply(
                            call,
                            admitted ? 200 : 403,
                            admitted ? body : "{\"message\":\"user not found!\"}");
                });
    }

    private static void reply(HttpExchange call, int status, String body) throws IOException {
        try (call) {
            call.sendResponseHeaders(status, 0);
            call.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private String file(String content) throws IOException {
        return Files.writeString(folder.resolve("secret"), content + "\n").toString();
    }

    private int run(String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return CatamaranTool.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }
}
