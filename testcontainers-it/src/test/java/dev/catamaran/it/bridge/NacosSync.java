package dev.catamaran.it.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.server.MariaDb;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A supplied nacos-sync, with its default settings and one task per service. */
final class NacosSync implements AutoCloseable {

    private final MariaDb database;
    private final Process process;
    private final String root;
    private final Path log;
    private final HttpClient http = HttpClient.newHttpClient();

    NacosSync(Path jar, Path folder) throws IOException {
        database = MariaDb.start();
        log = folder.resolve("nacos-sync.log");
        // any database will do: nacos-sync creates its own tables
        Map<String, String> login = Registry.supplied(2).nacos().on(database).settings();
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        root = "http://127.0.0.1:" + port;
        process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx2g",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Duser.home=" + folder,
                                "-Dnacos.home=" + folder,
                                "-Dcom.alibaba.nacos.client.naming.local.ip=127.0.0.1",
                                "-jar",
                                jar.toAbsolutePath().toString(),
                                "--server.address=127.0.0.1",
                                // its distribution has these in a file beside the jar
                                "--spring.jpa.hibernate.ddl-auto=update",
                                "--spring.jpa.properties.hibernate.dialect=org.hibernate.dialect.MySQL5Dialect",
                                "--spring.cloud.discovery.enabled=false",
                                "--server.port=" + port,
                                "--spring.datasource.url=" + login.get("db.url.0"),
                                "--spring.datasource.username=" + login.get("db.user"),
                                "--spring.datasource.password=" + login.get("db.password"))
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
    }

    long pid() {
        return process.pid();
    }

    void sync(Registry from, Registry to, List<String> services) throws Exception {
        String source =
                await("nacos-sync to start")
                        .atMost(Duration.ofMinutes(3))
                        .pollInterval(Duration.ofSeconds(1))
                        .failFast(
                                () ->
                                        assertThat(process.isAlive())
                                                .as(Files.readString(log))
                                                .isTrue())
                        .ignoreExceptions()
                        .until(() -> cluster("old", from), id -> !id.isEmpty());
        String target = cluster("new", to);
        for (String service : services) {
            post(
                    "/v1/task/add",
                    Map.of(
                            "sourceClusterId",
                            source,
                            "destClusterId",
                            target,
                            "serviceName",
                            service,
                            "groupName",
                            "DEFAULT_GROUP"));
        }
    }

    /** Adds a cluster. The answer lacks its id, which is the MD5 of name and type. */
    private String cluster(String name, Registry registry) throws Exception {
        post(
                "/v1/cluster/add",
                Map.of(
                        "clusterName",
                        name,
                        "clusterType",
                        "NACOS",
                        "connectKeyList",
                        List.of(registry.address())));
        return HexFormat.of()
                .formatHex(
                        MessageDigest.getInstance("MD5").digest((name + "_NACOS").getBytes(UTF_8)));
    }

    private void post(String path, Map<String, ?> body) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(root + path))
                        .header("Content-Type", "application/json")
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        JsonMapper.shared().writeValueAsString(body)))
                        .build();
        JsonNode answer =
                JsonMapper.shared()
                        .readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
        assertThat(answer.path("success").asBoolean(false)).as(answer.toString()).isTrue();
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        database.close();
    }
}
