package dev.catamaran.tool.model.config;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names one thing in the config database.
 *
 * @param name its parts, joined by {@link ConfigKey#SEPARATOR}
 */
public record ContentKey(Type type, String name) {
    /**
     * Stands among a database's digests if they cover its betas, which earlier versions left out.
     */
    public static final String BETAS_LISTED = "betas";

    /** The groups of the AI registry's files, and of the notes of its migrations. */
    private static final Pattern AI_GROUP =
            Pattern.compile("nacos_internal|agent-version|(agentspec|prompt)__.+|skill_.+__.+");

    /** What an upgrade must keep, besides the naming records. */
    public enum Type {
        CONFIG,
        BETA,
        NAMESPACE,
        USER,
        ROLE,
        PERMISSION,
        MCP_SERVER,
        AGENT,
        AGENT_SPEC,
        SKILL,
        PROMPT;

        /** Whether it is part of the AI registry, which only Nacos 3 has. */
        public boolean isAi() {
            return compareTo(MCP_SERVER) >= 0;
        }

        public String title() {
            return this == MCP_SERVER
                    ? "MCP server"
                    : name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    public static ContentKey of(Type type, List<String> parts) {
        return new ContentKey(type, String.join(ConfigKey.SEPARATOR, parts));
    }

    /** Reads {@link #encoded}. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static ContentKey decode(String encoded) {
        String[] parts = encoded.split(" ", 2);
        return new ContentKey(Type.valueOf(parts[0]), parts[1]);
    }

    @JsonValue
    public String encoded() {
        return type + " " + name;
    }

    /** The config that this is, or is the beta of. */
    public Optional<ConfigKey> config() {
        return type == Type.CONFIG || type == Type.BETA
                ? Optional.of(ConfigKey.ofIndexKey(name))
                : Optional.empty();
    }

    /** Nacos changes these configs without a history. The resources that own them are compared. */
    public boolean isAiFile() {
        return config().filter(
                        config ->
                                AI_GROUP.matcher(config.group()).matches()
                                        || (config.group().startsWith("skill_")
                                                && config.dataId().equals("skill_index.json")))
                .isPresent();
    }

    /**
     * Empty for an encrypted config, which some releases list decrypted and others as it is stored.
     */
    public static String comparableMd5(ConfigKey config, String md5) {
        return isEncrypted(config) ? "" : md5;
    }

    /** Whether Nacos hands this config to an encryption plugin. */
    public static boolean isEncrypted(ConfigKey config) {
        return config.dataId().startsWith("cipher-");
    }

    /** A short hash of this key with a config's MD5, or with an empty text. */
    public String digest(String md5) {
        return Release.md5Of(encoded() + "\n" + md5).substring(0, 12);
    }

    @Override
    public String toString() {
        return type.title()
                + " "
                + config().map(ConfigKey::toString)
                        .orElseGet(
                                () ->
                                        name.replace(
                                                ConfigKey.SEPARATOR,
                                                type == Type.ROLE ? " of user " : " "));
    }
}
