package dev.catamaran.tool.bridge.cutover;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.bridge.cluster.BridgeRegistration;
import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.bridge.cluster.Direction;
import dev.catamaran.tool.bridge.plan.CopyMarks;
import dev.catamaran.tool.bridge.sync.ConfigCopier;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.nacos.Instances;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Ends the bridging: stops the bridges, makes the persistent copies originals, and removes the
 * ephemeral ones. Each step can be repeated.
 *
 * @param unmarked persistent copies that are now originals
 * @param withdrawn ephemeral copies removed
 * @param problems what is left to do; empty if the bridging has ended
 */
public record BridgeTeardown(int unmarked, int withdrawn, List<String> problems) {

    /** Longer than a killed bridge's registration stays healthy. */
    private static final int STOP_ROUNDS = 30;

    private static final int CLEAN_ROUNDS = 4;

    /** The caller has checked that nobody uses the old cluster. */
    public static BridgeTeardown run(ClusterPair pair, Progress progress)
            throws IOException, InterruptedException {
        BridgeRegistration presence = new BridgeRegistration(pair, BridgeRegistration.Role.FINISH);
        try {
            if (!stopBridges(pair, presence)) {
                return new BridgeTeardown(
                        0, 0, List.of("a bridge still runs. Stop it, and run this again"));
            }
            return clean(pair, progress);
        } finally {
            presence.leave(pair.older());
            presence.leave(pair.newer());
        }
    }

    private static boolean stopBridges(ClusterPair pair, BridgeRegistration presence)
            throws IOException, InterruptedException {
        for (int round = 0; round < STOP_ROUNDS; round++) {
            if (presence.exchange(pair.older()).bridges()
                            + presence.exchange(pair.newer()).bridges()
                    == 0) {
                return true;
            }
            UsageMonitor.pause(Duration.ofSeconds(1));
        }
        return false;
    }

    /** Reads again after each round of writes, until no copy is left. */
    private static BridgeTeardown clean(ClusterPair pair, Progress progress)
            throws IOException, InterruptedException {
        Set<InstanceKey> unmarked = ConcurrentHashMap.newKeySet();
        Set<InstanceKey> withdrawn = ConcurrentHashMap.newKeySet();
        for (int round = 0; ; round++) {
            PairSnapshot survey = PairSnapshot.of(pair, progress);
            List<String> problems = new ArrayList<>(survey.unread());
            boolean found = false;
            for (Direction direction : pair.directions()) {
                Map<InstanceKey, InstanceRecord> copies = copies(pair, survey, direction);
                found |= !copies.isEmpty();
                Instances writer = direction.target().member().writer();
                problems.addAll(
                        PairSnapshot.forEach(
                                "removing marks and copies",
                                copies.keySet(),
                                progress,
                                key -> {
                                    InstanceRecord copy = requireNonNull(copies.get(key));
                                    release(writer, copy);
                                    (copy.ephemeral() ? withdrawn : unmarked).add(key);
                                }));
            }
            if (!found || round == CLEAN_ROUNDS) {
                if (found) {
                    problems.add("copies keep coming back. Stop every bridge, and run this again");
                } else {
                    ConfigCopier.forget(pair);
                }
                return new BridgeTeardown(unmarked.size(), withdrawn.size(), problems);
            }
            // lists show a write only after a moment
            UsageMonitor.pause(Duration.ofSeconds(2));
        }
    }

    private static Map<InstanceKey, InstanceRecord> copies(
            ClusterPair pair, PairSnapshot survey, Direction direction) {
        Map<InstanceKey, InstanceRecord> copies = new TreeMap<>();
        for (PairSnapshot.Service service : survey.services()) {
            for (InstanceRecord one :
                    direction.equals(pair.toNew()) ? service.newer() : service.older()) {
                if (direction.planner().marks().owns(one.metadata())) {
                    copies.put(one.key(), one);
                }
            }
        }
        return copies;
    }

    private static void release(Instances writer, InstanceRecord copy) throws IOException {
        if (CopyMarks.isEdited(copy)) {
            writer.removeFromEdit(copy, CopyMarks.KEYS);
        }
        if (copy.ephemeral()) {
            writer.deregister(copy);
        } else {
            writer.register(CopyMarks.stripped(copy));
        }
    }
}
