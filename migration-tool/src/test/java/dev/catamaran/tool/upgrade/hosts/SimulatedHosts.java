package dev.catamaran.tool.upgrade.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.Scenario;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.Setup.Server;
import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.platform.CommandTranslator;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The set-up of the platform {@code hosts}, with its real scripts. Every other host has a unit, and
 * every other scenario runs on the bash that the variable {@code TEST_BASH} names. An odd {@code
 * scenario.seed} swaps the hosts with and without a unit.
 */
final class SimulatedHosts implements Setup {

    private final ScenarioRun run;
    private final String layout;
    private final Map<String, SimulatedHost> hosts = new TreeMap<>();

    /** The check connects to the companion's address. */
    private final ServerSocket companion =
            new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    private SimulatedSsh ssh;

    SimulatedHosts(ScenarioRun run) throws IOException {
        this.run = run;
        layout = run.scenario().setup().substring("hosts-".length());
    }

    @Override
    public String install() throws IOException, InterruptedException {
        Scenario scenario = run.scenario();

        StandInReleases.packNacos(scenario.to(), run.folder().resolve("nacos.tar.gz"));
        int row = List.of(Scenario.Direction.values()).indexOf(scenario.direction());
        for (int i = 1; i <= scenario.nodes(); i++) {
            String ip = "127.0.0." + i;
            hosts.put(
                    ip,
                    new SimulatedHost(
                            run, ip, (Long.getLong("scenario.seed", 0) + row + i) % 2 != 0));
        }
        Optional<Path> bash =
                Optional.ofNullable(System.getenv("TEST_BASH"))
                        .filter(
                                path ->
                                        !path.isEmpty()
                                                && ((row
                                                                                + List.of(
                                                                                                Strategy
                                                                                                        .values())
                                                                                        .indexOf(
                                                                                                scenario
                                                                                                        .way()))
                                                                        % 2
                                                                == 0)
                                                        == layout.equals(Hosts.IN_PLACE))
                        .map(Path::of);
        bash.ifPresent(path -> assertThat(path).as("TEST_BASH").isAbsolute().isExecutable());
        StringBuilder file =
                new StringBuilder(
                        """
                        platform: hosts
                        layout: %s
                        way: %s
                        nacos2: nacos.tar.gz
                        on-harm: undo
                        packet-filter: true
                        timeouts: {start: 1m}
                        nodes:
                        """
                                .formatted(layout, scenario.way().key()));
        List<String> members = hosts.values().stream().map(SimulatedHost::address).toList();
        for (SimulatedHost host : hosts.values()) {
            file.append("  - " + host.install(members, bash) + "\n");
        }
        if (scenario.way() == Strategy.STAGED) {
            file.append("companion: {address: '127.0.0.1:" + companion.getLocalPort() + "'}\n");
        }
        return file.toString();
    }

    @Override
    public ProgramRunner programs() {
        ssh = new SimulatedSsh(run, hosts);
        return ssh;
    }

    @Override
    public Platform open(PlatformContext context) {
        ssh.job = context.job();
        return new CommandTranslator(context, new HostsPlatform(context));
    }

    SimulatedHost at(String address) {
        return hosts.get(address.substring(0, address.indexOf(':')));
    }

    @Override
    public Optional<Server> server(String address) {
        return at(address)
                .server(address)
                .map(one -> new Server(Long.toString(one.pid()), one.release(), one.data()));
    }

    @Override
    public boolean isOpen(String address) {
        return at(address).filter.isOpen();
    }

    @Override
    public void reboot() throws IOException, InterruptedException {
        for (SimulatedHost host : hosts.values()) {
            StandInServer server = host.server(host.address()).orElseThrow();
            if (host.hasUnit || layout.equals(Hosts.IN_PLACE)) {
                host.reboot(host.home);
            } else if (!server.release().equals(MEMBER)) {
                // the report tells the operator to change the boot script, and that no member
                // starts at boot
                host.reboot(server.home());
            }
        }
    }

    @Override
    public void assertHandedBack() throws IOException {
        for (SimulatedHost host : hosts.values()) {
            assertThat(host.processes())
                    .as("the servers of %s", host.ip)
                    .hasSize(1)
                    .allMatch(one -> one.unit().isEmpty() != host.hasUnit);
            try (Stream<Path> files =
                    Files.walk(Files.createDirectories(host.root.resolve("run")))) {
                assertThat(files.filter(Files::isRegularFile)).as("drop-ins").isEmpty();
            }
        }
    }

    /** A server that the failed run has started answers by then, and its fence has not expired. */
    @Override
    public Duration reactionTime() {
        return Duration.ofSeconds(43);
    }

    @Override
    public void close() throws IOException {
        companion.close();
        for (SimulatedHost host : hosts.values()) {
            host.close();
        }
    }
}
