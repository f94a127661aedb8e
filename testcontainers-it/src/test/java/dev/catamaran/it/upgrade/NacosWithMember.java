package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.report.Witness;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Assumptions;
import org.springframework.util.FileSystemUtils;

/** A supplied Nacos 2.x, standalone and with logins on, and one member whose upstream it is. */
final class NacosWithMember implements AutoCloseable {

    private final Logins logins = new Logins();
    private final Path evidence;
    private final MariaDb database;
    private final ServerCluster nacos;
    private final ServerCluster member;

    /**
     * Prepares both; only the database is started.
     *
     * @param name of the folder in {@code target} that gets the results and the logs
     */
    NacosWithMember(String name, UnaryOperator<SuppliedServer> tuning, CatamaranServer kind)
            throws IOException {
        SuppliedNacos supplied = suppliedNacos2();
        evidence = Path.of("target", name).toAbsolutePath();
        FileSystemUtils.deleteRecursively(evidence);
        Files.createDirectories(evidence);
        database = MariaDb.start();
        SuppliedServer server = logins.requiredBy(supplied.on(database));
        supplied.execute(database, Logins.USERS_SQL);
        List<String> addresses = Addresses.free(2);
        nacos =
                ClusterPlan.of(tuning.apply(server), 1)
                        .standalone()
                        .at(addresses.subList(0, 1))
                        .prepare();
        String upstream = "http://" + addresses.get(0) + "/nacos";
        member =
                ClusterPlan.of(kind.setting("catamaran.config.upstream", upstream), 1)
                        .at(addresses.subList(1, 2))
                        .prepare();
        Properties settings = new Properties();
        settings.putAll(server.settings());
        Path conf = Files.createDirectories(member().home().resolve("conf"));
        try (Writer out = Files.newBufferedWriter(conf.resolve("application.properties"))) {
            settings.store(out, null);
        }
    }

    /** The one Nacos 2.x that was supplied; without it the test is not run. */
    static SuppliedNacos suppliedNacos2() throws IOException {
        List<SuppliedNacos> given = SuppliedNacos.given(2);
        if (given.isEmpty()) {
            Witness.part("nacos 2.x as supplied");
            notRun("no Nacos 2.x was supplied; name one with -D" + SuppliedNacos.property(2));
        }
        assertThat(given).as("-D" + SuppliedNacos.property(2)).hasSize(1);
        return given.get(0);
    }

    static void notRun(String why) {
        String text = why + " (docs/how-to/test-the-whole-upgrade.md)";
        System.err.println("NOT RUN, " + text);
        Assumptions.abort(text);
    }

    /** Starts both; their APIs then call as the admin. */
    void start() throws IOException {
        nacos.start();
        nacos.awaitUp();
        Logins.awaitGrants(nacos().api());
        member.start();
        member.awaitUp();
        Logins.awaitGrants(member().api());
        String token = Logins.awaitToken(member().api(), Logins.ADMIN);
        nacos().api().useToken(token);
        member().api().useToken(token);
    }

    ServerNode nacos() {
        return nacos.node(0);
    }

    ServerNode member() {
        return member.node(0);
    }

    Logins logins() {
        return logins;
    }

    Path evidence() {
        return evidence;
    }

    /** Publishes at Nacos, and waits until its cache has the value. */
    void publish(String dataId, String content) throws IOException {
        NacosApi.Reply reply =
                nacos().api()
                        .send(
                                "POST",
                                "/v1/cs/configs",
                                Map.of(
                                        "dataId",
                                        dataId,
                                        "group",
                                        "DEFAULT_GROUP",
                                        "content",
                                        content));
        assertThat(reply.text()).isEqualTo("true");
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> read(nacos(), dataId).text(), content::equals);
    }

    static NacosApi.Reply read(ServerNode server, String dataId) throws IOException {
        return server.api()
                .get("/v1/cs/configs", Map.of("dataId", dataId, "group", "DEFAULT_GROUP"));
    }

    @Override
    public void close() throws IOException {
        try (database;
                nacos;
                member) {
            member.kill();
            nacos.kill();
            for (Map.Entry<String, ServerNode> one :
                    Map.of("logs-nacos", nacos(), "logs-member", member()).entrySet()) {
                if (Files.isDirectory(one.getValue().logs())) {
                    FileSystemUtils.copyRecursively(
                            one.getValue().logs(), evidence.resolve(one.getKey()));
                }
            }
        }
    }
}
