package dev.catamaran.tool.upgrade;

import static dev.catamaran.tool.upgrade.settings.SecuritySettings.ACTUATOR;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.ENABLED;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.IDENTITY;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.TOKEN_CACHE;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.TOKEN_LIFETIME;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.TOKEN_SECRET;
import static dev.catamaran.tool.upgrade.settings.SecuritySettings.TRUSTED_AGENT;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.LoginClient;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import dev.catamaran.tool.upgrade.settings.StoredVariables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The security settings of a {@link SimulatedCluster}, and applications that log in as Java SDKs
 * do.
 */
final class SimulatedSecurity implements StoredVariables, LoginClient {
    static final String PUBLISHED = "published";

    private static final String JSON = "SPRING_APPLICATION_JSON";
    private static final Pattern INNERMOST = Pattern.compile("\\$\\{([^:{}]+)(?::([^{}]*))?}");
    static final Duration LIFETIME = Duration.ofMinutes(25);
    private static final long LOOK_MS = 5_000;

    private static final class Server {
        final Map<String, String> file = new HashMap<>();
        Map<String, String> variables = Map.of();
        long pausedUntilMs;
        boolean showsHeap;
        boolean logsSecrets;
        boolean cachesTokens;

        /** The secret of a release that reads it only at its start. */
        String secretOfStart = "";

        /** The latest expiry up to which it has cached the tokens of each secret. */
        final Map<String, Long> cached = new HashMap<>();
    }

    private static final class Application {
        String secret = "";
        long renewAtMs;
        long expiresAtMs;
    }

    private final SimulatedCluster cluster;
    private final Map<String, Server> servers = new HashMap<>();
    private final Map<String, String> stored = new HashMap<>();
    private final List<Application> applications = new ArrayList<>();
    private long lookedAtMs;

    boolean inContainers;
    boolean hasDefaultPassword;
    boolean hasLogin = true;
    Set<String> administrators = Set.of("nacos");
    String password = "nacos";
    String pendingPassword = "";
    String savedPassword = "";
    int sessions = 12;
    String installedLifetime = "";

    /** The server whose host takes no edit. */
    String unreachable = "";

    long openMs;
    int refusedCalls;

    /** What servers of 3.x would have logged at their starts and reloads. */
    final Set<String> loggedSecrets = new TreeSet<>();

