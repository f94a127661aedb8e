package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServedConfig;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.model.UpgradeLock;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.port.Canary;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** The calls for one canary at one server. */
record CanaryCalls(LiveServer server, ServerKind kind, InstanceWriter writer, Canary canary) {

    private static final String VALUE = UpgradeLock.KEY;

    /**
     * Ends the name of each config that this process writes. Nacos 3.x stores a config twice, 2.x
     * deletes only one of the rows, and 3.x does not start if that name is then published again.
     */
    static final String SUFFIX = "-" + UUID.randomUUID().toString().substring(0, 8);

    /** Servers probe a persistent instance, so it is on their own loopback's discard port. */
    private static final int PORT = 9;

    void write(String value) throws IOException {
        if (canary.kind() == Canary.Kind.CONFIG) {
            server.once(config().publication(value)).requireTrue();
        } else {
            if (canary.equals(Canary.LOCK) && (kind.isV3() || kind.has(Trait.HAS_ONLY_2X_STORE))) {
                // A restart replays an earlier job's deletion of this service, which would hide the
                // lock unless a creation follows it in the same raft log.
                instances().createPersistentService(service(canary));
            }
            writer.write(Instances::registration, instance(value));
        }
    }

    Optional<String> read() throws IOException {
        if (canary.kind() == Canary.Kind.CONFIG) {
            return config().read(server::once);
        }
        return instances().list(service(canary)).stream()
                .filter(instance -> instance.key().ip().equals(ip()))
                .map(instance -> instance.metadata().get(VALUE))
                .filter(Objects::nonNull)
                .findFirst();
    }

    void storeService() throws IOException {
        instances().storeService(service(canary));
    }

    void remove() throws IOException {
        boolean present = read().isPresent();
        if (canary.kind() != Canary.Kind.CONFIG) {
            if (present) {
                writer.write(Instances::removal, instance(""));
            }
            // refused if it is gone, or not yet seen as empty; Nacos removes empty ones by itself
            instances().removeIfEmpty(service(canary));
            if (canary.equals(Canary.LOCK)) {
                // only now, since Nacos 1.3 may never replicate a service that returns
                instances().removeIfEmpty(FingerprintReader.SERVICE);
            }
        } else if (present) {
            server.once(config().removal()).requireTrue();
        }
    }

    /** Removes the configs of other processes, and any row that only Nacos 3.x has read. */
    static void removeEarlierConfigs(ConfigClient configs) throws IOException {
        for (String namespace : configs.isV3() ? List.of("") : List.of("", ConfigKey.PUBLIC)) {
            for (ConfigKey key : configs.listGroup(namespace, Canary.GROUP)) {
                if (!key.dataId().endsWith(SUFFIX) || !key.namespace().isEmpty()) {
                    configs.delete(key);
                }
            }
        }
    }

    static ServiceKey service(Canary canary) {
        return ServiceKey.of(ServiceKey.DEFAULT_NAMESPACE, Canary.GROUP, canary.name());
    }

    /**
     * A persistent one is born unhealthy: a change of health makes 2.x write the old record back.
     */
    private InstanceRecord instance(String value) {
        boolean ephemeral = canary.kind() == Canary.Kind.EPHEMERAL;
        return Instances.plain(service(canary), ip(), PORT, ephemeral, Map.of(VALUE, value))
                .withHealthy(ephemeral);
    }

    /** Nacos 2.x keeps HTTP instances by address, so each canary has its own. */
    private String ip() {
        return (canary.ofWatcher() ? "127.0.1." : "127.0.0.") + (canary.number() + 1);
    }

    private Instances instances() {
        return new Instances(server::once, kind);
    }

    /** The key under which a config canary is stored. */
    static ConfigKey configKey(Canary canary) {
        return new ConfigKey("", Canary.GROUP, canary.name() + SUFFIX);
    }

    private ServedConfig config() {
        return new ServedConfig(Canary.GROUP, configKey(canary).dataId(), kind);
    }
}
