package dev.catamaran.tool.upgrade.compose;

import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.traffic.Bash;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reaches the containers of a project, for their packet filters and timers. The filter is this
 * machine's program, and its rules go into the container's own network namespace.
 */
record ContainerNetworks(UpgradeFile file, String project, Workspace workspace)
        implements PacketFilter.Nodes {

    private List<Container> running(List<String> addresses)
            throws IOException, InterruptedException {
        return Docker.containersOf(project).stream()
                .filter(Container::isRunning)
                .filter(
                        one ->
                                addresses.stream()
                                        .anyMatch(
                                                address ->
                                                        one.serves(
                                                                project,
                                                                workspace.service(address))))
                .toList();
    }

    @Override
    public Optional<PacketFilter.Network> network(String address)
            throws IOException, InterruptedException {
        return running(List.of(address)).stream()
                .findFirst()
                .map(one -> new PacketFilter.Network(Bash.of(List.of("bash", "-s")), one.pid()));
    }

    @Override
    public Bash shell(String address) throws IOException, InterruptedException {
        Container container =
                running(List.of(address)).stream()
                        .findFirst()
                        .orElseThrow(() -> new IOException(address + " has no running container"));
        return Bash.of(List.of("docker", "exec", "--interactive", container.id(), "bash", "-s"));
    }

    @Override
    public Set<String> peers() throws IOException, InterruptedException {
        List<String> servers = new ArrayList<>(file.addresses());
        file.companion().ifPresent(companion -> servers.add(companion.address()));
        return running(servers).stream()
                .flatMap(one -> one.addresses().stream())
                .collect(Collectors.toSet());
    }
}
