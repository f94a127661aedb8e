package dev.catamaran.tool.companion;

import dev.catamaran.registry.settings.JavaCommand;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Finds the code that was added to a Nacos server, beside its jar or inside it. Two jars count as
 * builds of one plugin if their names differ only in the version or the order of their words.
 */
public final class Plugins {
    /** The source of a plugin's entry among the settings. */
    public static final String SOURCE = "plugin";

    /** Serves the HTTP API of 1.x and 2.x on Nacos 3.2. */
    public static final String LEGACY_ADAPTER = "nacos-api-legacy-adapter";

    /** Only some builds of Nacos 3.2.2 and later have this library, which LDAP logins need. */
    public static final String LDAP_LIBRARY = "spring-ldap-core";

    /** The words in which a plugin's name differs between its builds, as in mysql-connector-j. */
    private static final Set<String> FILLERS = Set.of("ext", "j", "java");

    /** The jars below a home that the start script of every target loads. */
    private static final Pattern LOADED =
            Pattern.compile("plugins/((health|cmdb|selector)/)?[^/]+\\.jar");

    private static final String CLASSES = "BOOT-INF/classes";

    private static final Pattern SPRING_MODULE =
            Pattern.compile("BOOT-INF/lib/spring-(?!cloud|boot-admin).*");

    /** Entries that Spring picks up unasked. */
    private static final Pattern SELF_LOADING =
            Pattern.compile(
                    "com/alibaba/nacos/.*\\.class|META-INF/spring(\\.factories|/.*\\.imports)");

    /**
     * Database dialects are left out, since forks bundle unused ones. The trial proves the one in
     * use.
     */
    private static final Pattern SERVICE_FILE =
            Pattern.compile(
                    "(BOOT-INF/classes/)?META-INF/services/com\\.alibaba\\.nacos\\.(?!plugin\\.datasource\\.).*");

    /** What Maven has written into a jar that Nacos's own project has built. */
    private static final Pattern NACOS_POM =
            Pattern.compile("META-INF/maven/com\\.alibaba\\.nacos/[^/]+/pom\\.properties");

    /** A fork may build these with the server, and their loss would change or expose data. */
    private static final Pattern PLUGIN_SERVICE =
            Pattern.compile(".*\\.(api\\.cmdb|plugin\\.(encryption|environment|config))\\..*");

    private Plugins() {}

    /** Whether a target loads the file at this path below its home. */
    public static boolean isLoaded(String path) {
        return LOADED.matcher(path).matches();
    }

    /** The plugins in the folders of a home that a target would load. */
    static List<String> inFolders(Path home) throws IOException {
        return jars(home, home.resolve("plugins"), 2).stream().filter(Plugins::isLoaded).toList();
    }

    /** The plugins that an unpacked target brings. */
    static List<String> ofDistribution(Path folder) throws IOException {
        return Stream.concat(
                        inFolders(folder).stream(), inJar(folder.resolve(ServerJar.PATH)).stream())
                .toList();
    }

    /** The plugins of a server. The home may be a copy of a container's. */
    static List<String> ofServer(Path home, Optional<ProcessSettings> process) throws IOException {
        if (process.isEmpty()) {
            List<String> all = new ArrayList<>(ofDistribution(home));
            all.removeAll(ownAmong(all, home, home.resolve(ServerJar.PATH)));
            all.removeIf(Plugins::isBundledLdap);
            return all;
        }
        JavaCommand command = process.get().command();
        Path named =
                Path.of(command.options().getOrDefault("nacos.home", home.toString())).normalize();
        boolean isCopy =
                named.isAbsolute() && !(Files.exists(named) && Files.isSameFile(named, home));
        Set<String> found = new TreeSet<>();
        for (String entry : searchPath(command)) {
            Path local = relocate(entry, named, home);
            if (!local.startsWith(home) && isCopy) {
                // the copy cannot tell what is there
                found.add(entry);
            } else {
                found.addAll(jars(home, local, 1));
                if (Files.isDirectory(local.resolve("META-INF"))) {
                    found.add(entry);
                }
            }
        }
        Path started = relocate(command.jar(), named, home);
        Path jar = Files.isRegularFile(started) ? started : home.resolve(ServerJar.PATH);
        found.removeAll(ownAmong(found, home, jar));
        found.addAll(inJar(jar));
        found.removeIf(Plugins::isBundledLdap);
        return List.copyOf(found);
    }

