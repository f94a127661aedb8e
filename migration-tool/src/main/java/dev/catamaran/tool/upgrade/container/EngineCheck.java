package dev.catamaran.tool.upgrade.container;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.ToolRelease;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.callers.AccessLog;
import dev.catamaran.tool.upgrade.file.CommonKeys;
import dev.catamaran.tool.upgrade.file.EngineDeployment;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.live.SchemaAnswer;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.PluginJars;
import dev.catamaran.tool.upgrade.process.LoginException;
import dev.catamaran.tool.upgrade.route.NewRoute;
import dev.catamaran.tool.upgrade.traffic.AccessLogScript;
import dev.catamaran.tool.upgrade.traffic.DelayWrites;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Looks at the engines, the images and the containers, and saves what it has read. It changes no
 * server.
 */
public abstract class EngineCheck {
    /** The images of programs that replace or restart other containers by themselves. */
    private static final Pattern CONTROLLER =
            Pattern.compile("(.*/)?(watchtower|ouroboros|autoheal|doco-cd)([:@].*)?");

    protected final List<Finding> findings = new ArrayList<>();
    protected final List<String> notes = new ArrayList<>();
    private final EngineDeployment deployment;
    private final List<DockerEngine> engines;
    private final String salt = UUID.randomUUID().toString();
    private final Map<String, ContainerSettings> settings = new LinkedHashMap<>();
    private final Map<String, List<String>> mounts = new HashMap<>();
    private final Map<String, ContainerShell> shells = new HashMap<>();

    private boolean offline;

    protected EngineCheck(EngineDeployment deployment, List<DockerEngine> engines) {
        this.deployment = deployment;
        this.engines = engines;
    }

    /** Whether a node runs the operator's image, and not one that the driver has put there. */
    protected boolean runsOwnImage(String address) {
        return true;
    }

    /** Checks a node that runs the old Nacos, and calls {@link #readSettings}. */
    protected abstract void node(String address) throws IOException, InterruptedException;

    /** Checks that the companion and the trial can be started. */
    protected abstract void helpers(UpgradeFile file) throws IOException, InterruptedException;

    /** Saves what the next containers are made from. */
    protected abstract void save(SavedFiles saved) throws IOException, InterruptedException;

    public static Finding unreadable(boolean compose, IOException failure) {
        if (failure instanceof LoginException login) {
            return login.finding("");
        }
        if (failure instanceof DockerEngine.RemoteEngineException) {
            String evidence = "docker is set to an engine on another machine";
            return new Finding("", "engine", evidence, "run the driver on that machine");
        }
        String remedy =
                compose
                        ? "make docker ps and docker compose config work for this user and these"
                                + " files. Without the plugin docker compose, use catamaran upgrade"
                                + " init --container"
                        : "make docker ps work there for this user, directly or with sudo";
        return Finding.of("", compose ? "compose" : "docker", failure, remedy);
    }

    public static List<Finding> controllers(List<Container> containers) {
        List<Finding> found = new ArrayList<>();
        for (Container one : containers) {
            if (one.isRunning() && CONTROLLER.matcher(one.imageName()).matches()) {
                String evidence =
                        "the container %s (%s) may replace or restart a server during a step"
                                .formatted(one.name(), one.imageName());
                String remedy = "stop it until the upgrade has ended: docker stop " + one.name();
                found.add(new Finding("", "controller", evidence, remedy));
            }
        }
        return found;
    }

    /**
     * Checks what can be known without a login, and returns the keys that follow the nodes in a new
     * file.
     */
    public String forNewFile(
            List<String> nodes,
            String companion,
            NewRoute route,
            boolean stopsAll,
            List<Finding> found)
            throws IOException, InterruptedException {
        offline = stopsAll && nodes.size() > 1;
        if (nodes.size() == 2 && !offline) {
            found.add(Finding.tooFewServers(nodes.size()));
        }
        for (String address : nodes) {
            node(address);
        }
        Optional<ContainerSettings> first = settings.values().stream().findFirst();
        String running = first.map(one -> one.process().version()).orElse("");
        Strategy strategy = Strategy.of(nodes.size(), running, offline);
        route.plan(strategy, running, this::releaseIn, found);
        for (String image : found.isEmpty() ? route.named() : List.<String>of()) {
            images(image, false);
        }
        findings.stream().distinct().forEach(found::add);
        // the login and --accept are given later, to upgrade check
        ContainerSettings.judge(settings, true, false, Set.of()).findings().stream()
                .filter(finding -> !finding.check().equals("setting-dropped"))
                .forEach(found::add);
        if (!found.isEmpty()) {
            return "";
        }
        String contextPath = first.orElseThrow().contextPath();
        AccessLog.Source logs =
                node -> requireNonNull(shells.get(node)).text(AccessLogScript.of(contextPath));
        return CommonKeys.text(strategy, companion, contextPath)
                + DelayWrites.setting(List.copyOf(shells.keySet()), logs);
    }

