package dev.catamaran.tool.upgrade.compose;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.ImageName;
import dev.catamaran.tool.upgrade.container.ReleaseImages;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.file.Node;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.live.SchemaAnswer;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/** Looks at the engine, the images and the containers. It changes no server. */
final class ComposeCheck {

    private static final int CONNECT_MS = 3_000;

    private final Compose compose;
    private final ComposeModel model;
    private final List<Container> containers;
    private final String salt = UUID.randomUUID().toString();
    private final List<Finding> findings = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, ContainerSettings> settings = new LinkedHashMap<>();

    private boolean rebuildsLogs = true;

    /** The containers are all those of the engine. */
    ComposeCheck(Compose compose, ComposeModel model, List<Container> containers) {
        this.compose = compose;
        this.model = model;
        this.containers = containers;
    }

    List<Finding> findings() {
        return findings;
    }

    List<String> notes() {
        return notes;
    }

    /** The settings of the nodes that could be read, by address. */
    Map<String, ContainerSettings> settings() {
        return settings;
    }

    /** The driver mounts its own files and connects to containers, so the engine must be local. */
    static Optional<Finding> remoteEngine() throws IOException, InterruptedException {
        return Docker.endpoint().startsWith("unix://")
                ? Optional.empty()
                : Optional.of(
                        new Finding(
                                "",
                                "engine",
                                "docker is set to an engine on another machine",
                                "run the driver on that machine"));
    }

    static Finding unreadable(IOException failure) {
        return new Finding(
                "",
                "compose",
                String.valueOf(failure.getMessage()),
                "make docker ps and docker compose config work for this user and these files");
    }

    /** Returns the releases, if every image can be used. */
    Optional<ReleaseImages> engineAndImages(Way way, List<String> via)
            throws IOException, InterruptedException {
        findings.addAll(ComposeFindings.ofEngine(containers));
        if (isUsable(compose.image())) {
            try {
                rebuildsLogs = rebuildsLogs(compose.image());
            } catch (IOException e) {
                add(
                        "",
                        "image",
                        compose.image() + " does not run Catamaran: " + e.getMessage(),
                        "name an image that was built from Catamaran's Dockerfile");
            }
        }
        Map<String, String> releases = new LinkedHashMap<>();
        List<String> images = ReleaseImages.named(via, compose.nacos2Image());
        for (String image : images) {
            if (isUsable(image)) {
                try {
                    releases.put(
                            image,
                            ReleaseImages.require(Docker.shellIn(image).nacosVersion(), way));
                } catch (IOException e) {
                    add(
                            "",
                            "image",
                            image + " cannot be used: " + e.getMessage(),
                            ReleaseImages.remedy(way));
                }
            }
        }
        return Optional.of(new ReleaseImages(releases))
                .filter(all -> releases.size() == images.size());
    }

    /** Images of earlier Catamaran releases do not, and existing upgrade files name them. */
    static boolean rebuildsLogs(String image) throws IOException, InterruptedException {
        return Docker.shellIn(image)
                .text("catamaran --version && catamaran upgrade home --help")
                .contains("rebuild-logs");
    }

    /**
     * Refuses such an image for a roll that needs the rebuild. Those releases refused that roll
     * too.
     */
    void roll(ClusterState cluster, ReleaseImages images) {
        if (!rebuildsLogs
                && !cluster.where(
                                node -> node.release().filter(images::needRebuiltLogs).isPresent())
                        .isEmpty()) {
            add(
                    "",
                    "image",
                    compose.image() + " holds an earlier Catamaran, which cannot rebuild raft logs",
                    "build the image again from the release of this driver");
        }
    }

    /** Whether a service runs the image of the operator's files. */
    boolean runsOwnImage(String service) {
        String image = model.service(service).path("image").asString("");
        return containers.stream()
                .filter(one -> one.serves(compose.project(), service))
                .allMatch(one -> one.imageName().equals(image));
    }

    private boolean isUsable(String image) throws IOException, InterruptedException {
        if (ImageName.floats(image)) {
            add(
                    "",
                    "floating-image",
                    image + " may become another release at the next pull",
                    "name the image with a version as its tag, or with a digest");
            return false;
        }
        if (Docker.imageId(image).isEmpty()) {
            add(
                    "",
                    "image",
                    "the engine lacks " + image,
                    "run docker pull " + image + ", or build it");
            return false;
        }
        return true;
    }

