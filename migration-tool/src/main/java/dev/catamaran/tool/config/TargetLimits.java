package dev.catamaran.tool.config;

import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.ConfigProbes;
import dev.catamaran.tool.live.nacos.Generation;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.model.config.Beta;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Item;
import dev.catamaran.tool.model.config.Namespace;
import dev.catamaran.tool.model.config.Release;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a target can hold an item. Limits that depend on the target's settings are
 * probed with requests that store nothing. Only the {@link EncryptionProbe} writes, so a dry run
 * leaves it out.
 */
final class TargetLimits implements ConfigPlan.Target {

    private static final Set<String> TYPES =
            Set.of("properties", "xml", "json", "text", "html", "yaml", "unset");

    /** Names that every version takes; for others the server is asked. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w.:-]{1,128}");

    private static final Pattern PLAIN_NAMESPACE = Pattern.compile("[\\w-]{0,64}");
    private static final Pattern NAMESPACE_ID = Pattern.compile("[\\w-]{1,128}");
    private static final Pattern NAMESPACE_NAME_SINCE_2_3 = Pattern.compile("[^@#$%^&*]+");

    private static final int MAX_DESCRIPTION = 128;
    private static final int MAX_TAGS = 5;
    private static final int MAX_TAG = 64;
    private static final int MAX_USE_AND_EFFECT = 32;
    private static final int MAX_SCHEMA = 32_768;

    private final ConfigClient client;
    private final ConfigProbes probes;
    private final @Nullable EncryptionProbe encryption;
    private final ServerKind kind;
    private final int parallel;
    private final Optional<ConfigDatabase> database;
    private final String author;
    private final @Nullable ColumnLimits columns;
    private @Nullable Boolean holdsFourByteCharacters;
    private long largestTaken;
    private long smallestRefused = Long.MAX_VALUE;

    /**
     * @param author the name under which runs from this source write
     */
    TargetLimits(ConfigServer target, String author, boolean dryRun) throws IOException {
        this.author = author;
        this.client = target.client();
        this.probes = new ConfigProbes(client);
        this.encryption = dryRun ? null : new EncryptionProbe(client);
        this.kind = client.kind();
        this.parallel = target.parallel();
        this.database = target.database();
        this.columns =
                database.isEmpty()
                        ? null
                        : ColumnLimits.read(database.get(), kind.has(Trait.HAS_GRAY_TABLE));
    }

    /** The item as the target would store it: a type that it does not know becomes text. */
    @Override
    public Item asStored(Item item) {
        if (item instanceof Config config && kind.has(Trait.CHECKS_CONFIG_TYPES)) {
            boolean known =
                    TYPES.contains(config.type())
                            || (config.type().equals("toml") && kind.has(Trait.HAS_TOML_TYPE));
            return known ? config : config.withType(Config.DEFAULT_TYPE);
        }
        return item;
    }

    /** The stored MD5 of an encrypted config is unknown, so no write could be conditional on it. */
    @Override
    public boolean isAsCarried(ConfigKey key) throws IOException {
        return client.hasConditionalPublish()
                && !DatabaseReader.isEncrypted(key)
                && client.lastAuthor(key).equals(author);
    }

    @Override
    public void findDeleted(
            Iterable<String> keys, boolean worthACallEach, Map<String, Boolean> deleted)
            throws IOException {
        if (database.isPresent()) {
            new DatabaseReader(database.get(), client, parallel).findDeleted(deleted);
            return;
        }
        if (!worthACallEach) {
            return;
        }
        Workers.forEach(
                keys,
                parallel,
                key -> 0,
                key -> {
                    ConfigKey name = ConfigKey.ofIndexKey(key);
                    if (whyNotKey(name).isEmpty() && client.wasDeleted(name)) {
                        deleted.put(key, true);
                    }
                });
    }

    @Override
    public Optional<String> whyNot(Item item) throws IOException {
        Optional<String> why = byRule(item, kind);
        if (why.isEmpty() && item instanceof Release release) {
            why = whyNotKey(release.key());
            why = why.isPresent() ? why : whyNotSize(release);
            why = why.isPresent() || encryption == null ? why : encryption.whyNot(release.key());
        }
        return why.isPresent() ? why : whyNotText(item);
    }

    /** The limits that are fixed in Nacos's code. */
    static Optional<String> byRule(Item item, ServerKind kind) {
        if (item instanceof Item.Unsupported) {
            return Optional.of("only configs and betas are carried. Publish it by hand");
        }
        if (item instanceof Namespace namespace) {
            return byRule(namespace, kind);
        }
        if (!(item instanceof Release release)) {
            return Optional.empty();
        }
        if (release.key().namespace().equals(ConfigKey.PUBLIC) && mergesPublic(kind)) {
            return Optional.of(
                    "the source keeps the namespace id 'public' apart from the default namespace,"
                            + " and the target would merge the two. At the source, move the config"
                            + " to the default namespace or delete it");
        }
        if (release.content().isBlank()) {
            return Optional.of("Nacos publishes no blank content. Fill or delete it at the source");
        }
        if (release instanceof Beta beta) {
            // without its header, the request would replace the config for all clients
            return beta.ips().isBlank() || !beta.ips().matches("[ -~]+")
                    ? Optional.of("its list of addresses is empty or not ASCII. Publish it again")
                    : Optional.empty();
        }
        return tooLong((Config) release).map(what -> what + ". Shorten it at the source");
    }