    SimulatedSecurity(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Gives every server these settings in place of safe ones, and starts the applications. */
    void install(Map<String, String> unsafe) {
        Map<String, String> settings =
                new HashMap<>(
                        Map.of(
                                ENABLED,
                                "true",
                                TOKEN_SECRET,
                                "own",
                                IDENTITY,
                                "own",
                                TOKEN_LIFETIME,
                                Long.toString(LIFETIME.toSeconds()),
                                TRUSTED_AGENT,
                                "false",
                                ACTUATOR,
                                "health"));
        settings.putAll(unsafe);
        installedLifetime = settings.get(TOKEN_LIFETIME);
        if (inContainers) {
            stored.put(JSON, JsonMapper.shared().writeValueAsString(settings));
        }
        for (SimulatedCluster.Machine machine : cluster.machines) {
            servers.put(machine.address, new Server());
            servers.get(machine.address).file.putAll(settings);
            restart(machine.address);
        }
        lookedAtMs = cluster.nowMs();
        for (int n = 0; n < 12; n++) {
            Application application = new Application();
            logIn(application, lookedAtMs - n * 75L * Long.parseLong(installedLifetime));
            applications.add(application);
        }
    }

    void restart(String address) {
        Server server = servers.get(address);
        if (server != null) {
            if (inContainers) {
                server.file.clear();
                server.variables = Map.copyOf(stored);
            }
            server.pausedUntilMs = 0;
            server.cached.clear();
            server.cachesTokens = value(address, TOKEN_CACHE).equals("true");
            server.secretOfStart =
                    Trait.KEEPS_TOKEN_SECRET.test(cluster.machine(address).version)
                            ? value(address, TOKEN_SECRET)
                            : "";
            server.showsHeap = value(address, ACTUATOR).equals("*");
            server.logsSecrets =
                    !value(address, "logging.level.com.alibaba.nacos.core").equals("WARN");
            logSecrets(address);
        }
    }

    private void logSecrets(String address) {
        if (servers.get(address).logsSecrets) {
            loggedSecrets.addAll(List.of(value(address, TOKEN_SECRET), value(address, IDENTITY)));
        }
    }

    synchronized void stopLoggingSecrets(String address) {
        servers.get(address).logsSecrets = false;
    }

    /** The settings are read again and again for five simulated hours. */
    private static final Map<String, JsonNode> PARSED = new ConcurrentHashMap<>();

    String value(String address, String key) {
        return value(servers.get(address), key, cluster.nowMs());
    }

    private String value(Server server, String key, long nowMs) {
        String text =
                inContainers
                        ? PARSED.computeIfAbsent(
                                        server.variables.get(JSON), JsonMapper.shared()::readTree)
                                .path(key)
                                .asString()
                        : server.file.getOrDefault(key, "");
        for (Matcher found = INNERMOST.matcher(text);
                found.find();
                found = INNERMOST.matcher(text)) {
            String name = found.group(1);
            boolean isPaused =
                    nowMs < server.pausedUntilMs && name.equals(SecuritySettings.liveKey(ENABLED));
            String known =
                    name.startsWith("nacos.")
                            ? value(server, name, nowMs)
                            : server.variables.getOrDefault(
                                    name,
                                    server.file.getOrDefault(
                                            name, found.group(2) == null ? "" : found.group(2)));
            text = text.replace(found.group(), isPaused ? "false" : known);
        }
        return text;
    }

    private String secret(Server server, long nowMs) {
        String earliest = value(server, SecuritySettings.EARLIEST_TOKEN_SECRET, nowMs);
        if (!earliest.isEmpty()) {
            return earliest;
        }
        return server.secretOfStart.isEmpty()
                ? value(server, TOKEN_SECRET, nowMs)
                : server.secretOfStart;
    }

    private boolean admits(Server server, Application application, long nowMs) {
        return nowMs <= application.expiresAtMs
                && (application.secret.equals(secret(server, nowMs))
                        || application.expiresAtMs
                                <= server.cached.getOrDefault(application.secret, 0L));
    }

    /** The servers that clients can reach. */
    private List<Server> serving() {
        return cluster.machines.stream()
                .filter(
                        one ->
                                one.process != Software.NONE
                                        && !cluster.restarts.isRestricted(one.address))
                .map(one -> servers.get(one.address))
                .toList();
    }

    /** Has every server verify a token of the published secret that lasts for years. */
    void forgeToken() {
        servers.values().stream()
                .filter(one -> one.cachesTokens)
                .forEach(one -> one.cached.put(PUBLISHED, Long.MAX_VALUE));
    }

    private void logIn(Application application, long atMs) {
        Server server =
                servers.get(cluster.machines.get(applications.size() % servers.size()).address);
        long lifetimeMs = Long.parseLong(value(server, TOKEN_LIFETIME, atMs)) * 1000;

        application.secret = secret(server, atMs);
        application.renewAtMs = atMs + lifetimeMs * 14 / 15;
        application.expiresAtMs = atMs + lifetimeMs;
    }

    /** Lets the applications catch up with the clock. */
    void run() {
        for (;
                !servers.isEmpty() && lookedAtMs + LOOK_MS <= cluster.nowMs();
                lookedAtMs += LOOK_MS) {
            long now = lookedAtMs + LOOK_MS;
            List<Server> checking =
                    serving().stream()
                            .filter(one -> value(one, ENABLED, now).equals("true"))
                            .toList();
            openMs += checking.size() < serving().size() ? LOOK_MS : 0;
            for (Application application : applications) {
                if (!checking.stream().allMatch(one -> admits(one, application, now))) {
                    refusedCalls++;
                }
                if (now >= application.renewAtMs) {
                    logIn(application, now);
                }
            }
        }
    }

    SecurityState state(String address, String release) {
        Set<Exposure> open = new TreeSet<>();
        if (servers.containsKey(address)) {
            boolean secretsInForce = value(address, ENABLED).equals("true");
            Map.of(
                            Exposure.NO_AUTHENTICATION,
                            !secretsInForce,
                            Exposure.TOKEN_SECRET,
                            secret(servers.get(address), cluster.nowMs()).equals(PUBLISHED)
                                    || servers.get(address).cached.getOrDefault(PUBLISHED, 0L)
                                            > cluster.nowMs(),
                            Exposure.SERVER_IDENTITY,
                            secretsInForce && value(address, IDENTITY).equals(PUBLISHED),
                            Exposure.USER_AGENT,
                            secretsInForce && value(address, TRUSTED_AGENT).equals("true"),
                            Exposure.ACTUATOR,
                            servers.get(address).showsHeap)
                    .forEach(
                            (exposure, isOpen) -> {
                                if (isOpen) {
                                    open.add(exposure);
                                }
                            });
        }
        if (hasDefaultPassword) {
            open.add(Exposure.DEFAULT_PASSWORD);
        }
        return new SecurityState(release, cluster.machines.size() > 1, open, Set.of("prometheus"));
    }

    /**
     * The driver changes all servers at once, so no time passes, and a kill comes before or after.
     */
    synchronized void edit(String address, Map<String, String> entries) throws IOException {
        if (address.equals(unreachable)
                && entries.keySet().stream().anyMatch(key -> key.endsWith(IDENTITY))) {
            throw new IOException("no route to host");
        }
        if (entries.containsKey(SecuritySettings.liveKey(ENABLED))) {
            servers.get(address).pausedUntilMs = 0;
        }
        servers.get(address).file.putAll(entries);
        logSecrets(address);
    }

    synchronized void pause(String address, Duration lease) {
        servers.get(address).pausedUntilMs = cluster.nowMs() + lease.toMillis();
    }

    boolean isPaused(String address) {
        return servers.containsKey(address) && cluster.nowMs() < servers.get(address).pausedUntilMs;
    }

    @Override
    public void edit(Edit edit) throws IOException {
        Map<String, String> changes = edit.changes(stored);
        if (!changes.isEmpty()) {
            stored.putAll(changes);
            cluster.hook.accept("store variables");
        }
    }

    @Override
    public List<String> finish() {
        return List.of();
    }

    synchronized Map<String, String> read(String address, List<String> keys) {
        return keys.stream()
                .filter(key -> servers.containsKey(address) && !value(address, key).isEmpty())
                .collect(Collectors.toMap(key -> key, key -> value(address, key)));
    }

    @Override
    public Optional<String> refusal(String address) {
        return Optional.empty();
    }

    @Override
    public boolean hasLogin() {
        return hasLogin;
    }

    @Override
    public Set<String> administrators(String address) {
        return administrators;
    }

    @Override
    public int sessions(List<String> addresses) {
        return sessions;
    }

    @Override
    public boolean canComputeTokens(String address, String secret) {
        return takesTokenOf(address, secret);
    }

    @Override
    public boolean takesTokenOf(String address, String secret) {
        return secret(servers.get(address), cluster.nowMs()).equals(secret);
    }

    @Override
    public boolean cachesTokens(String address) {
        return servers.get(address).cachesTokens;
    }

    @Override
    public synchronized long cacheTokens(String address, String secret, Duration lifetime)
            throws IOException {
        if (!takesTokenOf(address, secret)) {
            throw new IOException(address + " has another secret");
        }
        servers.get(address)
                .cached
                .merge(secret, cluster.nowMs() + lifetime.plusMinutes(3).toMillis(), Math::max);
        return lifetime.toSeconds();
    }

    @Override
    public boolean takesPassword(String address, String other) {
        return password.equals(other);
    }

    @Override
    public boolean hasPendingPassword() {
        return !pendingPassword.isEmpty();
    }

    @Override
    public String preparePassword() {
        pendingPassword =
                hasPendingPassword() ? pendingPassword : "generated at " + cluster.nowMs();
        cluster.hook.accept("save the password");
        return pendingPassword;
    }

    @Override
    public void setPassword(String address, String other) {
        password = other;
        hasDefaultPassword = false;
        administrators = Set.of("nacos");
        cluster.hook.accept("set the password");
    }

    @Override
    public Path adoptPassword(String other) {
        savedPassword = other;
        pendingPassword = "";
        hasLogin = true;
        return Path.of("admin-password");
    }
}
