package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.Plugins;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import java.util.List;
import java.util.Optional;

/**
 * What a target needs to serve the same clients and data as the running release. Pure.
 *
 * @param servedV1 whether the release before it serves the v1 API
 * @param plugins all that the target will load
 * @param key the upgrade file's key for this target's plugins
 */
public record TargetNeeds(boolean servedV1, MemberVersion to, List<String> plugins, String key) {

    private static final String CUT_OFF = "clients-cut-off";

    public boolean hasAdapter() {
        return Plugins.contains(plugins, Plugins.LEGACY_ADAPTER);
    }

    public boolean servesV1() {
        return !Trait.LACKS_V1_API.test(to) || (hasAdapter() && !Trait.LACKS_ADAPTER.test(to));
    }

    /** The last preferred release at which callers of the v1 API can stay. */
    public static MemberVersion lastWithAdapter() {
        return NacosReleases.PREFERRED.stream()
                .filter(Trait.LACKS_ADAPTER.negate())
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private String howToServeV1() {
        return Trait.LACKS_ADAPTER.test(to)
                ? "go no further than %s with the plugin %s, which does not fit %s"
                        .formatted(lastWithAdapter(), Plugins.LEGACY_ADAPTER, to)
                : "add the jar of %s to %s in the upgrade file"
                        .formatted(Plugins.LEGACY_ADAPTER, key);
    }

    public Optional<Finding> ofAdapter() {
        return new Finding(
                        "",
                        "plugin-jar",
                        "Nacos %s does not start with %s".formatted(to, Plugins.LEGACY_ADAPTER),
                        "remove it from %s in the upgrade file, and from the target's archive, image or mounts"
                                .formatted(key))
                .when(hasAdapter() && Trait.LACKS_ADAPTER.test(to));
    }

    /**
     * Judges the clients; they are absent if they could not be listed.
     *
     * @param blindness why the access logs may lack a script's calls
     * @param hasRollback whether the upgrade can be rolled back once it has ended
     */
    public CheckResult ofClients(
            Optional<List<Client>> clients, Optional<String> blindness, boolean hasRollback) {
        if (servesV1() || !servedV1) {
            return CheckResult.NOTHING;
        }
        List<Client> overHttp =
                clients.orElse(List.of()).stream().filter(client -> !client.grpc()).toList();
        if (clients.isPresent() && overHttp.isEmpty() && blindness.isPresent() && !hasRollback) {
            return CheckResult.of(
                    new Finding(
                            "",
                            CUT_OFF,
                            "Nacos %s has no v1 or v2 HTTP API, and the upgrade cannot be rolled back once it has ended. Scripts that use that API would fail only then, and cannot be seen: %s"
                                    .formatted(to, blindness.get()),
                            "%s. If no script or application uses that API, add --accept %s"
                                    .formatted(howToServeV1(), CUT_OFF)));
        }
        if (clients.isPresent() && overHttp.isEmpty()) {
            return CheckResult.ofNotes(
                    List.of(
                            CheckResult.CALLERS
                                    + "Nacos %s has no v1 or v2 HTTP API. No HTTP client is connected now, but scripts may use that API, and so do Java SDKs before 2.3 for persistent instances. If yours do, %s."
                                            .formatted(to, howToServeV1())));
        }
        String who =
                clients.isEmpty()
                        ? "HTTP clients of 1.x, and the clients cannot be listed"
                        : String.join("; ", Client.describe(overHttp));
        String remedy =
                "%s, or move these applications to an SDK of 2.x. If they use only the v3 API, add --accept %s"
                        .formatted(howToServeV1(), CUT_OFF);
        return CheckResult.of(
                new Finding("", CUT_OFF, "Nacos %s does not serve %s".formatted(to, who), remedy));
    }

    public Optional<Finding> ofLdap(Extensions running) {
        String evidence =
                "the servers authenticate with LDAP, and Nacos %s lacks the library %s. It would start, and refuse LDAP users"
                        .formatted(to, Plugins.LDAP_LIBRARY);
        return new Finding(
                        "",
                        "ldap-library",
                        evidence,
                        "add that library's jar to %s in the upgrade file".formatted(key))
                .when(
                        running.usesLdap()
                                && Trait.LACKS_LDAP_LIBRARY.test(to)
                                && !Plugins.contains(plugins, Plugins.LDAP_LIBRARY));
    }
}
