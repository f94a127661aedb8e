package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.ReleaseImages;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.kubernetes.PodTemplates.ChosenServer;
import dev.catamaran.tool.upgrade.kubernetes.PodTemplates.WithSecret;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.kubernetes.api.ObjectNames;
import dev.catamaran.tool.upgrade.live.SchemaAnswer;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.platform.Cleanup;
import dev.catamaran.tool.upgrade.platform.DataChange;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.platform.ServerControl;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import dev.catamaran.tool.upgrade.port.OwnDefinition;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.StoredVariables;
import dev.catamaran.tool.upgrade.traffic.AccessLogScript;
import dev.catamaran.tool.upgrade.traffic.Bash;
import dev.catamaran.tool.upgrade.traffic.HealthCheckLogScript;
import dev.catamaran.tool.upgrade.traffic.ScriptedSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The platform {@code kubernetes}, inside the driver's pod. Every command can be repeated. */
public final class KubernetesPlatform implements ServerControl {

    /** The folders of the jobs, on the driver's claim. */
    public static final Path JOBS = Path.of(Workspace.MOUNTED, Workspace.JOBS);

    private final UpgradeFile file;
    private final Kubernetes target;
    private final Workspace workspace;
    private final PlatformContext context;
    private final Consumer<String> log;

    private final PodNetworks networks;
    private final FormerAddresses former;
    private final ServiceEndpoints services;
    private final PodTraffic traffic;

    /** How many pods an offline upgrade copies at once. */
    private final int threads;

    private boolean proved;
    private @Nullable ApiClient client;
    private @Nullable Parts parts;
    private @Nullable PodSwap swap;

    /** What follows from the saved reading, which exists only after a check. */
    private record Parts(
            WorkloadControl set,
            PodControl pods,
            PodData data,
            HelperPods helpers,
            ContainerSettings settings,
            WithSecret nacos2) {

        Workload workload() {
            return set.templates().workload();
        }
    }

    /** Calls nothing yet. */
    public KubernetesPlatform(PlatformContext context) {
        this(
                context,
                new Workspace(Path.of(Workspace.MOUNTED)),
                null,
                context.file().nodes().size());
    }

    KubernetesPlatform(
            PlatformContext context, Workspace workspace, @Nullable ApiClient client, int threads) {
        this.context = context;
        this.threads = threads;
        this.workspace = workspace;
        this.client = client;
        this.file = context.file();
        this.log = context.log();
        this.target = file.deployment(Kubernetes.class).orElseThrow();
        this.networks = new PodNetworks(this::api, context);
        this.former = new FormerAddresses(networks, context);
        this.services = new ServiceEndpoints(this::api, target, file.addresses());
        this.traffic = new PodTraffic(context, services, networks);
        if (file.nodes().size() == 1) {
            // a single server often has no Service that names its pod
            HostNames.askFirst(this::podAddress);
        }
    }

