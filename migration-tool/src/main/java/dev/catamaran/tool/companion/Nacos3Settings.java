package dev.catamaran.tool.companion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.settings.DerivedIdentity;
import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.release.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the settings of Nacos 2.x into those that give 3.x the same address and logins. Pure. */
public final class Nacos3Settings {
    public static final String PORT = "nacos.server.main.port";
    public static final String CONTEXT_PATH = "nacos.server.contextPath";
    private static final String AUTH = "nacos.core.auth.";

    private static final String MANAGEMENT_PORT = "management.server.port";

    /** Holds the management port for the main web server alone. */
    public static final String MAIN_MANAGEMENT_PORT = "web.management-port.unbound";

    /**
     * At the level INFO, this logger prints the token secret and the server identity, at each start
     * and each reload of the settings. Spring sets the level after it has read the log
     * configuration, so the key also works with an operator's own file.
     */
    public static final String CORE_LOG_LEVEL = "logging.level.com.alibaba.nacos.core";

    public static final String LEVEL_WITHOUT_SECRETS = "WARN";

    /**
     * The word by which the operator lets the admin API and the console follow the clients' switch.
     */
    public static final String OPEN_ADMIN_API = "open-admin-api";

    private static final List<String> APIS = List.of("admin", "console");

    private Nacos3Settings() {}

    /**
     * Whether an API that stock 3.x protects would follow the login switch, since the operator has
     * not set its own.
     */
    public static boolean followsLoginSwitch(List<Setting> own) {
        return APIS.stream()
                .anyMatch(
                        api ->
                                own.stream()
                                        .noneMatch(
                                                setting ->
                                                        setting.key()
                                                                        .equals(
                                                                                AUTH
                                                                                        + api
                                                                                        + ".enabled")
                                                                && setting.fate()
                                                                        == Setting.Fate.CARRIED));
    }

    /**
     * Changes settings that have {@code server.port}.
     *
     * @param own the entries that the operator has set
     * @param seed the {@link AuthSecretSeed}. Without one, secrets are derived as by the earlier
     *     version that began the job
     */
    static void convert(
            Map<String, String> settings, Map<String, String> own, Optional<String> seed) {
        // 3.x runs the console as a second web server, which would take the old keys too
        settings.put(PORT, requireNonNull(settings.remove("server.port")));
        String path = requireNonNull(settings.remove(CompanionSettings.CONTEXT_PATH));
        settings.put(CONTEXT_PATH, path);
        settings.put("nacos.console.remote.server.context-path", path);
        String management = settings.getOrDefault(MANAGEMENT_PORT, "");
        if (management.equals(settings.get(PORT))) {
            settings.put(MANAGEMENT_PORT, "");
        } else if (management.matches("\\d+")) {
            // Both web servers would bind it. Spring sets local.management.port once the first has,
            // and the console then gets -1, which turns its actuator off.
            settings.put(MAIN_MANAGEMENT_PORT, management);
            settings.put(
                    MANAGEMENT_PORT, "${web.management-port.${local.management.port:unbound}:-1}");
        }
        boolean protects = seed.filter(AuthSecretSeed::protectsAdminApi).isPresent();
        // a reference, so that turning logins on later changes these too
        String likeClients = "${" + NacosProperties.LOGINS + "}";
        for (String api : APIS) {
            String key = AUTH + api + ".enabled";
            settings.put(key, own.getOrDefault(key, protects ? "true" : likeClients));
            // scripts call the old routes, which only the clients' switch protects
            settings.putIfAbsent(
                    "nacos.core.api.compatibility." + api + ".enabled",
                    protects ? likeClients : "true");
        }
        // only servers before 3.x lack that entry, and without logins they check neither secret
        if (protects
                && !own.containsKey("nacos.core.api.compatibility.admin.enabled")
                && !Boolean.parseBoolean(settings.get(NacosProperties.LOGINS))) {
            SecurityNotes.removePublishedSecrets(settings);
        }
        if (!settings.getOrDefault(CORE_LOG_LEVEL, "").matches("(?i)warn|error|off")) {
            settings.put(CORE_LOG_LEVEL, LEVEL_WITHOUT_SECRETS);
        }
        // 3.x does not start without these, even with logins off, and all nodes need the same
        byte[] shared =
                seed.orElse(settings.get("db.user.0") + "\n" + settings.get("db.password.0"))
                        .getBytes(UTF_8);
        if (settings.getOrDefault(CompanionSettings.SECRET, "").isEmpty()) {
            settings.put(CompanionSettings.SECRET, DerivedIdentity.hmac(shared, "token secret"));
        }
        if (settings.getOrDefault(CompanionSettings.IDENTITY_VALUE, "").isEmpty()) {
            settings.put(CompanionSettings.IDENTITY_KEY, DerivedIdentity.KEY);
            settings.put(CompanionSettings.IDENTITY_VALUE, DerivedIdentity.value(shared));
        }
    }

    /** Has the target serve and migrate the agents of an earlier 3.x, which it would hide. */
    static void keepAgents(Map<String, String> settings, String from, String to) {
        if (Trait.NACOS_3.test(from)
                && !Trait.MIGRATES_AI_REGISTRY.test(from)
                && Trait.MIGRATES_AI_REGISTRY.test(to)) {
            settings.putIfAbsent("nacos.ai.a2a.compatibility.mode", "AUTO");
        }
    }

