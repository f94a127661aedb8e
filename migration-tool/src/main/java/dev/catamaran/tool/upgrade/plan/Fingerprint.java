package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.tool.companion.SettingEffects;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How a node treats its clients: the outcome of each probe by the probe's name, such as {@code
 * anonymous-read: refused}. The cluster's is taken before the first step, and demanded at every
 * gate.
 */
public record Fingerprint(Map<String, String> probes) {

    public static final Fingerprint NONE = new Fingerprint(Map.of());

    /** The outcome of a probe for a capability. Any other outcome is the server's error. */
    public static final String WORKS = "works";

    /** Begins the name of each probe whose outcome is a switch's value. */
    public static final String SWITCH = "switch.";

    /** Begins the name of each probe that calls without a login. */
    public static final String ANONYMOUS = "anonymous-";

    public static final String HEALTH_CHECKS = SWITCH + "healthCheckEnabled";

    /** The probe that publishes a config through a node, and reads it back there. */
    public static final String NEW_CONFIG_VALUE = "new-config-value";

    /** What all nodes have in common. A capability that they lack may appear later. */
    public static Fingerprint sharedBy(Collection<Fingerprint> nodes) {
        Map<String, String> shared = new TreeMap<>();
        nodes.stream().findFirst().ifPresent(first -> shared.putAll(first.probes));
        nodes.forEach(node -> shared.entrySet().retainAll(node.probes.entrySet()));
        shared.entrySet()
                .removeIf(
                        probe ->
                                !probe.getKey().startsWith(SWITCH)
                                        && !probe.getKey().startsWith(ANONYMOUS)
                                        && !probe.getKey().startsWith(SettingEffects.PREFIX)
                                        && !probe.getValue().equals(WORKS));
        return new Fingerprint(shared);
    }

    /**
     * The switches that a node shows otherwise and that are not accepted, with their values here.
     */
    public Map<String, String> switchesChangedIn(Fingerprint now, Set<String> accepted) {
        Map<String, String> changed = new HashMap<>();
        probes.forEach(
                (probe, value) -> {
                    if (probe.startsWith(SWITCH)
                            && !accepted.contains(probe)
                            && !value.equals(now.probes.get(probe))) {
                        changed.put(probe.substring(SWITCH.length()), value);
                    }
                });
        return changed;
    }

    /** This fingerprint for servers whose admin API and console need a login from 3.x on. */
    public Fingerprint withProtectedAdminApi() {
        Map<String, String> next = new TreeMap<>(probes);
        // on 3.x, these probes use the admin API
        Stream.of("list", "registration", "config-write")
                .forEach(probe -> next.remove(ANONYMOUS + probe));
        next.put(SettingEffects.ADMIN_LOGIN, SettingEffects.REQUIRED);
        next.put(SettingEffects.CONSOLE_LOGIN, SettingEffects.REQUIRED);
        return new Fingerprint(next);
    }

    public boolean checksAre(boolean on) {
        return Boolean.toString(on).equals(probes.get(HEALTH_CHECKS));
    }

    /** How a node deviates from this fingerprint, apart from the accepted probes. */
    public List<String> deviations(String address, Fingerprint now, Set<String> accepted) {
        List<String> deviations = new ArrayList<>();
        for (String probe : new TreeSet<>(probes.keySet())) {
            String before = probes.getOrDefault(probe, "");
            String outcome =
                    now.probes.getOrDefault(
                            probe, probe.startsWith(SettingEffects.PREFIX) ? before : "unknown");
            if (!accepted.contains(probe) && !outcome.equals(before)) {
                deviations.add(
                        "%s at %s was \"%s\" before the upgrade and is now \"%s\". %s"
                                .formatted(probe, address, before, outcome, remedy(probe)));
            }
        }
        return deviations;
    }

    private static String remedy(String probe) {
        String accept = "If you want that, add --accept " + probe;
        // with --accept, such a server would go on serving old configs
        return probe.equals(NEW_CONFIG_VALUE)
                ? accept + ", but not if that server logs \"I/O reactor\": restart it instead"
                : accept;
    }
}
