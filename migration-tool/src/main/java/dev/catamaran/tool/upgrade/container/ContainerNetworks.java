package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.upgrade.file.Node;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.traffic.Bash;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reaches containers, for their packet filters and timers. The filter is a program of the engine's
 * machine, and its rules go into the container's own network namespace.
 */
record ContainerNetworks(UpgradeFile file, EnginePlatform platform) implements PacketFilter.Nodes {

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
                .map(one -> one.usesHostNetwork() ? "" : one.pid())
                .map(pid -> new PacketFilter.Network(bash(address, "bash", "-s"), pid));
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
