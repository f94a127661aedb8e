package dev.catamaran.tool.upgrade.compose;

import static dev.catamaran.tool.upgrade.container.EnginePlatform.member;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.container.EngineCheck;
import dev.catamaran.tool.upgrade.container.EnginePlatform;
import dev.catamaran.tool.upgrade.container.ImageName;
import dev.catamaran.tool.upgrade.container.RaftIdentity;
import dev.catamaran.tool.upgrade.container.SavedFiles;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.file.Node;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.node.PortProbe;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Checks a Compose project and its containers. */
final class ComposeCheck extends EngineCheck {
    private final DockerEngine engine;
    private final Compose compose;
    private final ComposeModel model;
    private final List<Container> containers;
    private final Map<String, Container> checked = new HashMap<>();

    ComposeCheck(DockerEngine engine, Compose compose, ComposeModel model)
            throws IOException, InterruptedException {
        super(compose, List.of(engine));
        this.engine = engine;
        this.compose = compose;
        this.model = model;
        this.containers = engine.containers();
    }

    @Override
    protected void save(SavedFiles saved) throws IOException, InterruptedException {
        ComposeModel pinned = model;
        for (String service : compose.services().values()) {
            if (ImageName.floats(model.image(service))) {
                Container old = checked.get(service);
                // a server that was replaced already has been pinned by an earlier check
                String tag =
                        old != null
                                ? engine.pinImage(old)
                                : ComposeModel.parse(saved.read(Workspace.MODEL)).image(service);
                pinned = pinned.withImage(service, tag, Map.of());
                notePinned(tag);
            }
        }
        if (compose.services().size() == 1) {
            Container single = checked.values().iterator().next();
            Optional<RaftIdentity> identity = RaftIdentity.read(engine.shell(single));
            if (identity.isPresent()) {
                pinned = pinned.withIdentity(single, identity.get());
            }
        }
        saved.write(Workspace.MODEL, pinned.toJson());
    }

    @Override
    protected boolean runsOwnImage(String address) {
        String service = compose.service(address);
        String image = model.image(service);
        Predicate<Container> isOwn =
                one -> one.imageName().equals(image) || one.imageName().equals(one.pinnedImage());
        return image.isEmpty() || containersOf(service).stream().allMatch(isOwn);
    }

    private List<Container> containersOf(String service) {
        return containers.stream().filter(one -> one.serves(compose.project(), service)).toList();
    }

    @Override
    protected void node(String address) throws IOException, InterruptedException {
        String service = compose.service(address);
        List<Container> own = containersOf(service);
        if (own.size() > 1) {
            String evidence = "the service %s has %d containers".formatted(service, own.size());
            add(address, "replicas", evidence, "give each server a service of its own");
            return;
        }
        if (own.isEmpty() || !own.get(0).isRunning() || model.service(service).isMissingNode()) {
            String evidence = "the project %s has no running service %s";
            notRunning(address, evidence.formatted(compose.project(), service));
            return;
        }
        Container container = own.get(0);
        checked.put(service, container);
        Member member = member(address);
        String image = model.image(service);
        findings.addAll(ComposeFindings.ofNode(model, member, container, engine.imageId(image)));
        container.addresses().stream().findFirst().ifPresent(ip -> requireReachable(member, ip));
        ports(member, service);
        if (!model.keepsData(service)) {
            notes.add(
                    CheckResult.DEPLOYMENT
                            + "%s: its Compose file keeps no data, so the driver moves the data to the volume %s."
                                    .formatted(address, model.dataVolume(service)));
        }
        readSettings(member, engine, container);
    }

    private void ports(Member member, String service) {
        for (JsonNode grpc : model.missingGrpcPorts(service, member.port())) {
            String port = grpc.path("published").asString("");
            if (model.publishedPorts().contains(port)
                    || !PortProbe.isFree(Integer.parseInt(port))) {
                add(
                        member.toString(),
                        "port-taken",
                        "clients of 2.x will call port %s of this machine, which is not free"
                                .formatted(port),
                        "free it, or publish port %s of %s elsewhere in the Compose file"
                                .formatted(grpc.path("target").asString(""), service));
            } else {
                notes.add(
                        member + ": port " + port + " will be published too, for clients of 2.x.");
            }
        }
    }

    /** The driver's own services must not take the place of the operator's. */
    @Override
    protected void helpers(UpgradeFile file) throws IOException, InterruptedException {
        if (compose.services().values().stream().anyMatch(model::usesHostNetwork)) {
            requireFreePorts(engine, "the trial start", EnginePlatform.trialPort(file.addresses()));
        }
        Member firstNode = member(file.addresses().get(0));
        List<String> names = new ArrayList<>(List.of(Workspace.TRIAL, Workspace.TOOL));
        for (Node node : file.companion().stream().toList()) {
            Member address = member(node.address());
            names.add(address.host());
            if (address.port() != firstNode.port() || !address.host().matches("[a-z][a-z0-9-]*")) {
                String remedy = "write a new service's name and the port " + firstNode.port();
                add("", "companion", address + " cannot be the companion's address", remedy);
            }
        }
        names.retainAll(model.serviceNames());
        for (String name : names) {
            String evidence =
                    "the driver adds a service %s, and the project has one".formatted(name);
            add("", "service-exists", evidence, "remove or rename yours");
        }
    }
}