    /** A target's plugins include that library, although it is none. */
    public static boolean isBundledLdap(String entry) {
        return entry.startsWith("BOOT-INF/lib/" + LDAP_LIBRARY);
    }

    /**
     * Those of these files of a home that were built together with a server's jar, or are in it.
     */
    private static List<String> ownAmong(Collection<String> files, Path home, Path server)
            throws IOException {
        List<String> own = new ArrayList<>();
        if (files.isEmpty() || Files.notExists(server)) {
            return own;
        }
        Set<String> release;
        try (ZipFile jar = new ZipFile(server.toFile())) {
            release = nacosVersions(jar);
            files.stream()
                    .filter(
                            file ->
                                    !file.startsWith("BOOT-INF")
                                            && jar.getEntry(
                                                            "BOOT-INF/lib/"
                                                                    + file.replaceFirst(".*/", ""))
                                                    != null)
                    .forEach(own::add);
        }
        for (String file : files) {
            try (ZipFile jar = new ZipFile(home.resolve(file).toFile())) {
                if (isOwn(jar, release)) {
                    own.add(file);
                }
            } catch (IOException unreadable) {
                // it then counts as the operator's
            }
        }
        return own;
    }

    /** Java's own extension folder is left out, since its content varies by vendor. */
    private static List<String> searchPath(JavaCommand command) {
        return Stream.concat(
                        Stream.of(command.options().getOrDefault("loader.path", "").split(",")),
                        Stream.of(command.options().getOrDefault("java.ext.dirs", "").split(":")))
                .map(entry -> entry.strip().replaceAll("^file:|/\\*?$", ""))
                .filter(entry -> !entry.isEmpty() && !entry.endsWith("/lib/ext"))
                .toList();
    }

    private static Path relocate(String name, Path from, Path to) {
        Path path = Path.of(name).normalize();
        return to.resolve(path.startsWith(from) ? from.relativize(path) : path);
    }

