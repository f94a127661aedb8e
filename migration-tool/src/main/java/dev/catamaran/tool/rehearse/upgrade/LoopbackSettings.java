package dev.catamaran.tool.rehearse.upgrade;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.tool.jdbc.SessionTimeZone;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.schema.DatabaseSettings;
import dev.catamaran.tool.schema.SchemaException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The settings of a user's Nacos that a rehearsal can take over. Only keys that are known to name
 * no other machine, port or folder are taken.
 *
 * @param timeZone the zone of the user's database URL
 */
record LoopbackSettings(Map<String, String> entries, boolean logins, Optional<ZoneId> timeZone) {

    private static final String AUTH = "nacos.core.auth.";

    private static final Pattern TAKEN =
            Pattern.compile(
                    String.join(
                            "|",
                            "nacos\\.core\\.auth\\.(caching|default|enable|server|plugin\\.nacos)\\..*",
                            "nacos\\.(security|naming|core\\.param|core\\.protocol\\.raft\\.data)\\..*",
                            "nacos\\.(config\\.retention\\.days|prometheus\\.metrics\\.enabled)",
                            "server\\.(max-http-header-size|connection-timeout)",
                            "server\\.tomcat\\.((max|min|accept|threads|uri|relaxed).*"
                                    + "|accesslog\\.(enabled|pattern))",
                            "management\\.(endpoints\\.web\\..*|endpoint\\.\\w+\\.enabled"
                                    + "|metrics\\.export\\.prometheus\\.enabled)",
                            "db\\.pool\\.config\\.(\\w+Timeout|maximumPoolSize|minimumIdle)",
                            "maxContent|is(CapacityLimitCheck|ManageCapacity)|default\\w+(Quota|Size)"));

    /** Keys that a variable may set without a line in a file. */
    private static final List<String> LOGIN_KEYS =
            List.of(
                    AUTH + "default.token.secret.key",
                    AUTH + "enable.userAgentAuthWhite",
                    AUTH + "server.identity.key",
                    AUTH + "server.identity.value");

    private static final Map<String, String> FIXED =
            Map.of(
                    "server.address", Servers.HOST,
                    "server.servlet.contextPath", "/nacos",
                    "nacos.inetutils.ip-address", Servers.HOST,
                    "nacos.core.member.lookup.type", "file",
                    "nacos.core.auth.system.type", "nacos",
                    "nacos.istio.mcp.server.enabled", "false",
                    "management.metrics.export.elastic.enabled", "false",
                    "management.metrics.export.influx.enabled", "false");

    private static final Pattern SCRIPT_OPTION =
            Pattern.compile("[\\s\"'](?:-D|--)([\\w.-]+)=[\"']?([^\\s\"'\\\\]*)");

    /** Reads a home's files and start script, or the saved reading of its process. */
    static LoopbackSettings read(Path home, Map<String, String> environment)
            throws IOException, Refusal {
        try {
            DatabaseSettings read = DatabaseSettings.read(home, environment);
            if (read.process().isPresent()) {
                return of(read.properties());
            }
            Map<String, String> files = new HashMap<>();
            for (String name : NacosProperties.FILES) {
                files.putAll(DatabaseSettings.entries(home.resolve(name)));
            }
            return of(new NacosProperties(files, scriptOptions(home), environment));
        } catch (SchemaException | NacosProperties.UnresolvedException e) {
            throw new Refusal(
                    "the settings of %s cannot be read: %s".formatted(home, e.getMessage()));
        }
    }

    private static Map<String, String> scriptOptions(Path home) throws IOException {
        Path script = home.resolve("bin/startup.sh");
        Map<String, String> options = new HashMap<>();
        if (Files.isRegularFile(script)) {
            SavedText.decode(Files.readAllBytes(script))
                    .lines()
                    .map(line -> line.replaceFirst("(^|\\s)#.*", ""))
                    .flatMap(line -> SCRIPT_OPTION.matcher(line).results())
                    // the shell's $NAME as a placeholder, which is filled in or refused
                    .forEach(
                            found ->
                                    options.put(
                                            found.group(1),
                                            found.group(2)
                                                    .replaceAll("\\$(\\w+)", "\\${$1}")
                                                    .replace(":-", ":")));
        }
        return options;
    }

    private static LoopbackSettings of(NacosProperties user) {
        Set<String> keys = new TreeSet<>(user.keys());
        LOGIN_KEYS.stream().filter(key -> user.source(key).isPresent()).forEach(keys::add);
        Map<String, String> entries = new HashMap<>(FIXED);
        Map<String, String> standIns = new HashMap<>();
        for (String key : keys) {
            if (TAKEN.matcher(key).matches()) {
                // an empty value counts: it hides the default in Nacos's jar
                String value = user.get(key).orElse("");
                entries.put(
                        key,
                        key.endsWith("secret.key") || key.endsWith("identity.value")
                                ? standIns.computeIfAbsent(value, LoopbackSettings::standIn)
                                : value);
            }
        }
        entries.put(NacosProperties.LOGINS, Boolean.toString(user.logins()));
        return new LoopbackSettings(entries, user.logins(), timeZone(user));
    }

    /**
     * A random text of the same length and punctuation, which Nacos decodes in the same way. With
     * the real secret, anyone on this machine could get a token that production accepts, since the
     * rehearsal's admin has the default password.
     */
    private static String standIn(String secret) {
        SecureRandom random = new SecureRandom();
        return Pattern.compile("[A-Za-z0-9]")
                .matcher(secret)
                .replaceAll(found -> Character.toString('a' + random.nextInt(26)));
    }

    private static Optional<ZoneId> timeZone(NacosProperties user) {
        try {
            return user.get("db.url.0", "db.url").flatMap(SessionTimeZone::zoneOf);
        } catch (NacosProperties.UnresolvedException hostNotSet) {
            // the rehearsal has its own database, so it does not need the user's variables for it
            return Optional.empty();
        }
    }

    Properties properties() {
        Properties properties = new Properties();
        properties.putAll(entries);
        return properties;
    }

    @Override
    public String toString() {
        return "LoopbackSettings" + entries.keySet();
    }
}
