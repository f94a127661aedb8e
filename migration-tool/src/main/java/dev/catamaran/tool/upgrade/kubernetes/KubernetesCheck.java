package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.SchemaFindings;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.live.CommandProcess;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Looks at the objects, the pods and the images, and saves what it read. It changes no server. */
final class KubernetesCheck {

    private final ApiClient api;
    private final Workspace workspace;
    private final UpgradeFile file;
    private final Kubernetes target;
    private final Consumer<String> log;
    private final String salt = UUID.randomUUID().toString();
    private final List<Finding> findings = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, ContainerSettings> settings = new LinkedHashMap<>();
    private final Set<String> machines = new TreeSet<>();

    KubernetesCheck(ApiClient api, Workspace workspace, UpgradeFile file, Consumer<String> log) {
        this.api = api;
        this.workspace = workspace;
        this.file = file;
        this.target = file.deployment(Kubernetes.class).orElseThrow();
        this.log = log;
    }

    /** Checks everything; the pods of these nodes run Nacos 1.x. */
    CheckResult run(List<String> onNacos1, boolean hasLogin, Set<String> accepted)
            throws IOException, InterruptedException {
        Workload workload = new Workload(operatorsStatefulSet(), target.container());
        findings.addAll(WorkloadFindings.of(workload, target, api, accepted));
        if (workload.nacos().isMissingNode()) {
            return CheckResult.of(findings);
        }
        PodTemplates templates = new PodTemplates(workload, target, file.addresses());
        Waiter waiter = new Waiter(api, file.times().start());
        companion(templates);
        for (String address : onNacos1) {
            log.accept("  checking " + address);
            node(address);
        }
        String version = images(new HelperPods(api, waiter, templates));
        if (!workload.keepsData()) {
            notes.add(
                    "No claim keeps the servers' data. The driver carries it from pod to pod, and"
                            + " Nacos 2.x gets an emptyDir: as before, the records are lost if all"
                            + " pods are deleted together.");
        }
        // a faulty reading must not replace the one that the members were started from
        boolean sound =
                !settings.isEmpty()
                        && settings.values().stream()
                                .allMatch(one -> one.report().findings().isEmpty());
        if (sound) {
            changes(new StatefulSetControl(api, waiter, templates));
        }
        if (sound && findings.isEmpty()) {
            workspace.saveStatefulSet(workload.statefulSet());
            workspace.saveNacos2Version(version);
            for (Map.Entry<String, ContainerSettings> node : settings.entrySet()) {
                workspace.save(Kubernetes.pod(node.getKey()), node.getValue());
            }
            database(onNacos1.get(0), version);
        }
        return new CheckResult(findings, notes)
                .and(ContainerSettings.judge(settings, hasLogin, accepted));
    }

    /** The StatefulSet without what an earlier run has changed in it. */
    private JsonNode operatorsStatefulSet() throws IOException, InterruptedException {
        ObjectNode live = (ObjectNode) api.get(Kind.STATEFUL_SET, target.statefulSet());
        if (!PodTemplates.digest(live.at("/spec/template")).isEmpty()) {
            return workspace.statefulSet();
        }
        // a rollback leaves OnDelete, and pods that are not of the current revision
        if (workspace.hasStatefulSet()
                && api.find(Kind.CONFIG_MAP, new ObjectNames(target.statefulSet()).servers())
                        .isPresent()) {
            live.withObject("/spec")
                    .set("updateStrategy", workspace.statefulSet().at("/spec/updateStrategy"));
            live.remove("status");
        }
        return live;
    }

    private void companion(PodTemplates templates) throws IOException, InterruptedException {
        String name = templates.names().companion();
        String address = name + ":" + templates.port();
        if (file.companion().filter(one -> one.address().equals(address)).isEmpty()) {
            add(
                    "",
                    "companion",
                    "the driver runs the companion at " + address,
                    "write that as companion");
        }
        for (Kind kind : List.of(Kind.SERVICE, Kind.STATEFUL_SET)) {
            if (api.find(kind, name)
                    .filter(one -> !one.path("spec").toString().contains(PodTemplates.HELPER_LABEL))
                    .isPresent()) {
                add(
                        "",
                        "service-exists",
                        "the driver adds a %s %s, and there is one".formatted(kind.title, name),
                        "remove or rename yours");
            }
        }
    }

