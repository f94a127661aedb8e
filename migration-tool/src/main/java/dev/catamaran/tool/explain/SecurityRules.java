package dev.catamaran.tool.explain;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ClusterAccess;
import dev.catamaran.tool.security.Exposure;
import dev.catamaran.tool.security.SecurityProbe;
import dev.catamaran.tool.security.SecurityState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Names the known security holes that the Nacos servers have open, as an upgrade's summary does.
 */
record SecurityRules(Map<String, SecurityState> states) {

    static SecurityRules read(List<LiveNode> nodes, String scheme, ClusterAccess access) {
        Map<String, SecurityState> states = new TreeMap<>();
        for (LiveNode node :
                nodes.stream()
                        .filter(one -> one.trouble().isEmpty() && one.reasons().isEmpty())
                        .toList()) {
            try {
                ServerAddress address =
                        new ServerAddress(scheme + "://" + node.address(), access.context());
                states.put(node.address(), SecurityProbe.read(address, access.token()));
            } catch (IOException notReady) {
                // the other rules report a server that does not serve
            }
        }
        return new SecurityRules(states);
    }

    /** Gives its release to a server of 3.x, which has refused the other rules' calls. */
    LiveNode identify(LiveNode node) {
        SecurityState state = states.get(node.address());
        return state == null || !node.tellsNothing()
                ? node
                : new LiveNode(
                        node.address(),
                        node.trouble(),
                        Optional.of(state.release()),
                        node.members(),
                        node.groups(),
                        node.upgrade(),
                        node.reasons(),
                        node.deployment());
    }

    /** Most are notes, so that a hole which an operator tolerates fails no health check. */
    List<Finding> findings() {
        SecurityState any = SecurityState.ofAny(states.values());
        List<Finding> found = new ArrayList<>();
        any.advisories()
                .forEach(
                        one ->
                                found.add(
                                        hole(
                                                Severity.NOTE,
                                                "%s (%s)".formatted(one.id(), one.effect()),
                                                "Nacos "
                                                        + any.release()
                                                        + " has it in this configuration",
                                                List.of(one.source()),
                                                any.remedyOf(one))));
        any.exposures()
                .forEach(
                        one ->
                                found.add(
                                        hole(
                                                one.isPublishedSecret()
                                                        ? Severity.WARNING
                                                        : Severity.NOTE,
                                                one.title(),
                                                "a harmless request has shown it",
                                                states.entrySet().stream()
                                                        .filter(state -> state.getValue().has(one))
                                                        .map(Map.Entry::getKey)
                                                        .toList(),
                                                one.remedy(any.release()))));
        return found;
    }

    static Finding onlyHoles(LiveNode node) {
        return new Finding(
                "only-security",
                Severity.NOTE,
                0,
                node.address(),
                "now",
                "this server was examined only for security holes",
                "Nacos 3.x shows its cluster only to an administrator",
                List.of(),
                List.of(
                        "pass an administrator's credentials; see"
                                + " docs/tool/README.md#credentials"));
    }

    boolean admitsAnyClient() {
        return SecurityState.ofAny(states.values()).has(Exposure.NO_AUTHENTICATION);
    }

    private static Finding hole(
            Severity severity, String title, String why, List<String> evidence, String remedy) {
        return new Finding(
                "security-hole",
                severity,
                0,
                "",
                "now",
                "still open: " + title,
                why,
                evidence,
                List.of(remedy));
    }
}
