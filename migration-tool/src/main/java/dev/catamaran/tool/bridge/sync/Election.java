package dev.catamaran.tool.bridge.sync;

import dev.catamaran.tool.bridge.cluster.BridgeRegistration;
import dev.catamaran.tool.bridge.cluster.BridgedCluster;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides whether this bridge writes. It stands by only while a senior bridge shows in every
 * cluster that it can read. In doubt both write, which is harmless: they write the same.
 */
final class Election {

    private final BridgeContext context;
    private final BridgeRegistration presence;
    private final Map<BridgedCluster, BridgeRegistration.Peers> peers = new ConcurrentHashMap<>();

    Election(BridgeContext context, BridgeRegistration.Role role) {
        this.context = context;
        this.presence = new BridgeRegistration(context.pair(), role);
    }

    void exchange(BridgedCluster cluster) {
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
        List<BridgeRegistration.Peers> known = List.copyOf(peers.values());
        return known.isEmpty() || !known.stream().allMatch(BridgeRegistration.Peers::senior);
    }

    boolean isFinishing() {
        return peers.values().stream().anyMatch(BridgeRegistration.Peers::finishing);
    }

    void leave() {
        peers.keySet().forEach(presence::leave);
    }
}
