package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.DriverCli.FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.it.Distribution;
import dev.catamaran.it.raft.HomeOf14;
import dev.catamaran.it.raft.OurCluster;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.MariaDb;
import dev.catamaran.it.server.NacosCompanion;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/**
 * Three local processes on MariaDB, which the driver stops and starts by an {@link Operator}'s own
 * commands.
 */
final class CommandsSetup extends ClusterRun {
    private final SuppliedNacos source;
    private final SuppliedNacos target;

    /** The commands that have begun, in order. */
    private final List<String> commands = new CopyOnWriteArrayList<>();

    private MariaDb database;
    private ServerCluster cluster;
    private NacosCompanion companion;
    private Operator operator;
    private volatile boolean membersStayDown;
    private boolean triedSecondDriver;

    CommandsSetup(Scenario row) throws IOException {
        super(row);
        source = supplied(1, row.from());
        target = supplied(2, row.to());
    }

    private static SuppliedNacos supplied(int major, String release) throws IOException {
        Optional<SuppliedNacos> found =
                SuppliedNacos.given(major).stream()
                        .filter(one -> one.distribution().version().startsWith(release))
                        .findFirst();
        Supplies.assume(
                found.isPresent(),
                "-D" + SuppliedNacos.property(major) + " names no Nacos " + release);
        return found.orElseThrow();
    }

    @Override
    void start() throws IOException {
        database = MariaDb.start();
        SuppliedServer shared = source.on(database);
        source.execute(
                database,
                "DELETE FROM users; DELETE FROM roles;\n"
                        + Logins.USERS_SQL.replace(
                                "'" + Logins.ADMIN + "'", "'" + Hosts.ADMIN + "'"));
        Logins logins = new Logins();
        SuppliedServer old = logins.requiredBy(shared);
        List<String> addresses = Addresses.free(4);
        cluster = ClusterPlan.of(old, 3).at(addresses.subList(0, 3)).prepare();
        companion = new NacosCompanion(target, addresses.get(3), folder.resolve("companion"));
        operator = new Operator(driver.folder(), cluster.nodes(), Map.of());
        operator.set("companion", addresses.get(3));
        supervise("nacos1", old);
        supervise(
                "catamaran",
                OurCluster.kind()
                        .setting("catamaran.config.upstream", "http://" + addresses.get(3)));
        supervise(
                "nacos2",
                logins.requiredBy(new SuppliedServer(target, shared.settings()))
                        .setting("nacos.naming.data.warmup", "true")
                        // as upgrade home for-nacos2 sets it
                        .setting("nacos.core.param.check.enabled", "false"));
        cluster.start();
        cluster.awaitUp();
        cluster.nodes()
                .forEach(node -> node.api().useToken(Logins.awaitToken(node.api(), Hosts.ADMIN)));
        if (source.distribution().is("1.4")) {
            await("Nacos 1.4 to leave the raft of 1.x")
                    .atMost(Duration.ofMinutes(3))
                    .until(() -> cluster.nodes().stream().allMatch(HomeOf14::hasLeft));
        }
    }

    private void supervise(String name, ServerKind kind) {
        operator.on(
                "stop-" + name,
                address -> {
                    commands.add("stop-" + name);
                    if (node(address).isAlive()
                            && !node(address).stop()
                            && name.equals("catamaran")) {
                        throw new IOException("the member did not exit within 30 s of SIGTERM");
                    }
                });
        operator.on(
                "start-" + name,
                address -> {
                    if (!membersStayDown || !name.equals("catamaran")) {
                        node(address).become(kind);
                        node(address).start();
                    }
                    commands.add("start-" + name);
                });
    }

    private ServerNode node(String address) {
        return cluster.node(servers().indexOf(address));
    }

    private long count(String command) {
        return commands.stream().filter(command::equals).count();
    }

    /** On this platform the operator writes the commands, so the file is not that of init. */
    @Override
    void init(String release) throws IOException {
        operator.set("soak", "1m");
        settle().ifPresent(settle -> operator.set("settle", settle));
        if (row.has("heavy")) {
            operator.set("allow-missing", Map.of("ephemeral", "50%", "persistent", "50%"));
        }
        operator.tool("schema", "schema", "apply", "--home", "{home}", "--to", release);
        operator.tool("backup-home", "backup", "{home}", "--to", "" + folder.resolve("backup"));
        operator.on(
                "start-companion",
                address -> {
                    companion.setUp(
                            Distribution.here().tool(),
                            cluster.node(0).home(),
                            ddl -> {
                                throw new IOException("the schema step left out: " + ddl);
                            });
                    companion.start();
                });
        operator.on("stop-companion", address -> companion.stop());
        operator.write();
    }

