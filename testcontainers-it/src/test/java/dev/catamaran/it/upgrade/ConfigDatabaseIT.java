package dev.catamaran.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.it.Distribution;
import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.schema.Change;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.schema.SchemaMigration;
import dev.catamaran.tool.schema.VersionSupport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code catamaran schema} on the databases of a supplied Nacos 1.x and 2.x. */
@InSuite(Suite.WHOLE_UPGRADE)
@Tag("full")
class ConfigDatabaseIT {

    /** Names a folder of further schema scripts, which are tried under the same two servers. */
    private static final String SCHEMAS = "catamaran.it.schemas";

    private static final String CONFIGS = "/v1/cs/configs";
    private static final String CONTENT = "名字: 值 😀\r\nsecond: 'line'";
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir Path folder;
    private SuppliedNacos older;
    private SuppliedNacos newer;

    private record Run(int code, String output) {}

    @BeforeEach
    void findServers() throws IOException {
        List<SuppliedNacos> first = SuppliedNacos.given(1);
        List<SuppliedNacos> second = SuppliedNacos.given(2);
        assumeFalse(first.isEmpty() || second.isEmpty(), "needs a supplied Nacos 1.x and 2.x");
        older = first.get(0);
        newer = second.get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"MariaDB", "MySQL 8"})
    void anOldAndANewServerShareTheExtendedDatabase(String product) throws Exception {
        assumeTrue(
                Boolean.getBoolean("require.programs")
                        || product.equals("MariaDB")
                        || MariaDb.hasMysql8(),
                "MySQL 8 is not installed");
        try (MariaDb database =
                product.equals("MariaDB") ? MariaDb.start() : MariaDb.startMysql8()) {
            SuppliedServer oldServer = older.on(database);
            try (ServerCluster first = standalone(oldServer);
                    ServerCluster second =
                            standalone(new SuppliedServer(newer, oldServer.settings()))) {
                ServerNode old = up(first);
                AtomicBoolean applied = new AtomicBoolean();
                FutureTask<Integer> publishing =
                        new FutureTask<>(
                                () -> {
                                    int count = 0;
                                    do {
                                        publish(old, "during", "v" + ++count, Map.of());
                                        awaitServed(old, "during", "v" + count, Map.of());
                                    } while (!applied.get());
                                    return count;
                                });
                new Thread(publishing).start();
                Run run =
                        tool(Map.of(), "apply", "--home", old.home().toString(), "--to", version());
                applied.set(true);
                assertThat(run.code()).as(run.output()).isZero();
                int published = publishing.get();

                ServerNode next = up(second);
                awaitServed(next, "during", "v" + published, Map.of());
                publishAndReadAtOnce(old, next, "own");
                for (Path script : furtherSchemas()) {
                    trySchema(script, oldServer.settings(), old, next);
                }
            }
        }
    }

    /** Standalone servers do not notify each other, so each reads the other's rows uncached. */
    private static void publishAndReadAtOnce(ServerNode old, ServerNode next, String prefix)
            throws Exception {
        FutureTask<Void> other = new FutureTask<>(() -> publishAndRead(next, old, prefix + "-new"));
        new Thread(other).start();
        publishAndRead(old, next, prefix + "-old");
        other.get();
    }

    private static Void publishAndRead(ServerNode writer, ServerNode reader, String dataId)
            throws IOException {
        publish(writer, dataId, "第一", Map.of());
        awaitServed(writer, dataId, "第一", Map.of());
        publish(writer, dataId + "-beta", "试用", Map.of("betaIps", "127.0.0.9"));
        assertThat(read(reader, dataId, Map.of("show", "all"))).contains("第一");
        publish(reader, dataId, "第二", Map.of());
        assertThat(read(writer, dataId, Map.of("show", "all"))).contains("第二");
        assertThat(writer.api().send("DELETE", CONFIGS, key(dataId, Map.of())).text())
                .isEqualTo("true");
        assertThat(
                        reader.api()
                                .get("/v1/cs/history", key(dataId, Map.of("search", "accurate")))
                                .text())
                .contains("\"totalCount\":3");
        return null;
    }

    private static List<Path> furtherSchemas() throws IOException {
        String named = System.getProperty(SCHEMAS, "");
        if (named.isEmpty()) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(Path.of(named))) {
            return files.sorted().toList();
        }
    }

    /** Swaps the tables under both servers, and holds the verdict of the check against Nacos. */
    private void trySchema(
            Path script, Map<String, String> settings, ServerNode old, ServerNode next)
            throws Exception {
        NacosDatabase database =
                NacosDatabase.of(
                        settings.get("db.url.0") + "&allowMultiQueries=true",
                        settings.get("db.user"),
                        settings.get("db.password"));
        try (Connection connection = database.connect();
                Statement sql = connection.createStatement()) {
            sql.execute("DROP TABLE " + String.join(", ", database.schema().tables().keySet()));
            sql.execute(Files.readString(script));
        }
        VersionSupport verdict = VersionSupport.of(database.schema(), false).get(1);
        NacosApi.Reply reply =
                old.api().send("POST", CONFIGS, key("probe", Map.of("content", "x")));
        if (verdict.starts()) {
            assertThat(reply.isOk())
                    .as("%s: %s, %s", script, verdict, reply)
                    .isEqualTo(verdict.writes());
        }
        try (SchemaMigration migration = SchemaMigration.open(database, PATIENCE)) {
            migration.run(
                    migration.prepare(MemberVersion.parse(version()).orElseThrow(), false),
                    new SchemaMigration.Listener() {
                        @Override
                        public void starting(Change change) {}

                        @Override
                        public void finished(Change change) {
                            System.out.println(script.getFileName() + ": " + change.name());
                        }
                    });
        }
        publishAndReadAtOnce(old, next, script.getFileName().toString());
    }

    @Test
    void theNewServerServesTheDerbyHomeOfAStandaloneServer() throws Exception {
        Map<String, String> tenant = Map.of("tenant", "shop");
        Map<String, String> user = Map.of("username", "ops", "password", "old password");
        try (MariaDb database = MariaDb.start();
                ServerCluster embedded = standalone(new SuppliedServer(older, Map.of()))) {
            Map<String, String> settings = database.create("nacos_moved", "");
            ServerNode old = up(embedded);
            post(
                    old,
                    "/v1/console/namespaces",
                    Map.of("customNamespaceId", "shop", "namespaceName", "商店"));
            post(old, "/v1/auth/users", user);
            post(old, "/v1/auth/roles", Map.of("username", "ops", "role", "writer"));
            post(
                    old,
                    "/v1/auth/permissions",
                    Map.of("role", "writer", "resource", "shop:*:*", "action", "rw"));
            for (String content : List.of("first", CONTENT)) {
                post(
                        old,
                        CONFIGS,
                        key(
                                "app",
                                Map.of(
                                        "content",
                                        content,
                                        "tenant",
                                        "shop",
                                        "config_tags",
                                        "red")));
            }
            publish(old, "trial", "stable", Map.of());
            publish(old, "trial", "beta content", Map.of("betaIps", "127.0.0.9"));
            assertRefused(importDerby(settings, old), "derby-in-use");
            old.stop();

            Run run = importDerby(settings, old);

            assertThat(run.code()).as(run.output()).isZero();
            String secret = Base64.getEncoder().encodeToString(new byte[32]);
            try (ServerCluster moved =
                    standalone(
                            new SuppliedServer(newer, settings)
                                    .setting(
                                            "nacos.core.auth.plugin.nacos.token.secret.key",
                                            secret))) {
                ServerNode next = up(moved);
                awaitServed(next, "app", CONTENT, tenant);
                assertThat(read(next, "app", Map.of("tenant", "shop", "show", "all")))
                        .contains("\"red\"");
                assertThat(read(next, "trial", Map.of("beta", "true"))).contains("beta content");
                assertThat(
                                next.api()
                                        .get(
                                                "/v1/cs/history",
                                                key(
                                                        "app",
                                                        Map.of(
                                                                "search",
                                                                "accurate",
                                                                "tenant",
                                                                "shop")))
                                        .text())
                        .contains("\"totalCount\":2");
                assertThat(next.api().get("/v1/console/namespaces", Map.of()).text())
                        .contains("商店");
                assertThat(
                                next.api()
                                        .get(
                                                "/v1/auth/permissions",
                                                Map.of(
                                                        "search",
                                                        "accurate",
                                                        "role",
                                                        "writer",
                                                        "pageNo",
                                                        "1",
                                                        "pageSize",
                                                        "9"))
                                        .text())
                        .contains("shop:*:*");
                // Nacos 2.x loads its users some seconds after it begins to answer
                await("the login")
                        .atMost(Duration.ofSeconds(30))
                        .untilAsserted(() -> post(next, "/v1/auth/login", user));
                assertThat(
                                next.api()
                                        .send(
                                                "POST",
                                                "/v1/auth/login",
                                                Map.of("username", "ops", "password", "wrong"))
                                        .isOk())
                        .isFalse();
                post(next, CONFIGS, key("app", Map.of("content", "after", "tenant", "shop")));
                awaitServed(next, "app", "after", tenant);
                publishAndRead(next, next, "added");
            }
        }
    }

    private static ServerCluster standalone(SuppliedServer server) throws IOException {
        return ClusterPlan.of(server, 1).standalone().prepare();
    }

    private static ServerNode up(ServerCluster cluster) throws IOException {
        cluster.start();
        cluster.awaitUp();
        return cluster.node(0);
    }

    private String version() {
        return newer.distribution().version();
    }

    private static Map<String, String> key(String dataId, Map<String, String> more) {
        Map<String, String> parameters = new HashMap<>(more);
        parameters.putAll(Map.of("dataId", dataId, "group", "G"));
        return parameters;
    }

    private static void publish(
            ServerNode node, String dataId, String content, Map<String, String> headers)
            throws IOException {
        NacosApi.Reply reply =
                node.api().send("POST", CONFIGS, key(dataId, Map.of("content", content)), headers);
        assertThat(reply.text()).as("publish of %s at %s", dataId, node).isEqualTo("true");
    }

    private static void post(ServerNode node, String path, Map<String, String> parameters)
            throws IOException {
        NacosApi.Reply reply = node.api().send("POST", path, parameters);
        assertThat(reply.isOk()).as("%s: %s", path, reply).isTrue();
    }

    private static String read(ServerNode node, String dataId, Map<String, String> more)
            throws IOException {
        return node.api().get(CONFIGS, key(dataId, more)).text();
    }

    private static void awaitServed(
            ServerNode node, String dataId, String content, Map<String, String> more) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(read(node, dataId, more)).isEqualTo(content));
    }

    private static void assertRefused(Run run, String code) {
        assertThat(run.code()).as(run.output()).isEqualTo(3);
        assertThat(run.output()).contains("[" + code + "]");
    }

    private Run importDerby(Map<String, String> settings, ServerNode... nodes) throws Exception {
        List<String> arguments =
                new ArrayList<>(List.of("import-derby", "--url", settings.get("db.url.0")));
        Stream.of(nodes).forEach(node -> arguments.add(node.home().toString()));
        return tool(
                Map.of(
                        NacosDatabase.USER_VARIABLE, settings.get("db.user"),
                        NacosDatabase.PASSWORD_VARIABLE, settings.get("db.password")),
                arguments.toArray(String[]::new));
    }

    private Run tool(Map<String, String> environment, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(Distribution.here().tool("schema"));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--journal", folder.resolve("journal").toString()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        System.out.println(output);
        return new Run(process.waitFor(), output);
    }
}
