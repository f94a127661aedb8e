package dev.catamaran.tool.upgrade.docker;

import static dev.catamaran.tool.upgrade.container.DockerEngine.join;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.companion.ImageVariables;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.container.ComposeChanges;
import dev.catamaran.tool.upgrade.container.ConsolePorts;
import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.container.ContainerAddresses;
import dev.catamaran.tool.upgrade.container.ContainerShell;
import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.container.EngineCheck;
import dev.catamaran.tool.upgrade.container.EnginePlatform;
import dev.catamaran.tool.upgrade.container.ImageName;
import dev.catamaran.tool.upgrade.container.SavedFiles;
import dev.catamaran.tool.upgrade.file.DockerRun;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.process.Ssh;
import dev.catamaran.tool.upgrade.settings.StoredVariables;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The platform {@code docker}: containers are made by {@code docker create}, with the options of
 * the operator's.
 */
public final class DockerPlatform extends EnginePlatform {

    private static final String TRIAL = "-upgrade-trial";

    /** A file in the driver's folder, while a restart must create each container again. */
    private static final String SECURING = "variables-changed";

    private final DockerHosts hosts;
    private final DockerRun docker;

    public DockerPlatform(PlatformContext context) {
        this(context, hosts(context));
    }

    private DockerPlatform(PlatformContext context, DockerHosts hosts) {
        super(
                context,
                new SavedFiles(
                        context.directory().resolve(hosts.docker().dir()).normalize(),
                        "If upgrade cleanup has removed it, the old release is gone. Otherwise,"
                                + " name the folder that the upgrade began with as docker.dir"),
                addresses(hosts, context.file()));
        this.hosts = hosts;
        this.docker = hosts.docker();
    }

    private static DockerHosts hosts(PlatformContext context) {
        DockerRun docker = context.file().deployment(DockerRun.class).orElseThrow();
        return new DockerHosts(
                docker,
                context.programs(),
                new Ssh(docker.sshConfig().map(context.directory()::resolve)));
    }

    /** A host that several servers share is the machine, and any other local one is a container. */
    private static ContainerAddresses addresses(DockerHosts hosts, UpgradeFile file) {
        Map<String, Predicate<Container>> owners = new HashMap<>();
        List<String> addresses = new ArrayList<>(file.addresses());
        file.companion().ifPresent(companion -> addresses.add(companion.address()));
        List<String> names = addresses.stream().map(address -> member(address).host()).toList();
        for (String address : addresses) {
            String host = member(address).host();
            DockerRun.Location location = hosts.docker().at(address);
            if (names.indexOf(host) == names.lastIndexOf(host) && location.ssh().isEmpty()) {
                owners.put(host, one -> one.name().equals(location.name()));
            }
        }
        return new ContainerAddresses(
                DockerEngine.local(hosts.programs()), "status=running", owners);
    }

    @Override
    protected DockerEngine engine(String address) {
        return hosts.engine(address);
    }

    @Override
    public void logIn(String address) throws IOException, InterruptedException {
        engine(address).logIn();
    }

    @Override
    protected String name(String address) {
        return hosts.name(address);
    }

    @Override
    protected Optional<Container> container(String address)
            throws IOException, InterruptedException {
        return hosts.container(address);
    }

    @Override
    protected EngineCheck newCheck() throws IOException, InterruptedException {
        return new DockerCheck(hosts);
    }

    private SavedContainer original(String address) throws IOException {
        return SavedContainer.read(saved, name(address));
    }

    @Override
    protected Optional<String> addedVolume(String address) throws IOException {
        return original(address).volume();
    }

