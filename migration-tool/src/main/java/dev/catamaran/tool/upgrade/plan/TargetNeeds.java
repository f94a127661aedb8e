package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.Plugins;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.release.Trait;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * What a target needs to serve the same clients and data as the running release. Pure.
 *
 * @param plugins all that the target will load
 * @param key the upgrade file's key for this target's plugins
 */
public record TargetNeeds(MemberVersion from, MemberVersion to, List<String> plugins, String key) {

    private static final String CUT_OFF = "clients-cut-off";
    private static final String LDAP_LIBRARY = "spring-ldap-core";

    public boolean hasAdapter() {
        return Plugins.contains(plugins, Plugins.LEGACY_ADAPTER);
    }

    /**
     * Judges the clients; they are absent if they could not be listed.
     *
     * @param blindness why the access logs may lack a script's calls
     * @param hasRollback whether the upgrade can be rolled back once it has ended
     */
    public CheckResult ofClients(
            Optional<List<Client>> clients, Optional<String> blindness, boolean hasRollback) {
        if (hasAdapter() || !Trait.LACKS_V1_API.test(to) || Trait.LACKS_V1_API.test(from)) {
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
                            "add the jar of %s to %s in the upgrade file. If no script or application uses that API, add --accept %s"
                                    .formatted(Plugins.LEGACY_ADAPTER, key, CUT_OFF)));
        }
        if (clients.isPresent() && overHttp.isEmpty()) {
            return CheckResult.ofNotes(
                    List.of(
                            CheckResult.CALLERS
                                    + "Without the plugin %s, Nacos %s has no v1 or v2 HTTP API. No HTTP client is connected now, but scripts may use that API, and so do Java SDKs before 2.3 for persistent instances."
                                            .formatted(Plugins.LEGACY_ADAPTER, to)));
        }
        String who =
                clients.isEmpty()
                        ? "HTTP clients of 1.x, and the clients cannot be listed"
                        : String.join("; ", Client.describe(overHttp));
        String remedy =
                "add the jar of %s to %s in the upgrade file, or move these applications to an SDK of 2.x. If they use only the v3 API, add --accept %s"
                        .formatted(Plugins.LEGACY_ADAPTER, key, CUT_OFF);
        return CheckResult.of(
                new Finding("", CUT_OFF, "Nacos %s does not serve %s".formatted(to, who), remedy));
    }

    public Optional<Finding> ofLdap(Extensions running) {
        String evidence =
                "the servers authenticate with LDAP, and Nacos %s lacks the library %s. It would start, and refuse LDAP users"
                        .formatted(to, LDAP_LIBRARY);
        return new Finding(
                        "",
                        "ldap-library",
                        evidence,
                        "add that library's jar to %s in the upgrade file. If the target's own jar has it, add --accept ldap-library"
                                .formatted(key))
                .when(
                        running.usesLdap()
                                && Trait.LACKS_LDAP_LIBRARY.test(to)
                                && !Plugins.contains(plugins, LDAP_LIBRARY));
    }

    public Optional<Finding> ofAgents(Collection<ContentKey> content) {
        boolean hasAgents =
                content.stream()
                        .flatMap(item -> item.config().stream())
                        .anyMatch(config -> config.group().equals("agent"));
        String evidence =
                "the config group agent holds A2A agents, which Nacos %s hides by default"
                        .formatted(to);
        String remedy =
                "set nacos.ai.a2a.compatibility.mode=AUTO on every server, so that the target"
                        + " inherits it, and add --accept agents-hidden";
        return new Finding("", "agents-hidden", evidence, remedy)
                .when(
                        hasAgents
                                && Trait.HIDES_EARLIER_AGENTS.test(to)
                                && !Trait.HIDES_EARLIER_AGENTS.test(from));
    }
}
