package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.records.ExportHeader;
import dev.catamaran.tool.schema.AiMigration;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.port.ContentClient;
import dev.catamaran.tool.upgrade.port.ContentClient.StoredConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The config database of a {@link SimulatedCluster}, to which an application keeps publishing. */
final class SimulatedContent implements ContentClient {
    static final ContentKey CONFIG =
            ContentKey.of(ContentKey.Type.CONFIG, List.of("shop", "G", "quiet.yaml"));
    private static final ContentKey BUSY =
            ContentKey.of(ContentKey.Type.CONFIG, List.of("", "G", "busy.yaml"));

    final Map<ContentKey, String> items = new HashMap<>();

    /** Says which servers use another, empty database. */
    Predicate<SimulatedCluster.Machine> isOnEmptyDatabase = server -> false;

    /** Configs of the default namespace that Nacos 3.x has written only to the tenant public. */
    final Map<ConfigKey, String> imported = new HashMap<>();

    /** The servers that have erased their config files, and so serve none until they restart. */
    final Set<String> withoutFiles = new HashSet<>();

    /** Whether a reading has made a call for the beta of a config that has none. */
    boolean asksForEveryBeta;

    boolean ignoresRepairs;
    boolean unreadable;
    boolean staleCopies;

    private final SimulatedCluster cluster;
    private final Map<ConfigKey, ConfigClient.HistoryEntry> history = new HashMap<>();
    private long historyId;
    boolean readsHistory = true;

    SimulatedContent(SimulatedCluster cluster) {
        this.cluster = cluster;
        for (ContentKey.Type type : ContentKey.Type.values()) {
            if (!type.isAi()) {
                items.put(example(type), "");
            }
        }
        publish(CONFIG, "first");
    }

    static ContentKey example(ContentKey.Type type) {
        return new ContentKey(
                type,
                type == ContentKey.Type.CONFIG || type == ContentKey.Type.BETA
                        ? CONFIG.name()
                        : "shop");
    }

    /** An empty MD5 deletes the config. */
    void publish(ContentKey key, String md5) {
        items.compute(key, (same, old) -> md5.isEmpty() ? null : md5);
        history.put(
                key.config().orElseThrow(),
                new ConfigClient.HistoryEntry(++historyId, md5.isEmpty(), 0));
    }

    @Override
    public Content read(String address, Predicate<ConfigKey> askForBeta) throws IOException {
        if (unreadable) {
            throw new IOException("GET /v1/auth/users answered 403");
        }
        publish(BUSY, "md5-" + historyId);
        asksForEveryBeta |= askForBeta.test(BUSY.config().orElseThrow());
        Map<ContentKey, String> shown =
                new HashMap<>(isOnEmptyDatabase.test(cluster.reach(address)) ? Map.of() : items);
        String tenant = cluster.reach(address).version.startsWith("3.") ? "" : ConfigKey.PUBLIC;
        imported.forEach((key, md5) -> shown.put(config(key.in(tenant)), md5));
        shown.keySet()
                .removeIf(
                        key ->
                                key.type() == ContentKey.Type.BETA
                                        && key.config().filter(askForBeta).isEmpty());
        return new Content(shown, Set.of(), readsHistory ? historyId : Content.NO_HISTORY);
    }

    @Override
    public List<ConfigClient.HistoryEntry> history(String address, ConfigKey config) {
        return Stream.ofNullable(history.get(config)).toList();
    }

    @Override
    public Optional<String> md5(String address, ConfigKey config) throws IOException {
        if (imported.containsKey(config) && cluster.reach(address).version.startsWith("3.")) {
            return Optional.of(imported.get(config));
        }
        return Optional.ofNullable(
                items.get(new ContentKey(ContentKey.Type.CONFIG, config.indexKey())));
    }

    @Override
    public List<StoredConfig> sample(String address) throws IOException {
        cluster.reach(address);
        return List.of(new StoredConfig(CONFIG.config().orElseThrow(), "first"));
    }

    @Override
    public List<StoredConfig> unserved(String address, List<StoredConfig> configs)
            throws IOException {
        return withoutFiles.contains(cluster.reach(address).address) ? configs : List.of();
    }

    @Override
    public boolean hasEnded(String address, AiMigration migration) {
        return true;
    }

    @Override
    public long historyId(String address) {
        // simulated servers share one history
        return 0;
    }

    Set<String> digests() {
        Set<String> digests = new HashSet<>(Set.of(ContentKey.BETAS_LISTED));
        items.forEach((key, md5) -> digests.add(key.digest(md5)));
        return digests;
    }

    @Override
    public boolean hasStaleCopy(String address, ConfigKey config) {
        return staleCopies;
    }

    static ContentKey config(ConfigKey key) {
        return new ContentKey(ContentKey.Type.CONFIG, key.indexKey());
    }

    @Override
    public List<String> repairDefaultNamespace(String address, Optional<Content> lastSeen)
            throws IOException {
        cluster.reach(address);
        if (!ignoresRepairs) {
            imported.forEach((key, md5) -> publish(config(key), md5));
            imported.clear();
        }
        return List.of();
    }

    @Override
    public void export(String address, ExportHeader header, Path file) {
        throw new UnsupportedOperationException("simulated configs have no content");
    }

    /** A reading by an earlier driver is dated by a history that may have had more entries. */
    void continueHistoryOf(Content reading) {
        historyId = Math.max(historyId, reading.historyId());
    }
}
