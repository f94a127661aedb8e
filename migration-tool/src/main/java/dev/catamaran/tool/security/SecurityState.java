package dev.catamaran.tool.security;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.Advisory;
import dev.catamaran.tool.release.NacosReleases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The known holes of a server, or of any server of a cluster. Pure.
 *
 * @param monitoringRoutes the actuator routes that are exposed and show no secret
 */
public record SecurityState(
        String release, boolean isCluster, Set<Exposure> exposures, Set<String> monitoringRoutes) {

    /** A hole is open if one of these servers has it. */
    public static SecurityState ofAny(Collection<SecurityState> servers) {
        Set<Exposure> exposures = new TreeSet<>();
        Set<String> routes = new TreeSet<>();
        for (SecurityState server : servers) {
            exposures.addAll(server.exposures);
            routes.addAll(server.monitoringRoutes);
        }
        String oldest =
                servers.stream()
                        .flatMap(server -> MemberVersion.parse(server.release).stream())
                        .min(Comparator.naturalOrder())
                        .map(MemberVersion::text)
                        .orElse("");
        return new SecurityState(
                oldest, servers.stream().anyMatch(SecurityState::isCluster), exposures, routes);
    }

    public boolean has(Exposure exposure) {
        return exposures.contains(exposure);
    }

    /** The state that {@code upgrade secure} assumes, to replace secrets that nobody else knows. */
    public SecurityState withLeakedSecrets() {
        Set<Exposure> more = new TreeSet<>(exposures);
        more.addAll(List.of(Exposure.TOKEN_SECRET, Exposure.SERVER_IDENTITY));
        return new SecurityState(release, isCluster, more, monitoringRoutes);
    }

    /** Those that {@code upgrade secure} would close. */
    public List<Exposure> closable() {
        return exposures.stream().filter(Exposure::isClosedBySecure).sorted().toList();
    }

    /** The advisories that would affect a release in this configuration. */
    public List<Advisory> advisoriesOf(MemberVersion other) {
        return Advisory.ALL.stream()
                .filter(one -> one.applies(other, !has(Exposure.NO_AUTHENTICATION), isCluster))
                .toList();
    }

    public List<Advisory> advisories() {
        return MemberVersion.parse(release).map(this::advisoriesOf).orElse(List.of());
    }

    /** All lesser advisories share one remedy, so that they take one line. */
    public String remedyOf(Advisory advisory) {
        MemberVersion running = NacosReleases.version(release);
        return advisories().stream()
                .filter(one -> !advisory.isCritical() && !one.isCritical())
                .max(Comparator.comparing(one -> one.fixFor(running)))
                .orElse(advisory)
                .remedy(running);
    }

    /** The remedy of each open hole, by its title. */
    private Map<String, String> holes() {
        Map<String, String> holes = new LinkedHashMap<>();
        advisories().forEach(one -> holes.put(one.title(), remedyOf(one)));
        exposures.stream().sorted().forEach(one -> holes.put(one.title(), one.remedy(release)));
        return holes;
    }

    /** The summary's lines: what a job has closed, and what is open with its remedy. */
    public List<String> summaryLines(Optional<SecurityState> before) {
        Map<String, String> open = holes();
        List<String> closed =
                new ArrayList<>(before.map(SecurityState::holes).orElse(Map.of()).keySet());
        closed.removeAll(open.keySet());
        List<String> lines = new ArrayList<>();
        if (!closed.isEmpty()) {
            lines.add("Security:  closed: %s.".formatted(String.join("; ", closed)));
        }
        open.keySet().stream()
                .collect(
                        Collectors.groupingBy(
                                title -> open.getOrDefault(title, ""),
                                LinkedHashMap::new,
                                Collectors.joining("; ")))
                .forEach(
                        (remedy, titles) ->
                                lines.add(
                                        "Security:  open: %s. To close: %s."
                                                .formatted(titles, remedy)));
        if (open.isEmpty()) {
            lines.add("Security:  none of the holes that Catamaran knows is open.");
        }
        return lines;
    }
}
