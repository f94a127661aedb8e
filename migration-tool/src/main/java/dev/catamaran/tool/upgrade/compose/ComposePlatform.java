package dev.catamaran.tool.upgrade.compose;

import static dev.catamaran.tool.upgrade.compose.ComposeModel.DATA;
import static dev.catamaran.tool.upgrade.compose.Docker.join;
import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.Platform;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.Ticker;
import dev.catamaran.tool.upgrade.TrafficControl;
import dev.catamaran.tool.upgrade.compose.Workspace.Stage;
import dev.catamaran.tool.upgrade.container.ContainerSettings;
import dev.catamaran.tool.upgrade.container.ReleaseImages;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.live.CommandProcess;
import dev.catamaran.tool.upgrade.node.TrialStart;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The platform {@code compose}. Every command can be repeated. */
public final class ComposePlatform implements Platform {

    /**
     * Nacos 1.x closes its port and its raft at once, and then waits half a minute for idle thread
     * pools. In images up to 1.4.2 it never gets the signal.
     */
    private static final String NACOS1_STOP_SECONDS = "3";

    private static final String STOP_SECONDS = "60";
    private static final Duration POLL = Duration.ofSeconds(1);

    /** Fills the volume from a tar on standard input. What it held before is moved aside. */
    private static final String FILL_VOLUME =
            """
            set -e
            cd "$1"
            if [ -n "$(ls -A)" ]; then
              aside=$(mktemp -d replaced-XXXXXX)
              find . -mindepth 1 -maxdepth 1 ! -name 'replaced-*' -exec mv -t "$aside" {} +
            fi
            tar -x -f - --strip-components=1
            sync -f .
            """;

    /** tar ends with 1 when a file changed while it was read, which a running server's do. */
    private static final String PACK_HOME =
            "cd " + HOME + " && { tar -c -f - conf data || [ $? = 1 ]; }";

    private final UpgradeFile file;
    private final Compose compose;
    private final Workspace workspace;
    private final CommandProcess processes;
    private final Credentials admin;
    private final boolean trialComparesContent;
    private final Consumer<String> log;
    private final ContainerAddresses addresses;

    /** A container's restarts mean nothing unless this run started it. */
    private final Set<String> started = ConcurrentHashMap.newKeySet();

    /** The definitions of the trial service that have served. */
    private final Set<JsonNode> proved = new HashSet<>();

    private @Nullable ReleaseImages releases;

    /**
     * Runs nothing yet. From now on, this process resolves the members' names by their containers.
     *
     * @param admin the login with which Nacos 2.x is tried
     */
    public ComposePlatform(
            UpgradeFile file,
            CommandProcess processes,
            Credentials admin,
            boolean trialComparesContent,
            Consumer<String> log) {
        this.file = file;
        this.compose = file.deployment(Compose.class).orElseThrow();
        this.workspace = new Workspace(processes.directory(), compose, file.companion());
        this.processes = processes;
        this.admin = admin;
        this.trialComparesContent = trialComparesContent;
        this.log = log;
        Map<String, String> services = new HashMap<>(Map.of(Workspace.TRIAL, Workspace.TRIAL));
        compose.services()
                .forEach((address, name) -> services.put(Workspace.member(address).host(), name));
        file.companion()
                .map(companion -> workspace.service(companion.address()))
                .ifPresent(name -> services.putIfAbsent(name, name));
        this.addresses = new ContainerAddresses(compose.project(), services);
        HostNames.askFirst(addresses);
    }

    @Override
    public CheckResult check(ClusterState cluster, int instances, Set<String> accepted)
            throws InterruptedException {
        try {
            Optional<Finding> remote = ComposeCheck.remoteEngine();
            return remote.isPresent()
                    ? CheckResult.of(List.of(remote.get()))
                    : checkAndSave(cluster, accepted);
        } catch (IOException e) {
            return CheckResult.of(List.of(ComposeCheck.unreadable(e)));
        }
    }

