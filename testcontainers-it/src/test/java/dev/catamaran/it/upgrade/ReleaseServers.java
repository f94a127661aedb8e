package dev.catamaran.it.upgrade;

import static org.awaitility.Awaitility.await;

import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.CatamaranServer;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosDistribution;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Starts single servers on Derby, to compare how releases answer. */
final class ReleaseServers {
    private ReleaseServers() {}

    /** With {@code throughMember}, the calls go to a member whose upstream is that release. */
    static Map<String, Map<String, NacosApi.Reply>> record(String release, boolean throughMember)
            throws IOException {
        List<String> addresses = Addresses.free(2);
        SuppliedServer server = new Logins().requiredBy(server(release, addresses.get(1)));
        try (ServerCluster nacos =
                        ClusterPlan.of(server, 1)
                                .standalone()
                                .at(addresses.subList(0, 1))
                                .prepare();
                ReleaseCalls calls = new ReleaseCalls(nacos.node(0).api())) {
            start(nacos, release);
            calls.seed();
            return throughMember ? recordMember(server, addresses) : calls.record(!server.isOf1x());
        }
    }

    /** A server without authentication, set up as the driver leaves it. */
    static ServerCluster startOpen(String release) throws IOException {
        List<String> addresses = Addresses.free(2);
        SuppliedServer server =
                server(release, addresses.get(1))
                        .heap(1500)
                        .setting("management.endpoints.web.exposure.include", "prometheus")
                        .setting("nacos.core.param.check.enabled", "false")
                        .setting("nacos.core.auth.admin.enabled", "false")
                        .setting("nacos.core.auth.console.enabled", "false");
        if (release.startsWith("3.")) {
            // 3.x does not start without a token secret and a server identity
            server = new Logins().requiredBy(server);
        }
        ServerCluster nacos =
                ClusterPlan.of(server.setting("nacos.core.auth.enabled", "false"), 1)
                        .standalone()
                        .at(addresses.subList(0, 1))
                        .prepare();
        start(nacos, release);
        return nacos;
    }

    /** A server with authentication and no user. */
    static ServerCluster startWithLogins(String release) throws IOException {
        List<String> addresses = Addresses.free(2);
        ServerCluster nacos =
                ClusterPlan.of(new Logins().requiredBy(server(release, addresses.get(1))), 1)
                        .standalone()
                        .at(addresses.subList(0, 1))
                        .prepare();
        start(nacos, release);
        return nacos;
    }

    /** A member without authentication that relays configs to the server at this address. */
    static ServerCluster startOpenMember(String upstream) throws IOException {
        CatamaranServer kind =
                OurCluster.kind()
                        .setting("catamaran.config.upstream", "http://" + upstream + "/nacos");
        ServerCluster member = ClusterPlan.of(kind, 1).prepare();
        member.start();
        member.awaitUp();
        return member;
    }

    /** The jars that a release needs to serve the v1 and v2 routes. */
    static List<Path> adapter(String release) throws IOException {
        return !Trait.LACKS_V1_API.test(release) ? List.of() : Supplies.plugins("legacy-adapter");
    }

    private static void start(ServerCluster nacos, String release) throws IOException {
        for (Path jar : adapter(release)) {
            Files.copy(
                    jar,
                    Files.createDirectories(nacos.node(0).home().resolve("plugins"))
                            .resolve(jar.getFileName()));
        }
        nacos.start();
        await(release)
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(1))
                .failFast("the server has ended", () -> !nacos.node(0).isAlive())
                .ignoreExceptions()
                .until(
                        () -> nacos.node(0).api().get("/v1/ns/operator/switches", Map.of()),
                        NacosApi.Reply::isOk);
    }

    private static Map<String, Map<String, NacosApi.Reply>> recordMember(
            SuppliedServer upstream, List<String> addresses) throws IOException {
        CatamaranServer kind =
                OurCluster.kind()
                        .setting(
                                "catamaran.config.upstream",
                                "http://" + addresses.get(0) + "/nacos");
        try (ServerCluster member = ClusterPlan.of(kind, 1).at(addresses.subList(1, 2)).prepare();
                ReleaseCalls calls = new ReleaseCalls(member.node(0).api())) {
            Properties settings = new Properties();
            settings.putAll(upstream.settings());
            Path conf = Files.createDirectories(member.node(0).home().resolve("conf"));
            try (Writer out = Files.newBufferedWriter(conf.resolve("application.properties"))) {
                settings.store(out, null);
            }
            member.start();
            member.awaitUp();
            return calls.record(true);
        }
    }

    private static SuppliedServer server(String release, String console) throws IOException {
        Path java =
                release.startsWith("3.")
                        ? Path.of(System.getProperty("java.home"))
                        : Supplies.java8();
        SuppliedNacos nacos =
                new SuppliedNacos(
                        NacosDistribution.open(Supplies.archive(release)),
                        java.resolve("bin/java"));
        Map<String, String> settings =
                Map.of(
                        // creating the database can outlast the default on a busy machine
                        "db.pool.config.connectionTimeout",
                        "120000",
                        "spring.sql.init.platform",
                        "",
                        "nacos.core.auth.system.type",
                        "nacos",
                        "nacos.core.auth.caching.enabled",
                        "false",
                        "nacos.console.port",
                        Integer.toString(URI.create("http://" + console).getPort()),
                        // the driver sets these two, to keep the old routes on 3.x
                        "nacos.core.api.compatibility.admin.enabled",
                        "true",
                        "nacos.core.api.compatibility.console.enabled",
                        "true");
        return new SuppliedServer(nacos, settings);
    }
}
