package dev.catamaran.tool.bridge.sync;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.bridge.cluster.ServiceFilter;
import dev.catamaran.tool.bridge.plan.ConfigAction;
import dev.catamaran.tool.bridge.plan.RemovalHold;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Copies configs from the old cluster to the new one. To tell an outdated copy from an edit, it
 * keeps a ledger of the MD5 last copied, as a config in each namespace of the new cluster.
 */
public final class ConfigCopier {

    /** The group of the ledgers. Never copied. */
    private static final String LEDGER_GROUP = "CATAMARAN_BRIDGE";

    private static final String LEDGER_ID = "copied-configs.json";
    private static final String DUBBO_MAPPING_GROUP = "mapping";
    private static final long MIN_PAUSE_MILLIS = 2_000;
    private static final long MAX_PAUSE_MILLIS = 60_000;
    private static final long DISCOVERY_MILLIS = 60_000;

    private record Copied(String group, String dataId, String md5) {}

    /** The MD5 of each config of one namespace: in both clusters, and as last copied. */
    private record Digests(
            Map<ConfigKey, String> source,
            Map<ConfigKey, String> target,
            Map<ConfigKey, String> copied) {

        ConfigAction action(ConfigKey key) {
            return ConfigAction.of(source.get(key), target.get(key), copied.get(key));
        }
    }

    private final BridgeContext context;
    private final ClusterPair pair;
    private final boolean deletes;
    private long dueAt;
    private long discoveryAt;
    private long listingMillis;

    ConfigCopier(BridgeContext context, boolean deletes) {
        this.context = context;
        this.pair = context.pair();
        this.deletes = deletes;
    }

    /** What a bridge would do with each config that differs. Writes nothing. */
    public static Map<ConfigKey, ConfigAction> preview(ClusterPair pair) throws IOException {
        Map<ConfigKey, ConfigAction> actions = new LinkedHashMap<>();
        pair.discoverByConfigs();
        for (String namespace : pair.namespaces()) {
            Digests digests = digests(pair, namespace);
            for (ConfigKey key : keys(pair, digests)) {
                if (digests.action(key) != ConfigAction.NONE && !isEncrypted(key)) {
                    actions.put(key, digests.action(key));
                }
            }
        }
        return actions;
    }

    /** The configs that the new cluster lacks or has outdated, other than by an edit there. */
    public static List<ConfigKey> notCopied(ClusterPair pair) throws IOException {
        List<ConfigKey> behind = new ArrayList<>();
        for (String namespace : pair.namespaces()) {
            Digests digests = digests(pair, namespace);
            keys(pair, digests).stream()
                    .filter(key -> digests.action(key) == ConfigAction.PUBLISH)
                    .forEach(behind::add);
        }
        return behind;
    }

    /** Removes the ledger entries of the selected configs, and each ledger that is then empty. */
    public static void forget(ClusterPair pair) throws IOException {
        if (!pair.newer().member().servesConfigs()) {
            return;
        }
        for (String namespace : pair.namespaces()) {
            Map<ConfigKey, String> copied = readLedger(pair, namespace);
            if (copied.keySet().removeIf(pair.filter()::includes)) {
                writeLedger(pair, namespace, copied);
            }
        }
    }

    /** A listing reads every content from the database, so a slow one is repeated less often. */
    void copyIfDue() {
        if (BridgeContext.now() < dueAt
                || !pair.older().hold().isAnswering()
                || !pair.newer().hold().isAnswering()) {
            return;
        }
        discoverIfDue();
        listingMillis = 0;
        for (String namespace : pair.namespaces()) {
            try {
                copy(namespace);
            } catch (IOException e) {
                tell("the configs of namespace " + namespace, "are not copied", e);
            }
        }
        dueAt =
                BridgeContext.now()
                        + Math.max(MIN_PAUSE_MILLIS, Math.min(MAX_PAUSE_MILLIS, 4 * listingMillis));
    }

    private void discoverIfDue() {
        if (BridgeContext.now() < discoveryAt) {
            return;
        }
        try {
            pair.discoverByConfigs();
        } catch (IOException e) {
            tell("the configs of undeclared namespaces", "may be missed", e);
        }
        discoveryAt = BridgeContext.now() + DISCOVERY_MILLIS;
    }

    private void copy(String namespace) throws IOException {
        long start = BridgeContext.now();
        Digests digests = digests(pair, namespace);
        listingMillis += BridgeContext.now() - start;
        Map<ConfigKey, String> ledger = new HashMap<>(digests.copied());
        List<ConfigKey> keys = keys(pair, digests);
        long gone = keys.stream().filter(key -> digests.action(key) == ConfigAction.DELETE).count();
        boolean inDoubt =
                RemovalHold.isDrop(keys.size(), keys.size() - gone)
                        || (gone > 1 && digests.source().isEmpty());
        for (ConfigKey key : keys) {
            try {
                copy(key, digests, inDoubt, ledger);
            } catch (IOException e) {
                tell("config " + key, "is not copied", e);
            }
        }
        if (!ledger.equals(digests.copied())) {
            writeLedger(pair, namespace, ledger);
        }
        warnOfLeftOut(namespace, digests);
    }

