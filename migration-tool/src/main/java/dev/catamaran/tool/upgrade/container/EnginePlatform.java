package dev.catamaran.tool.upgrade.container;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;
import static dev.catamaran.tool.upgrade.container.DockerEngine.join;

import dev.catamaran.registry.settings.JobToken;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.file.EngineDeployment;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.live.SchemaAnswer;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.platform.Cleanup;
import dev.catamaran.tool.upgrade.platform.DataChange;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.platform.ServerControl;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import dev.catamaran.tool.upgrade.platform.TrialClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.traffic.AccessLogScript;
import dev.catamaran.tool.upgrade.traffic.Bash;
import dev.catamaran.tool.upgrade.traffic.HealthCheckLogScript;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import dev.catamaran.tool.upgrade.traffic.ScriptedSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stops, starts and inspects servers on Docker engines. A subclass says how their containers are
 * made.
 */
public abstract class EnginePlatform implements ServerControl {

    public static final String DATA = HOME + "/data";

    /** Where a container of Catamaran finds the saved settings. */
    public static final String SAVED_SETTINGS = "/etc/catamaran-settings.json";

    public static final String JOB_TOKEN = "/etc/" + JobToken.FILE;

    static final String PACK_HOME = "cd " + HOME + " && " + ContainerShell.tar("-c -f - conf data");

    /** Ends the name of the file that records that a node's health check passed before a stop. */
    static final String WAS_HEALTHY = ".was-healthy";

    protected final PlatformContext context;
    protected final UpgradeFile file;
    protected final SavedFiles saved;
    private final EngineDeployment deployment;
    private final ContainerAddresses addresses;
    private final Set<String> provedTrials = ConcurrentHashMap.newKeySet();
    private @Nullable ReleaseImages releases;

    /** From now on, this process resolves the members' names by these addresses. */
    protected EnginePlatform(
            PlatformContext context, SavedFiles saved, ContainerAddresses addresses) {
        this.context = context;
        this.file = context.file();
        this.saved = saved;
        this.addresses = addresses;
        this.deployment = file.deployment(EngineDeployment.class).orElseThrow();
        HostNames.askFirst(addresses);
    }

    /** The port of a trial that shares the machine's ports with the servers and the companion. */
    public static int trialPort(Collection<String> addresses) {
        Stream<Member> members = addresses.stream().map(EnginePlatform::member);
        return members.mapToInt(Member::port).max().orElseThrow() + 20;
    }

    /** An address of the upgrade file, whose reader has checked its form. */
    public static Member member(String address) {
        return Member.parse(address).orElseThrow();
    }

    /** The engine of a node or of the companion. */
    protected abstract DockerEngine engine(String address);

    @Override
    public void saveProgress(Optional<String> json) throws IOException {
        saved.saveProgress(json);
    }

    @Override
    public Optional<String> readProgress() throws IOException {
        return saved.readProgress();
    }

    @Override
    public void saveJobToken(String token) throws IOException {
        saved.saveJobToken(token);
    }

    @Override
    public Optional<String> readJobToken() throws IOException {
        return saved.readJobToken();
    }

    /** The name of a node in the saved files. */
    protected abstract String name(String address);

    /** The container of a node or of the companion, running or not. */
    protected abstract Optional<Container> container(String address)
            throws IOException, InterruptedException;

    /** The volume that the driver gives a node whose data is in its container. */
    protected abstract Optional<String> addedVolume(String address) throws IOException;

    /** Replaces the container, unless it is that of this server already. */
    protected abstract void create(Request request, ServerRole server, boolean start)
            throws IOException, StepFailedException, InterruptedException;

    /** A text that is equal for nodes whose trial starts would be. */
    protected abstract String trialDefinition(String address)
            throws IOException, InterruptedException;

    /** Returns the address at which the driver reaches the trial server. */
    protected abstract Member startTrial(Request request)
            throws IOException, StepFailedException, InterruptedException;

    protected abstract Optional<Container> trial(String address)
            throws IOException, InterruptedException;

    /** Runs {@code catamaran schema check --json} with a node's saved settings and network. */
    protected abstract Output checkSchema(String address, List<String> options)
            throws IOException, InterruptedException;

    /**
     * Runs {@code catamaran schema columns --json} in the same way, with the jar of this JDBC
     * driver.
     */
    protected abstract Output readColumns(String address, Input driver)
            throws IOException, InterruptedException;

    protected abstract EngineCheck newCheck() throws IOException, InterruptedException;

