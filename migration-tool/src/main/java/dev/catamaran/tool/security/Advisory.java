package dev.catamaran.tool.security;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.NacosReleases;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/**
 * A published vulnerability of Nacos, from {@code advisories.yaml}.
 *
 * @param affected ranges of releases, each from its first one up to the one with the fix
 * @param fixed the releases with the fix, in words
 */
public record Advisory(
        String id,
        String effect,
        boolean isCritical,
        List<String> affected,
        Condition condition,
        String fixed,
        String source) {

    /** The configuration in which an affected release is vulnerable. */
    public enum Condition {
        ALWAYS,
        AUTHENTICATION,
        NO_AUTHENTICATION,
        /** Nacos 1.x opens its raft port only in a cluster, and later releases always. */
        RAFT_PORT
    }

    public static final List<Advisory> ALL = load();

    public boolean applies(MemberVersion release, boolean authenticates, boolean isCluster) {
        boolean holds =
                switch (condition) {
                    case ALWAYS -> true;
                    case AUTHENTICATION -> authenticates;
                    case NO_AUTHENTICATION -> !authenticates;
                    case RAFT_PORT -> isCluster || !release.below2();
                };
        return holds
                && affected.stream()
                        .map(range -> range.split(" until ", 2))
                        .anyMatch(
                                ends ->
                                        release.compareTo(NacosReleases.version(ends[0])) >= 0
                                                && release.compareTo(NacosReleases.version(ends[1]))
                                                        < 0);
    }

    public String title() {
        return "%s (%s)".formatted(id, effect);
    }

    public String remedy() {
        return (condition == Condition.NO_AUTHENTICATION ? "enable authentication, or " : "")
                + "upgrade to "
                + fixed;
    }

    private static List<Advisory> load() {
        try (InputStream in =
                requireNonNull(Advisory.class.getResourceAsStream("advisories.yaml"))) {
            Map<String, Map<String, String>> all = new Yaml().load(in);
            return all.entrySet().stream().map(one -> of(one.getKey(), one.getValue())).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Advisory of(String id, Map<String, String> fields) {
        return new Advisory(
                id,
                requireNonNull(fields.get("effect")),
                "critical".equals(fields.get("severity")),
                List.of(requireNonNull(fields.get("affected")).split(", ", -1)),
                Condition.valueOf(fields.getOrDefault("condition", "ALWAYS")),
                requireNonNull(fields.get("fixed")),
                requireNonNull(fields.get("source")));
    }
}
