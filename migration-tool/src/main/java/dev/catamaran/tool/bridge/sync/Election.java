package dev.catamaran.tool.bridge.sync;

import dev.catamaran.tool.bridge.cluster.Cluster;
import dev.catamaran.tool.bridge.cluster.Presence;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides whether this bridge writes. It stands by only while a senior bridge shows in every
 * cluster that it can read. In doubt both write, which is harmless: they write the same.
 */
final class Election {

    private final Context context;
    private final Presence presence;
    private final Map<Cluster, Presence.Peers> peers = new ConcurrentHashMap<>();

    Election(Context context, Presence.Role role) {
        this.context = context;
        this.presence = new Presence(context.pair(), role);
    }

    void exchange(Cluster cluster) {
        if (!cluster.hold().isAnswering()) {
            peers.remove(cluster);
            return;
        }
        try {
            peers.put(cluster, presence.exchange(cluster));
        } catch (IOException e) {
            peers.remove(cluster);
            context.notices()
                    .failed(cluster, "the service catamaran-bridge", "cannot elect a bridge", e);
        }
    }

    boolean isActive() {
        List<Presence.Peers> known = List.copyOf(peers.values());
        return known.isEmpty() || !known.stream().allMatch(Presence.Peers::senior);
    }

    boolean isFinishing() {
        return peers.values().stream().anyMatch(Presence.Peers::finishing);
    }

    void leave() {
        peers.keySet().forEach(presence::leave);
    }
}