    @Override
    public CheckResult check(ClusterState cluster, int instances, Set<String> accepted)
            throws InterruptedException {
        try {
            EngineCheck check = newCheck();
            List<Finding> badPlugins = check.addPlugins(context);
            if (!badPlugins.isEmpty()) {
                return CheckResult.of(badPlugins);
            }
            Optional<ReleaseImages> images =
                    check.images(deployment.nacos2Image(), file.hasMembers());
            releases = images.orElse(null);
            return check.runAndSave(this, images, cluster, accepted);
        } catch (IOException e) {
            return CheckResult.of(EngineCheck.unreadable(deployment instanceof Compose, e));
        }
    }

    /** Read once in each run, since the file may name other images than at the check. */
    protected synchronized ReleaseImages releases() throws IOException, InterruptedException {
        if (releases == null) {
            Map<String, String> read = new LinkedHashMap<>();
            for (String image : ReleaseImages.named(file.via(), deployment.nacos2Image())) {
                read.put(image, engine(file.addresses().get(0)).shellIn(image).nacosVersion());
            }
            releases = new ReleaseImages(read);
        }
        return releases;
    }

    /** For advice, which must not fail. */
    protected String targetForAdvice() {
        try {
            return knownTarget().orElse("VERSION");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "VERSION";
        }
    }

    @Override
    public String target() throws IOException, InterruptedException {
        return releases().target();
    }

    @Override
    public Optional<ProcessSettings> savedSettings(String address) throws IOException {
        return Optional.of(settings(address).process());
    }

    @Override
    public Set<String> databaseDigests() throws IOException, InterruptedException {
        return SchemaAnswer.digests(checkSchema(file.addresses().get(0), List.of("--digests")));
    }

    protected ContainerSettings settings(String address) throws IOException {
        return saved.settings(name(address));
    }

    protected Container existing(String address) throws IOException, InterruptedException {
        return container(address)
                .orElseThrow(() -> new IOException(name(address) + " has no container"));
    }

    ContainerShell shell(String address) throws IOException, InterruptedException {
        return engine(address).shell(existing(address));
    }

    protected void execute(Request request, List<String> command, Input input)
            throws StepFailedException, InterruptedException {
        try {
            engine(request.address()).change(request, command, input);
        } finally {
            addresses.forget();
        }
    }

    /** Runs a docker command on a container, if there is one. */
    protected void docker(Request request, Optional<Container> container, String... arguments)
            throws StepFailedException, InterruptedException {
        if (container.isPresent()) {
            List<String> command = join(List.of("docker"), arguments);
            execute(request, join(command, container.get().id()), Input.NONE);
        }
    }

    @Override
    public void checkNode(Request request)
            throws IOException, StepFailedException, InterruptedException {
        saved.settings(name(request.address()));
        execute(request, DockerEngine.runOnce(deployment.image(), "--version"), Input.NONE);
    }

    @Override
    public void backUp(Request request, ServerRole server)
            throws IOException, InterruptedException {
        String address = request.address();
        Path backup = SavedFiles.backup(saved.folder(), name(address) + "-running", ".tar");
        shell(address).saveArchive(PACK_HOME, backup);
    }

    @Override
    public void stop(Request request, ServerRole server)
            throws IOException, StepFailedException, InterruptedException {
        if (server == ServerRole.NEW) {
            // no server could follow without them
            saved.settings(name(request.address()));
        }
        Optional<Container> container = container(request.address());
        if (container.filter(one -> one.health().equals("healthy")).isPresent()) {
            saved.write(name(request.address()) + WAS_HEALTHY, "");
        }
        switch (server) {
            case COMPANION -> docker(request, container, "rm", "--force", "--volumes");
            case MEMBER, NACOS2 -> docker(request, container, "stop", "-t", "60");
            // Nacos closes its ports and its raft at once, and then waits for idle threads.
            // In images up to 1.4.2 it never gets the signal.
            case NACOS1, OLD, NEW, SAME -> docker(request, container, "stop", "-t", "3");
        }
    }

    @Override
    public void start(Request request, ServerRole server, String variable)
            throws IOException, StepFailedException, InterruptedException {
        if (server != ServerRole.COMPANION && server != ServerRole.SAME) {
            Optional<Container> original = withDataInLayer(request.address());
            if (original.isPresent() && (server == ServerRole.NACOS1 || server == ServerRole.OLD)) {
                docker(request, original, "start");
                return;
            }
            copyToVolume(request, original);
        }
        create(request, server, true);
    }