    private Optional<InetAddress> podAddress(String host) throws UnknownHostException {
        String address = file.addresses().get(0);
        if (!address.startsWith(host + ":")) {
            return Optional.empty();
        }
        try {
            String ip = api().findPod(Kubernetes.pod(address)).map(Pod::ip).orElse("");
            if (ip.isEmpty()) {
                throw new IOException("the pod has no address");
            }
            return Optional.of(InetAddress.getByName(ip));
        } catch (IOException e) {
            throw new UnknownHostException(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnknownHostException(host);
        }
    }

    private synchronized ApiClient api() throws IOException {
        if (client == null) {
            client = ApiClient.inPod(target, file.times().command());
        }
        return client;
    }

    @Override
    public TrafficControl traffic() {
        return traffic;
    }

    @Override
    public void saveProgress(Optional<String> json) throws IOException, InterruptedException {
        workspace.saved().saveProgress(json);
        String name = new ObjectNames(target.workload()).saved();
        if (json.isPresent()) {
            api().apply(Kind.SECRET, Json.secret(name, workspace.savedTexts()));
        } else {
            api().delete(Kind.SECRET, name);
        }
    }

    @Override
    public Optional<String> readProgress() throws IOException {
        workspace.restoreIfLost();
        return workspace.saved().readProgress();
    }

    @Override
    public void saveJobToken(String token) throws IOException {
        workspace.saved().saveJobToken(token);
    }

    @Override
    public Optional<String> readJobToken() throws IOException {
        return workspace.saved().readJobToken();
    }

    @Override
    public SettingsControl settingsControl() {
        return ScriptedSettings.inContainers(networks::shell);
    }

    private Waiter waiter() throws IOException {
        return Waiter.of(api(), context);
    }

    private PodRestart restart() throws IOException {
        return new PodRestart(api(), waiter(), former, target, file.addresses(), log);
    }

    private boolean isOffline() {
        return file.replacement().stopsCluster();
    }

    private boolean isRolling() {
        return file.replacement().mixesReleases();
    }

    private PodRoll roll(Request request) throws IOException, InterruptedException {
        return new PodRoll(swap(), request);
    }

    private AllPods allPods() throws IOException, InterruptedException {
        return new AllPods(swap(), context, threads);
    }

    private synchronized PodSwap swap() throws IOException, InterruptedException {
        if (swap == null) {
            Parts with = parts();
            List<String> images = ReleaseImages.named(file.via(), target.nacos2Image());
            Optional<ReleaseImages> saved = workspace.releases(images);
            ReleaseImages read = saved.isPresent() ? saved.get() : releases(images);
            swap =
                    new PodSwap(
                            with.set(),
                            with.pods(),
                            with.data(),
                            former,
                            log,
                            with.settings(),
                            read);
        }
        return swap;
    }

    private synchronized Parts parts() throws IOException {
        if (parts == null) {
            ApiClient api = api();
            Waiter waiter = waiter();
            Workload workload = workspace.workload(target);
            PodTemplates templates = new PodTemplates(workload, target, file.addresses());
            Map<String, ContainerSettings> settings = new TreeMap<>();
            for (String address : file.addresses()) {
                String pod = Kubernetes.pod(address);
                settings.put(pod, workspace.saved().settings(pod));
            }
            ContainerSettings first = settings.values().iterator().next();
            WorkloadControl set = new WorkloadControl(api, waiter, templates);
            PodData data = new PodData(api, workspace, workload);
            WithSecret nacos2 = templates.nacos2(first);
            WithSecret mixed =
                    templates.transitional(
                            settings,
                            templates.companionAddress(),
                            workspace.saved().readJobToken());
            PodControl pods = new PodControl(set, data, former, mixed, nacos2, log);
            HelperPods helpers = new HelperPods(api, waiter, templates);
            parts = new Parts(set, pods, data, helpers, first, nacos2);
        }
        return parts;
    }

    @Override
    public CheckResult check(ClusterState cluster, int instances, Set<String> accepted)
            throws IOException, InterruptedException {
        return new KubernetesCheck(api(), workspace, context).run(cluster, accepted);
    }

    private static String pod(Request request) {
        return Kubernetes.pod(request.address());
    }

    @Override
    public String target() throws IOException, InterruptedException {
        return swap().images().target();
    }

    @Override
    public Optional<ProcessSettings> savedSettings(String address) throws IOException {
        return Optional.of(parts().settings().process());
    }

    @Override
    public Set<String> databaseDigests() throws IOException, InterruptedException {
        List<String> command =
                KubernetesCheck.schemaVerb(
                        workspace, file.addresses().get(0), "check", "--json", "--digests");
        return SchemaAnswer.digests(context.programs().ask(command, CommandProcess.Input.NONE));
    }

    @Override
    public void dumpDatabase(Request request)
            throws IOException, StepFailedException, InterruptedException {
        schema(request, "dump", "--out=" + workspace.backup("database", ".sql"));
    }

    @Override
    public void applySchema(Request request, List<String> options)
            throws StepFailedException, InterruptedException {
        schema(request, "apply", options.toArray(String[]::new));
    }

    @Override
    public void convertConfigs(Request request, List<String> options)
            throws StepFailedException, InterruptedException {
        schema(request, "convert", options.toArray(String[]::new));
    }

    private void schema(Request request, String verb, String... options)
            throws StepFailedException, InterruptedException {
        String address = request.address();
        List<String> command = KubernetesCheck.schemaVerb(workspace, address, verb, options);
        context.programs()
                .run(request.command(), address, List.of(command), CommandProcess.Input.NONE);
    }

    @Override
    public void prove(Request request) throws IOException, InterruptedException {
        // the check has made sure that all pods have the same settings
        if (!proved) {
            Member node = Member.parse(request.address()).orElseThrow();
            List<String> compared =
                    parts().helpers().prove(parts().settings(), node, context.trial());
            context.reportTrial(request.address(), compared);
            proved = true;
        }
    }

    @Override
    public void backUp(Request request, ServerRole server)
            throws IOException, InterruptedException {
        try {
            // one helper pod serves all nodes
            if (!isOffline() || request.address().equals(file.addresses().get(0))) {
                parts().helpers().keepImages(ReleaseImages.named(file.via(), target.nacos2Image()));
            }
        } catch (IOException e) {
            throw new IOException(
                    "the images for the next start and for an undo are not on the nodes: "
                            + e.getMessage(),
                    e);
        }
        if (server == ServerRole.NACOS1) {
            parts().pods().prepareStop(pod(request));
        } else {
            parts().data().backUp(pod(request));
        }
        if (isRolling()) {
            roll(request).prepare();
        }
    }

    @Override
    public void stop(Request request, ServerRole server) throws IOException, InterruptedException {
        switch (server) {
            case NACOS1, NACOS2 -> parts().pods().stop(pod(request), true);
            case MEMBER -> parts().pods().stopMember(pod(request));
            case OLD, NEW -> {
                if (isOffline()) {
                    allPods().stop(request, server);
                } else if (isRolling()) {
                    roll(request).stop(server);
                } else {
                    swap().stop(request, server);
                }
            }
            case SAME -> restart().stop(pod(request), request.involvesNacos3());
            case COMPANION -> parts().helpers().stopCompanion();
        }
    }

    @Override
    public void start(Request request, ServerRole server, String variable)
            throws IOException, InterruptedException {
        switch (server) {
            case NACOS1 -> parts().pods().start(pod(request), ChosenServer.NACOS1);
            case MEMBER -> parts().pods().start(pod(request), ChosenServer.CATAMARAN);
            case NACOS2 -> parts().pods().startNacos2(pod(request));
            case OLD, NEW -> {
                if (isOffline()) {
                    allPods().start(request, server);
                } else if (isRolling()) {
                    roll(request).start(server);
                } else {
                    swap().start(request, server);
                }
            }
            case SAME -> restart().awaitStart(pod(request));
            case COMPANION -> parts().helpers().startCompanion(parts().settings());
        }
    }

    @Override
    public void changeData(
            Request request, DataChange change, List<String> options, Optional<Path> input)
            throws IOException, StepFailedException, InterruptedException {
        if (isOffline()) {
            allPods().changeData(request, change, options, input);
            return;
        }
        Parts with = parts();
        String pod = pod(request);
        // these may hold flags of the server's Java 8
        String script =
                "unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS && catamaran "
                        + Bash.line(change.verb(HOME, options));
        if (isRolling()) {
            roll(request)
                    .changeData(
                            change == DataChange.SET_ASIDE ? ServerRole.NEW : ServerRole.OLD,
                            script);
            return;
        }
        if (request.command().isOfSwap()) {
            swap().onClaim(pod, script, input);
            return;
        }
        // without a claim Nacos 2.x starts empty, and a deleted pod may be Nacos 2.x already
        if (change == DataChange.REBUILD_LOGS
                && !(with.workload().keepsData()
                        && waiter().forPod(pod, one -> !one.isDeleted()).isTransitional())) {
            return;
        }
        with.pods().stopped(pod, false);
        Path packed = context.job().resolve("leader-records");
        if (change == DataChange.PACK) {
            with.data().save(pod, PodTemplates.MEMBER, script, packed);
            return;
        }
        Optional<Path> records = Optional.of(packed).filter(any -> change == DataChange.UNPACK);
        api().exec(pod, PodTemplates.MEMBER, script, records);
        with.data().saveStopped(pod);
    }

    @Override
    public void finish(Request request) throws IOException, InterruptedException {
        Parts with = parts();
        with.helpers().removeLeftovers();
        if (request.command().isOfSwap()) {
            handBack(with, swap());
            return;
        }
        boolean upgraded = with.pods().all().stream().anyMatch(Pod::isNacos2);
        release(with, Optional.of(with.nacos2()).filter(any -> upgraded), target.nacos2Image());
    }

    /** Without members, a rollback may end at a release on the way. */
    private void handBack(Parts with, PodSwap swaps) throws IOException, InterruptedException {
        Pod pod = with.pods().all().get(0);
        String image = pod.requestedImage(target.container());
        ProcessSettings old = with.settings().process();
        Optional<String> running = swaps.releaseOf(pod);
        for (Pod one : with.pods().all()) {
            if (running.isEmpty() && !with.set().templates().original().made(one)) {
                throw new IOException(
                        "the pod %s is not of your template, which could start an earlier release on its data. The driver has therefore kept the workload as it is. Name the image %s in the upgrade file, and run the command again"
                                .formatted(one.name(), one.requestedImage(target.container())));
            }
        }
        if (running.isPresent()
                && NacosReleases.renamesDefaultNamespace(
                        NacosReleases.version(old.version()),
                        NacosReleases.version(running.get()))) {
            try {
                with.set().openConsole(Nacos3Settings.consolePort(old.properties()));
            } catch (IOException e) {
                // a quota of node ports, say, must not keep the pods in the driver's hands
                log.accept(
                        "  warning: add the console's port to your Services yourself: "
                                + e.getMessage());
            }
        }

        Optional<WithSecret> template =
                running.isPresent() ? Optional.of(swaps.template(running.get())) : Optional.empty();
        release(with, template, image);
    }

    /** The template is the one that all pods run; empty for the operator's. */
    private void release(Parts with, Optional<WithSecret> template, String image)
            throws IOException, InterruptedException {
        // a killed run may have left a pod out of the Services, for which a readiness gate waits
        services.setServing(file.addresses().get(0), true);
        if (template.isPresent()) {
            for (String address : file.addresses()) {
                waiter().untilReady(Kubernetes.pod(address));
            }
        }
        with.set().release(template.map(WithSecret::template), with.pods().all());
        with.pods().peerFinders().resume();
        Workload after =
                new Workload(RolloutHold.without(api().workload(target)), target.container());
        List<JsonNode> own = after.ownServices(api().list(Kind.SERVICE));
        if (template.isPresent()) {
            writeFinalFiles(with, after, own, template.get(), image);
        }
        // also after a rollback, since the files of the upgrade would start its release again
        writeGitFiles(with, after, own);
    }

    private void writeGitFiles(Parts with, Workload after, List<JsonNode> own)
            throws IOException, InterruptedException {
        List<JsonNode> configMaps = new ArrayList<>();
        for (String name : FinalFiles.ForGit.referred(after.template(), "configMap")) {
            api().find(Kind.CONFIG_MAP, name).ifPresent(configMaps::add);
        }
        List<JsonNode> claims =
                WorkloadEdits.hasAddedClaim(after.template())
                        ? List.of(api().get(Kind.CLAIM, new ObjectNames(target.workload()).data()))
                        : List.of();
        String earlier = with.settings().process().version().replaceFirst("[^\\d.].*", "");
        workspace.writeFinal(
                FinalFiles.ForGit.of(with.workload(), earlier, after, own, configMaps, claims));
    }

    private void writeFinalFiles(
            Parts with, Workload after, List<JsonNode> own, WithSecret last, String image)
            throws IOException, InterruptedException {
        Workload before = with.workload();
        JsonNode live = after.json();
        Map<String, String> files = FinalFiles.of(live, own, last.secretObject(), image);
        String earlier = workspace.readFinal(FinalFiles.SECRET);
        files.computeIfPresent(
                FinalFiles.SECRET,
                (name, text) -> FinalFiles.withEarlierSecrets(text, earlier, after.template()));
        files.put(FinalFiles.PATCH, FinalFiles.patch(before, last.template()));
        String warning =
                FinalFiles.probeWarning(before, live).map(text -> "# " + text + "\n").orElse("");
        files.computeIfPresent(FinalFiles.VALUES, (name, values) -> warning + values);
        if (OperatorWorkload.made(before)) {
            Set<String> needed = with.settings().nacos2().keySet();
            files.put(OperatorWorkload.PATCH, OperatorWorkload.resourcePatch(before, last, needed));
        }
        workspace.writeFinal(files);
    }

    @Override
    public Optional<String> logIfEnded(Request request, ServerRole server)
            throws IOException, InterruptedException {
        ContainerSettings settings = parts().settings();
        String container = server == ServerRole.MEMBER ? PodTemplates.MEMBER : target.container();
        if (server == ServerRole.COMPANION) {
            return parts().helpers().logIfCompanionEnded(settings);
        }
        PodControl pods = parts().pods();
        return pods.logIfEnded(pod(request), container, settings.nacos2(), request.mayStartHalf());
    }

    @Override
    public List<String> probeProblems(String address) throws IOException, InterruptedException {
        Pod pod = api().pod(Kubernetes.pod(address));
        return pod.isReady() ? List.of() : List.of(pod.problem());
    }

    @Override
    public Duration probeDelay(String address) throws IOException, InterruptedException {
        return waiter().forPod(Kubernetes.pod(address), pod -> true).probeDelay();
    }

    @Override
    public boolean isStopped(String address) throws InterruptedException {
        try {
            if (!file.addresses().contains(address)) {
                return false;
            }
            String pod = Kubernetes.pod(address);
            if (isOffline()) {
                return allPods().isIdle(pod);
            }
            return isRolling() ? PodRoll.isHeld(parts().set(), pod) : parts().pods().isStopped(pod);
        } catch (IOException unknown) {
            return false;
        }
    }

    @Override
    public List<String> rollOrder() {
        List<String> pods = new ObjectNames(target.workload()).pods(file.nodes().size());
        return file.addresses().stream()
                .sorted(Comparator.comparing(address -> -pods.indexOf(Kubernetes.pod(address))))
                .toList();
    }

    @Override
    public void resumeRoll(Request request) throws IOException, InterruptedException {
        roll(request).resume();
    }

    /** A new pod must be scheduled, and older clusters cache its name for 30 s. */
    @Override
    public Duration extraWriteGap() {
        return Duration.ofSeconds(45);
    }

    @Override
    public List<String> leftBehind(boolean upgraded) {
        List<String> left = new ArrayList<>();
        String name = new ObjectNames(target.workload()).upgrade();
        left.add(
                "The PersistentVolumeClaim %s holds the journal, the backups and the saved settings with their secrets. Delete it when you no longer need them."
                        .formatted(name));
        try {
            String chart = FinalFiles.chartWarning(parts().workload()).orElse("");
            String next = (advice(parts(), upgraded) + " " + chart).strip();
            if (!next.isEmpty()) {
                // the operator must see this even without opening the report
                log.accept(next);
                left.add(next);
            }
        } catch (IOException e) {
            left.add("The state of the pods is unknown: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return left;
    }

    private String advice(Parts with, boolean upgraded) throws IOException, InterruptedException {
        Workload live = api().workload(target);
        String onDelete =
                !target.isDeployment()
                                && !RolloutHold.isOpen(live)
                                && !live.strategy().equals(with.workload().strategy())
                        ? " The StatefulSet keeps updateStrategy OnDelete, since some pods differ"
                                + " from its template. Delete them one at a time before you change"
                                + " that."
                        : "";
        if (upgraded && OperatorWorkload.made(with.workload())) {
            return OperatorWorkload.advice(target) + onDelete;
        }
        if (RolloutHold.isOpen(live) && upgraded) {
            return "";
        }
        if (upgraded) {
            boolean helm = FinalFiles.isOfHelm(with.workload().json());
            String use = helm ? FinalFiles.VALUES : FinalFiles.MANIFEST;
            String old = helm ? "values" : "manifest";
            Optional<String> probes = FinalFiles.probeWarning(with.workload(), live.json());
            return "Use %s from now on: the old %s would start the old release again. To keep your own manifest, make the changes of manifest.patch in it."
                            .formatted(FinalFiles.path(target, use), old)
                    + probes.map(" "::concat).orElse("")
                    + onDelete;
        }
        if (api().hasBudget(target.workload())) {
            return "The driver controls the servers' pods, and a disruption budget blocks drains."
                    + " Change nothing in their workload until the upgrade or a rollback has"
                    + " ended.";
        }
        if (with.pods().all().stream().anyMatch(Pod::hasAddedClaim)) {
            return "The server's data is now on the PersistentVolumeClaim %s. Keep its mount in your manifest."
                    .formatted(with.set().templates().names().data());
        }
        return with.pods().all().stream().anyMatch(Pod::isTransitional)
                ? "The StatefulSet has your template again, with updateStrategy OnDelete. Pods that"
                        + " the driver made keep an idle container until you delete them, one at a"
                        + " time."
                : onDelete;
    }

    @Override
    public List<String> summaryLines() throws IOException, InterruptedException {
        Workload live = api().workload(target);
        String warning =
                "Warning:   do not start the old release on the upgraded data. Your old manifest"
                    + " and chart values would, and so would helm rollback, kubectl rollout undo,"
                    + " and a helm upgrade --atomic that fails before one has succeeded.";
        return RolloutHold.isOpen(live)
                ? List.of(
                        "Handover:  still open, so no new template replaces a pod. Apply the files in %s with your own tool, and then run catamaran upgrade handover with the same file."
                                .formatted(FinalFiles.path(target, FinalFiles.ForGit.FOLDER)),
                        warning)
                : List.of(warning);
    }

    @Override
    public Optional<StoredVariables> storedVariables() throws IOException {
        return Optional.of(new FinalFiles.SettingsSecret(api(), workspace, target));
    }

    @Override
    public Optional<OwnDefinition> definition() throws IOException {
        return Optional.of(new KubernetesHandover(api(), context, target));
    }

    @Override
    public String accessLog(String address) throws IOException, InterruptedException {
        return api().shell(Kubernetes.pod(address), target.container())
                .text(AccessLogScript.of(file.contextPath()));
    }

    @Override
    public String healthCheckLog(String address) throws IOException, InterruptedException {
        return api().shell(Kubernetes.pod(address), target.container())
                .text(HealthCheckLogScript.TEXT);
    }

    @Override
    public Cleanup cleanup() {
        return new KubernetesCleanup(
                new Kubectl(target.context(), target.namespace()), target, file.addresses());
    }

    @Override
    public Optional<String> targetRelease() {
        try {
            for (Pod pod : api().pods(file.addresses())) {
                if (pod.requestedImage(target.container()).equals(target.nacos2Image())) {
                    return Optional.of(target());
                }
            }
            return Optional.empty();
        } catch (IOException unknown) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public void requireWayBack(String release) throws IOException {
        parts();
    }

    /** Reads something in a probe, with the helper that has made it. */
    private interface ImageReader<T> {
        T read(HelperPods helpers, Pod probe) throws IOException, InterruptedException;
    }

    private <T> T probe(List<String> images, ImageReader<T> reader)
            throws IOException, InterruptedException {
        // the route is read before any check has saved the workload
        PodTemplates templates =
                workspace.hasStatefulSet()
                        ? parts().set().templates()
                        : new PodTemplates(api().workload(target), target, file.addresses());
        JsonNode probe = templates.probe(api().pods(file.addresses()).get(0).node(), images);
        WorkloadEdits.useLocalImages(probe);
        HelperPods helpers = new HelperPods(api(), waiter(), templates);
        return helpers.withProbe(probe, pod -> reader.read(helpers, pod));
    }

    @Override
    public String releaseIn(String image) throws IOException, InterruptedException {
        return releases(List.of(image)).target();
    }

    private ReleaseImages releases(List<String> images) throws IOException, InterruptedException {
        return probe(images, (helpers, pod) -> helpers.releases(pod, images));
    }

    @Override
    public String schemaIn(String image, String database) throws IOException, InterruptedException {
        List<String> images = List.of(image);
        return probe(
                images, (helpers, pod) -> helpers.shell(pod, images, image).nacosSchema(database));
    }

    @Override
    public List<String> pluginsIn(String image) throws IOException, InterruptedException {
        List<String> images = List.of(image);
        return probe(images, (helpers, pod) -> helpers.shell(pod, images, image).nacosPlugins());
    }

    @Override
    public Map<String, Set<String>> databaseColumns() throws IOException, InterruptedException {
        String address = file.addresses().get(0);
        ByteArrayOutputStream driver = new ByteArrayOutputStream();
        api().shell(Kubernetes.pod(address), target.container())
                .copyJdbcDriver(parts().settings().process(), driver);
        List<String> command =
                KubernetesCheck.schemaVerb(workspace, address, "columns", "--json", "--driver=-");
        return SchemaAnswer.columns(context.programs().ask(command, driver::writeTo));
    }
}
