package dev.catamaran.tool.upgrade.kubernetes;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.Platform;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.TrafficControl;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.ReleaseImages;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.live.CommandProcess;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Step;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The platform {@code kubernetes}, inside the driver's pod. Every command can be repeated. */
public final class KubernetesPlatform implements Platform {

    /** The folders of the jobs, on the driver's claim. */
    public static final Path JOBS = Path.of(Workspace.MOUNTED, Workspace.JOBS);

    private final UpgradeFile file;
    private final Kubernetes target;
    private final Workspace workspace = new Workspace(Path.of(Workspace.MOUNTED));
    private final CommandProcess processes;
    private final Credentials admin;
    private final boolean trialComparesContent;
    private final Consumer<String> log;

    /** A server's end means nothing unless this run started it. */
    private final Set<String> started = ConcurrentHashMap.newKeySet();

    private boolean proved;
    private @Nullable ApiClient client;
    private @Nullable Parts parts;
    private @Nullable PodSwap swap;

    /** What follows from the saved reading, which exists only after a check. */
    private record Parts(
            StatefulSetControl set,
            PodControl pods,
            PodData data,
            HelperPods helpers,
            ContainerSettings settings,
            PodTemplates.WithSecret nacos2) {

        Workload workload() {
            return set.templates().workload();
        }
    }