    @Override
    public void changeData(
            Request request, DataChange change, List<String> options, Optional<Path> input)
            throws IOException, StepFailedException, InterruptedException {
        String address = request.address();
        Optional<Container> original = withDataInLayer(address);
        if (change == DataChange.PUT_BACK && original.isPresent()) {
            return;
        }
        Optional<Container> running = container(address).filter(Container::isRunning);
        if (running.isPresent()) {
            if (change == DataChange.PUT_BACK
                    && !running.get().imageName().equals(releases().requireImageOf(request.to()))) {
                // an earlier attempt has started the old release already
                return;
            }
            throw new IOException(running.get() + " runs again, so its data cannot be changed");
        }

        if (original.isPresent() || container(address).isEmpty()) {
            // under another name, since pack and unpack transfer all input and output
            Request preparation =
                    new Request(CommandName.BACKUP_HOME, address, request.from(), request.to());
            copyToVolume(preparation, original);
            boolean isSwap = request.command().isOfSwap();
            create(preparation, isSwap ? ServerRole.OLD : ServerRole.NACOS1, false);
        }
        String volumes = "--volumes-from=" + existing(address).id();
        List<String> tool = DockerEngine.runOnce(volumes, deployment.image());
        execute(request, join(tool, change.verb(HOME, options)), Input.of(input));
    }

    /** The node's container, if its records would be lost with it. */
    private Optional<Container> withDataInLayer(String address)
            throws IOException, InterruptedException {
        Optional<String> volume = addedVolume(address);
        return volume.isEmpty()
                ? Optional.empty()
                : container(address).filter(one -> !one.hasVolume(volume.get()));
    }

    /** Copies the data of such a container to the backups and to its new volume. */
    private void copyToVolume(Request request, Optional<Container> original)
            throws IOException, StepFailedException, InterruptedException {
        if (original.isEmpty()) {
            return;
        }
        if (original.get().isRunning()) {
            throw new IOException(original.get() + " runs again, so its data cannot be copied");
        }
        String address = request.address();
        Path copy = SavedFiles.backup(saved.folder(), name(address) + "-stopped", ".tar");
        List<String> read = List.of("docker", "cp", original.get().id() + ":" + DATA, "-");
        try (OutputStream out = Files.newOutputStream(copy)) {
            engine(address).stream(read, Input.NONE, out);
        }
        String volume = "--volume=" + addedVolume(address).orElseThrow() + ":" + DATA;
        String fill = Bash.script("container/fill-volume.sh", "--strip-components=1");
        List<String> command =
                DockerEngine.runOnce(volume, "--entrypoint=sh", deployment.image(), "-c", fill);
        execute(request, command, Input.of(Optional.of(copy)));
    }

    @Override
    public void prove(Request request)
            throws IOException, StepFailedException, InterruptedException {
        String address = request.address();
        String definition = trialDefinition(address);
        if (provedTrials.contains(definition)) {
            context.log().accept("  its target is set up exactly like one that has served");
            return;
        }
        docker(request, trial(address), "rm", "--force", "--volumes");
        TrialClient.Exercise exercise =
                context.trial()
                        .begin(member(address), file.contextPath(), settings(address).report());
        try {
            exerciseTrial(address, startTrial(request), exercise);
            provedTrials.add(definition);
        } catch (IOException e) {
            Optional<Container> trial = trial(address);
            String log = trial.isPresent() ? engine(address).logTail(trial.get()) : "";
            throw new StepFailedException(
                    "the target with the settings of %s: %s. Its log:\n%s"
                            .formatted(address, e.getMessage(), log));
        } finally {
            docker(request, trial(address), "rm", "--force", "--volumes");
        }
    }

    /** A killed run may have left a trial server running on the production database. */
    @Override
    public void finish(Request request) throws IOException, InterruptedException {
        for (String address : file.addresses()) {
            Optional<Container> trial = trial(address);
            if (trial.isPresent()) {
                engine(address)
                        .ask(List.of("docker", "rm", "--force", "--volumes", trial.get().id()));
            }
        }
    }

    private boolean hasTrialStarted(String address) throws IOException, InterruptedException {
        Optional<Container> trial = trial(address);
        return trial.isPresent()
                && settings(address).hasStarted(engine(address).output(trial.get()));
    }

