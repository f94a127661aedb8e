package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The configs, betas, namespaces, accounts and AI resources that a server shows.
 *
 * @param items a config's MD5, and an empty text for everything else
 * @param unavailable the types for which the server has no route
 * @param historyId an id of the config history that every later change exceeds
 */
public record Content(
        Map<ContentKey, String> items, Set<ContentKey.Type> unavailable, long historyId) {
    /** With {@code --accept}, a difference is reported and does not stop the run. */
    public static final String CHANGED = "content-changed";

    /** The {@code historyId} of a server whose database plugin cannot read the history. */
    public static final long NO_HISTORY = -1;

    /** The types in a reading that has asked for no beta. */
    public static final Set<ContentKey.Type> WITHOUT_BETAS =
            Set.copyOf(EnumSet.complementOf(EnumSet.of(ContentKey.Type.BETA)));

    /**
     * With {@code --accept}, the next servers may use a store that lacks what the running one
     * serves.
     */
    public static final String STORE_DIFFERS = "store-differs";

    /**
     * What is missing or has another MD5 in a later reading. Additions are no difference.
     *
     * @param mergesPublic whether Nacos 3.x is involved, whose default namespace is named public
     */
    public Set<ContentKey> differingIn(Content later, boolean mergesPublic) {
        return items.entrySet().stream()
                .filter(
                        item ->
                                item.getKey().type().isAi()
                                        || !later.unavailable.contains(item.getKey().type()))
                .filter(item -> !item.getKey().isAiFile())
                .filter(item -> !mergesPublic || !isCopy(item.getKey()))
                .filter(
                        item ->
                                !later.md5(item.getKey(), mergesPublic)
                                        .equals(Optional.of(item.getValue())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * After a rollback from Nacos 3.x, its copies of the default namespace remain, and the
     * originals count.
     */
    private boolean isCopy(ContentKey key) {
        return key.config()
                .filter(config -> config.namespace().equals(ConfigKey.PUBLIC))
                .map(config -> inNamespace(key, ""))
                .filter(items::containsKey)
                .isPresent();
    }

    /** The value of an item; empty if it is missing. */
    public Optional<String> md5(ContentKey key, boolean mergesPublic) {
        if (items.containsKey(key) || !mergesPublic) {
            return Optional.ofNullable(items.get(key));
        }
        if (key.equals(new ContentKey(ContentKey.Type.NAMESPACE, ConfigKey.PUBLIC))) {
            return Optional.of("");
        }
        return key.config()
                .filter(Content::isInMergedNamespace)
                .map(config -> config.namespace().isEmpty() ? ConfigKey.PUBLIC : "")
                .map(other -> items.get(inNamespace(key, other)));
    }

    /**
     * This reading of an earlier release without the new public rows, which it does not serve as
     * its default namespace.
     */
    public Content withoutPublicRowsSince(Content before) {
        Map<ContentKey, String> served = new HashMap<>(items);
        Predicate<ContentKey> isPublicRow = key -> key.equals(publicRow(key).orElse(null));
        served.keySet().removeIf(key -> !before.items.containsKey(key) && isPublicRow.test(key));
        return new Content(served, unavailable, historyId);
    }

    /**
     * Whether a config or beta is the same under both tenants of the default namespace, or absent
     * under both.
     */
    public boolean hasEqualRows(ContentKey key) {
        return publicRow(key)
                .filter(row -> md5(row, false).equals(md5(inNamespace(key, ""), false)))
                .isPresent();
    }

    private static Optional<ContentKey> publicRow(ContentKey key) {
        return key.config()
                .filter(Content::isInMergedNamespace)
                .map(config -> inNamespace(key, ConfigKey.PUBLIC));
    }

    /** Whether Nacos 3.x shows this config in its default namespace. */
    public static boolean isInMergedNamespace(ConfigKey config) {
        return config.namespace().isEmpty() || config.namespace().equals(ConfigKey.PUBLIC);
    }

    /** What a database with these digests lacks, apart from what has changed by a later reading. */
    public Set<ContentKey> lackingIn(Set<String> digests, Content later) {
        return items.entrySet().stream()
                .filter(item -> !item.getKey().type().isAi())
                .filter(item -> item.getValue().equals(later.items.get(item.getKey())))
                .filter(item -> !isAmong(digests, item.getKey(), item.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Nacos adds such a user at each directory user's first login. True if that is unknown. */
    public boolean mayHaveLdapUsers() {
        return unavailable.contains(ContentKey.Type.USER)
                || items.keySet().stream()
                        .filter(key -> key.type() == ContentKey.Type.USER)
                        .anyMatch(key -> key.name().startsWith("LDAP_"));
    }

    /** How many of each type can be compared with another reading, such as "2 configs, 1 user". */
    public String counts(Content other, Set<ContentKey.Type> types) {
        StringJoiner counts = new StringJoiner(", ");
        for (ContentKey.Type type : new TreeSet<>(types)) {
            long count =
                    items.keySet().stream()
                            .filter(key -> key.type() == type && !key.isAiFile() && !isCopy(key))
                            .count();
            if (type.isAi() && count == 0) {
                continue;
            }
            if (unavailable.contains(type) || other.unavailable.contains(type)) {
                counts.add("no " + type.title() + "s (the server does not list them)");
            } else if (count > 0 || type == ContentKey.Type.CONFIG) {
                counts.add(count + " " + type.title() + (count == 1 ? "" : "s"));
            }
        }
        return counts.toString();
    }

    /**
     * The configs that may have a beta, going by a database's digests; all, if these do not tell.
     */
    public static Predicate<ConfigKey> betaCandidates(Set<String> digests) {
        if (!digests.contains(ContentKey.BETAS_LISTED)) {
            return config -> true;
        }
        return config ->
                isAmong(digests, new ContentKey(ContentKey.Type.BETA, config.indexKey()), "");
    }

    /** A server of 3.x shows its default namespace as "", and may store it only as public. */
    private static boolean isAmong(Set<String> digests, ContentKey key, String md5) {
        return digests.contains(key.digest(md5))
                || key.config()
                        .filter(config -> config.namespace().isEmpty())
                        .map(config -> inNamespace(key, ConfigKey.PUBLIC).digest(md5))
                        .filter(digests::contains)
                        .isPresent();
    }

    /** The key of the same config or beta in another namespace. */
    private static ContentKey inNamespace(ContentKey key, String namespace) {
        ConfigKey config = key.config().orElseThrow();
        return ContentKey.of(key.type(), List.of(namespace, config.group(), config.dataId()));
    }
}
