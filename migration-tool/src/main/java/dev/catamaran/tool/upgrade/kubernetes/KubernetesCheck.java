package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.ContainerShell;
import dev.catamaran.tool.upgrade.container.ReleaseImages;
import dev.catamaran.tool.upgrade.container.StaleDataCheck;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.kubernetes.api.ObjectNames;
import dev.catamaran.tool.upgrade.live.SchemaAnswer;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Looks at the objects, the pods and the images, and saves what it read. It changes no server. */
final class KubernetesCheck {

    private final ApiClient api;
    private final Workspace workspace;
    private final PlatformContext context;
    private final UpgradeFile file;
    private final Kubernetes target;
    private final String salt = UUID.randomUUID().toString();
    private final List<Finding> findings = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, ContainerSettings> settings = new LinkedHashMap<>();
    private final Set<String> machines = new TreeSet<>();
    private final List<Pod> oldPods = new ArrayList<>();

    KubernetesCheck(ApiClient api, Workspace workspace, PlatformContext context) {
        this.api = api;
        this.workspace = workspace;
        this.context = context;
        this.file = context.file();
        this.target = file.deployment(Kubernetes.class).orElseThrow();
    }

    /** Checks everything. */
    CheckResult run(ClusterState cluster, Set<String> accepted)
            throws IOException, InterruptedException {
        Workload workload = new Workload(operatorsStatefulSet(), target.container());
        // a saved workload has its variables and edits already
        boolean isLive =
                !workspace.hasStatefulSet() || !workload.json().equals(workspace.statefulSet());
        String first = Kubernetes.pod(file.addresses().get(0));
        Map<String, String> variables = Map.of();
        if (isLive
                && !workload.nacos().isMissingNode()
                && api.findPod(first).filter(Pod::isRunning).isPresent()) {
            variables = api.variables(first, target.container());
            workload = workload.withVariables(variables);
        }
        findings.addAll(
                WorkloadFindings.of(
                        workload, target, api, file.replacement().stopsCluster(), accepted));
        if (workload.nacos().isMissingNode()) {
            return CheckResult.of(findings);
        }
        PodTemplates templates = new PodTemplates(workload, target, file.addresses());
        boolean staged = file.hasMembers();
        if (staged) {
            companion(templates);
        }
        List<String> old =
                staged ? cluster.running(Software.NACOS_1) : ofOperatorsTemplate(workload);
        for (String address : old) {
            context.log().accept("  checking " + address);
            node(address, new PodData(api, workspace, workload), accepted);
        }
        NextPodsCheck next = new NextPodsCheck(api, context, workload, machines);
        if (isLive && !oldPods.isEmpty()) {
            next.keepImageAndData(oldPods.get(0));
        }
        if (ContainerSettings.havePlugins(settings.values(), workload.mountPaths())) {
            next.readPlugins();
        }
        Optional<ReleaseImages> images = next.images(oldPods);
        List<String> mounts = workload.mountPaths();
        settings.forEach(
                (address, read) ->
                        read.mountedPlugins(address, next.pluginsOfTargetImage(), mounts, accepted)
                                .ifPresent(findings::add));
        settings.replaceAll((address, read) -> read.withPlugins(next.plugins(), mounts));
        if (isLive) {
            next.keepVariables(variables);
        }
        if (!workload.keepsData() && file.replacement().mixesReleases()) {
            notes.add(
                    "No PersistentVolumeClaim holds the servers' data, so each new pod takes the"
                            + " records from the leader.");
        } else if (!workload.keepsData() && (staged || file.replacement().stopsCluster())) {
            notes.add(
                    CheckResult.DEPLOYMENT
                            + "No PersistentVolumeClaim holds the servers' data. The driver carries"
                            + " it from pod to pod, and Nacos 2.x gets an emptyDir: as before, the"
                            + " records are lost if all pods are deleted together.");
        }
        // a faulty reading must not replace the one that the members were started from
        boolean sound = ContainerSettings.areSound(settings.values());
        if (sound) {
            changes(new WorkloadControl(api, Waiter.of(api, context), next.templates()));
            next.admission(settings.values().iterator().next(), oldPods);
        }
        // nor may a reading of servers that the driver has put there
        Optional<String> release = images.map(ReleaseImages::target);
        boolean ahead =
                release.isPresent()
                        && old.stream().allMatch(at -> cluster.node(at).runsBefore(release.get()));
        boolean toNacos3 = release.filter(cluster::awaitsFirstNacos3).isPresent();
        CheckResult judged =
                ContainerSettings.judge(settings, context.hasLogin(), toNacos3, accepted);
        if (sound && ahead && findings.isEmpty() && next.result().findings().isEmpty()) {
            next.claim(oldPods);
        }
        findings.addAll(next.result().findings());
        notes.addAll(next.result().notes());
        if (sound && ahead && findings.isEmpty()) {
            ReleaseImages releases = images.orElseThrow();
            String version = releases.schemaVersion();
            workspace.save(releases);
            workspace.saved().saveLocales(next.locales());
            workspace.saveStatefulSet(next.templates().workload().json());

            Optional<String> seed = workspace.saved().secretSeed(toNacos3, accepted);
            for (Map.Entry<String, ContainerSettings> node : settings.entrySet()) {
                ContainerSettings later =
                        node.getValue().forRelease(releases.target(), seed, workload.mountPaths());
                ContainerSettings saved = workspace.saved().forImage(later, target.nacos2Image());
                saved.mountedFilesNote(workload.mountPaths()).ifPresent(notes::add);
                workspace.saved().save(Kubernetes.pod(node.getKey()), saved);
            }
            if (judged.usesMysql()) {
                judged = judged.and(database(old.get(0), version));
            }
        }
        return new CheckResult(findings, notes)
                .and(judged)
                .and(CheckResult.ofReleases(images.map(ReleaseImages::versions).orElse(List.of())));
    }