    @Override
    protected void create(Request request, ServerRole server, boolean start)
            throws IOException, StepFailedException, InterruptedException {
        String address = request.address();
        switch (server) {
            case MEMBER -> createMember(request);
            case NACOS2 -> create(request, nacos(address, docker.nacos2Image(), false));
            case NEW -> create(request, release(address, request.to()));
            case NACOS1, OLD -> {
                if (!file.via().isEmpty() && releases().imageOf(request.from()).isPresent()) {
                    create(request, release(address, request.from()));
                } else {
                    createOriginal(request);
                }
            }
            case COMPANION -> create(request, companion(address));
            case SAME -> {
                if (Files.exists(saved.folder().resolve(SECURING))) {
                    create(request, nacos(address, docker.nacos2Image(), targetsNacos3()));
                }
            }
        }
        if (start) {
            execute(request, List.of("docker", "start", docker.at(address).name()), Input.NONE);
        }
    }

    private void create(Request request, ContainerDefinition definition)
            throws IOException, StepFailedException, InterruptedException {
        execute(request, definition.createCommand(), definition.createInput());
        for (String network : definition.networks().keySet()) {
            Optional<Container> made = engine(request.address()).container(definition.name());
            if (made.isEmpty() || !made.get().networks().has(network)) {
                execute(request, definition.connectCommand(network), Input.NONE);
            }
        }
    }

    private ContainerDefinition release(String address, String release)
            throws IOException, InterruptedException {
        String image = releases().requireImageOf(release);
        return nacos(address, image, Trait.NACOS_3.test(release));
    }

    private ContainerDefinition nacos(String address, String image, boolean isNacos3)
            throws IOException {
        ContainerDefinition next =
                original(address)
                        .successor(image, saved.forImage(settings(address), image).nacos2());
        return isNacos3 ? next.forNacos3(ConsolePorts.saved(saved, name(address))) : next;
    }

    private void createOriginal(Request request)
            throws IOException, StepFailedException, InterruptedException {
        SavedContainer original = original(request.address());
        ContainerDefinition definition = original.durable();
        Optional<Container> now = container(request.address());
        // the operator's own container can simply start again, unless its data has moved
        if (now.filter(one -> one.id().equals(original.id()) && original.volume().isEmpty())
                .isPresent()) {
            return;
        }
        DockerEngine engine = engine(request.address());
        Optional<String> pinned = engine.imageId(original.pinnedImage());
        boolean sameName =
                pinned.isEmpty()
                        ? !ImageName.floats(definition.image())
                        : pinned.equals(engine.imageId(definition.image()));
        String image = sameName ? definition.image() : original.pinnedImage();
        create(request, definition.withImage(image, Map.of()));
        if (original.editedFiles().length > 0) {
            List<String> copy = List.of("docker", "cp", "-", definition.name() + ":/");
            execute(request, copy, out -> out.write(original.editedFiles()));
        }
    }

    private void createMember(Request request)
            throws IOException, StepFailedException, InterruptedException {
        String address = request.address();
        Map<String, String> variables = settings(address).memberAt(address, file.companion());
        variables.put(ProcessSettings.VARIABLE, SAVED_SETTINGS);
        ContainerDefinition member = original(address).successor(docker.image(), variables);
        create(request, member);
        String script = Resources.text("docker/copy-in.sh");
        String to = member.name() + ":" + SAVED_SETTINGS;
        Optional<String> token = saved.readJobToken();
        if (token.isPresent()) {
            List<String> copy =
                    List.of("sh", "-c", script, "copy-in", member.name() + ":" + JOB_TOKEN);
            execute(request, copy, out -> out.write(token.get().getBytes(UTF_8)));
        }
        execute(request, List.of("sh", "-c", script, "copy-in", to), settingsInput(address));
    }

    private Input settingsInput(String address) throws IOException {
        byte[] json = settings(address).process().toJson();
        return out -> out.write(json);
    }

    private ContainerDefinition companion(String address) throws IOException {
        String first = file.addresses().get(0);
        Member at = member(address);
        ContainerDefinition companion =
                helper(first, docker.at(address).name(), settings(first).companion(), at.port())
                        .with(List.of("--restart=unless-stopped"));
        return at.host().equals(member(first).host())
                ? published(first, companion, at.port(), at.port() + 1000, at.port() + 1001)
                : companion.with(List.of("--network-alias=" + at.host()));
    }

