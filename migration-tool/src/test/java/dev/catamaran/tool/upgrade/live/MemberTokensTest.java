package dev.catamaran.tool.upgrade.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.admin.AdminClient;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.upgrade.Simulation;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class MemberTokensTest {
    private static final String OWN = "the-operators-own-token";

    private final MemberTokens tokens =
            new MemberTokens(
                    new PlatformInspector() {
                        private Optional<String> saved = Optional.empty();

                        @Override
                        public void saveJobToken(String token) {
                            saved = Optional.of(token);
                        }

                        @Override
                        public Optional<String> readJobToken() {
                            return saved;
                        }
                    });

    @Test
    void eachJobGetsANewTokenUnlessTheOperatorHasOneOrAServerIsReplaced() throws Exception {
        Simulation simulation = new Simulation(1);
        tokens.issue(simulation.observer().state(), "");
        String first = tokens.read().orElseThrow();
        tokens.issue(simulation.observer().state(), "");
        assertThat(tokens.read().orElseThrow()).hasSize(64).isNotEqualTo(first);

        tokens.issue(simulation.observer().state(), OWN);
        assertThat(tokens.read()).contains(OWN);

        // a member may be about to start in its place
        ((Platform) simulation.observer().cluster())
                .run(
                        CommandName.STOP_NACOS1,
                        simulation.observer().addresses().get(0),
                        Step.of(Step.Kind.PREFLIGHT));
        tokens.issue(simulation.observer().state(), "");
        assertThat(tokens.read()).contains(OWN);
    }

    @Test
    void theTokenIsSentOnlyToAMemberThatAsksForIt() throws Exception {
        List<String> sent = new CopyOnWriteArrayList<>();
        HttpServer member =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        member.createContext(
                "/catamaran/v1",
                exchange -> {
                    String header =
                            String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
                    sent.add(header);
                    boolean admitted =
                            exchange.getRequestURI().getPath().endsWith("/open")
                                    || header.equals("Bearer " + OWN);
                    exchange.sendResponseHeaders(admitted ? 200 : 403, 0);
                    exchange.getResponseBody().write("{}".getBytes(UTF_8));
                    exchange.close();
                });
        member.start();
        ServerAddress address =
                new ServerAddress("http://127.0.0.1:" + member.getAddress().getPort(), "/nacos");
        try (LiveServer server = new LiveServer(address, Credentials.NONE)) {
            AdminClient admin = new AdminClient(server, "", tokens);
            assertThatThrownBy(() -> admin.post("/upstream", Map.of()))
                    .hasMessageContaining("--token-file");

            tokens.platform().saveJobToken(OWN);
            sent.clear();
            assertThat(admin.post("/open", Map.of())).isTrue();
            assertThat(admin.post("/upstream", Map.of())).isTrue();
            assertThat(sent).containsExactly("null", "null", "Bearer " + OWN);
        } finally {
            member.stop(0);
        }
    }
}
