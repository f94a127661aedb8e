package dev.catamaran.tool.model.config;

import java.util.Map;

/**
 * A beta release: the content that some clients get in place of the config's.
 *
 * @param ips the addresses of those clients, separated by commas
 */
public record Beta(ConfigKey key, String content, String ips, String appName) implements Release {

    @Override
    public Kind kind() {
        return Kind.BETA;
    }

    @Override
    public Map<String, String> fields() {
        return Map.of("md5", md5(), "ips", ips, "appName", appName);
    }

    @Override
    public String label() {
        return "beta " + key;
    }

    /** Leaves out the content, which may hold secrets. */
    @Override
    public String toString() {
        return label();
    }
}
