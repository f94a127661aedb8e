package dev.catamaran.tool.upgrade.live;

import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.ConfigClient.HistoryEntry;
import dev.catamaran.tool.live.nacos.ConfigPages;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.model.config.LastModified;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.DefaultNamespaceSync;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.port.Canary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Gives earlier releases what Nacos 3.x has written to the default namespace. Nacos 3.x reads the
 * row with the tenant {@code public}, and earlier releases the legacy row with an empty tenant. A
 * publish or a delete at 3.x changes both, but an import or a clone only the first.
 *
 * <p>The later write wins, so the repair can be repeated while servers of both releases take
 * writes.
 *
 * @param lastSeen the job's last reading, if it has one
 */
record DefaultNamespaceRepair(ConfigClient client, Optional<Content> lastSeen) {
    /** Returns the configs that could not be repaired, each with the reason. */
    List<String> run() throws IOException {
        if (client.isV3()
                && !Trait.MIGRATES_DEFAULT_NAMESPACE.test(
                        new ServerApi(client.server()::call, client.kind()).state().version())) {
            // a publish there writes no legacy row
            return List.of();
        }
        Map<ConfigKey, String> legacyRows = new HashMap<>();
        Map<ConfigKey, String> publicRows = new HashMap<>();
        ConfigPages pages = client.pagesOfAllNamespaces();
        while (pages.hasNext()) {
            for (ConfigPages.Row row : pages.next()) {
                if (Content.isInMergedNamespace(row.key())
                        && !row.key().group().equals(Canary.GROUP)) {
                    boolean legacy = client.isV3() ? row.shadow() : row.key().namespace().isEmpty();
                    (legacy ? legacyRows : publicRows).put(row.key().in(""), row.md5());
                }
            }
        }
        if (client.isV3() && legacyRows.isEmpty()) {
            // the server's compatible mode is off, so publishing there would write no legacy row
            return List.of();
        }
        Set<ConfigKey> keys = new HashSet<>(publicRows.keySet());
        keys.addAll(legacyRows.keySet());
        keys.removeIf(key -> Objects.equals(legacyRows.get(key), publicRows.get(key)));
        List<String> failures = new ArrayList<>();
        for (ConfigKey key : keys) {
            try {
                if (client.isV3()) {
                    republish(key);
                } else if (publicRows.containsKey(key)) {
                    copy(key);
                } else {
                    deleteIfDeletedAt3x(key);
                }
            } catch (IOException e) {
                failures.add(
                        "config %s was not copied back for the earlier release: %s"
                                .formatted(key, e.getMessage()));
            }
        }
        return failures;
    }

    /** The API of 3.x cannot address a legacy row, but a publish writes it too. */
    private void republish(ConfigKey key) throws IOException {
        LastModified write = client.lastModified(key);
        Optional<Config> served = client.read(key);
        if (served.isPresent() && !DefaultNamespaceSync.isCopy(write)) {
            client.writingAs(write.author()).publish(served.get());
        }
    }

    private void copy(ConfigKey key) throws IOException {
        ConfigKey source = key.in(ConfigKey.PUBLIC);
        Optional<Config> legacy = client.read(key);
        Optional<Config> wanted = client.read(source);
        if (wanted.isEmpty() || wanted.map(Config::md5).equals(legacy.map(Config::md5))) {
            return;
        }
        Config config = wanted.get();
        // before 3.x, public can be a namespace of its own
        boolean unchanged =
                seenMd5(source).equals(Optional.of(ContentKey.comparableMd5(key, config.md5())));
        if ((unchanged && legacy.isEmpty()) || !isPublicRowNewer(key, legacy.isPresent())) {
            return;
        }
        // the rows that Nacos 3.x has copied lack their tags and details
        Config annotated = legacy.filter(any -> config.tags().isEmpty()).orElse(config);
        client.publish(
                new Config(
                        key,
                        config.content(),
                        config.type(),
                        config.description(),
                        annotated.tags(),
                        config.appName(),
                        annotated.details()));
        if (!client.read(key).map(Config::md5).equals(Optional.of(config.md5()))) {
            throw new IOException("it has another content after the publish");
        }
    }

    /** History ids come first, since older releases take their timestamps from another clock. */
    private boolean isPublicRowNewer(ConfigKey key, boolean hasLegacyRow) throws IOException {
        LastModified write = client.lastModified(key.in(ConfigKey.PUBLIC));
        if (DefaultNamespaceSync.isCopy(write)) {
            return false;
        }
        long publicId = lastChange(key.in(ConfigKey.PUBLIC)).id();
        HistoryEntry legacy = lastChange(key);
        // the ids are equal once the history has expired, and at 2.5.2, which shows only the legacy
        // row's
        return publicId == legacy.id()
                ? write.atMs() >= (hasLegacyRow ? client.lastModified(key).atMs() : legacy.atMs())
                : publicId > legacy.id();
    }

    /** The history alone is no proof: an operator may have deleted only the public row, at 2.x. */
    private void deleteIfDeletedAt3x(ConfigKey key) throws IOException {
        if (lastSeen.isEmpty() || seenMd5(key).isPresent()) {
            return;
        }
        HistoryEntry change = lastChange(key.in(ConfigKey.PUBLIC));
        if (change.deletesConfig() && change.id() > lastChange(key).id()) {
            client.delete(key);
            if (client.read(key).isPresent()) {
                throw new IOException("it still exists after the delete");
            }
        }
    }

    private Optional<String> seenMd5(ConfigKey key) {
        ContentKey item = new ContentKey(ContentKey.Type.CONFIG, key.indexKey());
        return lastSeen.flatMap(content -> content.md5(item, false));
    }

    private HistoryEntry lastChange(ConfigKey key) throws IOException {
        return client.history(key).stream()
                .max(Comparator.comparingLong(HistoryEntry::id))
                .orElse(new HistoryEntry(0, false, 0));
    }
}
