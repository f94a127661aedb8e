package dev.catamaran.tool.upgrade.file;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The key {@code docker} of an upgrade file. Paths are relative to that file.
 *
 * @param sshConfig a file for {@code ssh -F}
 * @param containers the container of each node's address
 */
public record DockerRun(
        String dir,
        String image,
        String nacos2Image,
        Optional<String> sshConfig,
        Map<String, Location> containers)
        implements EngineDeployment {

    private static final List<String> KEYS = List.of("dir", "image", "nacos2-image", "ssh-config");
    private static final List<String> NODE_KEYS = List.of("address", "container", "ssh");

    /** A container's name, and the destination for ssh, which is empty for this machine. */
    public record Location(String name, String ssh) {}

    static DockerRun read(YamlValue value, YamlValue listed, List<Node> nodes)
            throws InvalidFileException {
        Map<String, Location> containers = new LinkedHashMap<>();
        for (YamlValue item : listed.list("a list of servers")) {
            YamlValue ssh = item.map(NODE_KEYS).get("ssh");
            YamlValue named = item.required("container");
            Location location =
                    new Location(
                            named.text(Compose.NAME, "the name of its container"),
                            ssh == null ? "" : ssh.text(HostsReader.SSH, HostsReader.SSH_HINT));
            if (containers.containsValue(location)) {
                throw named.wrong(
                        location.name + " is another node's container. List each only once.");
            }
            containers.put(nodes.get(containers.size()).address(), location);
        }
        YamlValue config = value.map(KEYS).get("ssh-config");
        return new DockerRun(
                value.required("dir").path(),
                value.required("image").image(),
                value.required("nacos2-image").image(),
                config == null ? Optional.empty() : Optional.of(config.path()),
                containers);
    }

    /** The container of a node, or else that of the companion, which runs beside the first node. */
    public Location at(String address) {
        Location first = containers.values().iterator().next();
        return containers.getOrDefault(
                address, new Location(first.name + "-upgrade-companion", first.ssh));
    }

    @Override
    public List<String> programs() {
        return containers.values().stream()
                .map(one -> one.ssh.isEmpty() ? "docker" : "ssh")
                .distinct()
                .toList();
    }

    @Override
    public Deployment withTarget(String target) {
        return new DockerRun(dir, image, target, sshConfig, containers);
    }
}
