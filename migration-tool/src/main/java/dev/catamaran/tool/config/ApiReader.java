package dev.catamaran.tool.config;

import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.ConfigPages;
import dev.catamaran.tool.model.config.Beta;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Item;
import dev.catamaran.tool.model.config.Item.Kind;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Reads all configs and their betas through a server's API.
 *
 * <p>A config that is deleted between two pages shifts the others, so one listing can skip a row
 * and still agree with its count. The reading is whole when a second listing agrees with its count
 * and brings no new key.
 */
final class ApiReader {

    private static final int MAX_LISTINGS = 4;

    private final ConfigClient client;
    private final int parallel;
    private final Snapshot into;

    /** For each key, the number of the last listing that had it. */
    private final Map<String, Integer> listed;

    private final Map<String, Integer> shadows;

    /** The keys whose fields are still to be read, with the length of their contents. */
    private final Map<String, Integer> unread;

    ApiReader(ConfigClient client, int parallel, Snapshot into) {
        this.client = client;
        this.parallel = parallel;
        this.into = into;
        this.listed = into.newTable();
        this.shadows = into.newTable();
        this.unread = into.newTable();
    }

    void read(Progress progress) throws IOException {
        for (int listing = 1; listing <= MAX_LISTINGS; listing++) {
            boolean agrees = list(listing);
            if (agrees && unread.isEmpty()) {
                finish(listing);
                return;
            }
            readUnread(progress);
        }
        throw new RefusedException(
                ("configs were created or deleted at %s during each of %d listings, so none is"
                     + " known to be complete. Try again when fewer change, or also name its"
                     + " database (--from-db, --to-db), which is read in one transaction")
                        .formatted(client.server().address(), MAX_LISTINGS));
    }

    /** Returns whether the listing had as many different rows as the server counts. */
    private boolean list(int listing) throws IOException {
        long different = 0;
        ConfigPages pages = client.pagesOfAllNamespaces();
        while (pages.hasNext()) {
            for (ConfigPages.Row row : pages.next()) {
                String key = row.key().indexKey();
                Integer before = (row.shadow() ? shadows : listed).put(key, listing);
                if (before == null || before != listing) {
                    different++;
                }
                if (!row.shadow() && !into.has(Kind.CONFIG, key)) {
                    unread.put(key, row.length());
                }
            }
        }
        return pages.isSteady() && different == pages.total();
    }

    private void readUnread(Progress progress) throws IOException {
        progress.begins("reading configs of " + client.server().address(), unread.size());
        try {
            Workers.forEach(
                    unread.keySet(),
                    parallel,
                    key -> unread.getOrDefault(key, 0),
                    key -> {
                        readOne(ConfigKey.ofIndexKey(key));
                        progress.advanced(1);
                    });
        } finally {
            progress.ended();
        }
        unread.clear();
    }

    private void readOne(ConfigKey key) throws IOException {
        Optional<Config> config;
        Optional<Beta> beta;
        try {
            config = client.read(key);
            beta = client.readBeta(key);
        } catch (ConfigClient.IllegalKeyException e) {
            throw new RefusedException(
                    ("%s lists config %s but refuses to show it (%s). Also name its database"
                         + " (--from-db, --to-db), or set nacos.core.param.check.enabled=false"
                         + " there")
                            .formatted(client.server().address(), key, e.getMessage()));
        }
        if (config.isPresent()) {
            into.add(config.get());
            if (beta.isPresent()) {
                into.add(beta.get());
            }
        }
    }

    /** Drops what was deleted after it was read. */
    private void finish(int lastListing) throws IOException {
        for (Map.Entry<String, Integer> entry : listed.entrySet()) {
            if (entry.getValue() != lastListing) {
                into.remove(Kind.CONFIG, entry.getKey());
                into.remove(Kind.BETA, entry.getKey());
            }
        }
        for (Map.Entry<String, Integer> entry : shadows.entrySet()) {
            if (entry.getValue() == lastListing) {
                noteIfHidden(entry.getKey(), into);
            }
        }
    }

    /** Nacos 3.x serves a row under the empty namespace id only by its copy in {@code public}. */
    static void noteIfHidden(String shadowKey, Snapshot into) throws IOException {
        if (!into.has(Kind.CONFIG, shadowKey)) {
            into.add(
                    new Item.Unsupported(
                            ConfigKey.ofIndexKey(shadowKey),
                            "row under the empty namespace id, which Nacos 3.x does not serve,"));
        }
    }
}