    private ContainerDefinition helper(
            String node, String name, Map<String, String> variables, int port) throws IOException {
        return original(node)
                .definition()
                .helper(name)
                .withImage(docker.nacos2Image(), ImageVariables.atPort(variables, port));
    }

    /** Publishes a helper's ports only where the server's is, since it serves the same configs. */
    private ContainerDefinition published(String node, ContainerDefinition helper, int... ports)
            throws IOException {
        return helper.with(original(node).definition().publishLike(member(node).port(), ports));
    }

    private ContainerDefinition trialOf(String address) throws IOException {
        int port = trialPort(file.addresses());
        ContainerDefinition trial =
                helper(address, docker.at(address).name() + TRIAL, settings(address).trial(), port);
        return engine(address).isLocal() ? trial : published(address, trial, port);
    }

    @Override
    protected String trialDefinition(String address) throws IOException {
        return engine(address) + " " + trialOf(address).digest();
    }

    @Override
    protected Member startTrial(Request request)
            throws IOException, StepFailedException, InterruptedException {
        String address = request.address();
        ContainerDefinition trial = trialOf(address);
        create(request, trial);
        execute(request, List.of("docker", "start", trial.name()), Input.NONE);
        String host =
                engine(address).isLocal()
                        ? trial(address)
                                .flatMap(one -> one.addresses().stream().findFirst())
                                .orElseThrow(() -> new IOException("it did not start"))
                        : member(address).host();
        return new Member(host, trialPort(file.addresses()));
    }

    @Override
    protected Optional<Container> trial(String address) throws IOException, InterruptedException {
        return engine(address).container(docker.at(address).name() + TRIAL);
    }

    /** In the server's own network, the database has the same name and sees the same caller. */
    private List<String> schema(String address, String... words) throws IOException {
        ContainerDefinition server = original(address).definition();

        List<String> run = List.of("docker", "run", "--rm", "-i", "--log-driver=none");
        run = join(run, "--entrypoint=sh", "--network=container:" + server.name());
        run = join(run, server.sharedMounts());
        run = join(run, docker.image(), "-c", Resources.text("docker/schema.sh"), "schema");
        return join(run, words);
    }

    @Override
    protected Output checkSchema(String address, List<String> options)
            throws IOException, InterruptedException {
        return engine(address)
                .attempt(join(schema(address, "check", "--json"), options), settingsInput(address));
    }

    @Override
    protected Output readColumns(String address, Input driver)
            throws IOException, InterruptedException {
        String settings = Files.readString(saved.processFile(name(address))).replace('\n', ' ');
        Input both =
                out -> {
                    out.write((settings + "\n").getBytes(UTF_8));
                    driver.writeTo(out);
                };
        return engine(address).attempt(schema(address, "columns", "--json", "--driver=-"), both);
    }

    @Override
    public void dumpDatabase(Request request) throws IOException, InterruptedException {
        Path dump = SavedFiles.backup(saved.folder(), "database", ".sql");
        String node = request.address();
        ContainerShell tool =
                (verb, out) -> engine(node).stream(schema(node, verb), settingsInput(node), out);
        tool.saveWhole("dump", dump);
    }

    @Override
    public void applySchema(Request request, List<String> options)
            throws IOException, StepFailedException, InterruptedException {
        String address = request.address();
        execute(request, join(schema(address, "apply"), options), settingsInput(address));
    }

    /** The server may be stopped, so this joins its networks as the trial does. */
    @Override
    public void convertConfigs(Request request, List<String> options)
            throws IOException, StepFailedException, InterruptedException {
        String address = request.address();
        ContainerDefinition helper =
                original(address).definition().helper(docker.at(address).name() + "-convert");
        engine(address).attempt(List.of("docker", "rm", "--force", helper.name()), Input.NONE);
        List<String> create =
                List.of(
                        "docker",
                        "create",
                        "--rm",
                        "-i",
                        "--log-driver=none",
                        "--entrypoint=sh",
                        "--name=" + helper.name());
        create =
                join(
                        join(create, helper.options()),
                        docker.image(),
                        "-c",
                        Resources.text("docker/schema.sh"),
                        "schema",
                        "convert");
        execute(request, join(create, options), Input.NONE);
        for (String network : helper.networks().keySet()) {
            execute(request, helper.connectCommand(network), Input.NONE);
        }
        execute(
                request,
                List.of("docker", "start", "--attach", "-i", helper.name()),
                settingsInput(address));
    }

