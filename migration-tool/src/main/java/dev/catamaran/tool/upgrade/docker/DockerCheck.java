package dev.catamaran.tool.upgrade.docker;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;
import static dev.catamaran.tool.upgrade.container.EnginePlatform.member;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.container.EngineCheck;
import dev.catamaran.tool.upgrade.container.EnginePlatform;
import dev.catamaran.tool.upgrade.container.MountPoints;
import dev.catamaran.tool.upgrade.container.RaftIdentity;
import dev.catamaran.tool.upgrade.container.SavedFiles;
import dev.catamaran.tool.upgrade.file.Node;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Checks that each container can be replaced by one with the same options. */
final class DockerCheck extends EngineCheck {

    /**
     * A line of {@code docker diff} for a file that the way back needs. The start script writes
     * cluster.conf.
     */
    private static final Pattern EDITED =
            Pattern.compile(
                    "(?m)^[AC] ("
                            + HOME
                            + "/(conf|init\\.d|bin|plugins)/(?!cluster\\.conf).+\\.\\w+)$");

    private static final String ORCHESTRATOR_LABEL =
            "(com\\.docker\\.swarm|io\\.kubernetes|com\\.hashicorp\\.nomad)\\..*";

    private final DockerHosts hosts;

    private final Map<String, Container> containers = new LinkedHashMap<>();

    DockerCheck(DockerHosts hosts) throws IOException, InterruptedException {
        super(hosts.docker(), hosts.engines());
        this.hosts = hosts;

        for (DockerEngine engine : hosts.engines()) {
            engine.requireUsable();
        }
    }

    @Override
    protected void node(String address) throws IOException, InterruptedException {
        DockerEngine engine = hosts.engine(address);
        Container container = hosts.container(address).filter(Container::isRunning).orElse(null);
        if (container == null) {
            String name = hosts.docker().at(address).name();
            notRunning(address, "%s has no running container %s".formatted(engine, name));
            return;
        }
        containers.put(address, container);
        Member member = member(address);
        readSettings(member, engine, container);
        boolean direct = engine.isLocal() && isSingle();
        boolean inside = direct || !hosts.usesMachineAddress(address, container);
        List<String> own = inside ? container.addresses() : List.of();
        requireReachable(member, own.isEmpty() ? member.host() : own.get(0));
        findings.addAll(obstacles(member, container, engine.containers()));
        String script = Resources.text("docker/units.sh");
        String units = engine.ask(List.of("sh", "-c", script, "units", container.name()));
        for (String unit : units.lines().toList()) {
            add(
                    address,
                    "supervisor",
                    "the unit %s would start the old release again".formatted(unit),
                    "one server at a time, disable that unit, and run the container with"
                            + " --restart=unless-stopped. Or "
                            + Finding.OTHER_WAYS);
        }
        Set<Integer> used = engine.usedPorts();
        for (String entry : addedPorts(address, container)) {
            int port = Integer.parseInt(entry.replaceFirst("(.*:|)(\\d+):\\d+", "$2"));
            if (port > 65_535 || used.contains(port)) {
                String evidence =
                        "Nacos 2.x will be called at port %d of its machine, which is not free";
                add(address, "port-taken", evidence.formatted(port), "free it");
            } else {
                notes.add(address + ": port " + port + " will be published too, for Nacos 2.x.");
            }
        }
    }

    private boolean isSingle() {
        return hosts.docker().containers().size() == 1;
    }

    private ContainerDefinition definition(String address, Container container)
            throws IOException, InterruptedException {
        return RunOptions.definitionOf(container, hosts.engine(address).imageConfig(container));
    }

    private List<String> addedPorts(String address, Container container)
            throws IOException, InterruptedException {
        boolean forPeers = !isSingle() && hosts.usesMachineAddress(address, container);
        int port = DockerInit.portInside(container, member(address).port());
        return definition(address, container)
                .missingPorts(port, forPeers ? List.of(1000, 1001, -1000) : List.of(1000));
    }

    /** What would stop the upgrade, given all containers of the engine. */
    static List<Finding> obstacles(Member node, Container container, List<Container> all) {
        List<Finding> found = new ArrayList<>();
        JsonNode host = container.json().path("HostConfig");
        String subject = "the container " + container + " ";
        String address = node.toString();
        BiConsumer<String, String> refuse =
                (check, what) ->
                        found.add(new Finding(address, check, subject + what, Finding.OTHER_WAYS));
        if (host.path("AutoRemove").asBoolean(false)) {
            refuse.accept(
                    "supervisor",
                    "was started with --rm, so its stop removes it, and whatever started it may do"
                            + " so again");
        }
        if (container.json().at("/Config/Labels").propertyNames().stream()
                .anyMatch(label -> label.matches(ORCHESTRATOR_LABEL))) {
            refuse.accept(
                    "supervisor",
                    "belongs to an orchestrator, which would start the old release again");
        }
        if (!container.runsAsRoot() || host.path("ReadonlyRootfs").asBoolean(false)) {
            refuse.accept(
                    "unsupported", "does not run as root with writable files, as the images need");
        }
        if (host.path("NetworkMode").asString("").startsWith("container:")) {
            refuse.accept("unsupported", "uses the network of another container");
        }
        if (host.path("Tmpfs").has(EnginePlatform.DATA)
                || container.mounts().contains(new Container.Mount(EnginePlatform.DATA, "", ""))) {
            refuse.accept("data-volatile", "has its data in memory, so a stop would lose it");
        }
        for (String path : container.mountPoints()) {
            if (MountPoints.isUnsupported(path)) {
                refuse.accept(
                        "unsupported", "mounts " + path + ", which the next images cannot share");
            }
        }
        for (JsonNode network : container.networks()) {
            if (network.path("IPAddress").asString("").equals(node.host())
                    && network.at("/IPAMConfig/IPv4Address").asString("").isEmpty()) {
                refuse.accept(
                        "address", "is listed by an address that a new container may not get");
            }
        }
        for (Container other : all) {
            if (other.isPacketFilter()) {
                continue;
            }
            JsonNode config = other.json().path("HostConfig");
            if (config.path("Links").toString().contains("\"/" + container.name() + ":")
                    || List.of("container:" + container.id(), "container:" + container.name())
                            .contains(config.path("NetworkMode").asString(""))) {
                String evidence = other + " is tied to this very container by --link or --network";
                String remedy =
                        "put both on a network with docker network connect, and recreate %s without that option"
                                .formatted(other);
                found.add(new Finding(address, "linked-container", evidence, remedy));
            }
        }
        return found;
    }