    /** Whether converted settings ask for a login at the admin API, whatever clients need. */
    public static boolean protectsAdminApi(Function<String, @Nullable String> settings) {
        return Boolean.parseBoolean(settings.apply(AUTH + "admin.enabled"));
    }

    static void openAdminApis(Map<String, String> settings) {
        APIS.forEach(api -> settings.put(AUTH + api + ".enabled", "false"));
    }

    /**
     * Overrides the port and path of an earlier release, which a mounted file or a variable may
     * still set. The console would take them too, and its failure to bind stops the server's
     * threads. Spring cannot unset a key, so each web server picks its value by a key that only the
     * main one has.
     */
    static void separateConsole(Map<String, String> settings) {
        settings.putAll(
                Map.of(
                        "web.is-console",
                        "${spring.web.resources.add-mappings:true}",
                        "web.port.false",
                        "${" + PORT + "}",
                        "web.port.true",
                        "${nacos.console.port:8080}",
                        "web.path.false",
                        "${" + CONTEXT_PATH + "}",
                        "web.path.true",
                        "${nacos.console.contextPath:}",
                        "server.port",
                        "${web.port.${web.is-console}}",
                        CompanionSettings.CONTEXT_PATH,
                        "${web.path.${web.is-console}}"));
    }

    /**
     * Returns the entries that must override an option or a variable which a unit would pass on. If
     * one of those sets a key that both web servers read, this also separates the console.
     */
    static Map<String, String> overrideInherited(
            Map<String, String> settings, NacosProperties old) {
        List<String> shared =
                List.of(
                        "server.port",
                        CompanionSettings.CONTEXT_PATH,
                        "server.servlet.context-path",
                        MANAGEMENT_PORT);
        List<String> keys = new ArrayList<>();
        if (shared.stream().anyMatch(old::isOverridden) || settings.containsKey("web.is-console")) {
            separateConsole(settings);
            keys.addAll(shared);
        }
        if (old.isOverridden(CORE_LOG_LEVEL)) {
            keys.add(CORE_LOG_LEVEL);
        }
        Map<String, String> entries = new TreeMap<>(settings);
        entries.keySet().retainAll(keys);
        return entries;
    }

    /**
     * What keeps a trial from taking the console's port, and from migrating anything in a shared
     * database.
     */
    public static Map<String, String> forTrial(boolean isNacos3, boolean ownStore) {
        Map<String, String> settings = new TreeMap<>();
        if (!ownStore) {
            // from 2.5 on, a start copies the betas and tags to another table
            settings.put("nacos.config.gray.compatible.model", "false");
        }
        if (isNacos3) {
            settings.put("nacos.console.port", "0");
            // the running server holds their ports
            for (String server :
                    List.of("ai.mcp.registry", "ai.skill.registry", "ai.ard", "naming.dns")) {
                settings.put("nacos." + server + ".enabled", "false");
            }
        }
        if (isNacos3 && !ownStore) {
            settings.put("nacos.config.namespace.compatible.mode", "false");
            // The AI registry migrates prompts and MCP servers at its start. It also imports the
            // skills of the official image, and that has no switch of its own.
            settings.put("nacos.extension.ai.enabled", "false");
            settings.put("nacos.ai.prompt.migration.enabled", "false");
            settings.put("nacos.ai.mcp.resource.reconciliation.enabled", "false");
        }
        return settings;
    }

    /** The keys of the optional ports that a server of 2.x or 3.x opens with these settings. */
    public static List<String> extraPorts(Function<String, @Nullable String> settings) {
        return Stream.concat(
                        Stream.of(MANAGEMENT_PORT, MAIN_MANAGEMENT_PORT)
                                .filter(key -> String.valueOf(settings.apply(key)).matches("\\d+")),
                        Stream.of("nacos.istio.mcp.server.")
                                .filter(
                                        prefix ->
                                                Boolean.parseBoolean(
                                                        settings.apply(prefix + "enabled")))
                                .map(prefix -> prefix + "port"))
                .toList();
    }

    /**
     * For a server that runs 3.x already: writes its defaults out, so that {@link #convert} opens
     * nothing that was closed.
     */
    static void keepAccess(Map<String, String> own, NacosProperties server) {
        for (String api : APIS) {
            String login = AUTH + api + ".enabled";
            if (server.get(login).isEmpty() || server.isOn(login)) {
                own.put(login, "true");
            } else {
                own.put(
                        login,
                        server.isOn(NacosProperties.LOGINS)
                                ? "false"
                                : "${" + NacosProperties.LOGINS + "}");
            }
            String oldRoutes = "nacos.core.api.compatibility." + api + ".enabled";
            own.put(oldRoutes, Boolean.toString(server.isOn(oldRoutes)));
        }
    }

    /** The port at which Nacos 3.x serves its console, given a server's settings. */
    public static int consolePort(NacosProperties settings) {
        return settings.get("nacos.console.port", "NACOS_CONSOLE_PORT")
                .filter(port -> port.matches("\\d{1,5}"))
                .map(Integer::parseInt)
                .orElse(8080);
    }
}
