package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.JavaCommand;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.registry.settings.ProcessSettings.SettingsFile;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.schema.SchemaException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Reads the settings of a running Nacos server from {@code /proc} and the files that it loaded. */
public final class RunningServer {

    /** The kernel tells a process's start only to about a second. */
    private static final int START_SLACK_SECONDS = 2;

    /** The variable in which an earlier upgrade has put the settings of a container. */
    static final String INLINE = "SPRING_APPLICATION_JSON";

    /** The source of the settings inside the jar. */
    static final String JAR = "the server's jar";

    private static final String LOCATION = "spring.config.additional-location";

    private RunningServer() {}

    /** Reads the process, which must be the Nacos server of this home. */
    public static ProcessSettings read(Path home, long pid) throws IOException, Refusal {
        Instant started =
                ProcessHandle.of(pid)
                        .flatMap(process -> process.info().startInstant())
                        .orElseThrow(
                                () ->
                                        new Refusal(
                                                ("there is no process %d. Name the java process of"
                                                                + " the Nacos server with --pid.")
                                                        .formatted(pid)));
        return JavaTimeZone.withSystemZone(
                read(home, Path.of("/proc", Long.toString(pid)), started),
                ZoneId.systemDefault().getId());
    }

    static ProcessSettings read(Path home, Path proc, Instant started) throws IOException, Refusal {
        return read(Path.of("/"), home, proc, started);
    }

    /**
     * Reads a process whose file system is at another root, such as a copy of a container's files.
     *
     * @param home the home as the process sees it
     * @param proc a folder of this machine with the process's cmdline, environ and cwd
     */
    public static ProcessSettings read(Path root, Path home, Path proc, Instant started)
            throws IOException, Refusal {
        List<String> words;
        Map<String, String> environment;
        Path directory;
        try {
            words = strings(proc.resolve("cmdline"));
            environment = variables(proc.resolve("environ"));
            directory = Files.readSymbolicLink(proc.resolve("cwd"));
        } catch (IOException unreadable) {
            throw new Refusal(
                    ("%s cannot be read, so the server's real settings are unknown. Run this as the"
                                    + " user that runs Nacos.")
                            .formatted(proc));
        }
        JavaCommand command =
                withCodePaths(JavaCommand.parse(words, environment), environment, directory);
        String named = command.options().get("nacos.home");
        if (named == null
                || !Files.exists(below(root, directory.resolve(named)))
                || !Files.isSameFile(below(root, directory.resolve(named)), below(root, home))) {
            throw new Refusal(
                    ("%s is not the Nacos server of %s: its -Dnacos.home is %s. Name the java"
                                    + " process of that server with --pid.")
                            .formatted(proc, home, named == null ? "not set" : named));
        }
        Optional<ServerJar> jar =
                ServerJar.read(
                        below(
                                root,
                                command.jar().isEmpty()
                                        ? home.resolve(ServerJar.PATH)
                                        : directory.resolve(command.jar())));
        String version = jar.map(read -> read.version().toString()).orElse("");
        try {
            List<SettingsFile> files = new ArrayList<>();
            Optional<SettingsFile> inline =
                    Trait.SERVES_GRPC.test(version) && environment.containsKey(INLINE)
                            ? Optional.of(inline(environment.remove(INLINE)))
                            : Optional.empty();
            // twice, because a file can name the profiles whose files are loaded too
            for (int pass = 0; pass < 2; pass++) {
                NacosProperties known =
                        new ProcessSettings(version, files, command, environment).properties();
                List<Path> paths = new ArrayList<>();
                if (version.isEmpty()) {
                    paths.add(home.toAbsolutePath().resolve("conf/application.properties"));
                }
                ProcessSettings.locations(known).forEach(at -> paths.add(directory.resolve(at)));
                inline.map(json -> json.entries().get(MountedSettings.IMPORT)).stream()
                        .flatMap(imports -> Stream.of(imports.split(",")))
                        .forEach(
                                at ->
                                        paths.add(
                                                directory.resolve(
                                                        at.replaceFirst(
                                                                "^(optional:)?file:", ""))));
                // From 1.4.1 on, Nacos loads one file before Spring does, which makes it the
                // strongest.
                boolean preloads = Trait.PRELOADS_SETTINGS.test(version);
                Optional<Path> preloaded =
                        preloadedFile(known)
                                .map(directory::resolve)
                                .filter(file -> preloads && Files.isRegularFile(below(root, file)));
                preloaded.ifPresent(paths::add);
                files = files(jar, root, paths, started.plusSeconds(START_SLACK_SECONDS));
                if (preloads && preloaded.isEmpty()) {
                    files.remove(0);
                    files.add(new SettingsFile(JAR, jar.orElseThrow().defaults(), false));
                }
            }
            inline.ifPresent(files::add);
            return ProcessSettings.of(version, files, command, environment);
        } catch (SchemaException | NacosProperties.UnresolvedException unreadable) {
            throw new Refusal(String.valueOf(unreadable.getMessage()));
        }
    }

