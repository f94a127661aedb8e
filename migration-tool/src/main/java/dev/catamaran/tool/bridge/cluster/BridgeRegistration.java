package dev.catamaran.tool.bridge.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.Instances;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A bridge's own ephemeral registration in both clusters. Bridges elect the one that writes by it,
 * and {@code bridge finish} asks them to stop by registering one too.
 */
public final class BridgeRegistration {

    /** Never bridged. */
    static final ServiceKey SERVICE = ServiceKey.of("", "", "catamaran-bridge");

    private static final String SCOPE = "scope";
    private static final String ROLE = "role";
    private static final String RANK = "rank";

    /** Only bridges with the same role stand in for each other. */
    public enum Role {
        SERVICES,
        SERVICES_AND_CONFIGS,
        FINISH
    }

    /**
     * The other registrations with the same filter and ids.
     *
     * @param senior whether one has the same role and started earlier
     */
    public record Peers(boolean senior, boolean finishing, int bridges) {}

    private final InstanceRecord own;

    public BridgeRegistration(ClusterPair pair, Role role) {
        // only a key: nothing connects to an ephemeral instance's address
        ThreadLocalRandom random = ThreadLocalRandom.current();
        String ip = "127.0.%d.%d".formatted(random.nextInt(1, 255), random.nextInt(1, 255));
        int port = random.nextInt(1, 65_536);
        String scope = pair.filter() + " " + pair.toNew().planner().marks().sourceId();
        own =
                new InstanceRecord(
                        new InstanceKey(SERVICE, ip, port, ""),
                        1,
                        true,
                        true,
                        true,
                        new TreeMap<>(
                                Map.of(
                                        SCOPE,
                                        UUID.nameUUIDFromBytes(scope.getBytes(UTF_8)).toString(),
                                        ROLE,
                                        role.name(),
                                        RANK,
                                        System.currentTimeMillis() + " " + ip + ":" + port,
                                        // keeps nacos-sync from copying it
                                        "sourceClusterId",
                                        "catamaran-bridge",
                                        "preserved.heart.beat.timeout",
                                        "10000")),
                        "",
                        LegacyExtras.NONE);
    }

    /** Renews the registration in a cluster and reads the others there. */
    public Peers exchange(BridgedCluster cluster) throws IOException {
        Instances writer = cluster.member().writer();
        if (!writer.renew(own)) {
            writer.register(own);
        }
        boolean senior = false;
        boolean finishing = false;
        int bridges = 0;
        for (InstanceRecord peer : cluster.member().catalog().read(SERVICE).instances()) {
            if (!peer.healthy()
                    || peer.key().equals(own.key())
                    || !label(peer, SCOPE).equals(label(own, SCOPE))) {
                continue;
            }
            if (label(peer, ROLE).equals(Role.FINISH.name())) {
                finishing = true;
            } else {
                bridges++;
                senior |=
                        label(peer, ROLE).equals(label(own, ROLE))
                                && label(peer, RANK).compareTo(label(own, RANK)) < 0;
            }
        }
        return new Peers(senior, finishing, bridges);
    }

    private static String label(InstanceRecord instance, String key) {
        return instance.metadata().getOrDefault(key, "");
    }

    /** Deregisters, so that a standby need not wait for the registration to expire. */
    public void leave(BridgedCluster cluster) {
        try {
            cluster.member().writer().deregister(own);
        } catch (IOException unreachable) {
            // it expires within 30 s
        }
    }
}