    /** The address is the machine's, which stays. */
    @Override
    public boolean refusesWhileStopped() {
        return hosts.engines().stream().noneMatch(DockerEngine::isLocal);
    }

    @Override
    public Optional<StoredVariables> storedVariables() {
        return Optional.of(
                new StoredVariables() {
                    @Override
                    public void edit(Edit edit) throws IOException, InterruptedException {
                        for (String address : file.addresses()) {
                            Container container = existing(address);
                            if (!container.imageName().equals(docker.nacos2Image())
                                    || !container
                                            .json()
                                            .at("/Config/Labels")
                                            .has("catamaran.definition")) {
                                throw new IOException(
                                        "the driver has not made the container %s from this file, and would lose your changes to it"
                                                .formatted(container));
                            }
                            Map<String, String> changes = edit.changes(settings(address).nacos2());
                            if (!changes.isEmpty()) {
                                saved.write(SECURING, "");
                                saved.save(name(address), settings(address).withVariables(changes));
                            }
                        }
                    }

                    @Override
                    public List<String> finish() throws IOException {
                        Files.deleteIfExists(saved.folder().resolve(SECURING));
                        List<String> lines = new ArrayList<>();
                        for (String address : file.addresses()) {
                            lines.add(address + ": " + advice(address));
                        }
                        return lines;
                    }
                });
    }

    @Override
    public List<String> summaryLines() {
        return List.of(
                "Warning:   your old docker run line would start the old release again, on the"
                        + " upgraded data or on none. Replace it with the new one, which is printed"
                        + " above and in the report.");
    }

    @Override
    public List<String> leftBehind(boolean upgraded) {
        List<String> left = new ArrayList<>();
        for (String address : upgraded ? file.addresses() : List.<String>of()) {
            try {
                left.add(address + ": " + advice(address));
            } catch (IOException e) {
                left.add(address + ": its docker run line cannot be written: " + e.getMessage());
            }
        }
        // the operator must see this even without opening the report
        left.forEach(context.log());
        left.add(
                saved.folder()
                        + " holds the saved settings with their secrets, and the backups. Once the"
                        + " job has ended, catamaran upgrade cleanup FILE lists and removes them.");
        return left;
    }

    private String advice(String address) throws IOException {
        ContainerDefinition now = nacos(address, docker.nacos2Image(), targetsNacos3());
        String label = "com.docker.compose.service=";
        Optional<String> service =
                now.values("--label").stream().filter(one -> one.startsWith(label)).findFirst();
        if (service.isPresent()) {
            SavedContainer original = original(address);
            ComposeChanges changes = new ComposeChanges();
            changes.add(
                    service.get().substring(label.length()),
                    now.image(),
                    original.definition().variables(),
                    now.variables(),
                    join(original.addedPorts(), ConsolePorts.saved(saved, name(address))),
                    original.driversVolume());
            if (!now.values("--health-cmd").equals(original.definition().values("--health-cmd"))) {
                changes.noteHealthCheck();
            }
            return changes.write(saved, name(address) + ".")
                    + " Until then, Compose may start the old release again.";
        }
        String envFile = name(address) + ".env";
        saved.write(envFile, now.envFile());
        String line = now.runLine(saved.folder().resolve(envFile));
        if (now.mayHaveSecretOptions()) {
            saved.write(name(address) + ".sh", line + "\n");
            line = "sh " + Bash.quoted(saved.folder().resolve(name(address) + ".sh").toString());
        }
        return "to create its container again, use this in place of your old line: " + line;
    }

    @Override
    public boolean hasSeparateMachines() {
        return hosts.engines().size() == file.nodes().size();
    }
}
