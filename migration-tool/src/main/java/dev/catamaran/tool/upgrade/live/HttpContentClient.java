package dev.catamaran.tool.upgrade.live;

import dev.catamaran.tool.config.ConfigBackup;
import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.ConfigPages;
import dev.catamaran.tool.live.nacos.ContentLists;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.model.config.Release;
import dev.catamaran.tool.records.ExportHeader;
import dev.catamaran.tool.schema.AiMigration;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.port.Canary;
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
import java.util.function.Function;
import java.util.function.Predicate;

/** Reads the content of running servers in pages, and keeps only names and MD5s. */
record HttpContentClient(Function<String, NodeReader> nodes) implements ContentClient {
    /** Well below the 20 connections of a server's database pool. */
    private static final int PARALLEL = 4;

    private static final ConfigKey CANARY = CanaryCalls.configKey(Canary.FIRST_CONFIG);

    private ConfigClient configs(String address) throws IOException {
        return nodes.apply(address).configs();
    }

    @Override
    public Content read(String address, Predicate<ConfigKey> askForBeta) throws IOException {
        ConfigClient client = configs(address);
        long historyId = lastHistoryId(client);
        Map<ContentKey, String> items = new HashMap<>();
        for (ConfigPages pages = client.pagesOfAllNamespaces(); pages.hasNext(); ) {
            List<ConfigPages.Row> rows =
                    pages.next().stream()
                            .filter(row -> !row.shadow() && !row.key().group().equals(Canary.GROUP))
                            .toList();
            for (ConfigPages.Row row : rows) {
                items.put(
                        new ContentKey(ContentKey.Type.CONFIG, row.key().indexKey()),
                        ContentKey.comparableMd5(row.key(), row.md5()));
            }
            List<ConfigKey> asked =
                    rows.stream().map(ConfigPages.Row::key).filter(askForBeta).toList();
            Parallel.map(asked, PARALLEL, key -> beta(client, key))
                    .forEach(beta -> beta.ifPresent(key -> items.put(key, "")));
        }
        Set<ContentKey.Type> unavailable = new HashSet<>();
        var namespaces = client.namespaces().ids();
        if (namespaces.isEmpty()) {
            unavailable.add(ContentKey.Type.NAMESPACE);
        } else {
            namespaces
                    .get()
                    .forEach(id -> items.put(new ContentKey(ContentKey.Type.NAMESPACE, id), ""));
        }
        for (ContentKey.Type type : ContentLists.types()) {
            new ContentLists(client.server(), client.kind())
                    .list(type, namespaces.orElse(List.of()))
                    .ifPresentOrElse(
                            keys -> keys.forEach(key -> items.put(key, "")),
                            () -> unavailable.add(type));
        }
        return new Content(items, unavailable, historyId);
    }

    @Override
    public boolean hasEnded(String address, AiMigration migration) throws IOException {
        return migration.hasEnded(configs(address));
    }

    /** A server that erases its config files while it writes them loses the oldest configs. */
    @Override
    public List<StoredConfig> sample(String address) throws IOException {
        return configs(address).pagesOfAllNamespaces().sample().stream()
                .filter(row -> !row.shadow() && !row.key().group().equals(Canary.GROUP))
                // clients of 2.x that ask for the namespace public get the default one
                .filter(row -> !row.key().namespace().equals(ConfigKey.PUBLIC))
                .map(row -> new StoredConfig(row.key(), row.md5()))
                .toList();
    }

    @Override
    public List<StoredConfig> unserved(String address, List<StoredConfig> configs)
            throws IOException {
        ConfigClient client = configs(address);
        return Parallel.map(
                        configs,
                        PARALLEL,
                        one -> isServed(client, one) ? List.<StoredConfig>of() : List.of(one))
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private static boolean isServed(ConfigClient client, StoredConfig config) throws IOException {
        try {
            Optional<String> served = client.readAsClient(config.key());
            if (served.isPresent()
                    && ContentKey.comparableMd5(config.key(), Release.md5Of(served.get()))
                            .equals(ContentKey.comparableMd5(config.key(), config.md5()))) {
                return true;
            }
            // it may have been changed or deleted since, or the driver's address may be in its beta
            Optional<String> stored = client.read(config.key()).map(Release::content);
            return stored.isEmpty()
                    || stored.equals(served)
                    || (served.isPresent()
                            && client.readBeta(config.key()).map(Release::content).equals(served));
        } catch (ConfigClient.IllegalKeyException e) {
            return false;
        }
    }

    @Override
    public long historyId(String address) throws IOException {
        return Math.max(0, lastHistoryId(configs(address)));
    }

    /** Every gate publishes the canary, so its history tells the time without any clock. */
    private static long lastHistoryId(ConfigClient client) throws IOException {
        try {
            return client.history(CANARY).stream()
                    .mapToLong(ConfigClient.HistoryEntry::id)
                    .max()
                    .orElse(0);
        } catch (ConfigClient.NoHistoryException e) {
            return Content.NO_HISTORY;
        }
    }

    private static Optional<ContentKey> beta(ConfigClient client, ConfigKey key)
            throws IOException {
        try {
            return client.readBeta(key)
                    .map(beta -> new ContentKey(ContentKey.Type.BETA, key.indexKey()));
        } catch (ConfigClient.IllegalKeyException e) {
            // a server that refuses the name serves no beta under it
            return Optional.empty();
        }
    }

    @Override
    public List<ConfigClient.HistoryEntry> history(String address, ConfigKey config)
            throws IOException {
        return configs(address).history(config);
    }

    @Override
    public Optional<String> md5(String address, ConfigKey config) throws IOException {
        return configs(address).read(config).map(read -> Release.md5Of(read.content()));
    }

    @Override
    public boolean hasStaleCopy(String address, ConfigKey config) throws IOException {
        Set<String> md5s = new HashSet<>();
        for (ConfigPages pages = configs(address).pagesOfAllNamespaces(); pages.hasNext(); ) {
            pages.next().stream()
                    .filter(row -> row.key().equals(config))
                    .forEach(row -> md5s.add(row.md5()));
        }
        return md5s.size() > 1;
    }

    @Override
    public List<String> repairDefaultNamespace(String address, Optional<Content> lastSeen)
            throws IOException {
        return new DefaultNamespaceRepair(configs(address), lastSeen).run();
    }

    @Override
    public void export(String address, ExportHeader header, Path file) throws IOException {
        ConfigBackup.write(configs(address), PARALLEL, header, file);
    }
}
