package dev.catamaran.it.upgrade;

import dev.catamaran.it.server.NacosClient.Instance;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What a list of ephemeral instances must and must not show. Each instance has its own IP. */
final class ExpectedInstances {
    static final int PORT = 8080;

    /** A change is due after this time, in which the servers replicate it. */
    static final Duration REPLICATION = Duration.ofSeconds(5);

    private static final Duration REMOVAL = Duration.ofSeconds(15);

    private final Set<String> steady = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> liveFrom = new ConcurrentHashMap<>();
    private final Map<String, Long> goneFrom = new ConcurrentHashMap<>();
    private final Map<String, Long> offlineFrom = new ConcurrentHashMap<>();

    /** Servers connect to persistent instances, so all addresses are on their own loopback. */
    static String ip(int network, int number) {
        return "127.%d.%d.%d".formatted(network, number / 250, 1 + number % 250);
    }

    void registeredSteady(String ip, long time) {
        steady.add(ip);
        registered(ip, time);
    }

    void registered(String ip, long time) {
        liveFrom.put(ip, time + REPLICATION.toMillis());
    }

    void deregistering(String ip) {
        liveFrom.remove(ip);
    }

    void deregistered(String ip, long time) {
        goneFrom.put(ip, time + REMOVAL.toMillis());
    }

    void takenOffline(String ip, long time) {
        offlineFrom.put(ip, time);
    }

    boolean isSteady(String ip) {
        return steady.contains(ip);
    }

    /** The instances that were live at this time, and are not among these. */
    List<String> missing(Set<String> listed, long time) {
        return liveFrom.entrySet().stream()
                .filter(live -> live.getValue() <= time && !listed.contains(live.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The IPs that a list of this time shows wrongly, by the kind of fault. */
    Map<Kind, List<String>> unexpected(List<Instance> list, long time) {
        Map<Kind, List<String>> faults = new EnumMap<>(Kind.class);
        Set<String> seen = new HashSet<>();
        for (Instance instance : list) {
            String ip = instance.address().substring(0, instance.address().indexOf(':'));
            if (!seen.add(ip)) {
                faults.computeIfAbsent(Kind.LISTED_TWICE, kind -> new ArrayList<>()).add(ip);
            }
            if (instance.enabled() && time >= offlineFrom.getOrDefault(ip, Long.MAX_VALUE)) {
                faults.computeIfAbsent(Kind.OFFLINE_IN_SERVICE, kind -> new ArrayList<>()).add(ip);
            }
            if (time > goneFrom.getOrDefault(ip, Long.MAX_VALUE)) {
                faults.computeIfAbsent(Kind.ENDED_LISTED, kind -> new ArrayList<>()).add(ip);
            }
        }
        return faults;
    }
}