    private void node(String address) throws IOException, InterruptedException {
        Pod pod =
                api.find(Kind.POD, Kubernetes.pod(address))
                        .map(Pod::new)
                        .filter(Pod::isRunning)
                        .orElse(null);
        if (pod == null) {
            add(
                    address,
                    "no-container",
                    "its pod does not run",
                    "wait for it, or run catamaran upgrade init again");
            return;
        }
        machines.add(pod.node());
        try {
            settings.put(
                    address,
                    ContainerSettings.read(
                            api.shell(pod.name(), target.container()),
                            pod.started(target.container()),
                            Member.parse(address).orElseThrow(),
                            salt));
        } catch (IOException e) {
            add(
                    address,
                    "unreadable-settings",
                    String.valueOf(e.getMessage()),
                    "repair that, or " + WorkloadFindings.BY_HAND);
        }
    }

    /** Returns the version of Nacos 2.x. */
    private String images(HelperPods helpers) throws InterruptedException {
        String version = "";
        for (String machine : machines) {
            log.accept("  pulling the images to " + machine);
            try {
                version += helpers.pullImages(machine, version.isEmpty());
            } catch (IOException e) {
                add(
                        "",
                        "image",
                        "%s cannot be used on %s: %s"
                                .formatted(target.nacos2Image(), machine, e.getMessage()),
                        "name an image of Nacos 2.3 to 2.5 that the servers' pods can pull");
            }
        }
        return version;
    }

    /** Has the API server judge every change to the operator's objects, without making it. */
    private void changes(StatefulSetControl set) throws IOException, InterruptedException {
        PodTemplates templates = set.templates();
        ContainerSettings first = settings.values().iterator().next();
        if (settings.values().stream().map(ContainerSettings::nacos2).distinct().count() > 1) {
            add(
                    "",
                    "settings-differ",
                    "the pods run with different settings, and Nacos 2.x gets one template",
                    "replace the pods that predate a change of their settings, one at a time");
        }
        try {
            set.tryTemplate(templates.transitional(Map.of("any", first), "any").template());
            set.tryTemplate(templates.nacos2(first).template());
        } catch (IOException e) {
            add(
                    "",
                    "change-refused",
                    String.valueOf(e.getMessage()),
                    "let the cluster's policies allow that");
        }
        for (JsonNode service : templates.workload().ownServices(api.list(Kind.SERVICE))) {
            try {
                set.patchService(service, true);
            } catch (IOException e) {
                add(
                        "",
                        "port-taken",
                        "clients of 2.x call their HTTP port plus 1000, but " + e.getMessage(),
                        "free that port, or add one for %d to the Service %s yourself"
                                .formatted(templates.port() + 1000, Json.name(service)));
            }
        }
    }

    private void database(String address, String version) throws IOException, InterruptedException {
        List<String> command = schemaVerb(workspace, address, "check", "--to", version, "--json");
        findings.addAll(
                SchemaFindings.of(
                        address,
                        CommandProcess.capture(
                                new ProcessBuilder(command),
                                CommandProcess.Input.NONE,
                                file.times().command())));
    }

    /** A verb of {@code schema} that runs in the driver's pod, with a node's saved settings. */
    static List<String> schemaVerb(
            Workspace workspace, String address, String verb, String... options) {
        String settings = "CATAMARAN_SETTINGS=" + workspace.processFile(Kubernetes.pod(address));
        return Stream.concat(
                        Stream.of("env", settings, "catamaran", "schema", verb, "--home", HOME),
                        Stream.of(options))
                .toList();
    }

    private void add(String node, String check, String evidence, String remedy) {
        findings.add(new Finding(node, check, evidence, remedy));
    }
}