    private List<String> ofOperatorsTemplate(Workload workload)
            throws IOException, InterruptedException {
        List<String> addresses = new ArrayList<>();
        for (String address : file.addresses()) {
            Optional<Pod> pod = api.findPod(Kubernetes.pod(address));
            pod.map(Pod::node).filter(machine -> !machine.isEmpty()).ifPresent(machines::add);
            if (pod.map(one -> one.isOf(workload.template())).orElse(true)) {
                addresses.add(address);
            }
        }
        return addresses;
    }

    /** The StatefulSet without what an earlier run has changed in it. */
    private JsonNode operatorsStatefulSet() throws IOException, InterruptedException {
        ObjectNode live = RolloutHold.without(api.workload(target));
        ObjectNames names = new ObjectNames(target.workload());
        // without the budget, the template is what an earlier upgrade has left
        boolean begun = file.hasMembers() || api.hasBudget(target.workload());
        JsonNode template = live.at("/spec/template");
        if (begun && (!PodTemplates.digest(template).isEmpty() || ReleaseGuard.isIn(template))) {
            return workspace.statefulSet();
        }
        // a rollback leaves OnDelete, and pods that are not of the current revision
        if (workspace.hasStatefulSet() && api.has(Kind.CONFIG_MAP, names.servers())) {
            Workload saved = workspace.workload(target);
            live.withObject("/spec").set(saved.strategyKey(), saved.strategy());
            live.remove("status");
        }
        if (workspace.hasStatefulSet()
                && WorkloadEdits.hasAddedClaim(live.at("/spec/template"))
                && PodTemplates.digest(live.at("/spec/template")).isEmpty()) {
            WorkloadEdits.keepDeclaredSpec(live, workspace.workload(target));
        }
        return live;
    }