    private void copy(
            ConfigKey key, Digests digests, boolean inDoubt, Map<ConfigKey, String> ledger)
            throws IOException {
        if (isEncrypted(key)) {
            tell(key, "is encrypted and not copied. Publish it in the new cluster yourself");
            return;
        }
        switch (digests.action(key)) {
            case NONE -> ledger.compute(key, (same, before) -> digests.source().get(key));
            case KEEP_EDIT ->
                    tell(
                            key,
                            "differs in the new cluster and is left alone. To have it copied"
                                    + " again, give it the same content in both");
            case PUBLISH -> publish(key, ledger);
            case DELETE -> {
                if (!deletes) {
                    tell(key, "is gone from the old cluster and stays. See --delete-configs");
                } else if (inDoubt) {
                    tell(key, "vanished with many others and stays. Delete it yourself if meant");
                } else if (isAsCopied(key, ledger)
                        && pair.older().member().configs().read(key).isEmpty()) {
                    context.awaitWritePermit();
                    pair.newer().member().configs().delete(key);
                    ledger.remove(key);
                }
            }
        }
    }

    private void publish(ConfigKey key, Map<ConfigKey, String> ledger) throws IOException {
        context.awaitWritePermit();
        ConfigClient source = pair.older().member().configs();
        ConfigClient target = pair.newer().member().configs();
        Optional<Config> config = source.read(key);
        if (config.isEmpty() || !isAsCopied(key, ledger)) {
            return;
        }
        // an absent config is created whatever the expected MD5
        if (target.publishIf(config.get(), ledger.getOrDefault(key, config.get().md5()))) {
            ledger.put(key, config.get().md5());
        }
        if (source.readBeta(key).isPresent()) {
            tell(key, "has a beta release, which is not copied. Publish or stop the beta");
        }
    }

    /** The listing may be seconds old, and servers before 2.3 have no conditional publish. */
    private boolean isAsCopied(ConfigKey key, Map<ConfigKey, String> ledger) throws IOException {
        return pair.newer()
                .member()
                .configs()
                .read(key)
                .map(Config::md5)
                .equals(Optional.ofNullable(ledger.get(key)));
    }

    private void warnOfLeftOut(String namespace, Digests digests) throws IOException {
        for (ConfigKey key : digests.target().keySet()) {
            if (key.group().equals(DUBBO_MAPPING_GROUP) && !digests.source().containsKey(key)) {
                tell(
                        key,
                        "is a Dubbo mapping that only the new cluster has. Publish it in the old"
                                + " one if consumers there need it");
            }
        }
        if (namespace.equals(ServiceKey.DEFAULT_NAMESPACE)) {
            for (ConfigKey key : pair.older().member().configs().list(namespace).keySet()) {
                if (key.namespace().equals(namespace) && pair.filter().includes(key)) {
                    tell(
                            key,
                            "has the namespace id 'public', which is not the default namespace"
                                    + " here, and is not copied. Use catamaran migrate for it");
                }
            }
        }
    }

    private static boolean isEncrypted(ConfigKey key) {
        return key.dataId().startsWith("cipher-");
    }

    private static Digests digests(ClusterPair pair, String namespace) throws IOException {
        String id = ServiceFilter.configNamespace(namespace);
        return new Digests(
                pair.older().member().configs().list(id),
                pair.newer().member().configs().list(id),
                readLedger(pair, namespace));
    }

    private static List<ConfigKey> keys(ClusterPair pair, Digests digests) {
        return Stream.concat(digests.source().keySet().stream(), digests.copied().keySet().stream())
                .filter(key -> !key.group().equals(LEDGER_GROUP) && pair.filter().includes(key))
                .distinct()
                .sorted(Comparator.comparing(ConfigKey::toString))
                .toList();
    }

    private static ConfigKey ledgerKey(String namespace) {
        return new ConfigKey(ServiceFilter.configNamespace(namespace), LEDGER_GROUP, LEDGER_ID);
    }

    private static Map<ConfigKey, String> readLedger(ClusterPair pair, String namespace)
            throws IOException {
        ConfigKey key = ledgerKey(namespace);
        String text = pair.newer().member().configs().read(key).map(Config::content).orElse("[]");
        Map<ConfigKey, String> ledger = new HashMap<>();
        try {
            for (Copied one : JsonMapper.shared().readValue(text, Copied[].class)) {
                ledger.put(new ConfigKey(key.namespace(), one.group(), one.dataId()), one.md5());
            }
        } catch (JacksonException e) {
            throw new IOException(
                    "the bridge's own config " + key + " in the new cluster is damaged. Delete it",
                    e);
        }
        return ledger;
    }

    private static void writeLedger(
            ClusterPair pair, String namespace, Map<ConfigKey, String> ledger) throws IOException {
        List<Copied> all = new ArrayList<>();
        ledger.forEach((key, md5) -> all.add(new Copied(key.group(), key.dataId(), md5)));
        ConfigClient target = pair.newer().member().configs();
        if (all.isEmpty()) {
            target.delete(ledgerKey(namespace));
        } else {
            target.publish(
                    Config.of(ledgerKey(namespace), JsonMapper.shared().writeValueAsString(all)));
        }
    }

    private void tell(ConfigKey key, String text) {
        context.notices().once("config " + key + " " + text, key, text);
    }

    private void tell(String subject, String what, IOException failure) {
        context.notices()
                .ifRepeated(
                        "%s %s: %s. The bridge keeps trying; --except leaves configs out"
                                .formatted(subject, what, failure.getMessage()),
                        subject);
    }
}