    @Override
    protected void helpers(UpgradeFile file) throws IOException, InterruptedException {
        for (Map.Entry<String, Container> node : containers.entrySet()) {
            DockerEngine engine = hosts.engine(node.getKey());
            requireFaithfulCopy(node.getKey(), node.getValue());
            if (node.getValue().usesHostNetwork() || !engine.isLocal()) {
                requireFreePorts(
                        engine, "the trial start", EnginePlatform.trialPort(file.addresses()));
            }
        }
        String first = file.addresses().get(0);
        for (Node companion : file.companion().stream().toList()) {
            Member address = member(companion.address());
            Container beside = containers.get(first);
            if (beside == null
                    || !hosts.usesMachineAddress(first, beside)
                    || hosts.container(companion.address()).isPresent()) {
                continue;
            }
            if (!address.host().equals(member(first).host())) {
                String evidence = "the companion runs beside the first node";
                add("", "companion", evidence, "give it that node's host, and another port");
            }
            requireFreePorts(hosts.engine(first), "the companion", address.port());
        }
    }

    /**
     * Makes a copy that is never started, and reads it back, since docker has more options than
     * {@link RunOptions} knows.
     */
    private void requireFaithfulCopy(String address, Container container)
            throws IOException, InterruptedException {
        DockerEngine engine = hosts.engine(address);
        ContainerDefinition copy =
                definition(address, container)
                        .named(container.name() + "-upgrade-copy")
                        .withImage(container.imageId(), Map.of());
        // docker would quote the next line of such a value in its error
        if (copy.variables().values().stream().anyMatch(value -> value.contains("\n"))) {
            unsupported(address, "a variable of " + container + " has several lines");
            return;
        }
        Output made = engine.attempt(copy.createCommand(), copy.createInput());
        String failure = "a copy of %s cannot be created: %s".formatted(container, made.error());
        Container read = engine.container(copy.name()).orElseThrow(() -> new IOException(failure));
        engine.ask(List.of("docker", "rm", read.id()));
        Set<String> lost = RunOptions.lostIn(read, container);
        if (!lost.isEmpty()) {
            String evidence = "the next container could not have these options of %s: %s";
            unsupported(address, evidence.formatted(container, String.join(", ", lost)));
        }
    }

    private void unsupported(String address, String evidence) {
        add(address, "unsupported", evidence, Finding.OTHER_WAYS);
    }

    @Override
    protected void save(SavedFiles saved) throws IOException, InterruptedException {
        for (Map.Entry<String, Container> node : containers.entrySet()) {
            String address = node.getKey();
            Container container = node.getValue();
            DockerEngine engine = hosts.engine(address);
            String volume = "";
            if (!container.mountPoints().contains(EnginePlatform.DATA)) {
                volume = "%s-data-%.8s".formatted(container.name(), container.id());
                notes.add(
                        CheckResult.DEPLOYMENT
                                + "%s: its container keeps no data, so the driver moves the data to the volume %s."
                                        .formatted(address, volume));
            }
            new SavedContainer(
                            container.id(),
                            withIdentity(address, container),
                            engine.pinImage(container),
                            volume,
                            addedPorts(address, container),
                            editedFiles(engine, container))
                    .write(saved, hosts.name(address));
            notePinned(container.pinnedImage());
        }
    }

    private ContainerDefinition withIdentity(String address, Container container)
            throws IOException, InterruptedException {
        ContainerDefinition definition = definition(address, container);
        Optional<RaftIdentity> identity =
                isSingle()
                        ? RaftIdentity.read(hosts.engine(address).shell(container))
                        : Optional.empty();
        if (identity.isEmpty()) {
            return definition;
        }
        return identity.get().ip().isEmpty() && container.id().startsWith(container.hostname())
                ? definition.with(List.of("--hostname=" + container.hostname()))
                : definition.withImage(definition.image(), identity.get().variables());
    }

    private static byte[] editedFiles(DockerEngine engine, Container container)
            throws IOException, InterruptedException {
        List<String> mounts = container.mountPoints();
        List<String> files =
                EDITED.matcher(engine.ask(List.of("docker", "diff", container.id())))
                        .results()
                        .map(line -> line.group(1))
                        .filter(file -> mounts.stream().noneMatch(Path.of(file)::startsWith))
                        .toList();
        ByteArrayOutputStream tar = new ByteArrayOutputStream();
        if (!files.isEmpty()) {
            engine.shell(container).run("tar -c -f - " + Bash.line(files), tar);
        }
        return tar.toByteArray();
    }
}
