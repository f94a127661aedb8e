package dev.catamaran.tool.upgrade.compose;

import static dev.catamaran.tool.upgrade.compose.ComposeModel.DATA;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.container.ImageName;
import dev.catamaran.tool.upgrade.container.MountPoints;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Decides from a service and its container what would stop the upgrade. Pure. */
record ComposeFindings(ComposeModel model, Member address, String service, List<Finding> findings) {

    /** Keys with which a service starts otherwise than the images expect. */
    private static final List<String> UNSUPPORTED_KEYS =
            List.of("entrypoint", "command", "read_only", "volumes_from");

    /**
     * What is wrong with the service of a node that runs Nacos 1.x.
     *
     * @param imageId what the image of the Compose file is on this engine
     */
    static List<Finding> ofNode(
            ComposeModel model, Member address, Container container, Optional<String> imageId) {
        String service = container.label("service");
        ComposeFindings all = new ComposeFindings(model, address, service, new ArrayList<>());
        all.definition(container);
        all.image(container, imageId);
        all.drift(container);
        return all.findings;
    }

    private void definition(Container container) {
        JsonNode definition = model.service(service);
        for (String key : UNSUPPORTED_KEYS) {
            if (definition.hasNonNull(key)) {
                unsupported("the service %s sets %s".formatted(service, key));
            }
        }
        if (!definition.path("network_mode").asString("").matches("|host|bridge")) {
            unsupported("the service %s sets network_mode".formatted(service));
        }
        if (!container.runsAsRoot()) {
            unsupported(service + " does not run as root, as the images do");
        }
        for (String mount : model.mounts(service)) {
            if (MountPoints.isUnsupported(mount) || mount.contains("/plugins/peer-finder")) {
                add(
                        "unsupported",
                        "the service %s mounts %s, which the next images cannot share"
                                .formatted(service, mount),
                        "mount only data, logs, conf, plugins and single files, or "
                                + Finding.OTHER_WAYS);
            }
        }
        if (definition.path("volumes").valueStream().anyMatch(ComposeFindings::isDataInMemory)
                || container.json().at("/HostConfig/Tmpfs").has(DATA)) {
            String evidence =
                    "%s of %s is in memory, so a stop would lose it".formatted(DATA, service);
            add("data-volatile", evidence, "put it on a volume, one server at a time");
        }
        List<String> fixed = new ArrayList<>();
        definition
                .path("networks")
                .forEach(one -> fixed.add(one.path("ipv4_address").asString("")));
        if (container.addresses().contains(address.host()) && !fixed.contains(address.host())) {
            add(
                    "address",
                    "the member list has this address, which a new container may not get",
                    "write it as ipv4_address of the service " + service);
        }
    }

    private static boolean isDataInMemory(JsonNode mount) {
        return mount.path("type").asString("").equals("tmpfs")
                && mount.path("target").asString("").startsWith(DATA);
    }

    private void image(Container container, Optional<String> imageId) {
        String image = model.image(service);
        String remedy =
                ("give the running image a tag (docker tag %.19s NAME:VERSION), and write that as"
                                + " image in the Compose file; no restart is needed")
                        .formatted(container.imageId());
        if (image.isEmpty()) {
            String evidence =
                    "the service %s builds its own image, whose changes the target would lack";
            add("own-build", evidence.formatted(service), "if it only adds settings, " + remedy);
        }
        // a floating tag is pinned for the way back
        if (!ImageName.floats(image) && !imageId.equals(Optional.of(container.imageId()))) {
            add("file-differs", "%s does not run the image %s".formatted(service, image), remedy);
        }
    }

    /** The next containers are made from the file, so it must describe the running one. */
    private void drift(Container container) {
        Set<String> differing = new TreeSet<>();
        Map<String, String> running = container.variables();
        for (Map.Entry<String, String> variable : model.variables(service).entrySet()) {
            if (!variable.getValue().equals(running.get(variable.getKey()))) {
                differing.add("the variable " + variable.getKey());
            }
        }
        List<String> declared = model.mounts(service);
        for (Container.Mount mount : container.mounts()) {
            boolean expected =
                    declared.contains(mount.target())
                            || mount.isAnonymous()
                            || mount.volume().equals(model.dataVolume(service))
                            || model.service(service).has("secrets")
                            || model.service(service).has("configs");
            if (!expected) {
                differing.add("the mount " + mount.target());
            }
        }
        for (JsonNode mount : model.service(service).path("volumes")) {
            String target = ComposeModel.target(mount);
            if (container.mounts().stream()
                    .filter(one -> one.target().equals(target))
                    .noneMatch(one -> model.mountsSame(mount, one))) {
                differing.add("the mount " + target);
            }
        }
        if (!differing.isEmpty()) {
            add(
                    "file-differs",
                    "the Compose file and the container %s differ in %s"
                            .formatted(container.name(), String.join(", ", differing)),
                    "name every file and export every variable that docker compose up was given,"
                            + " and take back later edits");
        }
    }

    private void unsupported(String evidence) {
        add("unsupported", evidence, Finding.OTHER_WAYS);
    }

    private void add(String check, String evidence, String remedy) {
        findings.add(new Finding(address.toString(), check, evidence, remedy));
    }
}
