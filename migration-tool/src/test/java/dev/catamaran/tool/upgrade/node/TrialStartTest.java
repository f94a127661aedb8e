package dev.catamaran.tool.upgrade.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.Member;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialStartTest {

    private static final Member NODE = new Member("127.0.0.2", 8848);

    @TempDir Path folder;

    private final Map<String, String> environment =
            new HashMap<>(Map.of("PATH", System.getenv("PATH")));

    @Test
    void failsAServerThatServesAnonymousReadsAndDeletesItsConfig() throws Exception {
        AtomicReference<String> config = new AtomicReference<>("never published");
        AtomicBoolean knowsUsers = new AtomicBoolean();
        AtomicBoolean wasRead = new AtomicBoolean();
        HttpServer open =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        open.createContext(
                "/",
                exchange -> {
                    String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                    if (form.contains("content=") || exchange.getRequestMethod().equals("DELETE")) {
                        config.set(form.replaceFirst(".*content=", ""));
                    }
                    String answer =
                            form.contains("password=") && knowsUsers.get()
                                    ? "{\"accessToken\":\"t\"}"
                                    : config.get();
                    // like Nacos just after its start, it fails the first login on every path
                    if (exchange.getRequestURI().getPath().endsWith("/users/login")) {
                        knowsUsers.set(true);
                    }
                    // and it refuses a read while it writes the config to its cache
                    boolean reads =
                            exchange.getRequestMethod().equals("GET")
                                    && exchange.getRequestURI().getPath().endsWith("/configs");
                    exchange.sendResponseHeaders(reads && !wasRead.getAndSet(true) ? 409 : 200, 0);
                    exchange.getResponseBody().write(answer.getBytes(UTF_8));
                    exchange.close();
                });
        open.start();
        try {
            ServerAddress address =
                    new ServerAddress("http://127.0.0.1:" + open.getAddress().getPort(), "/nacos");
            TrialStart.exercise(address, Credentials.NONE, NODE, true);
            assertThat(config.get()).isEmpty();

            assertThatThrownBy(
                            () ->
                                    TrialStart.exercise(
                                            address, new Credentials("a", "b"), NODE, true))
                    .hasMessageContaining("anonymous read");
            assertThat(config.get()).isEmpty();
        } finally {
            open.stop(0);
        }
    }

    @Test
    void failsANacos3WhoseV1ApiIsBrokenButNotOneWithoutThatApi() throws Exception {
        AtomicReference<String> config = new AtomicReference<>("never published");
        AtomicInteger v1Status = new AtomicInteger();
        HttpServer nacos3 =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        nacos3.createContext(
                "/",
                exchange -> {
                    String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                    boolean isV1 = exchange.getRequestURI().getPath().contains("/v1/");
                    if (!isV1 && !exchange.getRequestMethod().equals("GET")) {
                        config.set(form.replaceFirst(".*content=", ""));
                    }
                    String answer =
                            "{\"code\":0,\"data\":{\"version\":\"3.2.2\",\"content\":\"%s\"}}";
                    exchange.sendResponseHeaders(isV1 ? v1Status.get() : 200, 0);
                    exchange.getResponseBody().write(answer.formatted(config).getBytes(UTF_8));
                    exchange.close();
                });
        nacos3.start();
        try {
            ServerAddress address =
                    new ServerAddress(
                            "http://127.0.0.1:" + nacos3.getAddress().getPort(), "/nacos");
            v1Status.set(404);
            TrialStart.exercise(address, Credentials.NONE, NODE, true);

            v1Status.set(500);
            assertThatThrownBy(() -> TrialStart.exercise(address, Credentials.NONE, NODE, true))
                    .hasMessageContaining("legacy adapter");
            assertThat(config.get()).isEmpty();
        } finally {
            nacos3.stop(0);
        }
    }

    @Tag("full")
    @Test
    void namesTheCauseWithoutSecretsWhenTheServerEnds() throws Exception {
        TrialStart.Failure failure =
                fail(
                        "(echo 'Caused by: java.sql.SQLException: hunter2 is wrong'"
                                + " >logs/start.out) &");

        assertThat(failure).hasMessageContaining("java.sql.SQLException: *** is wrong");
        assertThat(failure.log()).hasSize(1).noneMatch(line -> line.contains("hunter2"));
        assertThat(scratch().toFile().list()).containsExactly("logs");
        assertThat(folder.resolve("nacos/target/nacos-server.jar")).exists();
    }

    @Tag("slow")
    @Test
    void saysWhatWasSeenWhenTheLogsNameNoCause() throws Exception {
        assertThat(fail("echo 'java -Dnacos.home=. -jar x' >logs/start.out; exit 3"))
                .hasMessageContaining(
                        "it did not start: its process has ended, and its logs name no cause"
                                + " (startup.sh ended with exit code 3). Its logs are in "
                                + scratch().toRealPath().resolve("logs"));
    }

    @Tag("slow")
    @Test
    void seesAServerThatIsForkedDuringTheSearchForProcesses() throws Exception {
        // holds the search after it has listed the processes, until startup.sh has ended
        Path grep =
                write(
                        "slow/grep",
                        """
                        #!/bin/sh
                        touch logs/listed
                        until [ -s logs/script ]; do sleep 0.1; done
                        while [ -e "/proc/$(cat logs/script)" ]; do sleep 0.1; done
                        PATH=${PATH#*:} exec grep "$@"
                        """);
        assertThat(grep.toFile().setExecutable(true)).isTrue();
        environment.put("PATH", grep.getParent() + ":" + System.getenv("PATH"));

        TrialStart.Failure failure =
                fail(
                        """
                        until [ -e logs/listed ]; do sleep 0.1; done
                        (sleep 2; echo 'Caused by: it has lived' >logs/start.out) &
                        echo $$ >logs/script
                        """);

        assertThat(failure).hasMessageContaining("it did not start: it has lived");
    }

    @Tag("full")
    @Test
    void runsAloneAndStopsAServerThatHangsAfterAFailedStart() throws Exception {
        fail(
                """
                nohup tail -f /dev/null & echo $! >logs/pid
                cp conf/cluster.conf conf/application.properties logs
                echo 'Application run failed' >logs/start.out
                """);

        Path logs = scratch().resolve("logs");
        long pid = Long.parseLong(Files.readString(logs.resolve("pid")).strip());
        assertThat(ProcessHandle.of(pid).flatMap(process -> process.info().command())).isEmpty();
        assertThat(Files.readString(logs.resolve("cluster.conf"))).matches("127.0.0.1:\\d+\n");
        assertThat(Files.readString(logs.resolve("application.properties")))
                .contains("lookup.type=file", "management.server.port=")
                .doesNotContain("address.server", "port=8849");
    }

    @Tag("full")
    @Test
    void inPlaceItGetsTheHomesPluginsAndTheUnitsOptions() throws Exception {
        write("home/bin/startup.sh", "");
        write("home/plugins/own.jar", "");
        environment.put("CATAMARAN_OLD_UNIT", "nacos");
        environment.put(
                "CATAMARAN_OLD_ENVIRON",
                write("environ", "JAVA_OPT=-XX:+UseG1GC -jar old.jar\0OWN=kept").toString());
        fail("echo $JAVA_OPT $OWN plugins/* >logs/seen");
        assertThat(scratch().resolve("logs/seen"))
                .content()
                .contains("UseG1GC", "kept plugins/own.jar")
                .doesNotContain("old.jar");
    }

    @Test
    void inheritedOptionsLeaveTheRunningServersPortsAndLogs() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            Map<String, String> variables =
                    new TrialEnvironment(Map.of("server.port", "21000"))
                            .isolate(
                                    Map.of(
                                            "SERVER_PORT",
                                            "8848",
                                            "JAVA_OPT_EXT",
                                            "--server.port=8848",
                                            "JAVA_OPT",
                                            "-Xloggc:/var/log/gc.log -javaagent:/a.jar="
                                                    + taken.getLocalPort()
                                                    + ":a.yaml"));
            assertThat(variables)
                    .containsEntry("SERVER_PORT", "21000")
                    .containsEntry("JAVA_OPT_EXT", "--server.port=21000");
            assertThat(variables.get("JAVA_OPT"))
                    .matches("-Xloggc:logs/gc.log -javaagent:/a.jar=\\d+:a.yaml")
                    .doesNotContain("=" + taken.getLocalPort());
        }
    }

    private TrialStart.Failure fail(String startScript) throws IOException {
        write("nacos/bin/startup.sh", startScript);
        write("nacos/conf/application.properties", "server.port=8848");
        write(
                "home/conf/application.properties",
                """
                spring.datasource.platform=mysql
                db.url.0=jdbc:mysql://127.0.0.1:1/nacos
                db.user=app
                db.password=hunter2
                nacos.core.member.lookup.type=address-server
                address.server.domain=127.0.0.9
                management.server.port=8849
                """);
        String manifest =
                """
                Manifest-Version: 1.0
                Start-Class: com.alibaba.nacos.Nacos
                Implementation-Version: 2.5.1
                """;
        new JarOutputStream(
                        Files.newOutputStream(write("nacos/target/nacos-server.jar", "")),
                        new Manifest(new ByteArrayInputStream(manifest.getBytes(UTF_8))))
                .close();
        TrialStart trial =
                new TrialStart(
                        folder.resolve("home"),
                        folder.resolve("nacos"),
                        NODE,
                        Path.of(System.getProperty("java.home")),
                        folder.resolve("work"),
                        false,
                        Optional.empty());
        return catchThrowableOfType(
                TrialStart.Failure.class, () -> trial.run(environment, () -> Credentials.NONE));
    }

    private Path scratch() {
        return folder.resolve("work").toFile().listFiles()[0].toPath();
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }
}
