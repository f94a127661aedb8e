package dev.catamaran.tool.upgrade.compose;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.container.HealthCommand;
import dev.catamaran.tool.upgrade.container.MountPoints;
import dev.catamaran.tool.upgrade.container.RaftIdentity;
import dev.catamaran.tool.upgrade.file.YamlText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A project as {@code docker compose config} prints it, where each dollar sign is doubled. Every
 * change returns a copy. Holds secrets.
 */
final class ComposeModel {

    static final String DATA = HOME + "/data";

    /** Clients of 2.x reach gRPC at their HTTP port plus this. */
    private static final int GRPC_OFFSET = 1000;

    /** What a helper needs of a node's service to reach its database and read its files. */
    private static final List<String> SHARED_WITH_HELPERS =
            List.of(
                    "environment",
                    "networks",
                    "network_mode",
                    "volumes",
                    "extra_hosts",
                    "links",
                    "external_links",
                    "dns",
                    "dns_opt",
                    "dns_search",
                    "secrets",
                    "configs",
                    "platform",
                    "security_opt",
                    "ulimits");

    private final ObjectNode root;

    private ComposeModel(ObjectNode root) {
        this.root = root;
    }

    /** The project of these files, with its variables filled in and every profile's services. */
    static ComposeModel resolve(DockerEngine engine, Optional<String> project, List<Path> files)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("docker", "compose", "--profile=*"));
        project.ifPresent(name -> command.add("--project-name=" + name));
        files.forEach(file -> command.add("--file=" + file));
        return parse(engine.ask(DockerEngine.join(command, "config", "--format=json")));
    }

    static ComposeModel parse(String json) throws IOException {
        if (DockerEngine.json(json) instanceof ObjectNode root
                && root.path("services").isObject()) {
            return new ComposeModel(root);
        }
        throw new IOException("the Compose project has no services");
    }

    String project() {
        return root.path("name").asString("");
    }

    List<String> serviceNames() {
        return List.copyOf(root.path("services").propertyNames());
    }

    /** A missing node if there is no such service. */
    JsonNode service(String name) {
        return root.path("services").path(name);
    }

    /** Empty for a service that names none. */
    String image(String service) {
        return service(service).path("image").asString("");
    }

    /** The variables that the files give a value. */
    Map<String, String> variables(String service) {
        Map<String, String> variables = new TreeMap<>();
        for (Map.Entry<String, JsonNode> entry :
                service(service).path("environment").properties()) {
            if (!entry.getValue().isNull()) {
                variables.put(entry.getKey(), entry.getValue().asString().replace("$$", "$"));
            }
        }
        return variables;
    }

    /** The paths in the container at which something is mounted. */
    List<String> mounts(String service) {
        return service(service).path("volumes").valueStream().map(ComposeModel::target).toList();
    }

    static String target(JsonNode mount) {
        return mount.path("target").asString("").replace("$$", "$").replaceFirst("(?<=.)/+$", "");
    }

    /** Whether an entry of {@code volumes} names what a container has mounted. */
    boolean mountsSame(JsonNode entry, Container.Mount mount) {
        String source = entry.path("source").asString("").replace("$$", "$");
        if (entry.path("type").asString("").equals("bind")) {
            return Path.of(source).normalize().equals(Path.of(mount.source()).normalize());
        }
        String volume = root.path("volumes").path(source).path("name").asString(source);
        return source.isEmpty() || volume.equals(mount.volume());
    }

    boolean usesHostNetwork(String service) {
        return service(service).path("network_mode").asString("").equals("host");
    }

    boolean keepsData(String service) {
        return mounts(service).contains(DATA);
    }

    /**
     * The volume that the driver gives a service that does not {@link #keepsData keep its data}.
     */
    String dataVolume(String service) {
        return project() + "_" + service + "-data";
    }

    /** The same; empty for a service that keeps its data. */
    Optional<String> addedVolume(String service) {
        return keepsData(service) ? Optional.empty() : Optional.of(dataVolume(service));
    }

    /** The ports of the machine that any service publishes. */
    List<String> publishedPorts() {
        return root.path("services")
                .valueStream()
                .flatMap(service -> service.path("ports").valueStream())
                .map(port -> port.path("published").asString(""))
                .toList();
    }

    /** The entries of {@code ports} that publish gRPC wherever HTTP is published, and it is not. */
    List<ObjectNode> missingGrpcPorts(String service, int httpPort) {
        List<JsonNode> ports = service(service).path("ports").valueStream().toList();
        List<ObjectNode> missing = new ArrayList<>();
        if (ports.stream().anyMatch(one -> one.path("target").asInt(0) == httpPort + GRPC_OFFSET)) {
            return missing;
        }
        for (JsonNode port : ports) {
            String published = port.path("published").asString("");
            if (port.path("target").asInt(0) == httpPort && published.matches("[1-9]\\d{0,4}")) {
                ObjectNode grpc = (ObjectNode) port.deepCopy();
                grpc.remove("name");
                grpc.put("target", httpPort + GRPC_OFFSET);
                missing.add(
                        grpc.put("published", "" + (Integer.parseInt(published) + GRPC_OFFSET)));
            }
        }
        return missing;
    }

    /** The volume is external, so that {@code docker compose down -v} leaves the records. */
    ComposeModel withDataVolume(String service) {
        ComposeModel copy = copy();
        if (!keepsData(service)) {
            String volume = dataVolume(service);
            copy.root.withObjectProperty("volumes").putObject(volume).put("external", true);
            addMount(copy.edit(service), "volume", volume, DATA);
        }
        return copy;
    }

    ComposeModel withGrpcPorts(String service, int httpPort) {
        ComposeModel copy = copy();
        missingGrpcPorts(service, httpPort)
                .forEach(port -> copy.edit(service).withArrayProperty("ports").add(port));
        return copy;
    }

    /** Publishes the console, and moves a health check to the route of Nacos 3.x. */
    ComposeModel forNacos3(String service, List<String> consolePorts) {
        ComposeModel copy = copy();
        consolePorts.forEach(port -> copy.edit(service).withArrayProperty("ports").add(port));
        HealthCommand.moveToNacos3(copy.edit(service).at("/healthcheck/test"));
        return copy;
    }

    /** Has a service start from the image that the engine has, whatever the registry does. */
    ComposeModel withLocalImage(String service) {
        ComposeModel copy = copy();
        copy.edit(service).remove("pull_policy");
        return copy;
    }

    /** Gives a service another image, and lays variables over its own. */
    ComposeModel withImage(String service, String image, Map<String, String> variables) {
        ComposeModel copy = copy();
        ObjectNode changed = copy.edit(service).put("image", image);
        changed.remove(List.of("build", "pull_policy"));
        ObjectNode environment = changed.withObjectProperty("environment");
        new TreeMap<>(variables).forEach((name, value) -> environment.put(name, escaped(value)));
        return copy;
    }

    ComposeModel withIdentity(Container container, RaftIdentity identity) {
        ComposeModel copy = copy();
        ObjectNode service = copy.edit(container.label("service"));
        identity.variables().forEach(service.withObjectProperty("environment")::put);
        if (identity.ip().isEmpty()) {
            service.put("hostname", container.hostname());
        }
        return copy;
    }

    ComposeModel withBindMount(String service, Path source, String target, boolean readOnly) {
        ComposeModel copy = copy();
        addMount(copy.edit(service), "bind", escaped(source.toString()), target)
                .put("read_only", readOnly)
                // under SELinux, a container could not read it otherwise
                .putObject("bind")
                .put("selinux", "z");
        return copy;
    }

    /**
     * Adds a service that is set up like a node's, but has none of its names, addresses, ports or
     * data.
     *
     * @param restart the restart policy
     */
    ComposeModel withHelper(String helper, String service, String restart) {
        ComposeModel copy = copy();
        ObjectNode added = ((ObjectNode) service(service).deepCopy()).retain(SHARED_WITH_HELPERS);
        for (String network : service(service).path("networks").propertyNames()) {
            added.withObjectProperty("networks").putObject(network);
        }
        added.remove("volumes");
        for (JsonNode mount : service(service).path("volumes")) {
            if (!MountPoints.isWritten(target(mount))) {
                added.withArrayProperty("volumes").add(mount.deepCopy());
            } else if (target(mount).equals(MountPoints.CONF)
                    && mount.path("type").asString("").equals("bind")) {
                for (String file : MountPoints.CONF_FILES) {
                    String source = mount.path("source").asString() + "/" + file;
                    addMount(added, "bind", source, MountPoints.CONF + "/" + file);
                }
            }
        }
        copy.root.withObjectProperty("services").set(helper, added.put("restart", restart));
        return copy;
    }

    private static ObjectNode addMount(ObjectNode service, String type, String source, String at) {
        ObjectNode mount = service.withArrayProperty("volumes").addObject();
        return mount.put("type", type).put("source", source).put("target", at);
    }

    private ComposeModel copy() {
        return new ComposeModel(root.deepCopy());
    }

    private ObjectNode edit(String service) {
        return root.withObjectProperty("services").withObjectProperty(service);
    }

    private static String escaped(String value) {
        return value.replace("$", "$$");
    }

    String toJson() {
        return root.toString();
    }

    String toYaml() {
        return YamlText.of(root);
    }
}
