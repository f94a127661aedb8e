package dev.catamaran.tool.upgrade.settings;

import dev.catamaran.tool.release.SettingNames;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The settings that {@code upgrade secure} changes. Nacos rereads them from application.properties,
 * but a container's variables override that file. So there, each setting first becomes a reference
 * to a key of the file, with its earlier value as the default.
 */
public final class SecuritySettings {
    private static final String AUTH = "nacos.core.auth.";

    public static final String ENABLED = AUTH + "enabled";
    public static final String TOKEN_SECRET = AUTH + "plugin.nacos.token.secret.key";
    public static final String TOKEN_LIFETIME = AUTH + "plugin.nacos.token.expire.seconds";
    public static final String TOKEN_CACHE = AUTH + "plugin.nacos.token.cache.enable";
    public static final String EARLIEST_TOKEN_SECRET = AUTH + "default.token.secret.key";
    public static final String IDENTITY_KEY = AUTH + "server.identity.key";
    public static final String IDENTITY = AUTH + "server.identity.value";
    public static final String TRUSTED_AGENT = AUTH + "enable.userAgentAuthWhite";
    public static final String ACTUATOR = "management.endpoints.web.exposure.include";

    public static final String OLD_CONSOLE_ROUTES = "nacos.core.api.compatibility.console.enabled";

    /** The switches of Nacos 3.x for the admin API and the console. */
    public static final List<String> ADMIN_SWITCHES =
            List.of(AUTH + "admin.enabled", AUTH + "console.enabled");

    /**
     * The word by which the operator asks for new secrets, although the present ones are private.
     */
    public static final String NEW_SECRETS = "new-secrets";

    /** Begins the name of the file with the password that the driver has generated. */
    public static final String PASSWORD_FILE = "admin-password";

    private static final String JSON = "SPRING_APPLICATION_JSON";

    /** The images' start scripts print neither of these variables. */
    private static final Map<String, String> VARIABLE_OF_SECRET =
            Map.of(
                    TOKEN_SECRET,
                    "SECURED_NACOS_AUTH_TOKEN",
                    IDENTITY,
                    "SECURED_NACOS_AUTH_IDENTITY_VALUE");

    private SecuritySettings() {}

    /** The values of those settings that a running server has, under either of their names. */
    public static Map<String, String> read(
            SettingsControl control, String address, String release, List<String> keys)
            throws IOException, InterruptedException {
        SettingNames names = SettingNames.ofServer(release);
        Map<String, String> found =
                control.read(
                        address,
                        keys.stream()
                                .flatMap(key -> Stream.of(key, names.newName(key)))
                                .distinct()
                                .toList());
        Map<String, String> values = new TreeMap<>();
        for (String key : keys) {
            Optional.ofNullable(found.getOrDefault(names.newName(key), found.get(key)))
                    .ifPresent(value -> values.put(key, value));
        }
        return values;
    }

    /** The key of application.properties that overrides a setting which refers to it. */
    public static String liveKey(String key) {
        return "catamaran.live." + key;
    }

    public static String reference(String key, String otherwise) {
        return "${%s:%s}".formatted(liveKey(key), otherwise);
    }

    /** The changes that make each of these settings, which the variables must have, a reference. */
    public static Map<String, String> makeLive(Map<String, String> variables, List<String> keys)
            throws IOException {
        ObjectNode settings = settings(variables);
        for (String key : keys) {
            String value = settings.path(key).asString("");
            if (value.isEmpty()) {
                throw new IOException(key + " comes from a mounted file");
            }
            settings.put(
                    key, value.startsWith("${" + liveKey(key)) ? value : reference(key, value));
        }
        return keys.isEmpty() ? Map.of() : Map.of(JSON, settings.toString());
    }

    /** The changes that give these settings new values, as the defaults of references. */
    public static Map<String, String> set(Map<String, String> variables, Map<String, String> values)
            throws IOException {
        ObjectNode settings = settings(variables);
        Map<String, String> changes = new TreeMap<>();
        values.forEach(
                (key, value) -> {
                    String variable = VARIABLE_OF_SECRET.get(key);
                    if (variable != null) {
                        changes.put(variable, value);
                    }
                    settings.put(
                            key, reference(key, variable == null ? value : "${" + variable + "}"));
                });
        changes.put(JSON, settings.toString());
        return changes;
    }

    private static ObjectNode settings(Map<String, String> variables) throws IOException {
        try {
            if (JsonMapper.shared().readTree(variables.getOrDefault(JSON, ""))
                    instanceof ObjectNode settings) {
                return settings;
            }
        } catch (JacksonException quotesSecrets) {
            throw new IOException("the variable " + JSON + " is no JSON");
        }
        throw new IOException(
                "the servers lack the variable " + JSON + ", which an upgrade by Catamaran adds");
    }
}