    /** Empty unless the engine has such an image of Nacos. */
    private Optional<MemberVersion> releaseIn(String image) throws InterruptedException {
        try {
            DockerEngine engine = engines.get(0);
            return engine.imageId(image).isEmpty()
                    ? Optional.empty()
                    : MemberVersion.parse(engine.shellIn(image).nacosVersion());
        } catch (IOException unusable) {
            return Optional.empty();
        }
    }

    CheckResult runAndSave(
            EnginePlatform platform,
            Optional<ReleaseImages> images,
            ClusterState cluster,
            Set<String> accepted)
            throws IOException, InterruptedException {
        UpgradeFile file = platform.file;
        offline = file.replacement().stopsCluster();

        Optional<String> target = images.map(ReleaseImages::target);
        for (NodeState node : cluster.nodes()) {
            if (file.hasMembers()
                    ? node.runs(Software.NACOS_1)
                    : target.map(node::runsBefore).orElse(true) && runsOwnImage(node.address())) {
                platform.context.log().accept("  checking " + node.address());
                node(node.address());
            }
        }
        helpers(file);
        if (images.isPresent()
                && ContainerSettings.havePlugins(
                        settings.values(),
                        mounts.values().stream().flatMap(List::stream).toList())) {
            List<List<String>> plugins = new ArrayList<>();
            for (String image : images.get().releases().keySet()) {
                plugins.add(engines.get(0).shellIn(image).nacosPlugins());
            }
            List<String> ofTarget = plugins.get(plugins.size() - 1);
            settings.forEach(
                    (at, read) ->
                            read.mountedPlugins(
                                            at,
                                            ofTarget,
                                            mounts.getOrDefault(at, List.of()),
                                            accepted)
                                    .ifPresent(findings::add));
            settings.replaceAll(
                    (at, read) -> read.withPlugins(plugins, mounts.getOrDefault(at, List.of())));
        }
        boolean toNacos3 = target.filter(cluster::awaitsFirstNacos3).isPresent();
        boolean hasLogin = platform.context.hasLogin();
        CheckResult judged = ContainerSettings.judge(settings, hasLogin, toNacos3, accepted);
        // a faulty reading must not replace the one that the members were started from
        if (findings.isEmpty() && ContainerSettings.areSound(settings.values())) {
            save(platform.saved);
            consoles(platform, cluster, target.orElseThrow());
            Map<String, String> locales = new HashMap<>();
            for (String image : images.orElseThrow().releases().keySet()) {
                locales.put(image, engines.get(0).shellIn(image).utf8Locale());
            }
            platform.saved.saveLocales(locales);
            Optional<String> seed = platform.saved.secretSeed(toNacos3, accepted);
            for (Map.Entry<String, ContainerSettings> node : settings.entrySet()) {
                List<String> mounted = mounts.getOrDefault(node.getKey(), List.of());
                ContainerSettings later =
                        node.getValue().forRelease(target.orElseThrow(), seed, mounted);
                ContainerSettings next = platform.saved.forImage(later, deployment.nacos2Image());
                next.secretVariablesNote().ifPresent(notes::add);
                next.mountedFilesNote(mounted).ifPresent(notes::add);
                platform.saved.save(platform.name(node.getKey()), next);
            }
            if (judged.usesMysql()) {
                judged = judged.and(database(platform, images.orElseThrow().schemaVersion()));
            }
        }
        return new CheckResult(findings, notes)
                .and(judged)
                .and(CheckResult.ofReleases(images.map(ReleaseImages::versions).orElse(List.of())));
    }

    /** Finds a port for the console of each server that crosses to Nacos 3.x. */
    private void consoles(EnginePlatform platform, ClusterState cluster, String target)
            throws IOException, InterruptedException {
        Map<DockerEngine, Set<Integer>> chosen = new HashMap<>();
        for (Map.Entry<String, ContainerSettings> node : settings.entrySet()) {
            String address = node.getKey();
            List<String> entries = List.of();
            if (Trait.NACOS_3.test(target) && !cluster.node(address).runs(Software.NACOS_3)) {
                DockerEngine engine = platform.engine(address);
                Set<Integer> taken = chosen.computeIfAbsent(engine, any -> new HashSet<>());
                taken.addAll(engine.usedPorts());
                taken.addAll(ConsolePorts.publishedBy(engine.containers()));
                int console = Nacos3Settings.consolePort(node.getValue().process().properties());
                Container container = platform.existing(address);
                if (container.usesHostNetwork() && !taken.add(console)) {
                    String evidence =
                            "the console of Nacos 3.x needs port %d of its machine, which is not"
                                    + " free";
                    String remedy = "free it, or set nacos.console.port in the server's settings";
                    add(address, "port-taken", evidence.formatted(console), remedy);
                }
                entries = ConsolePorts.choose(container, node.getValue().port(), console, taken);
                for (String entry : entries) {
                    notes.add(address + ": the console will be published as " + entry + ".");
                }
            }
            ConsolePorts.save(platform.saved, platform.name(address), entries);
        }
    }

    private CheckResult database(EnginePlatform platform, String version)
            throws IOException, InterruptedException {
        String address = settings.keySet().iterator().next();
        return SchemaAnswer.of(
                address, platform.checkSchema(address, List.of("--to=" + version, "--digests")));
    }