    /** Checks a node that runs the old Nacos, and reads its settings. */
    void node(String address, String service) throws IOException, InterruptedException {
        List<Container> own =
                containers.stream().filter(one -> one.serves(compose.project(), service)).toList();
        if (own.size() > 1) {
            add(
                    address,
                    "replicas",
                    "the service %s has %d containers".formatted(service, own.size()),
                    "give each server a service of its own");
            return;
        }
        if (own.isEmpty() || !own.get(0).isRunning() || model.service(service).isMissingNode()) {
            add(
                    address,
                    "no-container",
                    "the project %s has no running service %s"
                            .formatted(compose.project(), service),
                    "start it, or run catamaran upgrade init again");
            return;
        }
        Container container = own.get(0);
        Member member = Workspace.member(address);
        String image = model.service(service).path("image").asString("");
        findings.addAll(ComposeFindings.ofNode(model, member, container, Docker.imageId(image)));
        requireReachable(member, container);
        ports(member, service);
        if (!model.keepsData(service)) {
            notes.add(
                    "%s: its Compose file keeps no data, so the records move to the volume %s."
                            .formatted(address, model.dataVolume(service)));
        }
        try {
            ContainerSettings read =
                    ContainerSettings.read(container.shell(), container.started(), member, salt);
            settings.put(address, read);

        } catch (IOException e) {
            add(
                    address,
                    "unreadable-settings",
                    String.valueOf(e.getMessage()),
                    "repair that, or " + Finding.OTHER_WAYS);
        }
    }

    private void requireReachable(Member member, Container container) {
        for (String ip : container.addresses().stream().limit(1).toList()) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(ip, member.port()), CONNECT_MS);
            } catch (IOException e) {
                add(
                        member.toString(),
                        "unreachable",
                        "this machine cannot connect to the container at %s:%d: %s"
                                .formatted(ip, member.port(), e.getMessage()),
                        "wait until Nacos has started. Docker Desktop and rootless engines hide"
                                + " containers' addresses, and are not supported");
            }
        }
    }

    private void ports(Member member, String service) {
        for (JsonNode grpc : model.missingGrpcPorts(service, member.port())) {
            String port = grpc.path("published").asString("");
            if (model.publishedPorts().contains(port) || !isFree(Integer.parseInt(port))) {
                add(
                        member.toString(),
                        "port-taken",
                        "clients of 2.x will call port %s of this machine, which is not free"
                                .formatted(port),
                        "free it, or publish port %s of %s elsewhere in the Compose file"
                                .formatted(grpc.path("target").asString(""), service));
            } else {
                notes.add(
                        "%s: port %s will be published too, for clients of 2.x."
                                .formatted(member, port));
            }
        }
    }

    private static boolean isFree(int port) {
        try {
            new ServerSocket(port).close();
            return true;
        } catch (IOException | IllegalArgumentException taken) {
            return false;
        }
    }

    /** The driver's own services must not take the place of the operator's. */
    void helpers(Optional<Node> companion, Member firstNode) {
        List<String> names = new ArrayList<>(List.of(Workspace.TRIAL, Workspace.TOOL));
        for (Node node : companion.stream().toList()) {
            Member address = Workspace.member(node.address());
            names.add(address.host());
            if (address.port() != firstNode.port() || !address.host().matches("[a-z][a-z0-9-]*")) {
                add(
                        "",
                        "companion",
                        address + " cannot be the companion's address",
                        "write a new service's name and the port %d".formatted(firstNode.port()));
            }
        }
        names.retainAll(model.serviceNames());
        names.forEach(
                name ->
                        add(
                                "",
                                "service-exists",
                                "the driver adds a service %s, and the project has one"
                                        .formatted(name),
                                "remove or rename yours"));
    }

    /** Checks the database with a node's saved settings. */
    CheckResult database(Workspace workspace, String address, String version)
            throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(
                        workspace.tool(
                                workspace.service(address),
                                "schema",
                                "check",
                                "--home",
                                HOME,
                                "--to",
                                version,
                                "--json"));
        // an image that cannot rebuild logs predates this option too
        if (rebuildsLogs) {
            command.add("--digests");
        } else {
            notes.add(
                    compose.image()
                            + " holds an earlier Catamaran, so the database is compared with the"
                            + " server only at the trial start.");
        }
        return SchemaAnswer.of(address, Docker.attempt(command));
    }

    private void add(String node, String check, String evidence, String remedy) {
        findings.add(new Finding(node, check, evidence, remedy));
    }
}
