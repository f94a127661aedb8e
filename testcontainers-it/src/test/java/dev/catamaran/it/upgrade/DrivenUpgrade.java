package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.it.Distribution;
import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosCompanion;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import tools.jackson.databind.json.JsonMapper;

/**
 * Three supplied Nacos 1.x servers on MariaDB, with logins and applications, whose operator is
 * {@code catamaran upgrade}. It records the driver's steps and pauses for the judges.
 */
final class DrivenUpgrade implements AutoCloseable {

    final UpgradeRun run;
    final ConfigApplications configs;
    final Operator operator;

    /** The commands that have begun, in order. */
    final List<String> commands = new CopyOnWriteArrayList<>();

    /** Whether a start of a member succeeds without starting anything. */
    volatile boolean membersStayDown;

    /** Whether applications on the 2.x client start with the first member. */
    volatile boolean startsClients2 = true;

    private final NacosCompanion companion;
    private final Background background = new Background();
    private final Map<Server, Long> stoppedAt = new ConcurrentHashMap<>();
    private final Set<Server> membersUp = ConcurrentHashMap.newKeySet();
    private long pausedSince = Recording.NEVER;

    DrivenUpgrade(SuppliedNacos nacos1, SuppliedNacos nacos2, MariaDb database, Path evidence)
            throws IOException {
        Logins logins = new Logins();
        SuppliedServer shared = nacos1.on(database);
        nacos1.execute(database, Logins.USERS_SQL);
        SuppliedServer old = logins.requiredBy(shared);
        run = new UpgradeRun(old, evidence);
        companion = new NacosCompanion(nacos2, run.spareAddress(), evidence.resolve("companion"));
        configs =
                new ConfigApplications(run.servers(), run.recorder(), evidence.resolve("configs"));
        operator =
                new Operator(
                        evidence.resolve("driver"),
                        run.servers().stream().map(Server::node).toList(),
                        Map.of(
                                "CATAMARAN_FROM_USER", Logins.ADMIN,
                                "CATAMARAN_FROM_PASSWORD", Logins.PASSWORD));
        describe(nacos2, evidence);
        supervise("nacos1", old);
        supervise(
                "catamaran",
                OurCluster.kind()
                        .setting("catamaran.config.upstream", "http://" + run.spareAddress()));
        supervise(
                "nacos2",
                logins.requiredBy(new SuppliedServer(nacos2, shared.settings()))
                        .setting("nacos.naming.data.warmup", "true")
                        // as upgrade home for-nacos2 sets it
                        .setting("nacos.core.param.check.enabled", "false"));
    }

    private void describe(SuppliedNacos nacos2, Path evidence) throws IOException {
        operator.set("companion", run.spareAddress());
        operator.set("soak", "10s");
        // a fifth of the applications is short-lived, and the writers deregister all the time
        operator.set("allow-missing", Map.of("ephemeral", "50%", "persistent", "50%"));
        operator.tool(
                "schema",
                "schema",
                "apply",
                "--home",
                "{home}",
                "--to",
                nacos2.distribution().version());
        operator.tool("backup-home", "backup", "{home}", "--to", "" + evidence.resolve("backup"));
        operator.on(
                "start-companion",
                address -> {
                    companion.setUp(
                            Distribution.here().tool(),
                            run.servers().get(0).node().home(),
                            ddl -> {
                                throw new IOException("the schema step left out: " + ddl);
                            });
                    companion.start();
                });
        operator.on("stop-companion", address -> companion.stop());
    }

    private void supervise(String name, ServerKind kind) {
        operator.on(
                "stop-" + name,
                address -> {
                    commands.add("stop-" + name);
                    Server server = server(address);
                    if (server.node().isAlive()) {
                        stoppedAt.put(server, run.recorder().now());
                        server.stop();
                    }
                });
        operator.on(
                "start-" + name,
                address -> {
                    if (!membersStayDown || !name.equals("catamaran")) {
                        Server server = server(address);
                        server.node().become(kind);
                        server.start();
                        background.once(() -> onceUp(server));
                    }
                    commands.add("start-" + name);
                });
    }

    private Server server(String address) {
        return run.servers().stream()
                .filter(server -> server.node().address().equals(address))
                .findAny()
                .orElseThrow();
    }

    private void onceUp(Server server) throws IOException {
        server.awaitUp();
        run.awaitAgreement();
        run.recorder().addStep(new Span(stoppedAt.get(server), run.recorder().now()));
        if (startsClients2 && server.role() == Role.CATAMARAN && membersUp.add(server)) {
            if (membersUp.size() == 1) {
                run.startApplications(WholeUpgradeIT.CLIENT_2, run.servers().indexOf(server));
            } else if (membersUp.size() == UpgradeRun.SERVERS) {
                configs.startClient(WholeUpgradeIT.CLIENT_2);
            }
        }
    }

    /** Starts the cluster, the writers and the applications on the 1.x client. */
    void begin() throws IOException {
        run.startServers();
        run.logIn();
        configs.createConfigs();
        WholeUpgradeIT.begin(run);
        // cold Nacos servers deliver configs late while the applications register
        configs.startOperator();
        configs.startClient(WholeUpgradeIT.CLIENT_1);
        background.repeat(Duration.ofMillis(500), this::recordPause);
    }

    private void recordPause() {
        boolean paused = !pausedServers().isEmpty();
        long now = run.recorder().now();
        if (!paused && pausedSince != Recording.NEVER) {
            run.recorder().addPause(new Span(pausedSince, now));
        }
        pausedSince = paused ? Math.min(pausedSince, now) : Recording.NEVER;
    }

    /** The servers that say that their checks are off. */
    List<String> pausedServers() {
        List<String> paused = new ArrayList<>();
        for (Server server : run.servers()) {
            try {
                if (server.api()
                        .get("/v1/ns/operator/switches", Map.of())
                        .text()
                        .contains("\"healthCheckEnabled\":false")) {
                    paused.add(server.name());
                }
            } catch (IOException down) {
                // a server that is down has no switch
            }
        }
        return paused;
    }

    long count(String command) {
        return commands.stream().filter(command::equals).count();
    }

    /** Every server runs this, with its checks on and without the driver's records. */
    void assertEndsOn(Role role) throws IOException {
        background.assertNoFailure();
        assertThat(pausedServers()).isEmpty();
        for (Server server : run.servers()) {
            assertThat(server.role()).isEqualTo(role);
            String lock =
                    server.api()
                            .get(
                                    "/v1/ns/instance/list",
                                    Map.of("serviceName", "CATAMARAN_UPGRADE@@lock"))
                            .text();
            assertThat(JsonMapper.shared().readTree(lock).path("hosts")).isEmpty();
        }
    }

    @Override
    public void close() throws IOException {
        try (run;
                companion;
                configs;
                operator) {
            background.close();
        }
    }
}
