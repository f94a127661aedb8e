package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.ContainerShell;
import dev.catamaran.tool.upgrade.container.ImageName;
import dev.catamaran.tool.upgrade.container.RaftIdentity;
import dev.catamaran.tool.upgrade.container.ReleaseImages;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.kubernetes.api.QuotaRoom;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds out before any pod is deleted whether the next ones can start: their images, their claim,
 * policies and quotas. Where the next pods need a change, such as a pinned image, this class makes
 * it in its own copy of the workload. {@link #templates} returns the result.
 */
final class NextPodsCheck {
    private static final String ROOM_REMEDY = "move another pod off that node";

    private final ApiClient api;
    private final Waiter waiter;
    private final PlatformContext context;
    private final Kubernetes target;
    private final Set<String> machines;
    private final List<JsonNode> quotas;

    /** Whether an earlier run has pulled the images, and may have stopped a server since. */
    private final boolean hasBegun;

    private final List<Finding> findings = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private Workload workload;
    private boolean readsPlugins;
    private final Map<String, List<String>> plugins = new TreeMap<>();
    private final Map<String, String> locales = new TreeMap<>();
    private Map<String, String> imageVariables = Map.of();

    /** The machines are the nodes on which the servers run. */
    NextPodsCheck(ApiClient api, PlatformContext context, Workload workload, Set<String> machines)
            throws IOException, InterruptedException {
        this.api = api;
        this.waiter = Waiter.of(api, context);
        this.context = context;
        this.workload = workload;
        this.machines = machines;
        this.target = context.file().deployment(Kubernetes.class).orElseThrow();
        this.hasBegun = api.hasBudget(target.workload());
        // before the probes count in them
        this.quotas = api.list(Kind.QUOTA);
    }

    /**
     * Returns the pod templates of the workload, with the changes that this check has made so far.
     */
    PodTemplates templates() {
        return new PodTemplates(workload, target, context.file().addresses());
    }

    /** A UTF-8 locale of each Nacos image. */
    Map<String, String> locales() {
        return locales;
    }

    /** Has {@link #images} search each Nacos image for plugins. */
    void readPlugins() {
        readsPlugins = true;
    }

    List<List<String>> plugins() {
        Map<String, List<String>> all = new TreeMap<>(plugins);
        all.computeIfPresent(
                target.nacos2Image(),
                (image, own) ->
                        Stream.concat(own.stream(), target.plugins().paths().stream()).toList());
        return List.copyOf(all.values());
    }

    List<String> pluginsOfTargetImage() {
        return plugins.getOrDefault(target.nacos2Image(), List.of());
    }

    CheckResult result() {
        return new CheckResult(findings, notes);
    }

    /**
     * Changes the copy of the workload so that a new pod gets the same image, raft identity and
     * data.
     */
    void keepImageAndData(Pod running) throws IOException, InterruptedException {
        if (workload.isSingleServer()) {
            Optional<RaftIdentity> raft =
                    RaftIdentity.read(api.shell(running.name(), target.container()));
            if (raft.isPresent()) {
                workload = WorkloadEdits.withIdentity(workload, running, raft.get());
            }
        }
        if (ImageName.floats(Json.text(workload.nacos(), "/image"))) {
            workload = WorkloadEdits.withPinnedImage(workload, running);
            String pinned = Json.text(workload.nacos(), "/image");
            notes.add("A rollback uses the running image, as %s.".formatted(pinned));
        }
        if (workload.isSingleServer() && !workload.keepsData()) {
            workload = WorkloadEdits.withClaim(workload, templates().names().data());
            notes.add(
                    CheckResult.DEPLOYMENT
                            + "No PersistentVolumeClaim holds the server's data, so the driver moves the data to the new claim %s."
                                    .formatted(templates().names().data()));
            FinalFiles.chartWarning(workload)
                    .map(CheckResult.DEPLOYMENT::concat)
                    .ifPresent(notes::add);
        } else if (workload.mountAt(Workload.DATA)
                .filter(mount -> workload.volume(mount).has("hostPath"))
                .isPresent()) {
            if (machines.size() > 1 && machines.size() < workload.replicas()) {
                add(
                        "unsupported",
                        "the data is in folders of the nodes, and some pods share a node, so a new"
                                + " pod might not find its own",
                        "give each server a node of its own, one at a time");
            }
            workload = WorkloadEdits.onNodes(workload, machines);
            notes.add(
                    CheckResult.DEPLOYMENT
                            + "The data is in a folder of the node, so the pods are kept on %s. It is still lost with its node."
                                    .formatted(machines));
        }
    }

    /**
     * Notes which of a running container's variables are the operator's. To be called after {@link
     * #images}.
     */
    void keepVariables(Map<String, String> running) {
        Map<String, String> own = new TreeMap<>(running);
        own.entrySet().removeAll(imageVariables.entrySet());
        workload = workload.withVariables(own);
    }

    /**
     * Returns the releases, if the images can be used. The pods are those that still run the
     * operator's image.
     */
    Optional<ReleaseImages> images(List<Pod> old) throws InterruptedException {
        try {
            return pull(old);
        } catch (IOException e) {
            String why = String.valueOf(e.getMessage());
            if (why.contains("ImagePull")
                    && Workload.containers(workload.template()).stream()
                            .anyMatch(WorkloadEdits::pullsAlways)) {
                workload = WorkloadEdits.withLocalImages(workload, machines);
                notes.add(
                        CheckResult.DEPLOYMENT
                                + "An image cannot be pulled, so the pods get imagePullPolicy"
                                + " IfNotPresent and prefer their present nodes.");
                return images(old);
            }
            String evidence = "the images cannot be tried: " + why;
            String remedy =
                    ReleaseImages.remedy(context.file().hasMembers())
                            + " that the servers' pods can pull, and let each node pull or"
                            + " have the images of your template";
            if (why.contains("OutOf")) {
                add("no-room", evidence, ROOM_REMEDY);
                return Optional.empty();
            }
            boolean quota = why.contains("quota");
            add(quota ? "quota" : "image", evidence, quota ? "raise that quota" : remedy);
            return Optional.empty();
        }
    }

    private Optional<ReleaseImages> pull(List<Pod> old) throws IOException, InterruptedException {
        List<String> images = ReleaseImages.named(context.file().via(), target.nacos2Image());
        HelperPods helpers = new HelperPods(api, waiter, templates());
        Optional<ReleaseImages> releases = Optional.empty();
        for (String machine : machines) {
            context.log().accept("  pulling the images to " + machine);
            Optional<ReleaseImages> known = releases;
            HelperPods.ProbeReader<ReleaseImages> reader =
                    pod -> {
                        tryImages(old, pod, machine);
                        return known.isPresent() ? known.get() : readImages(helpers, pod, images);
                    };
            JsonNode probe = templates().probe(machine, images);
            if (hasBegun) {
                WorkloadEdits.useLocalImages(probe);
            }
            releases = Optional.of(helpers.withProbe(probe, reader));
            ReleaseImages.require(releases.get().target(), context.file().hasMembers());
        }
        return releases;
    }

    private void tryImages(List<Pod> old, Pod probe, String machine)
            throws IOException, InterruptedException {
        // old runtimes block a system call that this Java needs
        api.shell(probe.name(), PodTemplates.MEMBER).text("java -version");
        String own = "own-" + target.container();
        if (runsOtherImage(old, probe, own)) {
            String evidence =
                    "%s is another image on %s than the one that runs, which has no digest";
            String remedy = "give the running image that tag again";
            add("floating-image", evidence.formatted(probe.image(own), machine), remedy);
        }
    }

    private ReleaseImages readImages(HelperPods helpers, Pod probe, List<String> images)
            throws IOException, InterruptedException {
        imageVariables = api.variables(probe.name(), "own-" + target.container());
        for (String image : images) {
            ContainerShell shell = helpers.shell(probe, images, image);
            locales.put(image, shell.utf8Locale());
            if (readsPlugins) {
                plugins.put(image, shell.nacosPlugins());
            }
        }
        return helpers.releases(probe, images);
    }

    /**
     * Whether the operator's floating tag has moved since the server on the probe's node started.
     */
    private boolean runsOtherImage(List<Pod> old, Pod probe, String own) {
        return ImageName.floats(Json.text(workload.nacos(), "/image"))
                && old.stream()
                        .filter(pod -> pod.node().equals(probe.node()))
                        .map(pod -> pod.imageId(target.container()))
                        .anyMatch(id -> !id.equals(probe.imageId(own)));
    }

    /** Has the API server judge each kind of pod, and adds up what they take of the quotas. */
    void admission(ContainerSettings settings, List<Pod> old)
            throws IOException, InterruptedException {
        PodTemplates templates = templates();
        boolean hasMembers = context.file().hasMembers();
        JsonNode interim = admitted(templates.interim(settings, context.file().replacement()));
        JsonNode helper =
                admitted(templates.helper(templates.names().trial(), settings.trial(), settings));
        PodTemplates.WithSecret last = templates.nacos2(settings);
        List<JsonNode> next = List.of(interim, admitted(last));
        room(next, old);
        if (next.stream()
                .flatMap(pod -> Workload.containers(pod).stream())
                .anyMatch(WorkloadEdits::pullsAlways)) {
            notes.add(
                    CheckResult.DEPLOYMENT
                            + "An admission policy makes the pods pull an image at every start, so"
                            + " a stopped server stays down while that registry is unavailable.");
        }
        boolean addsCompanion =
                hasMembers && api.find(Kind.POD, templates.names().companionPod()).isEmpty();
        ToDoubleFunction<String> need =
                resource -> {
                    double one = QuotaRoom.use(helper, resource);
                    double each = QuotaRoom.use(interim, resource);
                    ToDoubleFunction<Pod> more = pod -> each - QuotaRoom.use(pod.json(), resource);
                    double growth = old.stream().mapToDouble(more).sum();
                    // the trial has ended before the first replacement
                    return (addsCompanion ? one : 0) + Math.max(one, growth);
                };
        findings.addAll(QuotaRoom.shortages(quotas, need));
        List<String> replaced =
                last.secret().keySet().stream()
                        .filter(name -> !name.endsWith("_PARAM"))
                        .map(name -> name.replace(PodTemplates.OWN_PREFIX, ""))
                        .filter(workload::gives)
                        .toList();
        if (!replaced.isEmpty()) {
            notes.add(
                    CheckResult.DEPLOYMENT
                            + "The target gets its values of %s from a Secret that the driver adds. If you ever want to change one, change it there. Where that Secret has the name with the prefix PRIVATE_ or UPGRADED_, that key counts."
                                    .formatted(replaced));
        }
    }

    /** Admission may add to the requests of the next pods, and their nodes must have that room. */
    private void room(List<JsonNode> next, List<Pod> old) throws InterruptedException {
        for (String machine : machines) {
            ObjectNode growth = Json.object();
            for (String resource : List.of("cpu", "memory")) {
                double most =
                        next.stream()
                                .mapToDouble(pod -> QuotaRoom.use(pod, resource))
                                .max()
                                .orElse(0);
                double more =
                        old.stream()
                                .filter(pod -> pod.node().equals(machine))
                                .mapToDouble(
                                        pod ->
                                                Math.max(
                                                        0,
                                                        most - QuotaRoom.use(pod.json(), resource)))
                                .sum();
                if (more > 1e-6) {
                    growth.put(resource, QuotaRoom.quantity(resource, more));
                }
            }
            try {
                if (!growth.isEmpty()) {
                    new HelperPods(api, waiter, templates()).proveRoom(machine, growth);
                }
            } catch (IOException e) {
                String evidence = "the next pods ask %s for %s more, and %s";
                add("no-room", evidence.formatted(machine, growth, e.getMessage()), ROOM_REMEDY);
            }
        }
    }

    private JsonNode admitted(PodTemplates.WithSecret template) throws InterruptedException {
        ObjectNode pod = Json.pod(templates().names().trial(), template.template());
        WorkloadEdits.useLocalImages(pod);
        for (JsonNode claim : workload.json().at("/spec/volumeClaimTemplates")) {
            String name = Json.name(claim);
            ObjectNode spec = pod.withObject("/spec");
            Json.remove(spec, "volumes", volume -> Json.text(volume, "/name").equals(name));
            Json.addNamed(spec, "volumes", name).putObject("emptyDir");
        }
        try {
            return api.tryPod(pod);
        } catch (IOException e) {
            // the old pod's share is freed first, which only the sum knows
            if (!String.valueOf(e.getMessage()).contains("exceeded quota")) {
                String remedy = "let the namespace's policies and LimitRanges allow that pod";
                findings.add(Finding.of("", "pod-refused", e, remedy));
            }
            return pod;
        }
    }

    /** Makes the claim that a single server will get, and has a pod mount it. */
    void claim(List<Pod> old) throws IOException, InterruptedException {
        if (!WorkloadEdits.hasAddedClaim(workload.template())
                || old.stream().allMatch(Pod::hasAddedClaim)) {
            return;
        }
        String name = templates().names().data();
        Optional<JsonNode> existing = api.find(Kind.CLAIM, name);
        if (existing.filter(claim -> !PodTemplates.isHelper(claim)).isPresent()) {
            String label = PodTemplates.HELPER_LABEL + "=" + workload.name();
            String evidence = "the driver adds a claim " + name + ", but one of that name exists";
            add("no-claim", evidence, "if it is meant for this server, label it " + label);
            return;
        }
        context.log().accept("  trying the claim " + name);
        try {
            if (existing.isEmpty()) {
                api.apply(Kind.CLAIM, new DriverJob(templates()).claim(name));
            }
            new HelperPods(api, waiter, templates())
                    .withProbe(templates().claimProbe(machines), Pod::name);
        } catch (IOException e) {
            if (existing.isEmpty()) {
                api.delete(Kind.CLAIM, name);
            }
            add(
                    "no-claim",
                    "the server's data needs a PersistentVolumeClaim, and none can be created: "
                            + e.getMessage(),
                    "correct storage-class or storage-size in the file, or provide a"
                            + " PersistentVolume");
        }
    }

    private void add(String check, String evidence, String remedy) {
        findings.add(new Finding("", check, evidence, remedy));
    }
}
