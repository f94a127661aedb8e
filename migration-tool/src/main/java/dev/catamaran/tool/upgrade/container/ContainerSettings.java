package dev.catamaran.tool.upgrade.container;

import static dev.catamaran.tool.upgrade.container.ContainerShell.HOME;

import dev.catamaran.registry.settings.JavaCommand;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.companion.ImageVariables;
import dev.catamaran.tool.companion.Plugins;
import dev.catamaran.tool.companion.SecurityNotes;
import dev.catamaran.tool.companion.Setting;
import dev.catamaran.tool.companion.SettingsReport;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.schema.SchemaException;
import dev.catamaran.tool.upgrade.file.Node;
import dev.catamaran.tool.upgrade.node.StartupProgress;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.platform.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The real settings of a running Nacos container, and the variables to lay over its own for each
 * server that follows it. Holds secrets. While the report has findings, the variables for Nacos 2.x
 * may be missing.
 *
 * @param process as a file, the value of {@code CATAMARAN_SETTINGS} for a member and for verbs
 * @param companion for Nacos 2.x in config mode, as a cluster of itself
 * @param trial for a trial start of Nacos 2.x, as a cluster of itself
 */
public record ContainerSettings(
        ProcessSettings process,
        SettingsReport report,
        Map<String, String> member,
        Map<String, String> nacos2,
        Map<String, String> companion,
        Map<String, String> trial) {
    private static final String PLUGINS_HIDDEN = "plugins-hidden";

    /** Matches the names of the image's variables that hold secrets. */
    static final String SECRET_VARIABLE = ".*(PASSWORD|TOKEN|IDENTITY_VALUE)";

    /**
     * Reads a container, and changes nothing in it.
     *
     * @param started when the container started, which tells the files that were changed since
     * @param salt the key of the digests by which {@link #judge} compares nodes; the same for all
     * @throws IOException with the reason why the settings are unknown
     */
    public static ContainerSettings read(
            ContainerShell shell, Instant started, Member address, String salt)
            throws IOException, InterruptedException {
        return read(shell, started, address, salt, false);
    }

    /** The same for a cluster whose servers may all stop together. */
    public static ContainerSettings read(
            ContainerShell shell, Instant started, Member address, String salt, boolean offline)
            throws IOException, InterruptedException {
        try (ContainerCopy copy = ContainerCopy.create()) {
            ProcessSettings process =
                    DatabaseSettings.forUpgrade(copy.read(shell, started), offline);
            return of(process, report(copy, process, address, salt), new ImageVariables(process));
        } catch (Refusal | SchemaException | NacosProperties.UnresolvedException unreadable) {
            throw new IOException(unreadable.getMessage(), unreadable);
        }
    }

    /**
     * The same with the variables for the image of this release, in a container with these mount
     * points.
     */
    public ContainerSettings forRelease(
            String release, Optional<String> seed, List<String> mounts) {
        return of(process, report, new ImageVariables(process, release, seed, mounts));
    }

    /** Whether the later images must be searched for plugins, which takes seconds. */
    public static boolean havePlugins(Collection<ContainerSettings> nodes, List<String> mounts) {
        return mounts.stream()
                        .anyMatch(mount -> mount.matches(HOME + "/plugins(/(?!peer-finder).*)?"))
                || nodes.stream().anyMatch(node -> !node.report.lostPlugins().isEmpty());
    }

    /**
     * These settings, given each later image's plugins. A mount keeps its own, and hides the
     * image's.
     */
    public ContainerSettings withPlugins(List<List<String>> ofImages, List<String> mounts) {
        Predicate<String> mounted =
                plugin -> mounts.stream().anyMatch(Path.of(HOME, plugin)::startsWith);
        List<String> kept =
                report.lostPlugins().stream().filter(Plugins::isLoaded).filter(mounted).toList();
        List<List<String>> later =
                ofImages.stream()
                        .map(own -> own.stream().filter(mounted.negate()).toList())
                        .map(own -> DockerEngine.join(own, kept))
                        .toList();
        SettingsReport judged = report.withPlugins(later, DatabaseSettings.of(process).direct());
        return new ContainerSettings(process, judged, member, nacos2, companion, trial);
    }

    /** Finds the target's plugins that a mount would hide, or would load beside another version. */
    public Optional<Finding> mountedPlugins(
            String address, List<String> ofTarget, List<String> mounts, Set<String> accepted) {
        Predicate<String> mounted =
                plugin -> mounts.stream().anyMatch(Path.of(HOME, plugin)::startsWith);
        List<String> kept =
                report.settings().stream()
                        .filter(one -> one.source().equals(Plugins.SOURCE))
                        .map(Setting::key)
                        .filter(mounted)
                        .toList();
        List<String> affected =
                ofTarget.stream()
                        .filter(
                                plugin ->
                                        !kept.contains(plugin)
                                                && (mounted.test(plugin)
                                                        || Plugins.contains(kept, plugin)))
                        .toList();
        String evidence =
                "a mount in %s/plugins would hide these jars of the target, or load a second version of them: %s"
                        .formatted(HOME, Baseline.some(affected));
        String remedy =
                "remove that mount, and build any jars that the running release needs into its"
                        + " image. Name the target's jars under plugins in the upgrade file. If the"
                        + " mounted jars suit the target, add --accept "
                        + PLUGINS_HIDDEN;
        return new Finding(address, PLUGINS_HIDDEN, evidence, remedy)
                .when(!affected.isEmpty() && !accepted.contains(PLUGINS_HIDDEN));
    }

    /**
     * Whether a trial that answers as ready has started its console too.
     *
     * @throws IOException if its log shows a failed start
     */
    public boolean hasStarted(String log) throws IOException {
        if (StartupProgress.hasFailed(log)) {
            throw new IOException(StartupProgress.HALF_STARTED);
        }
        return !StartupProgress.awaitsConsole(log)
                || "server".equals(process.command().options().get("nacos.deployment.type"));
    }

    /** The variables of the member at an address, with those that name it and its companion. */
    public Map<String, String> memberAt(String address, Optional<Node> upstream) {
        Map<String, String> variables = new TreeMap<>(member);
        variables.put("CATAMARAN_ADDRESS", address);
        upstream.ifPresent(
                one -> variables.put("CATAMARAN_CONFIG_UPSTREAM", "http://" + one.address()));
        return variables;
    }

    /** These settings with further variables for the target. */
    public ContainerSettings withVariables(Map<String, String> changes) {
        Map<String, String> server = new TreeMap<>(nacos2);
        server.putAll(changes);
        return new ContainerSettings(process, report, member, server, companion, trial);
    }

    /** These settings for an image that has this UTF-8 locale. */
    public ContainerSettings withLocale(String locale) {
        Map<String, String> server = withLocale(nacos2, locale);
        Map<String, String> beside = withLocale(companion, locale);
        return new ContainerSettings(
                process, report, member, server, beside, withLocale(trial, locale));
    }

    private static Map<String, String> withLocale(Map<String, String> variables, String locale) {
        Map<String, String> copy = new TreeMap<>(variables);
        copy.replace("LC_ALL", locale);
        return copy;
    }

    /** Names the secrets that were in no variable before, and which the target gets in one. */
    Optional<String> secretVariablesNote() {
        List<String> names =
                nacos2.entrySet().stream()
                        .filter(
                                one ->
                                        !List.of("", ImageVariables.PLACEHOLDER)
                                                .contains(one.getValue()))
                        .map(Map.Entry::getKey)
                        .filter(name -> name.matches(SECRET_VARIABLE))
                        .filter(
                                name ->
                                        !process.environment()
                                                .containsKey(
                                                        name.replace(ImageVariables.PRIVATE, "")))
                        .toList();
        String note = "the target gets secrets in the variables %s, which docker inspect shows.";
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(SecurityNotes.PREFIX + note.formatted(names));
    }

    /** Names the secrets on the server's command line, which every image's start script prints. */
    private Optional<String> tracedOptionsNote() {
        List<String> keys =
                Stream.of(process.command().options(), process.command().arguments())
                        .flatMap(options -> options.keySet().stream())
                        .filter(key -> key.matches("(?i).*(password|secret|identity\\.value).*"))
                        .sorted()
                        .toList();
        String note =
                "the start scripts of the old and the new image print %s to the container's log,"
                    + " because they are Java options. Move them to variables or a mounted file,"
                    + " and change them.";
        return keys.isEmpty()
                ? Optional.empty()
                : Optional.of(SecurityNotes.PREFIX + note.formatted(keys));
    }

    public Optional<String> mountedFilesNote(List<String> mounts) {
        return new ImageVariables(process, "", Optional.empty(), mounts).mountedFilesNote(nacos2);
    }

    private static ContainerSettings of(
            ProcessSettings process, SettingsReport report, ImageVariables variables) {
        try {
            return new ContainerSettings(
                    process,
                    report,
                    variables.member(),
                    variables.nacos2(),
                    DatabaseSettings.of(process).direct() ? Map.of() : variables.companion(),
                    variables.trial());
        } catch (Refusal amongTheFindings) {
            return new ContainerSettings(process, report, Map.of(), Map.of(), Map.of(), Map.of());
        }
    }

    /** The report of the copy, with the container's paths, and without this machine's locales. */
    private static SettingsReport report(
            ContainerCopy copy, ProcessSettings process, Member address, String salt)
            throws IOException {
        JavaCommand command = process.command();
        Map<String, String> arguments = new TreeMap<>(command.arguments());
        // the report opens this file, so it must be the copy's
        arguments.computeIfPresent("logging.config", (key, file) -> file.replace(HOME + "/", ""));
        JavaCommand inCopy =
                new JavaCommand(command.options(), arguments, command.flags(), command.jar());
        ProcessSettings local =
                new ProcessSettings(
                        process.version(), process.files(), inCopy, process.environment());
        SettingsReport report =
                SettingsReport.of(
                        copy.home(),
                        DatabaseSettings.of(local),
                        Optional.<Path>empty(),
                        Optional.of(address),
                        salt,
                        Map.of());
        var kept = report.findings().stream().filter(one -> !one.check().equals("locale")).toList();
        SettingsReport usable =
                new SettingsReport(
                        report.logins(),
                        report.settings(),
                        kept,
                        report.digests(),
                        report.heapMb(),
                        report.notes(),
                        report.derby(),
                        report.database(),
                        report.authentication());
        String json = JsonMapper.shared().writeValueAsString(usable);
        return JsonMapper.shared()
                .readValue(json.replace(copy.root().toString(), ""), SettingsReport.class);
    }

    /**
     * What the settings of all nodes, by address, mean for the upgrade.
     *
     * @param hasLogin whether the operator gave an admin's login
     * @param accepted the settings whose loss the operator accepts
     */
    public static CheckResult judge(
            Map<String, ContainerSettings> nodes,
            boolean hasLogin,
            boolean toNacos3,
            Set<String> accepted) {
        Map<String, NodeSettings> reports = new LinkedHashMap<>();
        JsonMapper json = JsonMapper.shared();
        nodes.forEach(
                (at, node) -> reports.put(at, json.convertValue(node.report, NodeSettings.class)));
        List<String> notes =
                nodes.values().stream()
                        .flatMap(node -> node.tracedOptionsNote().stream())
                        .distinct()
                        .toList();
        return NodeSettings.judge(reports, hasLogin, toNacos3, accepted).withNotes(notes);
    }

    /** Whether there are readings, and servers can be started from all of them. */
    public static boolean areSound(Collection<ContainerSettings> nodes) {
        return !nodes.isEmpty() && nodes.stream().allMatch(one -> one.report.findings().isEmpty());
    }

    /** The finding for a failure of {@link #read}. */
    public static Finding unreadable(String address, IOException failure) {
        if (String.valueOf(failure.getMessage()).contains("it is a native build")) {
            return new Finding(
                    address,
                    "own-build",
                    "its container runs " + ServerJar.NATIVE_BUILD,
                    "start the official image of the same release on its data first");
        }
        if (String.valueOf(failure.getMessage()).contains("no Nacos process runs")) {
            return ownBuild(address, "its container");
        }
        return Finding.of(
                address, "unreadable-settings", failure, "repair that, or " + Finding.OTHER_WAYS);
    }

    public static Finding ownBuild(String address, String what) {
        String evidence =
                "%s runs no Nacos in %s as the official images do, so it is probably a project's"
                        + " own build, whose changes the target would lack";
        return new Finding(
                address, "own-build", evidence.formatted(what, HOME), Finding.OTHER_WAYS);
    }

    /** The HTTP port inside the container. */
    public int port() {
        Optional<String> port = process.properties().get("server.port");
        return port.map(Integer::parseInt).orElse(Member.DEFAULT_PORT);
    }

    /** The path before {@code /v1}; a slash alone for the root. */
    public String contextPath() {
        return new ImageVariables(process).contextPath();
    }

    /** The saved form. */
    public byte[] toJson() {
        return JsonMapper.shared().writeValueAsBytes(this);
    }

    /** Reads the saved form; a failure quotes none of it. */
    public static ContainerSettings fromJson(byte[] saved) throws IOException {
        try {
            return JsonMapper.shared().readValue(saved, ContainerSettings.class);
        } catch (JacksonException quotesSecrets) {
            throw new IOException("the saved settings of a container are damaged");
        }
    }

    @Override
    public String toString() {
        return "ContainerSettings[" + process + "]";
    }
}
