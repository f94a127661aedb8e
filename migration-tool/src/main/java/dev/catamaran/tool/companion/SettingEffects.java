package dev.catamaran.tool.companion;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ClusterApi;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Reads the effect of the settings whose names differ between releases, so that the loss of one
 * shows. An effect that a server does not tell is left out.
 */
public final class SettingEffects {

    /** Begins the name of each effect, which is also its key for {@code --accept}. */
    public static final String PREFIX = "setting.";

    public static final String ADMIN_LOGIN = PREFIX + "admin-login";
    public static final String CONSOLE_LOGIN = PREFIX + "console-login";
    private static final String LIFETIME = PREFIX + "token-lifetime";

    /** The effects that a server lacks if it was started without any login. */
    public static final Set<String> OF_LOGINS = Set.of(ADMIN_LOGIN, CONSOLE_LOGIN, LIFETIME);

    public static final String REQUIRED = "required";

    private SettingEffects() {}

    public static Map<String, String> read(LiveServer server, ServerKind kind)
            throws IOException, InterruptedException {
        Map<String, String> effects = new TreeMap<>();
        JsonNode state = new ServerApi(server::probe, kind).stateFields();
        effects.put(
                PREFIX + "login-type",
                state.path("auth_system_type").asString("").toLowerCase(Locale.ROOT));
        effects.put(
                PREFIX + "database",
                state.path("datasource_platform")
                        .asString("")
                        .toLowerCase(Locale.ROOT)
                        .replaceFirst("^(derby|\\W*)$", ""));
        String mode = state.path("function_mode").asString("");
        if (kind.isV3() && !DatabaseSettings.omitsModule(mode)) {
            effects.put(PREFIX + "function-mode", mode.isEmpty() ? "all" : mode);
        }
        if (kind.isV3()) {
            effects.put(
                    ADMIN_LOGIN, protectsAdminApi(server.address()) ? REQUIRED : "not required");
            effects.put(
                    CONSOLE_LOGIN,
                    Map.of("true", REQUIRED, "false", "not required")
                            .getOrDefault(state.path("login_page_enabled").asString(""), ""));
        }
        Duration lifetime = server.steadyTokenLifetime();
        effects.put(LIFETIME, lifetime.isZero() ? "" : lifetime.toSeconds() + " s");
        effects.values().removeIf(String::isEmpty);
        return effects;
    }

    /** False for a server before 3.x, which has no such API. */
    public static boolean protectsAdminApi(ServerAddress address) throws IOException {
        try (LiveServer anonymous = new LiveServer(address, Credentials.NONE)) {
            return anonymous.probe(ClusterApi.selfOn3x()).isForbidden();
        }
    }

    /** The effects that both servers tell and that differ, each in a sentence. */
    public static List<String> changes(Map<String, String> before, Map<String, String> now) {
        return new TreeMap<>(before)
                .entrySet().stream()
                        .filter(
                                effect ->
                                        !effect.getValue()
                                                .equals(
                                                        now.getOrDefault(
                                                                effect.getKey(),
                                                                effect.getValue())))
                        .map(
                                effect ->
                                        "%s is \"%s\" instead of \"%s\""
                                                .formatted(
                                                        effect.getKey(),
                                                        now.get(effect.getKey()),
                                                        effect.getValue()))
                        .toList();
    }
}