    /** The command with absolute paths to its code, since a reading keeps no working directory. */
    private static JavaCommand withCodePaths(
            JavaCommand command, Map<String, String> environment, Path directory) {
        Map<String, String> options = new TreeMap<>(command.options());
        String path =
                options.getOrDefault("loader.path", environment.getOrDefault("LOADER_PATH", ""));
        if (!path.isEmpty()) {
            options.put(
                    "loader.path",
                    Stream.of(path.split(","))
                            .map(
                                    entry ->
                                            directory
                                                    .resolve(
                                                            entry.strip()
                                                                    .replaceFirst("^file:", ""))
                                                    .toString())
                            .collect(Collectors.joining(",")));
        }
        return new JavaCommand(
                options,
                command.arguments(),
                command.flags(),
                command.jar().isEmpty() ? "" : directory.resolve(command.jar()).toString());
    }

    /** Nacos looks only at the last location, and otherwise takes the file inside its jar. */
    private static Optional<Path> preloadedFile(NacosProperties settings) {
        return settings.get(LOCATION)
                .map(all -> all.substring(all.lastIndexOf(',') + 1))
                .filter(last -> last.startsWith("file:"))
                .map(last -> Path.of(last.substring("file:".length()), "application.properties"));
    }

    /** Names the keys that the operator's files set in vain. */
    static Optional<String> overriddenByJar(ProcessSettings process) {
        Map<String, String> weaker = new TreeMap<>();
        for (SettingsFile file : process.files()) {
            if (file.name().equals(JAR)) {
                weaker.entrySet()
                        .removeIf(
                                entry ->
                                        file.entries()
                                                .getOrDefault(entry.getKey(), entry.getValue())
                                                .equals(entry.getValue()));
                return Optional.of(weaker.keySet())
                        .filter(keys -> !keys.isEmpty())
                        .map(
                                keys ->
                                        "The server takes %s from its jar and not from its files, since %s does not end with a file: folder. The target gets the values in force."
                                                .formatted(keys, LOCATION));
            }
            weaker.putAll(file.entries());
        }
        return Optional.empty();
    }

    /** Reads the {@code environ} file of a process. */
    static Map<String, String> variables(Path environ) throws IOException {
        Map<String, String> variables = new HashMap<>();
        for (String variable : strings(environ)) {
            String[] pair = variable.split("=", 2);
            variables.put(pair[0], pair.length == 2 ? pair[1] : "");
        }
        return variables;
    }

    private static List<SettingsFile> files(
            Optional<ServerJar> jar, Path root, List<Path> paths, Instant started)
            throws IOException, Refusal {
        List<SettingsFile> files = new ArrayList<>();
        // 1.4.8 ships no token secret in conf, and signs with the one inside its jar
        Map<String, String> defaults = new TreeMap<>(jar.map(ServerJar::defaults).orElse(Map.of()));
        defaults.keySet().removeIf(key -> !key.startsWith("nacos.core.auth."));
        files.add(new SettingsFile(JAR, defaults, false));
        for (Path path : paths) {
            String name = path.normalize().toString();
            for (String ending : List.of(".yml", ".yaml")) {
                Path yaml = Path.of(name.replaceFirst("\\.(properties|ya?ml)$", "") + ending);
                if (Files.exists(below(root, yaml))) {
                    throw new Refusal(
                            ("the server also loads %s, and only properties files can be read. Move"
                                            + " its settings into conf/application.properties.")
                                    .formatted(yaml));
                }
            }
            Path local = below(root, path);
            if (Files.isRegularFile(local)) {
                files.removeIf(file -> file.name().equals(name));
                files.add(
                        new SettingsFile(
                                name,
                                DatabaseSettings.entries(local),
                                Files.getLastModifiedTime(local).toInstant().isAfter(started)));
            }
        }
        return files;
    }

    private static SettingsFile inline(String json) throws Refusal {
        try {
            return new SettingsFile(
                    INLINE,
                    JsonMapper.shared()
                            .readValue(json, new TypeReference<TreeMap<String, String>>() {}),
                    false);
        } catch (JacksonException quotesSecrets) {
            throw new Refusal(
                    "%s is not one object of keys and plain values. Move its settings into conf/application.properties."
                            .formatted(INLINE));
        }
    }

    /** Where a path of the process is on this machine. */
    public static Path below(Path root, Path path) {
        return Path.of(root.toString(), path.toAbsolutePath().toString());
    }

    private static List<String> strings(Path file) throws IOException {
        return List.of(new String(Files.readAllBytes(file), UTF_8).split("\0"));
    }
}
