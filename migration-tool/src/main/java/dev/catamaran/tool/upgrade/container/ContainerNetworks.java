package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.upgrade.file.Node;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.traffic.Bash;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reaches containers, for their packet filters and timers. The filter runs in a container of
 * Catamaran's image that shares the server's network, which needs no right beyond the engine. A
 * kernel without nftables needs the iptables of the engine's machine instead, and sudo.
 */
record ContainerNetworks(UpgradeFile file, EnginePlatform platform, String image)
        implements PacketFilter.Nodes {

    static final String PREFIX = "catamaran-filter-";

    /** Each use renews this file, and the container ends when it has been idle for a minute. */
    private static final String USED = "/dev/shm/catamaran-filter";

    private static final String WAIT =
            "trap exit TERM; touch %1$s; while [ -n \"$(find %1$s -mmin -1)\" ]; do sleep 5 & wait; done"
                    .formatted(USED);

    private Bash bash(String address, String... command) {
        DockerEngine engine = platform.engine(address);
        return Bash.of(engine.programs(), engine.onHost(List.of(command)), engine::onHost);
    }

    @Override
    public Optional<PacketFilter.Network> network(String address)
            throws IOException, InterruptedException {
        // the host's network stays while its container is stopped
        return platform.container(address)
                .filter(one -> one.isRunning() || one.usesHostNetwork())
                .map(
                        one ->
                                new PacketFilter.Network(
                                        script -> filter(address, one, script),
                                        one.usesHostNetwork() ? "" : one.pid()));
    }

    private String filter(String address, Container server, String script)
            throws IOException, InterruptedException {
        Bash onMachine = bash(address, "bash", "-s");
        try {
            String output =
                    inNetworkOf(address, server, "touch " + USED + "; entered=yes\n" + script);
            return isUnfiltered(output) ? onMachine.run(script) : output;
        } catch (IOException failed) {
            if (!server.usesHostNetwork()
                    && platform.container(address)
                            .filter(now -> now.isRunning() && now.pid().equals(server.pid()))
                            .isEmpty()) {
                // its network has ended meanwhile
                return PacketFilter.NO_PROGRAM;
            }
            String output = onMachine.run(script);
            if (isUnfiltered(output)) {
                throw failed;
            }
            return output;
        }
    }

    private static boolean isUnfiltered(String output) {
        return output.strip().endsWith(PacketFilter.NO_PROGRAM);
    }

    /**
     * The container stays for the next calls, because a delay of writes has no time to start one.
     */
    private String inNetworkOf(String address, Container server, String script)
            throws IOException, InterruptedException {
        boolean isHost = server.usesHostNetwork();
        String name = PREFIX + (isHost ? "host" : server.pid());
        Bash inside =
                bash(address, "docker", "exec", "-i", "--env=SSH_CONNECTION", name, "bash", "-s");
        try {
            return inside.run(script);
        } catch (IOException absent) {
            // the machine's processes show which proxies run there
            Output started =
                    platform.engine(address)
                            .attempt(
                                    List.of(
                                            "docker",
                                            "run",
                                            "--detach",
                                            "--rm",
                                            "--name=" + name,
                                            "--network="
                                                    + (isHost
                                                            ? "host"
                                                            : "container:" + server.id()),
                                            "--pid=host",
                                            "--cap-add=NET_ADMIN",
                                            "--user=0",
                                            "--log-driver=none",
                                            "--entrypoint=sh",
                                            image,
                                            "-c",
                                            WAIT),
                                    Input.NONE);
            // another thread may have started it first
            if (!started.err().contains("Conflict")) {
                started.outOrFail("no container with NET_ADMIN can be started: ");
            }
            return inside.run(script);
        }
    }

    @Override
    public String remedy(String address) {
        return "let the engine start containers with --cap-add=NET_ADMIN and --pid=host, on a"
                + " kernel with nftables. Or install iptables on the engine's machine, and let"
                + " the driver's user run nsenter by sudo without a password";
    }

    @Override
    public Bash shell(String address) throws IOException, InterruptedException {
        return bash(address, "docker", "exec", "-i", platform.existing(address).id(), "bash", "-s");
    }

    @Override
    public Set<String> peers() throws IOException, InterruptedException {
        Set<String> peers = new TreeSet<>();
        for (Node server :
                Stream.concat(file.nodes().stream(), file.companion().stream()).toList()) {
            Optional<Container> container =
                    platform.container(server.address()).filter(Container::isRunning);
            container.ifPresent(one -> peers.addAll(one.addresses()));
            if (!platform.engine(server.address()).isLocal()) {
                String host = EnginePlatform.member(server.address()).host();
                peers.add(HostNames.resolve(host).getHostAddress());
            }
            // a call to a published port of the same machine comes from the gateway
            container.stream()
                    .flatMap(one -> one.networks().valueStream())
                    .map(network -> network.path("Gateway").asString(""))
                    .filter(ip -> !ip.isEmpty())
                    .forEach(peers::add);
        }
        return peers;
    }
}