    /** The start of a member succeeds without starting anything. */
    @Override
    void undo() throws IOException {
        long from = System.currentTimeMillis();
        operator.set("on-harm", "undo");
        softly.assertThat(runWhileMembersStayDown("2m")).contains("undoing catamaran-1");
        assertRelease(row.from());
        judge("the undo", Judge.Period.STAGED_UNDO, from);
    }

    private String runWhileMembersStayDown(String timeout) throws IOException {
        membersStayDown = true;
        operator.set("timeouts", Map.of("start", timeout));
        operator.write();
        String output = driver.expect(1, "upgrade", FILE).text();
        softly.assertThat(output).contains("did not come back");
        softly.assertThat(pausedServers()).as("servers with paused checks").isZero();
        membersStayDown = false;
        operator.set("timeouts", Map.of());
        operator.write();
        return output;
    }

    /** Kills it three times, and in between lets it stop at a node that stays down. */
    @Override
    void killDriver() throws IOException {
        driver.killWhen(output -> count("stop-nacos1") == 1, "upgrade", FILE);
        softly.assertThat(pausedServers()).as("servers with paused checks").isEqualTo(2);
        driver.expect(0, "upgrade", FILE, "--until", "catamaran-1");
        audit();
        softly.assertThat(runWhileMembersStayDown("5s")).contains("Stopped at catamaran-2");
        softly.assertThat(cluster.nodes().stream().filter(ServerNode::isAlive)).hasSize(2);
        driver.killWhen(
                output -> answers(cluster.node(0), "/catamaran/v1/status", "\"phase\":\"JRAFT\""),
                "upgrade",
                FILE,
                "--yes");
        // after the next kill a server is still starting, and would fail the probes
        onceInJraft();
        driver.killWhen(output -> count("start-nacos2") == 2, "upgrade", FILE, "--yes");
    }

    @Override
    void whileUpgrading(Tool running) throws IOException {
        if (!triedSecondDriver && running.text().contains("resuming job")) {
            triedSecondDriver = true;
            softly.assertThat(driver.expect(3, "upgrade", FILE).text()).contains("another driver");
        }
    }

    @Override
    void afterUpgrade() {
        softly.assertThat(count("start-nacos2")).as("starts of Nacos 2.x").isEqualTo(3);
        assertNoPauseOrLock();
    }

    @Override
    void judge(String title, Judge.Period period, long from) throws IOException {
        super.judge(title, period, from);
        if (row.direction().equals("rollback")) {
            assertNoPauseOrLock();
        }
    }

    @Override
    ZoneId logZone() {
        return ZoneId.systemDefault();
    }

    private void assertNoPauseOrLock() {
        softly.assertThat(pausedServers()).as("servers with paused checks").isZero();
        for (ServerNode node : cluster.nodes()) {
            attempt(
                    () ->
                            assertThat(
                                            node.api()
                                                    .get(
                                                            "/v1/ns/instance/list",
                                                            Map.of(
                                                                    "serviceName",
                                                                    "CATAMARAN_UPGRADE@@lock"))
                                                    .text())
                                    .as("the driver's lock")
                                    .contains("\"hosts\":[]"));
        }
    }

    private long pausedServers() {
        return cluster.nodes().stream()
                .filter(
                        node ->
                                answers(
                                        node,
                                        "/v1/ns/operator/switches",
                                        "\"healthCheckEnabled\":false"))
                .count();
    }

    private static boolean answers(ServerNode node, String path, String text) {
        try {
            return node.api().get(path, Map.of()).text().contains(text);
        } catch (IOException down) {
            return false;
        }
    }

    @Override
    void changeSetting() {
        throw new UnsupportedOperationException("own commands support only the staged way");
    }

    @Override
    void stop() throws IOException {
        MariaDb mariaDb = database;
        NacosCompanion nacos = companion;
        Operator supervisor = operator;
        try (mariaDb;
                ServerCluster servers = cluster;
                nacos;
                supervisor) {
            if (servers == null) {
                return;
            }
            servers.kill();
            for (ServerNode node : servers.nodes()) {
                if (Files.isDirectory(node.logs())) {
                    FileSystemUtils.copyRecursively(
                            node.logs(), logs().resolve(node.address().replace(':', '-')));
                }
            }
        }
    }

    @Override
    List<String> servers() {
        return cluster.addresses();
    }

    @Override
    String applicationsIp() {
        return "127.0.0.1";
    }

    @Override
    ProcessBuilder asOperator(List<String> command) {
        return new ProcessBuilder(command);
    }

    @Override
    ProcessBuilder asApplication(List<String> command) {
        return asOperator(command);
    }

    @Override
    Stream<ProcessHandle> processes() {
        return ProcessHandle.current().descendants();
    }
}
