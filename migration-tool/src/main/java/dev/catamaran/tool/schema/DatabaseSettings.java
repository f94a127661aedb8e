package dev.catamaran.tool.schema;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.model.ClusterConf;
import dev.catamaran.tool.release.DerbyRemedy;
import dev.catamaran.tool.release.SettingNames;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the home of a Nacos server or Catamaran member says about its config database. The accessors
 * throw {@link NacosProperties.UnresolvedException} for a placeholder without a value.
 *
 * @param mayEmbed whether the server uses its embedded database unless a platform says otherwise
 * @param nacos1 whether the server is known to be Nacos 1.x
 * @param process the reading of the running server, if that is the source
 */
public record DatabaseSettings(
        NacosProperties properties,
        boolean mayEmbed,
        boolean nacos1,
        Optional<ProcessSettings> process) {

    public static final String FUNCTION_MODE = "nacos.functionMode";

    /** The embedded database, below a home. */
    public static final String DERBY_FOLDER = "data/derby-data";

    /** A mark among the saved variables, whose format has no other place for it. */
    private static final String OFFLINE = "CATAMARAN_OFFLINE_UPGRADE";

    /** The reading of a cluster's server, marked for an offline upgrade if this is one. */
    public static ProcessSettings forUpgrade(ProcessSettings process, boolean offline) {
        Map<String, String> environment = new TreeMap<>(process.environment());
        environment.put(OFFLINE, "true");
        return offline
                ? new ProcessSettings(
                        process.version(), process.files(), process.command(), environment)
                : process;
    }

    /** Whether all servers of the cluster stop before the target starts. */
    public boolean offline() {
        return process.filter(read -> read.environment().containsKey(OFFLINE)).isPresent();
    }

    /** The settings of a server of unknown version, whose process was not read. */
    public DatabaseSettings(NacosProperties properties, boolean hasDerbyData) {
        this(properties, hasDerbyData, false, Optional.empty());
    }

    /** The settings of a running server. */
    public static DatabaseSettings of(ProcessSettings process) {
        Map<String, String> options = process.command().options();
        return new DatabaseSettings(
                process.properties().preferring(SettingNames.ofServer(process.version())::newName),
                Boolean.parseBoolean(options.get("nacos.standalone"))
                        || Boolean.parseBoolean(options.get("embeddedStorage")),
                Trait.NACOS_1.test(process.version()),
                Optional.of(process));
    }

    /**
     * Reads what {@code upgrade settings --save} wrote.
     *
     * @throws SchemaException if it cannot be read
     */
    public static DatabaseSettings saved(Path file) throws SchemaException {
        try {
            return of(ProcessSettings.fromJson(Files.readAllBytes(file)));
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new SchemaException(
                    "unreadable-settings",
                    "the saved settings are missing, damaged or another user's",
                    file.toString(),
                    "Save them while the server runs, as its user: catamaran upgrade settings HOME"
                            + " --pid PID --save FILE.");
        }
    }

    /**
     * Reads the file that {@link ProcessSettings#VARIABLE} names, or else the files of a home.
     *
     * @throws SchemaException if it has no settings, or malformed ones
     */
    public static DatabaseSettings read(Path home, Map<String, String> environment)
            throws IOException {
        String saved = environment.getOrDefault(ProcessSettings.VARIABLE, "");
        if (!saved.isEmpty()) {
            return saved(Path.of(saved));
        }
        Map<String, String> files = new HashMap<>();
        for (String name : NacosProperties.FILES) {
            files.putAll(entries(home.resolve(name)));
        }
        if (files.isEmpty()) {
            throw new SchemaException(
                    "no-home",
                    "the folder has no settings in conf/application.properties",
                    home.toString(),
                    "Name the home of a server or member, the folder that holds conf and data.");
        }
        String release =
                ServerJar.read(home.resolve(ServerJar.PATH))
                        .map(jar -> jar.version().text())
                        .orElse("");
        return new DatabaseSettings(
                new NacosProperties(files, Map.of(), environment)
                        .preferring(SettingNames.ofServer(release)::newName),
                Files.isDirectory(home.resolve(DERBY_FOLDER)) && !isClusterWithoutDerby(home),
                Trait.NACOS_1.test(release),
                Optional.empty());
    }

    /**
     * Derby's files stay after a standalone start, but a cluster on Derby also has a raft group for
     * them. A standalone server may have a member list too, so its start script's note of the
     * command counts.
     */
    private static boolean isClusterWithoutDerby(Path home) throws IOException {
        return !Files.isDirectory(home.resolve("data/protocol/raft/nacos_config"))
                && !ClusterConf.members(beginning(home.resolve("conf/cluster.conf"))).isEmpty()
                && !(beginning(home.resolve("logs/start.out"))
                                + beginning(home.resolve("logs/startup.log")))
                        .contains("-Dnacos.standalone=true");
    }

    /** Empty if the file cannot be read. */
    private static String beginning(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file)) {
            return SavedText.decode(in.readNBytes(1 << 16));
        }
    }

    /**
     * Whether the settings of a home are readable and name a database server. Its data folder
     * cannot tell, since Derby's files stay after a move to MySQL.
     */
    public static boolean namesDatabaseServer(Path home, Map<String, String> environment) {
        try {
            return !read(home, environment).embedded();
        } catch (IOException | NacosProperties.UnresolvedException unknown) {
            // a copy of the data folder alone has no settings
            return false;
        }
    }

    /** The entries of a properties file; none if it does not exist. */
    public static Map<String, String> entries(Path file) throws IOException {
        try {
            return Files.exists(file) ? NacosProperties.parse(Files.readAllBytes(file)) : Map.of();
        } catch (IllegalArgumentException malformed) {
            throw new SchemaException(
                    "malformed-settings",
                    "the file has a malformed Unicode escape",
                    file.toString(),
                    "Write each backslash twice.");
        }
    }

    /**
     * Whether the server's release reads a key that others lack or name otherwise; true if the
     * release is unknown.
     */
    public boolean reads(String key) {
        String version = process.map(ProcessSettings::version).orElse("");
        if (key.equals("spring.sql.init.platform")) {
            return !nacos1 && !Trait.READS_ONLY_OLD_PLATFORM_KEY.test(version);
        }
        // before 2.3 it only hides a part of the console
        if (key.equals(FUNCTION_MODE)) {
            return version.isEmpty() || Trait.RUNS_CONFIG_ALONE.test(version);
        }
        if (key.equals("nacos.deployment.type")) {
            return version.isEmpty() || Trait.NACOS_3.test(version);
        }
        String unread = Trait.READS_DEFAULT_TOKEN_KEYS.test(version) ? "plugin.nacos" : "default";
        return version.isEmpty()
                || !(key.startsWith("nacos.core.auth." + unread + ".token.")
                        || key.equals("server.contextPath"));
    }

    /** The names under which the server prefers its settings. */
    public SettingNames names() {
        return SettingNames.ofServer(process.map(ProcessSettings::version).orElse(""));
    }

    /** The value of the first of these keys that the server reads and that has one. */
    public Optional<String> inForce(String... keys) {
        return properties.get(Stream.of(keys).filter(this::reads).toArray(String[]::new));
    }

    /** In lower case, such as {@code mysql}. */
    public String platform() {
        String named =
                inForce("spring.sql.init.platform", "spring.datasource.platform")
                        .orElse("")
                        .toLowerCase(Locale.ROOT);
        // The official image's default is two quote characters. Before 2.2, Nacos knows only mysql,
        // although forks of it know other databases, whose URLs then show it.
        boolean understood =
                named.equals("mysql")
                        || (named.matches("\\w+")
                                && (reads("spring.sql.init.platform")
                                        || url(0).filter(
                                                        url ->
                                                                !url.matches(
                                                                        "jdbc:(mysql|mariadb):.*"))
                                                .isPresent()));
        // the word derby selects nothing: a cluster server embeds only with -DembeddedStorage
        if (understood && !(named.equals("derby") && process.isPresent())) {
            return named;
        }
        return mayEmbed ? "derby" : "mysql";
    }

    /** Whether the process that was read runs in standalone mode. */
    public boolean standalone() {
        return process.isPresent() && properties.isOn("nacos.standalone");
    }

    /** Whether another Nacos follows that process at once, with no member in between. */
    public boolean direct() {
        return standalone()
                || offline()
                || process.filter(read -> Trait.SERVES_GRPC.test(read.version())).isPresent();
    }

    /** Whether the configuration is in embedded Derby. */
    public boolean embedded() {
        return platform().equals("derby") || url(0).isEmpty();
    }

    /** Whether a function mode leaves out naming or configs. The next servers keep any other. */
    public static boolean omitsModule(String functionMode) {
        return functionMode.equals("config") || functionMode.equals("naming");
    }

    /** The release of the server's process; empty if none was read. */
    public String release() {
        return process.map(ProcessSettings::version).orElse("");
    }

    /** The class of the JDBC driver; empty for MySQL's, which is the default. */
    public Optional<String> driverClass() {
        return properties.get("db.pool.config.driverClassName", "db.pool.config.driver-class-name");
    }

    public Optional<String> url(int index) {
        return properties.get("db.url." + index, "db.url[" + index + "]", "db.url");
    }

    public Optional<String> user(int index) {
        return properties.get(
                "db.user." + index, "db.user[" + index + "]", "db.user.0", "db.user[0]", "db.user");
    }

    public String password(int index) {
        return properties
                .get(
                        "db.password." + index,
                        "db.password[" + index + "]",
                        "db.password.0",
                        "db.password[0]",
                        "db.password")
                .orElse("");
    }

    /** What to do about a home that is {@link #embedded}. */
    public static String embeddedRemedy(Object home) {
        return "With Derby, "
                + DerbyRemedy.TEXT
                + ". If the configuration of %s is in MySQL already, set spring.datasource.platform=mysql and db.url.0 in conf/application.properties."
                        .formatted(home);
    }
}