    private static Optional<String> byRule(Namespace namespace, ServerKind kind) {
        if (kind.isBefore12()) {
            return Optional.of("Nacos before 1.2 chooses namespace ids itself. Upgrade the target");
        }
        if (namespace.id().equals(ConfigKey.PUBLIC) && mergesPublic(kind)) {
            return Optional.of(
                    "the target takes this id for its default namespace. Delete it at the source");
        }
        if (!NAMESPACE_ID.matcher(namespace.id()).matches()) {
            return Optional.of(
                    "its id has more than letters, digits, _ and -. Insert its row into the"
                            + " target's table tenant_info");
        }
        if (kind.has(Trait.CHECKS_PARAMETERS)
                && !NAMESPACE_NAME_SINCE_2_3.matcher(namespace.name()).matches()) {
            return Optional.of(
                    "Nacos 2.3 and later take no name with one of @#$%^&*. Rename it at the"
                            + " source");
        }
        return Optional.empty();
    }

    /** True also where the version is not known, as behind a Catamaran member. */
    private static boolean mergesPublic(ServerKind kind) {
        if (kind.generation() == Generation.V1X) {
            return false;
        }
        return !kind.has(Trait.SERVES_GRPC) || kind.has(Trait.MERGES_PUBLIC_NAMESPACE);
    }

    private static Optional<String> tooLong(Config config) {
        String[] tags = config.tags().split(",", -1);
        Config.Details details = config.details();
        if (config.description().length() > MAX_DESCRIPTION) {
            return Optional.of("its description has more than " + MAX_DESCRIPTION + " characters");
        }
        if (tags.length > MAX_TAGS || Stream.of(tags).anyMatch(tag -> tag.length() > MAX_TAG)) {
            return Optional.of(
                    "its list of tags has more than %d, or one of more than %d characters"
                            .formatted(MAX_TAGS, MAX_TAG));
        }
        if (details != null
                && (details.use().length() > MAX_USE_AND_EFFECT
                        || details.effect().length() > MAX_USE_AND_EFFECT
                        || details.schema().length() > MAX_SCHEMA)) {
            return Optional.of("its use, effect or schema is longer than Nacos takes");
        }
        return Optional.empty();
    }

    /** Nacos checks the key of a read as it checks that of a write. */
    private Optional<String> whyNotKey(ConfigKey key) throws IOException {
        if (PLAIN_NAME.matcher(key.dataId()).matches()
                && PLAIN_NAME.matcher(key.group()).matches()
                && PLAIN_NAMESPACE.matcher(key.namespace()).matches()) {
            return Optional.empty();
        }
        try {
            client.read(key);
            return Optional.empty();
        } catch (ConfigClient.IllegalKeyException e) {
            return Optional.of(
                    "the target refuses its key (%s). Rename it at the source%s"
                            .formatted(
                                    e.getMessage(),
                                    kind.has(Trait.CHECKS_PARAMETERS)
                                            ? ", or set nacos.core.param.check.enabled=false at the"
                                                    + " target"
                                            : ""));
        }
    }

    private Optional<String> whyNotSize(Release release) throws IOException {
        String content = release.content();
        long bytes = probes.largeFormBytes(release);
        if (bytes > largestTaken && bytes < smallestRefused) {
            // a server that does not explain even a small request cannot be probed
            if (probes.readsForm(release.key(), content)
                    || !probes.readsForm(release.key(), "small")) {
                largestTaken = bytes;
            } else {
                smallestRefused = bytes;
            }
        }
        return bytes < smallestRefused
                ? Optional.empty()
                : Optional.of(
                        ("the target takes no request of %d bytes. Raise"
                             + " server.tomcat.max-http-form-post-size there, and the limit of a"
                             + " proxy before it")
                                .formatted(bytes));
    }

    private Optional<String> whyNotText(Item item) throws IOException {
        if (columns != null) {
            return columns.whyNot(item);
        }
        if (!(item instanceof Release release)
                || !ColumnLimits.hasFourByteCharacter(release.content())) {
            return Optional.empty();
        }
        if (holdsFourByteCharacters == null) {
            // MySQL fails a search for a character that the column cannot hold
            holdsFourByteCharacters =
                    !probes.searches("plain")
                            || probes.searches(Character.toString(0x1F600))
                            || !probes.searches("plain");
        }
        return holdsFourByteCharacters
                ? Optional.empty()
                : Optional.of(
                        "the target's database cannot hold its four-byte characters, such as emoji."
                                + " Convert the columns content of config_info, his_config_info,"
                                + " config_info_beta and config_info_gray to utf8mb4");
    }
}