    private static List<String> jars(Path home, Path start, int depth) throws IOException {
        if (Files.notExists(start)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(start, depth, FileVisitOption.FOLLOW_LINKS)) {
            return files.map(
                            file ->
                                    (file.startsWith(home) ? home.relativize(file) : file)
                                            .toString())
                    .filter(name -> name.endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    /**
     * The entries of a server's jar that extend Nacos. Changes to Nacos's own classes do not show.
     */
    public static List<String> inJar(Path file) throws IOException {
        if (Files.notExists(file)) {
            return List.of();
        }
        List<String> found = new ArrayList<>();
        // ZipFile reads only a library's index, where a stream would inflate all of it
        Path library = Files.createTempFile("catamaran-library", ".jar");
        try (ZipFile jar = new ZipFile(file.toFile())) {
            Set<String> release = nacosVersions(jar);
            if (hasForeignProvider(jar)
                    || has(jar, Pattern.compile(CLASSES + "/(?!com/alibaba/nacos/).*\\.class"))) {
                found.add(CLASSES);
            }
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().matches("BOOT-INF/lib/.*\\.jar")) {
                    try (OutputStream out = Files.newOutputStream(library)) {
                        jar.getInputStream(entry).transferTo(out);
                    }
                    if (isBundledLdap(entry.getName())
                            || isPlugin(entry.getName(), library, release)) {
                        found.add(entry.getName());
                    }
                }
            }
            return found;
        } catch (ZipException e) {
            throw new IOException(
                    "%s cannot be searched for plugins: %s".formatted(file, e.getMessage()), e);
        } finally {
            Files.delete(library);
        }
    }

    private static boolean isPlugin(String name, Path file, Set<String> release)
            throws IOException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            if (isOwn(jar, release)) {
                return false;
            }
            // Nacos's adapters for logging are released on their own
            Set<String> services = providers(jar).keySet();
            return services.isEmpty()
                    ? !SPRING_MODULE.matcher(name).matches() && has(jar, SELF_LOADING)
                    : hasForeignProvider(jar)
                            || !services.stream()
                                    .allMatch(service -> service.contains(".logging."));
        }
    }

    /** Whether a jar was built together with a server, whose Maven versions these are. */
    private static boolean isOwn(ZipFile jar, Set<String> release) throws IOException {
        return !Collections.disjoint(nacosVersions(jar), release) && !hasForeignProvider(jar);
    }

    private static Set<String> nacosVersions(ZipFile jar) throws IOException {
        Set<String> versions = new TreeSet<>();
        for (ZipEntry entry : Collections.list(jar.entries())) {
            if (NACOS_POM.matcher(entry.getName()).matches()) {
                Properties pom = new Properties();
                pom.load(jar.getInputStream(entry));
                versions.add(pom.getProperty("version", ""));
            }
        }
        return versions;
    }

    private static boolean has(ZipFile jar, Pattern name) {
        return jar.stream().map(ZipEntry::getName).anyMatch(name.asMatchPredicate());
    }

    private static boolean hasForeignProvider(ZipFile jar) throws IOException {
        return providers(jar).entrySet().stream()
                .anyMatch(
                        service ->
                                PLUGIN_SERVICE.matcher(service.getKey()).matches()
                                        || !service.getValue().stream()
                                                .allMatch(
                                                        provider ->
                                                                provider.startsWith(
                                                                        "com.alibaba.nacos.")));
    }

    /** The classes that a jar offers for each of Nacos's services. */
    private static Map<String, List<String>> providers(ZipFile jar) throws IOException {
        Map<String, List<String>> providers = new TreeMap<>();
        for (ZipEntry entry : Collections.list(jar.entries())) {
            if (SERVICE_FILE.matcher(entry.getName()).matches()) {
                providers.put(
                        entry.getName(),
                        SavedText.decode(jar.getInputStream(entry).readAllBytes())
                                .lines()
                                .map(line -> line.replaceFirst("#.*", "").strip())
                                .filter(provider -> !provider.isEmpty())
                                .toList());
            }
        }
        providers.values().removeIf(List::isEmpty);
        return providers;
    }

    /**
     * What becomes of a plugin.
     *
     * @param later the plugins of each later release; empty if those are unknown
     * @param direct whether no member comes in between
     */
    static Setting fate(String plugin, Collection<List<String>> later, boolean direct) {
        String name = artifact(plugin);
        if (name.contains("mysql-connector")) {
            return Setting.unnecessary(plugin, SOURCE, "Nacos 2.x has its own MySQL driver");
        }
        if (later.isEmpty() || !later.stream().allMatch(own -> contains(own, plugin))) {
            if (!later.isEmpty() && isAdapter(plugin)) {
                return Setting.unnecessary(
                        plugin,
                        SOURCE,
                        "only callers of the v1 and v2 APIs need it, and the check names those");
            }
            boolean isSeparate = plugin.endsWith(".jar");
            return Setting.lost(
                    plugin,
                    SOURCE,
                    "the server loads this code, and a later release lacks it. "
                            + (isSeparate
                                    ? "Add its build for that release, named %s.jar or %<s-VERSION.jar, to plugins in the upgrade file, or to the folder plugins of each archive or image of the upgrade"
                                            .formatted(name)
                                    : "Build each archive or image of the upgrade with it"));
        }
        return direct
                ? Setting.carried(plugin, SOURCE, "the target loads it too")
                : Setting.lost(plugin, SOURCE, "the target loads it, but members do not");
    }

    public static boolean isAdapter(String jar) {
        return contains(List.of(jar), LEGACY_ADAPTER);
    }

    /** Whether one of these jars is a build of the same plugin. */
    public static boolean contains(Collection<String> jars, String plugin) {
        return jars.stream().map(Plugins::words).anyMatch(words(plugin)::equals);
    }

    /**
     * The jars of a home that must go when a distribution is installed there: its own release's,
     * those of which the distribution has a build, and an adapter that does not fit it.
     */
    public static List<String> replacedIn(Path home, Path distribution) throws IOException {
        List<String> later = inFolders(distribution);
        List<String> own = ownAmong(inFolders(home), home, home.resolve(ServerJar.PATH));
        boolean lacksAdapter =
                ServerJar.read(distribution.resolve(ServerJar.PATH))
                        .map(ServerJar::version)
                        .filter(Trait.LACKS_ADAPTER)
                        .isPresent();
        return inFolders(home).stream()
                .filter(
                        jar ->
                                contains(later, jar)
                                        || own.contains(jar)
                                        || (lacksAdapter && isAdapter(jar)))
                .toList();
    }

    private static Set<String> words(String path) {
        return Stream.of(artifact(path).split("-", -1))
                .filter(word -> !FILLERS.contains(word))
                .collect(Collectors.toSet());
    }

    private static String artifact(String path) {
        return path.replaceFirst(".*/", "").replaceFirst("(-\\d.*)?\\.jar$", "");
    }
}
