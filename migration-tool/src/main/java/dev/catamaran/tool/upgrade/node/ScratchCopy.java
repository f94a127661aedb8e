package dev.catamaran.tool.upgrade.node;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.companion.InheritedEnvironment;
import dev.catamaran.tool.companion.Nacos3Settings;
import dev.catamaran.tool.companion.Plugins;
import dev.catamaran.tool.companion.SuccessorSettings;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.records.RecordSet;
import dev.catamaran.tool.schema.ConfigConversion;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.upgrade.home.ClusterData;
import dev.catamaran.tool.upgrade.home.StandaloneData;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

/** A temporary copy of a Nacos 2.x distribution, in a folder that only its owner can read. */
final class ScratchCopy implements AutoCloseable {

    /** Prefixes of the settings by which it would find the real cluster. */
    private static final List<String> REMOVED = List.of("nacos.member.list", "address.server.");

    private final Path folder;
    private final Properties settings = new Properties();
    private Map<String, String> inherited = Map.of();
    private String earlier = "";
    private boolean ownStore;
    private boolean keepLogs;
    private boolean standalone;
    private boolean offline;
    private int heapMb;

    private ScratchCopy(Path folder) {
        this.folder = folder;
    }

    /** Copies scripts and settings, and links the jars. */
    static ScratchCopy of(Path nacos, Path workDir) throws IOException {
        for (String needed : List.of("bin/startup.sh", "target/nacos-server.jar", "conf")) {
            if (!Files.exists(nacos.resolve(needed))) {
                throw new IOException(
                        "%s lacks %s. Name an unpacked Nacos 2.x by --nacos."
                                .formatted(nacos, needed));
            }
        }
        Path parent = Files.createDirectories(workDir).toRealPath();
        ScratchCopy copy = new ScratchCopy(Files.createTempDirectory(parent, "nacos2-trial-"));
        try {
            copy.add(nacos, "bin", false);
            copy.add(nacos, "conf", false);
            copy.add(nacos, "target", true);
            copy.add(nacos, "plugins", true);
            Files.createDirectory(copy.logs());
            return copy;
        } catch (IOException e) {
            copy.close();
            throw e;
        }
    }

    private void add(Path nacos, String name, boolean link) throws IOException {
        if (!Files.isDirectory(nacos.resolve(name))) {
            return;
        }
        try (Stream<Path> tree = Files.walk(nacos.resolve(name), FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                Path target = folder.resolve(nacos.relativize(file));
                if (Files.exists(target)) {
                    continue;
                }
                Files.createDirectories(target.getParent());
                if (link) {
                    Files.createSymbolicLink(target, file.toRealPath());
                } else {
                    Files.write(target, Files.readAllBytes(file));
                }
            }
        }
    }

    /** Gives it the settings of a home, as the only member of a cluster at this address. */
    void configure(Path home, Member address, Map<String, String> environment)
            throws IOException, Refusal {
        SuccessorSettings.write(folder, home, address, environment);
        Path file = folder.resolve("conf/application.properties");
        settings.putAll(NacosProperties.parse(Files.readAllBytes(file)));
        DatabaseSettings old = DatabaseSettings.read(home, environment);
        standalone = old.standalone();
        earlier = old.release();
        heapMb = old.process().map(process -> process.command().heapMb()).orElse(0);

        offline = old.offline();
        ownStore = (standalone || offline) && old.embedded();
        Map<String, String> overrides = overrides(address);
        settings.putAll(overrides);

        Optional<InheritedEnvironment> inPlace = InheritedEnvironment.read(home, environment);
        if (inPlace.isPresent()) {
            Set<Path> replaced = new HashSet<>();
            for (String plugin : Plugins.replacedIn(home, folder)) {
                if (Files.notExists(folder.resolve(plugin))) {
                    replaced.add(folder.resolve(plugin));
                }
            }
            add(home, "plugins", true);
            for (Path link : replaced) {
                Files.delete(link);
            }
            // the operator's edited file has placeholders, so the values above come from a plain
            // one
            SuccessorSettings.write(folder, home, address, environment, true);
            Map<String, String> moved = new HashMap<>(overrides);
            for (String key : List.of("server.port", Nacos3Settings.PORT)) {
                moved.put(key, port());
            }
            moved.put("nacos.server.ip", host());
            moved.put("nacos.home", folder.toString());
            moved.put("nacos.logs.path", logs().toString());
            inherited = new TrialEnvironment(moved).isolate(inPlace.get().variables());
        }
        Properties written = new Properties();
        written.putAll(NacosProperties.parse(Files.readAllBytes(file)));
        written.keySet().removeIf(key -> REMOVED.stream().anyMatch(key.toString()::startsWith));
        written.putAll(overrides);
        try (OutputStream out = Files.newOutputStream(file)) {
            written.store(out, null);
        }
        Files.writeString(folder.resolve("conf/cluster.conf"), address + "\n");
    }

