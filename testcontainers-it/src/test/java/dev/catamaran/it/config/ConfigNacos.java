package dev.catamaran.it.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import tools.jackson.databind.json.JsonMapper;

/** A standalone Nacos server with logins on, and its database. */
final class ConfigNacos implements AutoCloseable {

    static final String ADMIN = "operator";
    static final String PASSWORD = "test-password";

    /** Of {@link #PASSWORD}, by BCrypt at its lowest cost. */
    static final String PASSWORD_HASH =
            "$2a$04$abcdefghijklmnopqrstuuobFaEJANklW4I6zZpcLRbXjrME4Qa2m";

    private static final String SECRET = Base64.getEncoder().encodeToString(new byte[48]);
    private static final int HEAP_MB = 768;

    private final ServerCluster cluster;
    private final boolean isV3;
    private final Map<String, String> database;
    private final String admin;

    private ConfigNacos(
            ServerCluster cluster, boolean isV3, Map<String, String> database, String admin) {
        this.cluster = cluster;
        this.isV3 = isV3;
        this.database = database;
        this.admin = admin;
    }

    /**
     * Starts the supplied distribution of 1.x or 2.x, or the published 3.1.0, on MariaDB.
     *
     * @param admin its administrator, whose password is {@link #PASSWORD}
     */
    static ConfigNacos start(int major, MariaDb mariaDb, String admin) throws Exception {
        Map<String, String> database;
        ServerKind kind;
        if (major == 3) {
            NacosServer server = RealServers.nacos("3.1.0");
            database = mariaDb.create("nacos_3", mysqlSchema(server));
            server =
                    server.wantingLogin(SECRET, 18_000)
                            .heap(HEAP_MB)
                            .setting("management.influx.metrics.export.enabled", "false")
                            .setting("management.elastic.metrics.export.enabled", "false")
                            .jvmOption("-Dnacos.functionMode=");
            for (Map.Entry<String, String> setting : database.entrySet()) {
                server = server.setting(setting.getKey(), setting.getValue());
            }
            kind = server;
        } else {
            database = supplied(major).on(mariaDb).settings();
            kind = withLogins(major, database);
        }
        ConfigNacos nacos =
                new ConfigNacos(
                        ClusterPlan.of(kind, 1).standalone().prepare(),
                        major == 3,
                        database,
                        admin);
        nacos.execute(
                """
                INSERT INTO users (username, password, enabled) VALUES ('%1$s', '%2$s', TRUE);
                INSERT INTO roles (username, role) VALUES ('%1$s', 'ROLE_ADMIN');
                """
                        .formatted(admin, PASSWORD_HASH));
        return nacos.started();
    }

    /** Starts the supplied 1.x on its embedded Derby, which comes with the user nacos/nacos. */
    static ConfigNacos startOnDerby() throws Exception {
        ServerCluster cluster = ClusterPlan.of(withLogins(1, Map.of()), 1).standalone().prepare();
        return new ConfigNacos(cluster, false, Map.of(), "nacos").started();
    }

    private ConfigNacos started() throws Exception {
        try {
            cluster.start();
            cluster.awaitUp();
            awaitRights();
            return this;
        } catch (Exception e) {
            cluster.close();
            throw e;
        }
    }

    /** Nacos 1.x lets a user log in some seconds before it knows the user's roles. */
    private void awaitRights() {
        Map<String, String> token = logIn(admin, password());
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> get("", "DEFAULT_GROUP", "absent", token).status() != 403);
    }

    /** Gets a config as an application does. */
    NacosApi.Reply get(String namespace, String group, String dataId, Map<String, String> headers)
            throws IOException {
        return api().send(
                        "GET",
                        "/v1/cs/configs",
                        Map.of("tenant", namespace, "group", group, "dataId", dataId),
                        headers);
    }

    private static SuppliedNacos supplied(int major) throws IOException {
        List<SuppliedNacos> given = SuppliedNacos.given(major);
        assumeFalse(given.isEmpty(), "NOT RUN without -D" + SuppliedNacos.property(major));
        return given.get(0);
    }

    private static SuppliedServer withLogins(int major, Map<String, String> database)
            throws IOException {
        Map<String, String> settings = new HashMap<>(database);
        settings.put("nacos.core.auth.enabled", "true");
        settings.put("nacos.core.auth.enable.userAgentAuthWhite", "false");
        settings.put("nacos.core.auth.server.identity.key", "serverIdentity");
        settings.put("nacos.core.auth.server.identity.value", "security");
        String owner = major == 1 ? "default" : "plugin.nacos";
        settings.put("nacos.core.auth." + owner + ".token.secret.key", SECRET);
        return new SuppliedServer(supplied(major), settings, HEAP_MB);
    }

    private static String mysqlSchema(NacosServer server) throws IOException {
        Path jar =
                server.fetch().stream()
                        .filter(one -> one.getFileName().toString().matches("nacos-config-\\d.*"))
                        .findFirst()
                        .orElseThrow();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            byte[] sql =
                    zip.getInputStream(zip.getEntry("META-INF/mysql-schema.sql")).readAllBytes();
            return new String(sql, UTF_8);
        }
    }

    String url() {
        return "http://" + cluster.node(0).address();
    }

    boolean isV3() {
        return isV3;
    }

    String admin() {
        return admin;
    }

    String password() {
        return database.isEmpty() ? admin : PASSWORD;
    }

    /** The value of {@code db.url.0}, {@code db.user} or {@code db.password}. */
    String database(String setting) {
        return database.get(setting);
    }

    Connection connect() throws SQLException {
        String url = database("db.url.0").replaceFirst("jdbc:mysql:(.*)\\?.*", "jdbc:mariadb:$1");
        return DriverManager.getConnection(
                url + "?allowMultiQueries=true", database("db.user"), database("db.password"));
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Logs in as soon as the server knows the user, and returns the header with its token. */
    Map<String, String> logIn(String user, String password) {
        String path = isV3 ? "/v3/auth/user/login" : "/v1/auth/users/login";
        NacosApi.Reply reply =
                await(user + " to log in")
                        .atMost(Duration.ofMinutes(2))
                        .pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofSeconds(1))
                        .ignoreExceptions()
                        .until(
                                () ->
                                        api().send(
                                                        "POST",
                                                        path,
                                                        Map.of(
                                                                "username",
                                                                user,
                                                                "password",
                                                                password)),
                                NacosApi.Reply::isOk);
        String token = JsonMapper.shared().readTree(reply.text()).path("accessToken").asString();
        return Map.of("Authorization", "Bearer " + token);
    }

    NacosApi api() {
        return cluster.node(0).api();
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