    private CheckResult checkAndSave(ClusterState cluster, Set<String> accepted)
            throws IOException, InterruptedException {
        ComposeModel model = Docker.resolve(Optional.of(compose.project()), workspace.sources());
        ComposeCheck check = new ComposeCheck(compose, model, Docker.containers());
        Optional<ReleaseImages> images = check.engineAndImages(file.way(), file.via());
        images.ifPresent(read -> releases = read);
        if (file.way() == Way.ROLLING) {
            images.ifPresent(read -> check.roll(cluster, read));
        }
        List<String> old =
                isStaged()
                        ? cluster.running(Software.NACOS_1)
                        : cluster.where(
                                node ->
                                        images.map(read -> node.runsBefore(read.target()))
                                                        .orElse(true)
                                                && check.runsOwnImage(
                                                        workspace.service(node.address())));
        check.helpers(file.companion(), Workspace.member(file.addresses().get(0)));
        for (String address : old) {
            log.accept("  checking " + address);
            check.node(address, workspace.service(address));
        }
        CheckResult settings =
                ContainerSettings.judge(
                        check.settings(),
                        !admin.isNone(),
                        images.map(ReleaseImages::target)
                                .filter(cluster::awaitsFirstNacos3)
                                .isPresent(),
                        accepted);
        // a faulty reading must not replace the one that the members were started from
        boolean sound =
                check.findings().isEmpty()
                        && check.settings().values().stream()
                                .allMatch(one -> one.report().findings().isEmpty());
        if (sound && !old.isEmpty()) {
            workspace.save(model);
            Optional<String> seed =
                    workspace.secretSeed(cluster.awaitsFirstNacos3(releases().target()));
            for (Map.Entry<String, ContainerSettings> node : check.settings().entrySet()) {
                workspace.save(
                        workspace.service(node.getKey()),
                        node.getValue().forRelease(releases().target(), seed));
            }
            if (!settings.embedded()) {
                settings =
                        settings.and(
                                check.database(workspace, old.get(0), releases().schemaVersion()));
            }
        }
        return new CheckResult(check.findings(), check.notes())
                .and(settings)
                .and(CheckResult.ofReleases(images.map(ReleaseImages::versions).orElse(List.of())));
    }

    @Override
    public TrafficControl traffic() {
        return new PacketFilter(file, new ContainerNetworks(file, compose.project(), workspace));
    }

    private boolean isStaged() {
        return file.way() == Way.STAGED;
    }