    private void companion(PodTemplates templates) throws IOException, InterruptedException {
        String name = templates.names().companion();
        String address = name + ":" + templates.port();
        if (file.companion().filter(one -> one.address().equals(address)).isEmpty()) {
            String evidence = "the driver runs the companion at " + address;
            add("", "companion", evidence, "write that as companion");
        }
        for (Kind kind : List.of(Kind.SERVICE, Kind.STATEFUL_SET)) {
            Optional<String> spec = api.find(kind, name).map(one -> one.path("spec").toString());
            if (spec.isPresent() && !spec.get().contains(PodTemplates.HELPER_LABEL)) {
                String evidence =
                        "the driver adds a %s %s, but one of that name exists"
                                .formatted(kind.title, name);
                add("", "service-exists", evidence, "remove or rename yours");
            }
        }
    }

    private void node(String address, PodData data, Set<String> accepted)
            throws IOException, InterruptedException {
        Pod pod = api.findPod(Kubernetes.pod(address)).filter(Pod::isRunning).orElse(null);
        if (pod == null) {
            String remedy = "wait for it, or run catamaran upgrade init again";
            add(address, "no-container", "its pod does not run", remedy);
            return;
        }
        machines.add(pod.node());
        oldPods.add(pod);
        try {
            ContainerShell shell = api.shell(pod.name(), target.container());
            Member node = Member.parse(address).orElseThrow();
            ContainerSettings read =
                    ContainerSettings.read(
                            shell,
                            pod.started(target.container()),
                            node,
                            salt,
                            file.replacement().stopsCluster());
            settings.put(address, read);
            String exec =
                    "kubectl -n %s exec %s -c %s --"
                            .formatted(target.namespace(), pod.name(), target.container());
            findings.addAll(StaleDataCheck.find(address, read.process().version(), shell, exec));
            if (!accepted.contains(StaleDataCheck.CHECK)
                    && data.hasRestartedEmpty(Kubernetes.pod(address))) {
                add(
                        address,
                        StaleDataCheck.CHECK,
                        "the driver's claim has the data from an interrupted stop of this server,"
                                + " which would replace what the server holds now",
                        "to keep what it holds now, run: %s touch %s. To restore the saved data instead, give --accept %s"
                                .formatted(exec, PodData.BACKED_UP, StaleDataCheck.CHECK));
            }
        } catch (IOException e) {
            findings.add(ContainerSettings.unreadable(address, e));
        }
    }

    /** Has the API server judge every change to the operator's objects, without making it. */
    private void changes(WorkloadControl set) throws IOException, InterruptedException {
        PodTemplates templates = set.templates();
        ContainerSettings first = settings.values().iterator().next();
        if (settings.values().stream().map(ContainerSettings::nacos2).distinct().count() > 1) {
            String evidence =
                    "the pods run with different settings, and the target gets one template";
            String remedy =
                    "replace the pods that predate a change of their settings, one at a time";
            add("", "settings-differ", evidence, remedy);
        }
        try {
            set.tryTemplate(templates.interim(first, file.replacement()).template());
            set.tryTemplate(templates.nacos2(first).template());
        } catch (IOException e) {
            findings.add(
                    Finding.of("", "change-refused", e, "let the cluster's policies allow that"));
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

    private CheckResult database(String address, String version)
            throws IOException, InterruptedException {
        List<String> command =
                schemaVerb(workspace, address, "check", "--to", version, "--json", "--digests");
        return SchemaAnswer.of(address, context.programs().ask(command, CommandProcess.Input.NONE));
    }

    /** A verb of {@code schema} that runs in the driver's pod, with a node's saved settings. */
    static List<String> schemaVerb(
            Workspace workspace, String address, String verb, String... options) {
        String settings =
                "CATAMARAN_SETTINGS=" + workspace.saved().processFile(Kubernetes.pod(address));
        List<String> start = List.of("env", settings, "catamaran", "schema", verb, "--home", HOME);
        return Stream.concat(start.stream(), Stream.of(options)).toList();
    }

    private void add(String node, String check, String evidence, String remedy) {
        findings.add(new Finding(node, check, evidence, remedy));
    }
}
