package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.Distribution;
import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosCompanion;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.json.JsonMapper;

/** Three members with logins on, and a companion that logs its calls. */
final class SdkCluster implements AutoCloseable {

    static final int MEMBERS = 3;

    private final SuppliedNacos nacos;
    private final MariaDb database;
    private final Path evidence;
    private final ServerCluster members;
    private final NacosCompanion companion;

    /** Prepares the homes; nothing is started. */
    SdkCluster(SuppliedNacos nacos, MariaDb database, Path evidence) throws IOException {
        this.nacos = nacos;
        this.database = database;
        this.evidence = evidence;
        Properties settings = new Properties();
        settings.putAll(new Logins().requiredBy(nacos.on(database)).settings());
        settings.put("server.tomcat.accesslog.enabled", "true");
        settings.put("server.tomcat.accesslog.buffered", "false");
        settings.put("server.tomcat.accesslog.pattern", "%t %m %U %s %{User-Agent}i");
        nacos.execute(database, Logins.USERS_SQL);
        List<String> addresses = Addresses.free(MEMBERS + 1);
        String spare = addresses.get(MEMBERS);
        companion = new NacosCompanion(nacos, spare, evidence.resolve("companion"));
        String upstream = "http://" + spare + "/nacos";
        members =
                ClusterPlan.of(
                                OurCluster.kind().setting("catamaran.config.upstream", upstream),
                                MEMBERS)
                        .at(addresses.subList(0, MEMBERS))
                        .prepare();
        for (Path home : members.homes()) {
            Path conf = Files.createDirectories(home.resolve("conf"));
            try (Writer out = Files.newBufferedWriter(conf.resolve("application.properties"))) {
                settings.store(out, null);
            }
        }
    }

    /** Starts all servers; the members' APIs then call as the admin. */
    void start() throws IOException {
        companion.setUp(
                Distribution.here().tool(),
                members.node(0).home(),
                ddl -> nacos.execute(database, ddl));
        companion.start();
        members.start();
        members.awaitUp();
        String token = Logins.awaitToken(members.node(0).api(), Logins.ADMIN);
        members.nodes().forEach(member -> member.api().useToken(token));
    }

    ServerCluster members() {
        return members;
    }

    NacosCompanion companion() {
        return companion;
    }

    /** The API of a member that is never stopped. */
    NacosApi api() {
        return members.node(MEMBERS - 1).api();
    }

    /** Makes a call as the admin, which must succeed. */
    void order(String method, String path, Map<String, String> parameters) throws IOException {
        NacosApi.Reply reply = api().send(method, path, parameters);
        assertThat(reply.isOk()).as("%s %s answers %s", method, path, reply).isTrue();
    }

    void moveTo(Phase phase) {
        String order =
                JsonMapper.shared()
                        .writeValueAsString(
                                Map.of(
                                        "to",
                                        phase,
                                        "confirm",
                                        phase == Phase.FINALIZED,
                                        "reason",
                                        "test"));
        await("every member to be in phase " + phase)
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(
                        () -> {
                            if (!allAreIn(phase)) {
                                fail(
                                        "the last order got "
                                                + api().post("/catamaran/v1/phase", order));
                            }
                        });
    }

    private boolean allAreIn(Phase phase) throws IOException {
        for (ServerNode member : members.nodes()) {
            String status = member.api().get("/catamaran/v1/status", Map.of()).text();
            if (!JsonMapper.shared()
                    .readTree(status)
                    .path("phase")
                    .asString("")
                    .equals(phase.name())) {
                return false;
            }
        }
        return true;
    }

    /** How many logins the companion has answered. */
    long logins() throws IOException {
        long count = 0;
        try (Stream<Path> files = Files.walk(evidence.resolve("companion"))) {
            for (Path log :
                    files.filter(file -> file.getFileName().toString().startsWith("access_log"))
                            .toList()) {
                try (Stream<String> lines = Files.lines(log)) {
                    count += lines.filter(line -> line.contains("/login ")).count();
                }
            }
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        try (members;
                companion) {
            members.kill();
            for (ServerNode member : members.nodes()) {
                if (Files.isDirectory(member.logs())) {
                    FileSystemUtils.copyRecursively(
                            member.logs(),
                            evidence.resolve("logs-" + member.address().replace(':', '-')));
                }
            }
        }
    }
}