    /** What keeps the trial away from the running server's cluster, ports and folders. */
    private Map<String, String> overrides(Member address) throws IOException {
        Map<String, String> overrides = new HashMap<>();
        overrides.put("server.address", address.host());
        overrides.put("server.tomcat.basedir", folder.toString());
        overrides.put("server.tomcat.accesslog.directory", logs().toString());
        overrides.put("nacos.core.member.lookup.type", "file");
        // with a warm-up it would wait for ever for a peer to load instances from
        overrides.put("nacos.naming.data.warmup", "false");
        // with that cache it would refuse every login for its first 5 s
        overrides.put("nacos.core.auth.caching.enabled", "false");
        overrides.putAll(Nacos3Settings.forTrial(isNacos3(), ownStore));
        for (String key : Nacos3Settings.extraPorts(settings::getProperty)) {
            overrides.put(key, Integer.toString(PortProbe.freeLoopbackAddress().port()));
            if (key.contains("management")) {
                overrides.put("management.server.address", address.host());
            }
        }
        return overrides;
    }

    /** The variables that the real start gets from the old server's unit or process. */
    Map<String, String> inherited() {
        return inherited;
    }

    /** Whether it runs on a copy of the server's Derby. */
    boolean hasOwnStore() {
        return ownStore;
    }

    /** Where the upgrade converts the data, the trial proves that conversion too. */
    void addData(Path home) throws IOException, Refusal {
        String release =
                ServerJar.read(folder.resolve(ServerJar.PATH))
                        .map(jar -> jar.version().text())
                        .orElse("");
        ConfigConversion conversion = ConfigConversion.upgrade(earlier, release);
        if (offline) {
            List<String> itself = List.of(new Member(host(), Integer.parseInt(port())).raft());
            new ClusterData(itself, ZoneId.systemDefault(), conversion)
                    .convert(home.resolve("data"), folder.resolve("data"));
        }
        if (standalone) {
            // a Nacos 1.3 shows its records only to the real conversion
            Path data = home.resolve("data");
            int port = Integer.parseInt(port());
            StandaloneData.convert(
                    data, folder.resolve("data"), port, () -> RecordSet.EMPTY, conversion);
        }
    }

    Path folder() {
        return folder;
    }

    Path logs() {
        return folder.resolve("logs");
    }

    String host() {
        return settings.getProperty("server.address");
    }

    String port() {
        return settings.getProperty(isNacos3() ? Nacos3Settings.PORT : "server.port");
    }

    boolean isNacos3() {
        return settings.containsKey(Nacos3Settings.PORT);
    }

    /** Nacos 3.x can start without opening this port, and metrics would then be lost unnoticed. */
    void requireManagementPort() throws IOException {
        String port = settings.getProperty(Nacos3Settings.MAIN_MANAGEMENT_PORT);
        if (port != null && PortProbe.isFree(Integer.parseInt(port))) {
            throw new IOException(
                    "it did not open management.server.port. Remove that key, and read the metrics"
                            + " at the main port");
        }
    }

    int heapMb() {
        return heapMb;
    }

    boolean isStandalone() {
        return standalone;
    }

    ServerAddress address() {
        String key = isNacos3() ? Nacos3Settings.CONTEXT_PATH : "server.servlet.contextPath";
        String context = settings.getProperty(key, "").replaceFirst("/$", "");
        return new ServerAddress("http://" + host() + ":" + port(), context);
    }

    boolean hasLogins() {
        return Boolean.parseBoolean(settings.getProperty("nacos.core.auth.enabled"));
    }

    boolean protectsAdminApi() {
        return isNacos3() && Nacos3Settings.protectsAdminApi(settings::getProperty);
    }

    /** The values of the settings that must not be shown. */
    List<String> secrets() {
        return settings.stringPropertyNames().stream()
                .filter(key -> key.matches("(?i).*(password|secret|identity\\.value).*"))
                .map(settings::getProperty)
                .toList();
    }

    void keepLogs() {
        keepLogs = true;
    }

    /** Deletes the copy, whose settings hold secrets. Links are not followed. */
    @Override
    public void close() throws IOException {
        try (Stream<Path> tree = Files.walk(folder)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                if (!keepLogs || !(path.startsWith(logs()) || path.equals(folder))) {
                    Files.delete(path);
                }
            }
        }
    }
}
