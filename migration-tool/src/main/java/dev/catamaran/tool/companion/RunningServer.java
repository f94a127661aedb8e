package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.JavaCommand;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.registry.settings.ProcessSettings.SettingsFile;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.model.Refusal;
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
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Reads the settings of a running Nacos server from {@code /proc} and the files that it loaded. */
public final class RunningServer {

    /** The kernel tells a process's start only to about a second. */
    private static final int START_SLACK_SECONDS = 2;

    /** The variable in which an earlier upgrade has put the settings of a container. */
    private static final String INLINE = "SPRING_APPLICATION_JSON";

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
        Map<String, String> environment = new HashMap<>();
        Path directory;
        try {
            words = strings(proc.resolve("cmdline"));
            for (String variable : strings(proc.resolve("environ"))) {
                String[] pair = variable.split("=", 2);
                environment.put(pair[0], pair.length == 2 ? pair[1] : "");
            }
            directory = Files.readSymbolicLink(proc.resolve("cwd"));
        } catch (IOException unreadable) {
            throw new Refusal(
                    ("%s cannot be read, so the server's real settings are unknown. Run this as the"
                                    + " user that runs Nacos.")
                            .formatted(proc));
        }
        JavaCommand command = JavaCommand.parse(words, environment);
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
                    version.matches("[23]\\..*") && environment.containsKey(INLINE)
                            ? Optional.of(inline(environment.remove(INLINE)))
                            : Optional.empty();
            // twice, because a file can name the profiles whose files are loaded too
            for (int pass = 0; pass < 2; pass++) {
                NacosProperties known =
                        new ProcessSettings(version, files, command, environment).properties();
                List<Path> paths = new ArrayList<>();
                paths.add(home.toAbsolutePath().resolve("conf/application.properties"));
                ProcessSettings.locations(known).forEach(at -> paths.add(directory.resolve(at)));
                inline.map(json -> json.entries().get(MountedSettings.IMPORT)).stream()
                        .flatMap(imports -> Stream.of(imports.split(",")))
                        .forEach(
                                at ->
                                        paths.add(
                                                directory.resolve(
                                                        at.replaceFirst(
                                                                "^(optional:)?file:", ""))));
                files = files(jar, root, paths, started.plusSeconds(START_SLACK_SECONDS));
            }
            inline.ifPresent(files::add);
            return ProcessSettings.of(version, files, command, environment);
        } catch (SchemaException | NacosProperties.UnresolvedException unreadable) {
            throw new Refusal(String.valueOf(unreadable.getMessage()));
        }
    }

    private static List<SettingsFile> files(
            Optional<ServerJar> jar, Path root, List<Path> paths, Instant started)
            throws IOException, Refusal {
        List<SettingsFile> files = new ArrayList<>();
        // 1.4.8 ships no token secret in conf, and signs with the one inside its jar
        Map<String, String> defaults = new TreeMap<>(jar.map(ServerJar::defaults).orElse(Map.of()));
        defaults.keySet().removeIf(key -> !key.startsWith("nacos.core.auth."));
        files.add(new SettingsFile("the server's jar", defaults, false));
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