    /**
     * Gives every engine the target's image with the file's plugins, and returns what prevents
     * that.
     */
    List<Finding> addPlugins(PlatformContext context) throws IOException, InterruptedException {
        findings.addAll(PluginJars.check(context.directory(), context.file()));
        TargetPlugins plugins = context.file().plugins();
        for (DockerEngine engine : engines) {
            if (!plugins.jars().isEmpty()
                    && findings.isEmpty()
                    && isUsable(engine, plugins.release())) {
                new PluginImage(engine, new PluginJars(context.directory(), plugins)).make();
            }
        }
        return findings;
    }

    /** Returns the target's release, if its image can be used on every engine. */
    Optional<ReleaseImages> images(String target, boolean followsMembers)
            throws IOException, InterruptedException {
        Optional<ReleaseImages> images = Optional.empty();
        for (DockerEngine engine : engines) {
            findings.addAll(controllers(engine.containers()));
            requireOwnRelease(engine);
            try {
                if (isUsable(engine, target) && images.isEmpty()) {
                    String release =
                            ReleaseImages.require(
                                    engine.shellIn(target).nacosVersion(), followsMembers);
                    images = Optional.of(new ReleaseImages(Map.of(target, release)));
                }
            } catch (IOException e) {
                badImage(
                        target + " cannot be used: " + e.getMessage(),
                        ReleaseImages.remedy(followsMembers));
            }
        }
        return images;
    }

    /** The driver calls verbs in its image, which another release may lack. */
    private void requireOwnRelease(DockerEngine engine) throws InterruptedException {
        String own = deployment.image();
        try {
            String found =
                    isUsable(engine, own)
                            ? engine.shellIn(own).text("catamaran --version").strip()
                            : ToolRelease.title();
            if (!found.equals(ToolRelease.title())) {
                badImage(
                        "%s holds %s, and the driver is %s"
                                .formatted(own, found, ToolRelease.title()),
                        "build the image again from the release of this driver");
            }
        } catch (IOException e) {
            badImage(
                    own + " does not run Catamaran: " + e.getMessage(),
                    "name an image that was built from Catamaran's Dockerfile. Its Java needs"
                            + " Docker 20.10.10 or later");
        }
    }

    private boolean isUsable(DockerEngine engine, String image)
            throws IOException, InterruptedException {
        if (image.endsWith(".tar.gz") || image.endsWith(".zip")) {
            badImage(image + " is an archive", "name an image; archives serve only hosts");
            return false;
        }
        if (ImageName.floats(image)) {
            findings.add(ImageName.floatingFinding(image));
            return false;
        }
        if (engine.imageId(image).isEmpty()) {
            badImage(engine + " lacks " + image, "run docker pull " + image + ", or build it");
            return false;
        }
        return true;
    }

    protected void notRunning(String address, String evidence) {
        add(address, "no-container", evidence, "start it, or run catamaran upgrade init again");
    }

    protected void notePinned(String tag) {
        notes.add("The running image is kept as " + tag + ", for a rollback.");
    }

    private void badImage(String evidence, String remedy) {
        add("", "image", evidence, remedy);
    }

    protected void readSettings(Member node, DockerEngine engine, Container container)
            throws InterruptedException {
        String address = node.toString();
        mounts.put(address, container.mountPoints());
        try {
            ContainerShell shell = engine.shell(container);
            ContainerSettings read =
                    ContainerSettings.read(shell, container.started(), node, salt, offline);
            settings.put(address, read);
            shells.put(address, shell);
            String where = engine.isLocal() ? "" : "at " + engine.destination() + ", run ";
            String exec = where + "docker exec " + container.name();
            findings.addAll(StaleDataCheck.find(address, read.process().version(), shell, exec));
        } catch (IOException e) {
            findings.add(ContainerSettings.unreadable(address, e));
        }
    }

    protected void requireReachable(Member node, String host) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, node.port()), 3_000);
        } catch (IOException e) {
            add(
                    node.toString(),
                    "unreachable",
                    "this machine cannot connect to the container at %s:%d: %s"
                            .formatted(host, node.port(), e.getMessage()),
                    "wait until Nacos has started. Docker Desktop and rootless engines hide"
                            + " containers' addresses, and are not supported");
        }
    }

    /** Requires the four ports of a companion or trial that shares the machine's ports. */
    protected void requireFreePorts(DockerEngine engine, String who, int httpPort)
            throws IOException, InterruptedException {
        List<Integer> taken =
                Stream.of(-1000, 0, 1000, 1001)
                        .map(offset -> httpPort + offset)
                        .filter(engine.usedPorts()::contains)
                        .toList();
        if (!taken.isEmpty()) {
            String evidence = "%s needs the ports %s beside %s".formatted(who, taken, engine);
            add("", "port-taken", evidence, "free them");
        }
    }

    protected void add(String node, String check, String evidence, String remedy) {
        findings.add(new Finding(node, check, evidence, remedy));
    }
}