    /**
     * Calls nothing yet.
     *
     * @param admin the login with which Nacos 2.x is tried
     */
    public KubernetesPlatform(
            UpgradeFile file,
            CommandProcess processes,
            Credentials admin,
            boolean trialComparesContent,
            Consumer<String> log) {
        this.file = file;
        this.target = file.deployment(Kubernetes.class).orElseThrow();
        this.processes = processes;
        this.admin = admin;
        this.trialComparesContent = trialComparesContent;
        this.log = log;
        if (file.way() == Way.SINGLE) {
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
            Optional<Pod> pod =
                    api().find(Kind.POD, Kubernetes.pod(address))
                            .map(Pod::new)
                            .filter(one -> !one.ip().isEmpty());
            return Optional.of(
                    InetAddress.getByName(
                            pod.orElseThrow(() -> new IOException("the pod has no address")).ip()));
        } catch (IOException e) {
            throw new UnknownHostException(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnknownHostException(host);
        }
    }

    private synchronized ApiClient api() throws IOException {
        if (client == null) {
            client = ApiClient.inPod(target.namespace());
        }
        return client;
    }

    @Override
    public TrafficControl traffic() {
        return new ServiceEndpoints(this::api, target, file.addresses());
    }

    private PodRestart restart() throws IOException {
        return new PodRestart(
                api(), new Waiter(api(), file.times().start()), target, file.addresses());
    }

    private PodSwap swap(Parts with) throws IOException, InterruptedException {
        if (swap == null) {
            List<String> images = ReleaseImages.named(file.via(), target.nacos2Image());
            Optional<ReleaseImages> saved = workspace.releases(images);
            swap =
                    new PodSwap(
                            with.set(),
                            with.pods(),
                            with.settings(),
                            saved.isPresent()
                                    ? saved.get()
                                    : with.helpers()
                                            .pullImages(
                                                    with.pods().all().get(0).node(), images, true));
        }
        return swap;
    }

    private synchronized Parts parts() throws IOException {
        if (parts == null) {
            ApiClient api = api();
            Waiter waiter = new Waiter(api, file.times().start());
            Workload workload = new Workload(workspace.statefulSet(), target.container());
            PodTemplates templates = new PodTemplates(workload, target, file.addresses());
            Map<String, ContainerSettings> settings = new TreeMap<>();
            for (String address : file.addresses()) {
                settings.put(Kubernetes.pod(address), workspace.settings(Kubernetes.pod(address)));
            }
            ContainerSettings first = settings.values().iterator().next();
            StatefulSetControl set = new StatefulSetControl(api, waiter, templates);
            PodData data = new PodData(api, workspace, workload);
            PodTemplates.WithSecret nacos2 = templates.nacos2(first);
            String companion = templates.names().companion() + ":" + templates.port();
            parts =
                    new Parts(
                            set,
                            new PodControl(
                                    set,
                                    data,
                                    templates.transitional(settings, companion),
                                    nacos2,
                                    log),
                            data,
                            new HelperPods(api, waiter, templates),
                            first,
                            nacos2);
        }
        return parts;
    }

    @Override
    public CheckResult check(ClusterState cluster, int instances, Set<String> accepted)
            throws InterruptedException {
        try {
            return new KubernetesCheck(api(), workspace, file, log)
                    .run(cluster, !admin.isNone(), accepted);
        } catch (IOException e) {
            return CheckResult.of(
                    List.of(
                            new Finding(
                                    "",
                                    "kubernetes",
                                    String.valueOf(e.getMessage()),
                                    "repair that, or run catamaran upgrade init again")));
        }
    }

    @Override
    public void run(CommandName name, String address)
            throws StepFailedException, InterruptedException {
        run(name, address, Step.of(Step.Kind.PREFLIGHT));
    }

    @Override
    public void run(CommandName name, String address, Step step)
            throws StepFailedException, InterruptedException {
        try {
            switch (name) {
                case STOP_OLD, PREPARE_NEW, START_NEW, STOP_NEW, RETURN_DERBY, START_OLD ->
                        swap(parts()).run(name, address, step, file.way(), processes.carriedFile());
                case STOP_SAME -> restart().stop(Kubernetes.pod(address));
                case START_SAME -> restart().awaitStart(Kubernetes.pod(address));
                case HAND_BACK -> handBack(parts(), swap(parts()));
                case START_COMPANION -> parts().helpers().startCompanion(parts().settings());
                case STOP_COMPANION -> finish(parts());
                default -> run(parts(), name, address, Kubernetes.pod(address));
            }
            started.add(name.key() + " " + address);
        } catch (IOException e) {
            throw new StepFailedException(
                    "%s for %s failed: %s".formatted(name.key(), address, e.getMessage()));
        }
    }

    private void run(Parts with, CommandName name, String address, String pod)
            throws IOException, StepFailedException, InterruptedException {
        PodControl pods = with.pods();
        switch (name) {
            case BACKUP_DATABASE ->
                    schema(
                            name,
                            address,
                            "dump",
                            "--out",
                            workspace.backup("database", ".sql").toString());
            case SCHEMA ->
                    schema(
                            name,
                            address,
                            "apply",
                            "--to",
                            workspace.nacos2Version(),
                            "--sync-copies");
            case PROVE_NACOS2 -> {
                // the check has made sure that all pods have the same settings
                if (!proved) {
                    with.helpers()
                            .prove(
                                    with.settings(),
                                    Member.parse(address).orElseThrow(),
                                    admin,
                                    trialComparesContent);
                    proved = true;
                }
            }
            case BACKUP_RUNNING -> {
                if (file.way() == Way.STAGED) {
                    pods.prepareStop(pod);
                } else {
                    with.data().backUp(pod);
                }
            }
            case STOP_NACOS1, STOP_NACOS2 -> pods.stop(pod, true);
            case STOP_CATAMARAN -> pods.stopMember(pod);
            case PREPARE_CATAMARAN -> {
                // only Nacos 1.3 needs it, and starting a JVM would lengthen the gap
                if (with.settings().process().version().startsWith("1.3.")) {
                    changeHome(with, pod, "for-catamaran", Optional.empty());
                }
            }
            case START_CATAMARAN -> pods.start(pod, ChosenServer.CATAMARAN);
            case START_NACOS1 -> pods.start(pod, ChosenServer.NACOS1);
            case PREPARE_NACOS2 -> {
                // without a claim Nacos 2.x starts empty
                if (with.workload().keepsData()
                        && with.set()
                                .waiter()
                                .forPod(pod, one -> !one.isDeleted())
                                .isTransitional()) {
                    changeHome(with, pod, "rebuild-logs", Optional.empty());
                }
            }
            case START_NACOS2 -> pods.startNacos2(pod);
            case PACK_RECORDS -> {
                pods.stopped(pod, false);
                with.data().save(pod, PodTemplates.MEMBER, onHome("pack"), packedRecords());
            }
            case UNPACK_RECORDS -> changeHome(with, pod, "unpack", Optional.of(packedRecords()));
            case PREPARE_NACOS1 -> changeHome(with, pod, "for-nacos1", Optional.empty());
            default -> throw new IllegalArgumentException(name + " is no command of Kubernetes");
        }
    }

    private void schema(CommandName name, String address, String verb, String... options)
            throws StepFailedException, InterruptedException {
        processes.run(
                name,
                address,
                List.of(KubernetesCheck.schemaVerb(workspace, address, verb, options)),
                CommandProcess.Input.NONE);
    }

    private Path packedRecords() {
        return processes.folder().resolve("leader-records");
    }

    private static String onHome(String action) {
        return "catamaran upgrade home %s %s".formatted(action, HOME);
    }

    private static void changeHome(Parts with, String pod, String action, Optional<Path> input)
            throws IOException, InterruptedException {
        with.pods().stopped(pod, false);
        with.set()
                .api()
                .exec(
                        pod,
                        PodTemplates.MEMBER,
                        onHome(action),
                        input,
                        OutputStream.nullOutputStream());
        with.data().saveStopped(pod);
    }

    /** The last command of a staged upgrade and of its rollback. */
    private void finish(Parts with) throws IOException, InterruptedException {
        boolean upgraded = with.pods().all().stream().anyMatch(Pod::isNacos2);
        release(
                with,
                Optional.of(with.nacos2()).filter(template -> upgraded),
                with.set().templates().names().nacos2(),
                target.nacos2Image());
        with.helpers().stopCompanion();
    }

    /** The same for the other ways, whose rollback may end at a release on the way. */
    private void handBack(Parts with, PodSwap swaps) throws IOException, InterruptedException {
        Pod pod = with.pods().all().get(0);
        String image = pod.image(target.container());
        release(
                with,
                swaps.releaseOf(pod)
                        .map(
                                release ->
                                        with.set()
                                                .templates()
                                                .release(with.settings(), image, release)),
                swaps.secretName(),
                image);
    }

    /** The template is the one that all pods run; empty for the operator's. */
    private void release(
            Parts with, Optional<PodTemplates.WithSecret> template, String secretName, String image)
            throws IOException, InterruptedException {
        with.set().release(template.map(PodTemplates.WithSecret::template), with.pods().all());
        with.pods().signalPeerFinders("CONT");
        // a killed run may have left a pod out of the Services
        traffic().restrict(file.addresses().get(0), TrafficControl.Access.EVERYONE);
        if (template.isPresent()) {
            Map<String, String> files =
                    FinalFiles.of(
                            api().get(Kind.STATEFUL_SET, target.statefulSet()),
                            with.workload().ownServices(api().list(Kind.SERVICE)),
                            Json.secret(secretName, template.get().secret()),
                            image);
            for (Map.Entry<String, String> one : files.entrySet()) {
                workspace.writeFinal(one.getKey(), one.getValue());
            }
        }
    }

    @Override
    public Optional<String> logIfEnded(CommandName start, String address)
            throws InterruptedException {
        if (!started.contains(start.key() + " " + address)) {
            return Optional.empty();
        }
        try {
            ContainerSettings settings = parts().settings();
            return start == CommandName.START_COMPANION
                    ? parts().helpers().logIfCompanionEnded(settings)
                    : parts().pods()
                            .logIfEnded(
                                    Kubernetes.pod(address),
                                    start == CommandName.START_CATAMARAN
                                            ? PodTemplates.MEMBER
                                            : target.container(),
                                    settings.nacos2());
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    @Override
    public boolean isStopped(String address) throws InterruptedException {
        try {
            return file.addresses().contains(address)
                    && parts().pods().isStopped(Kubernetes.pod(address));
        } catch (IOException unknown) {
            return false;
        }
    }

    /** A new pod must be scheduled, and older clusters cache its name for 30 s. */
    @Override
    public Duration extraWriteGap() {
        return Duration.ofSeconds(45);
    }

    @Override
    public List<String> leftBehind(boolean upgraded) {
        List<String> left = new ArrayList<>();
        String name = new ObjectNames(target.statefulSet()).upgrade();
        left.add(
                "The claim %s holds the journal, the backups and the saved settings with their secrets. Delete it when you need them no more."
                        .formatted(name));
        try {
            String next = advice(parts(), upgraded);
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
        if (upgraded) {
            return "Use %s/%s/%s from now on: the old %s would start the old release again."
                    .formatted(
                            target.dir(),
                            Workspace.FINAL,
                            FinalFiles.isOfHelm(with.workload().statefulSet())
                                    ? FinalFiles.VALUES
                                    : FinalFiles.MANIFEST,
                            FinalFiles.isOfHelm(with.workload().statefulSet())
                                    ? "values"
                                    : "manifest");
        }
        if (api().find(Kind.DISRUPTION_BUDGET, with.set().templates().names().upgrade())
                .isPresent()) {
            return "The driver controls the StatefulSet, and a disruption budget blocks"
                    + " drains. Apply nothing to it until the upgrade or a rollback has ended.";
        }
        return with.pods().all().stream().anyMatch(Pod::isTransitional)
                ? "The StatefulSet has your template again, with updateStrategy OnDelete. Pods that"
                        + " the driver made keep an idle container until you delete them, one at a"
                        + " time."
                : "";
    }
}