    private void exerciseTrial(String address, Member trial, TrialClient.Exercise exercise)
            throws IOException, InterruptedException {
        ServerAddress server = new ServerAddress("http://" + trial, file.contextPath());
        long deadline = context.ticker().nowMs() + file.times().start().toMillis();
        while (!context.trial().isReady(server) || !hasTrialStarted(address)) {
            if (trial(address).map(Container::hasEnded).orElse(true)) {
                throw new IOException("it did not start");
            }
            if (context.ticker().nowMs() > deadline) {
                throw new IOException("it did not answer at " + trial + " within timeouts.start");
            }
            context.ticker().pause(Duration.ofSeconds(1));
        }
        context.reportTrial(address, exercise.run(server));
    }

    @Override
    public Optional<String> logIfEnded(Request request, ServerRole server)
            throws IOException, InterruptedException {
        Container container = container(request.address()).orElse(null);
        if (container == null) {
            return Optional.empty();
        }
        DockerEngine engine = engine(request.address());
        if (container.hasEnded()) {
            return Optional.of(engine.logTail(container));
        }
        return request.mayStartHalf()
                ? ContainerLog.ifHalfStarted(engine.output(container), container.variables())
                : Optional.empty();
    }

    /** A health check that already failed for the old server says nothing about the new one. */
    @Override
    public List<String> probeProblems(String address) throws IOException, InterruptedException {
        if (Files.notExists(saved.folder().resolve(name(address) + WAS_HEALTHY))) {
            return List.of();
        }
        Container container = existing(address);
        return container.health().matches("|healthy")
                ? List.of()
                : List.of(
                        "its health check passed before, and now says %s. See State.Health in docker inspect %s"
                                .formatted(container.health(), container));
    }

    @Override
    public Duration probeDelay(String address) throws IOException, InterruptedException {
        return Duration.ofNanos(
                existing(address).json().at("/Config/Healthcheck/Interval").asLong(0));
    }

    @Override
    public boolean isStopped(String address) throws InterruptedException {
        try {
            return container(address).filter(Container::isRunning).isEmpty();
        } catch (IOException unknown) {
            return false;
        }
    }

    @Override
    public TrafficControl traffic() {
        return new PacketFilter(file, networks());
    }

    @Override
    public SettingsControl settingsControl() {
        return ScriptedSettings.inContainers(networks()::shell);
    }

    private ContainerNetworks networks() {
        return new ContainerNetworks(file, this, deployment.image());
    }

    /** The data is copied, and a container is made and started. */
    @Override
    public Duration extraWriteGap() {
        return Duration.ofSeconds(5);
    }

    @Override
    public String accessLog(String address) throws IOException, InterruptedException {
        return shell(address).text(AccessLogScript.of(file.contextPath()));
    }

    @Override
    public String healthCheckLog(String address) throws IOException, InterruptedException {
        return shell(address).text(HealthCheckLogScript.TEXT);
    }

    @Override
    public Cleanup cleanup() {
        return new EngineCleanup(this);
    }

    @Override
    public void requireWayBack(String release) throws IOException {
        saved.settings(name(file.addresses().get(0)));
    }

    @Override
    public String releaseIn(String image) throws IOException, InterruptedException {
        for (String address : file.addresses()) {
            if (engine(address).imageId(image).isEmpty()) {
                throw new IOException(engine(address) + " lacks " + image);
            }
        }
        return engine(file.addresses().get(0)).shellIn(image).nacosVersion();
    }

    @Override
    public String schemaIn(String image, String database) throws IOException, InterruptedException {
        return engine(file.addresses().get(0)).shellIn(image).nacosSchema(database);
    }

    @Override
    public List<String> pluginsIn(String image) throws IOException, InterruptedException {
        return engine(file.addresses().get(0)).shellIn(image).nacosPlugins();
    }

    @Override
    public Map<String, Set<String>> databaseColumns() throws IOException, InterruptedException {
        String address = file.addresses().get(0);
        ByteArrayOutputStream driver = new ByteArrayOutputStream();
        shell(address).copyJdbcDriver(settings(address).process(), driver);
        return SchemaAnswer.columns(readColumns(address, driver::writeTo));
    }

    @Override
    public Optional<String> targetRelease() {
        try {
            return existing(file.addresses().get(0)).imageName().equals(deployment.nacos2Image())
                    ? Optional.of(target())
                    : Optional.empty();
        } catch (IOException unknown) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    protected boolean targetsNacos3() throws IOException {
        Map<String, String> variables = settings(file.addresses().get(0)).nacos2();
        return variables.getOrDefault("SPRING_APPLICATION_JSON", "").contains(Nacos3Settings.PORT);
    }
}