    /** Read once in each run, since the file may name other images than at the check. */
    private ReleaseImages releases() throws IOException, InterruptedException {
        if (releases == null) {
            Map<String, String> read = new LinkedHashMap<>();
            for (String image : ReleaseImages.named(file.via(), compose.nacos2Image())) {
                read.put(image, Docker.shellIn(image).nacosVersion());
            }
            releases = new ReleaseImages(read);
        }
        return releases;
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
            Action action = new Action(name, address, workspace.service(address));
            if (step.kind() == Step.Kind.RESTART) {
                action.restart();
            } else if (name.isOfSwap()) {
                action.swap(step, releases());
            } else {
                action.run();
            }
            started.add(name.key() + " " + address);
        } catch (IOException e) {
            throw new StepFailedException(
                    "%s for %s failed: %s".formatted(name.key(), address, e.getMessage()));
        } finally {
            addresses.forget();
        }
    }

    private Optional<Container> container(String service) throws IOException, InterruptedException {
        List<Container> found =
                Docker.containersOf(compose.project()).stream()
                        .filter(one -> one.serves(compose.project(), service))
                        .toList();
        if (found.size() > 1) {
            throw new IOException(
                    "the service %s has the containers %s. Remove the one that was never started"
                            .formatted(service, found));
        }
        return found.stream().findFirst();
    }

    /** One command for one service. */
    private final class Action {

        private final CommandName name;
        private final String address;
        private final String service;

        Action(CommandName name, String address, String service) {
            this.name = name;
            this.address = address;
            this.service = service;
        }

        void run() throws IOException, StepFailedException, InterruptedException {
            switch (name) {
                case CHECK_NODE -> {
                    workspace.settings(service);
                    execute(
                            List.of(
                                    "docker",
                                    "run",
                                    "--rm",
                                    "--network=none",
                                    compose.image(),
                                    "--version"));
                }
                case BACKUP_DATABASE -> {
                    workspace.backups();
                    String dump = Workspace.MOUNTED + "/backup/" + stamped("database", ".sql");
                    execute(
                            workspace.tool(
                                    service, "schema", "dump", "--home", HOME, "--out", dump));
                }
                case SCHEMA -> {
                    String version = releases().schemaVersion();
                    execute(
                            workspace.tool(
                                    service,
                                    "schema",
                                    "apply",
                                    "--home",
                                    HOME,
                                    "--to",
                                    version,
                                    "--sync-copies",
                                    "--journal",
                                    Workspace.MOUNTED + "/journal"));
                }
                case START_COMPANION ->
                        up(
                                workspace.composeHelpers(
                                        workspace.service(file.addresses().get(0))),
                                service);
                case STOP_COMPANION -> remove(service);
                case PROVE_NACOS2 -> prove();
                case BACKUP_RUNNING ->
                        existing()
                                .shell()
                                .save(
                                        PACK_HOME,
                                        workspace
                                                .backups()
                                                .resolve(stamped(service + "-running", ".tar")));
                case STOP_NACOS1 -> stop(NACOS1_STOP_SECONDS);
                case STOP_CATAMARAN, STOP_NACOS2 -> stop(STOP_SECONDS);
                case PREPARE_CATAMARAN -> {
                    keepData(Stage.CATAMARAN);
                    // only Nacos 1.3 needs it, and starting a JVM would lengthen the gap
                    if (workspace.settings(service).process().version().startsWith("1.3.")) {
                        onHome("for-catamaran");
                    }
                }
                case START_CATAMARAN -> start(Stage.CATAMARAN);
                case PREPARE_NACOS2 -> {
                    if (ComposeCheck.rebuildsLogs(compose.image())) {
                        onHome("rebuild-logs");
                    } else {
                        log.accept(
                                "  warning: %s holds an earlier Catamaran, so Nacos 2.x gets the raft logs as they are. Build the image again to have them rebuilt"
                                        .formatted(compose.image()));
                    }
                }
                case START_NACOS2 -> start(Stage.NACOS2);
                case PACK_RECORDS -> onHome("pack");
                case UNPACK_RECORDS -> onHome("unpack");
                case PREPARE_NACOS1 -> onHome("for-nacos1");
                case START_NACOS1 -> {
                    Optional<Container> original = withDataInLayer();
                    if (original.isPresent()) {
                        execute(List.of("docker", "start", original.get().id()));
                    } else {
                        start(Stage.NACOS1);
                    }
                }
                default -> throw new IllegalArgumentException(name + " is no command of Compose");
            }
        }

        /** Uses the files that made the container. Compose makes a new one if they have changed. */
        void restart() throws IOException, StepFailedException, InterruptedException {
            Container container = existing();
            List<String> project =
                    new ArrayList<>(
                            List.of(
                                    "docker",
                                    "compose",
                                    "--project-name=" + compose.project(),
                                    "--project-directory="
                                            + container.label("project.working_dir")));
            for (String source : container.label("project.config_files").split(",", -1)) {
                project.add("--file=" + source);
            }
            for (String variables : container.label("project.environment_file").split(",", -1)) {
                if (!variables.isEmpty()) {
                    project.add("--env-file=" + variables);
                }
            }
            if (name == CommandName.START_SAME) {
                up(project, service);
                return;
            }
            String image = Docker.imageOf(project, service);
            if (!Docker.imageId(image).equals(Optional.of(container.imageId()))) {
                throw new IOException(
                        "%s names the image %s, which is not the one that runs. Name the running one, or use catamaran upgrade"
                                .formatted(container.label("project.config_files"), image));
            }
            stop(NACOS1_STOP_SECONDS);
        }

        void swap(Step step, ReleaseImages images)
                throws IOException, StepFailedException, InterruptedException {
            switch (name) {
                case STOP_OLD, STOP_NEW -> stop(NACOS1_STOP_SECONDS);
                case PREPARE_NEW, RETURN_DERBY ->
                        onHome(
                                ReleaseImages.dataVerb(name, step, file.way(), address),
                                file.way() == Way.SINGLE
                                        ? processes.carriedRecords()
                                        : CommandProcess.Input.NONE);
                case START_NEW ->
                        up(workspace.compose(step.to(), images.requireImageOf(step.to())), service);
                case START_OLD -> {
                    Optional<Container> original = withDataInLayer();
                    if (original.isPresent()) {
                        execute(List.of("docker", "start", original.get().id()));
                        return;
                    }
                    onHome(
                            ReleaseImages.dataVerb(name, step, file.way(), address),
                            CommandProcess.Input.NONE);
                    Optional<String> hop = images.imageOf(step.from());
                    up(
                            hop.isPresent()
                                    ? workspace.compose(step.from(), hop.get())
                                    : workspace.compose(Stage.OLD),
                            service);
                }
                default -> throw new IllegalArgumentException(name + " is no command of Compose");
            }
        }

        private void execute(List<String> command)
                throws StepFailedException, InterruptedException {
            processes.run(name, address, List.of(command), CommandProcess.Input.NONE);
        }

        /** Runs a command that is no part of what {@code pack} or {@code unpack} transfers. */
        private void prepare(List<String> command, CommandProcess.Input input)
                throws StepFailedException, InterruptedException {
            processes.run(CommandName.PREPARE_CATAMARAN, address, List.of(command), input);
        }

        private Container existing() throws IOException, InterruptedException {
            return container(service)
                    .orElseThrow(
                            () -> new IOException("the service " + service + " has no container"));
        }

        private void up(List<String> project, String target)
                throws StepFailedException, InterruptedException {
            execute(join(project, "up", "--detach", "--no-deps", "--no-build", target));
        }

        private void start(Stage stage)
                throws IOException, StepFailedException, InterruptedException {
            up(workspace.compose(stage), service);
        }

        private void stop(String seconds)
                throws IOException, StepFailedException, InterruptedException {
            Optional<Container> container = container(service);
            if (container.isPresent()) {
                execute(List.of("docker", "stop", "-t", seconds, container.get().id()));
            }
        }

        private void remove(String helper)
                throws IOException, StepFailedException, InterruptedException {
            Optional<Container> container = container(helper);
            if (container.isPresent()) {
                execute(List.of("docker", "rm", "--force", "--volumes", container.get().id()));
            }
        }

        /** The service's container, if its records would be lost with it. */
        private Optional<Container> withDataInLayer() throws IOException, InterruptedException {
            ComposeModel model = workspace.model();
            return model.keepsData(service)
                    ? Optional.empty()
                    : container(service).filter(one -> !one.hasVolume(model.dataVolume(service)));
        }

        /**
         * Copies the data of a stopped container that has no volume for it to the backups and to a
         * volume. Only then is the container replaced, by one of this stage that is not started.
         */
        private void keepData(Stage stage)
                throws IOException, StepFailedException, InterruptedException {
            Optional<Container> old = withDataInLayer();
            if (old.isEmpty()) {
                return;
            }
            if (old.get().isRunning()) {
                throw new IOException(old.get() + " runs again, so its data cannot be copied");
            }
            Path copy = workspace.backups().resolve(stamped(service + "-stopped", ".tar"));
            try (OutputStream out = Files.newOutputStream(copy)) {
                Docker.stream(List.of("docker", "cp", old.get().id() + ":" + DATA, "-"), out);
            }
            prepare(
                    List.of(
                            "docker",
                            "run",
                            "--rm",
                            "--interactive",
                            "--network=none",
                            "--volume=" + workspace.model().dataVolume(service) + ":" + DATA,
                            "--entrypoint=sh",
                            compose.image(),
                            "-c",
                            FILL_VOLUME,
                            "sh",
                            DATA),
                    out -> Files.copy(copy, out));
            create(stage);
        }

        private void create(Stage stage)
                throws IOException, StepFailedException, InterruptedException {
            prepare(
                    join(
                            workspace.compose(stage),
                            "up",
                            "--no-start",
                            "--no-deps",
                            "--no-build",
                            service),
                    CommandProcess.Input.NONE);
        }

        /** Runs an action of {@code upgrade home} on the data of the stopped container. */
        private void onHome(String action)
                throws IOException, StepFailedException, InterruptedException {
            onHome(List.of("upgrade", "home", action, HOME), CommandProcess.Input.NONE);
        }

        private void onHome(List<String> verb, CommandProcess.Input input)
                throws IOException, StepFailedException, InterruptedException {
            Stage old = isStaged() ? Stage.NACOS1 : Stage.OLD;
            keepData(old);
            if (container(service).isEmpty()) {
                create(old);
            }
            List<String> start =
                    List.of(
                            "docker",
                            "run",
                            "--rm",
                            "--interactive",
                            "--network=none",
                            "--log-driver=none",
                            "--volumes-from=" + existing().id(),
                            compose.image());
            processes.run(name, address, List.of(join(start, verb.toArray(String[]::new))), input);
        }

        private void prove() throws IOException, StepFailedException, InterruptedException {
            JsonNode definition = workspace.helpers(service).service(Workspace.TRIAL);
            if (proved.contains(definition)) {
                log.accept("  its Nacos 2.x is set up exactly like one that has served");
                return;
            }
            remove(Workspace.TRIAL);
            up(workspace.composeHelpers(service), Workspace.TRIAL);
            addresses.forget();
            try {
                exerciseTrial();
                proved.add(definition);
            } catch (IOException e) {
                Optional<Container> trial = container(Workspace.TRIAL);
                throw new StepFailedException(
                        "Nacos 2.x with the settings of %s: %s. Its log:\n%s"
                                .formatted(
                                        address,
                                        e.getMessage(),
                                        trial.isPresent() ? Docker.logTail(trial.get()) : ""));
            } finally {
                remove(Workspace.TRIAL);
            }
        }

        private void exerciseTrial() throws IOException, InterruptedException {
            Member node = Workspace.member(address);
            ServerAddress trial =
                    new ServerAddress(
                            "http://" + Workspace.TRIAL + ":" + node.port(), file.contextPath());
            long deadline = Ticker.SYSTEM.nowMs() + file.times().start().toMillis();
            while (!TrialStart.isReady(trial)) {
                if (container(Workspace.TRIAL).map(Container::hasEnded).orElse(true)) {
                    throw new IOException("it did not start");
                }
                if (Ticker.SYSTEM.nowMs() > deadline) {
                    throw new IOException("it was not ready within timeouts.start");
                }
                Ticker.SYSTEM.pause(POLL);
            }
            workspace.settings(service).exerciseTrial(trial, node, admin, trialComparesContent);
        }
    }

    private static String stamped(String name, String ending) {
        return name + "-" + Instant.now().toString().replaceAll("[-:]|\\.\\d+", "") + ending;
    }

    @Override
    public Optional<String> logIfEnded(CommandName start, String address)
            throws InterruptedException {
        if (!started.contains(start.key() + " " + address)) {
            return Optional.empty();
        }
        try {
            Optional<Container> ended =
                    container(workspace.service(address)).filter(Container::hasEnded);
            return ended.isPresent() ? Optional.of(Docker.logTail(ended.get())) : Optional.empty();
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    @Override
    public boolean isStopped(String address) throws InterruptedException {
        try {
            return container(workspace.service(address)).filter(Container::isRunning).isEmpty();
        } catch (IOException unknown) {
            return false;
        }
    }

    /** The data is copied, and Compose makes and starts a container. */
    @Override
    public Duration extraWriteGap() {
        return Duration.ofSeconds(5);
    }

    @Override
    public List<String> leftBehind(boolean upgraded) {
        String folder =
                "%s holds the saved settings with their secrets, and in backup/ the database's dump and each server's data."
                        .formatted(workspace.folder());
        Path source = workspace.sources().get(0);
        String next;
        if (!isStaged()) {
            next =
                    upgraded
                            ? "Use %s in place of %s from now on: docker compose up on the old file would start the old release again."
                                    .formatted(
                                            workspace.file(
                                                    releases == null
                                                            ? "VERSION"
                                                            : releases.target()),
                                            source)
                            : "Do not run docker compose up on %s. Once every server runs its first release again, use %s in its place, if the driver has written that."
                                    .formatted(source, workspace.file(Stage.OLD));
        } else if (upgraded) {
            next =
                    "Use %s in place of %s from now on: docker compose up on the old file would start Nacos 1.x again."
                            .formatted(workspace.file(Stage.NACOS2), source);
        } else if (Files.exists(workspace.file(Stage.CATAMARAN))) {
            next =
                    "Do not run docker compose up on %s: it would start Nacos 1.x, and without a volume for data if it names none. After a rollback, use %s in its place."
                            .formatted(source, workspace.file(Stage.NACOS1));
        } else {
            return List.of(folder);
        }
        // the operator must see this even without opening the report
        log.accept(next);
        return List.of(folder, next);
    }
}
