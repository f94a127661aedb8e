package dev.catamaran.tool.upgrade.container;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A container, as {@code docker inspect} describes it. Its variables hold secrets. */
public record Container(JsonNode json) {

    /**
     * A volume or bind mount.
     *
     * @param volume the volume's name; empty for a bind mount
     */
    public record Mount(String target, String source, String volume) {

        public boolean isAnonymous() {
            return volume.matches("[0-9a-f]{64}");
        }
    }

    public String id() {
        return json.path("Id").asString("");
    }

    public String name() {
        return json.path("Name").asString("").replaceFirst("^/", "");
    }

    /** Whether the driver runs this container in a server's network, until it has been idle. */
    public boolean isPacketFilter() {
        return name().startsWith(ContainerNetworks.PREFIX);
    }

    public String imageName() {
        return json.at("/Config/Image").asString("");
    }

    public String imageId() {
        return json.path("Image").asString("");
    }

    /** The value of a label of Compose, such as {@code service}; empty if it has none. */
    public String label(String key) {
        return json.at("/Config/Labels").path("com.docker.compose." + key).asString("");
    }

    /** Whether it is the container of a service, and not one of {@code docker compose run}. */
    public boolean serves(String project, String service) {
        return label("project").equals(project)
                && label("service").equals(service)
                && !label("oneoff").equals("True");
    }

    /** The id of its first process on the engine's machine; 0 unless it runs. */
    public String pid() {
        return Long.toString(json.at("/State/Pid").asLong(0));
    }

    public boolean isRunning() {
        return json.at("/State/Status").asString("").equals("running");
    }

    /** Whether its process has ended since it was started, even if Docker started it again. */
    public boolean hasEnded() {
        return !isRunning() || json.path("RestartCount").asInt(0) > 0;
    }

    public Instant started() {
        return Instant.parse(json.at("/State/StartedAt").asString(""));
    }

    public Map<String, String> variables() {
        return parseVariables(json.at("/Config/Env").valueStream().map(one -> one.asString("")));
    }

    /** Reads entries of the form NAME=VALUE. The last of a name counts. */
    public static Map<String, String> parseVariables(Stream<String> entries) {
        Map<String, String> variables = new TreeMap<>();
        entries.map(entry -> entry.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEachOrdered(pair -> variables.put(pair[0], pair[1]));
        return variables;
    }

    public List<Mount> mounts() {
        List<Mount> mounts = new ArrayList<>();
        for (JsonNode mount : json.path("Mounts")) {
            String target = mount.path("Destination").asString("");
            String source = mount.path("Source").asString("");
            mounts.add(new Mount(target, source, mount.path("Name").asString("")));
        }
        return mounts;
    }

    public List<String> mountPoints() {
        return mounts().stream().map(Mount::target).toList();
    }

    public boolean hasVolume(String name) {
        return mounts().stream().anyMatch(mount -> mount.volume().equals(name));
    }

    /** Its IPv4 addresses; none unless it runs. */
    public List<String> addresses() {
        if (usesHostNetwork()) {
            return isRunning() ? List.of("127.0.0.1") : List.of();
        }
        return networks()
                .valueStream()
                .map(network -> network.path("IPAddress").asString(""))
                .filter(address -> !address.isEmpty())
                .toList();
    }

    /** The names and addresses by which other containers reach it. */
    public List<String> hosts() {
        List<String> hosts = new ArrayList<>(addresses());
        hosts.addAll(List.of(name(), label("service"), hostname()));
        for (JsonNode network : networks()) {
            network.path("Aliases").forEach(alias -> hosts.add(alias.asString("")));
        }
        return hosts;
    }

    /** Whether other containers reach it by this name or address, in a network of its own. */
    public boolean isReachedAs(String host) {
        return !usesHostNetwork() && hosts().contains(host);
    }

    /** The first of these containers that {@link #isReachedAs is reached} by this host. */
    public static Optional<Container> reachedAs(String host, List<Container> containers) {
        return containers.stream().filter(one -> one.isReachedAs(host)).findFirst();
    }

    /** Its settings in each network, by the network's name. */
    public JsonNode networks() {
        return json.at("/NetworkSettings/Networks");
    }

    /** The HTTP port that its variables give Nacos. */
    public String nacosPort() {
        return variables().getOrDefault("NACOS_APPLICATION_PORT", "8848");
    }

    @Override
    public String toString() {
        return name();
    }

    public boolean usesHostNetwork() {
        return json.at("/HostConfig/NetworkMode").asString("").equals("host");
    }

    public boolean runsAsRoot() {
        return json.at("/Config/User").asString("").matches("|(root|0)(:.*)?");
    }

    /** The tag that keeps its image for the way back, whatever is pulled or pruned meanwhile. */
    public String pinnedImage() {
        return "%s:%.12s".formatted(ImageName.PINNED, imageId().replaceFirst(".*:", ""));
    }

    public String hostname() {
        return json.at("/Config/Hostname").asString("");
    }

    /** The state of its health check: starting, healthy or unhealthy; empty if it has none. */
    public String health() {
        return json.at("/State/Health/Status").asString("");
    }
}
