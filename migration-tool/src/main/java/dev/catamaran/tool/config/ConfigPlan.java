package dev.catamaran.tool.config;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.model.config.Beta;
import dev.catamaran.tool.model.config.Config;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Item;
import dev.catamaran.tool.model.config.Item.Kind;
import dev.catamaran.tool.model.config.Namespace;
import dev.catamaran.tool.model.config.Part;
import dev.catamaran.tool.model.config.Release;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides for each item of a source whether it is written. An item is in conflict if the target has
 * another version that no earlier run wrote, or if there are signs that it was removed there.
 */
final class ConfigPlan {

    /** Up to this many missing configs, the history is asked even if no earlier run shows. */
    private static final int FEW_CONFIGS = 1_000;

    /** Many schemas come with this user, always with the same hash. */
    private static final String SEEDED_USER = "nacos";

    /** What the plan needs to know of the target, beside its items. */
    interface Target {
        /** The item as the target would store it. */
        Item asStored(Item item);

        /** Why the target cannot hold the item, and what to do. */
        Optional<String> whyNot(Item item) throws IOException;

        /** Whether a run from the same source was the last to write this config. */
        boolean isAsCarried(ConfigKey key) throws IOException;

        /**
         * Adds to {@code deleted} at least those of these absent configs that the target once had.
         *
         * @param worthACallEach if false, it looks only if one query does it
         */
        void findDeleted(
                Iterable<String> keys, boolean worthACallEach, Map<String, Boolean> deleted)
                throws IOException;
    }

    final Findings.Collector<ItemDifference> changes = new Findings.Collector<>();
    final Findings.Collector<String> conflicts = new Findings.Collector<>();
    final Findings.Collector<String> unholdable = new Findings.Collector<>();
    final Findings.Collector<String> lostFields = new Findings.Collector<>();

    private final Snapshot source;
    private final Snapshot present;
    private final Target target;
    private final OnConflict onConflict;

    /** For each key to write, whether the target has another version. */
    private final Map<Kind, Map<String, Boolean>> writes = new EnumMap<>(Kind.class);

    private final Map<String, Boolean> deleted;
    private final Set<String> conflictingUsers = new HashSet<>();
    private boolean usersCameEarlier;
    private long onlyAtTarget;

    private ConfigPlan(Snapshot source, Snapshot present, Target target, OnConflict onConflict) {
        this.source = source;
        this.present = present;
        this.target = target;
        this.onConflict = onConflict;
        this.deleted = present.newTable();
        for (Kind kind : Kind.values()) {
            writes.put(kind, present.newTable());
        }
    }

    static ConfigPlan of(
            Set<Part> parts,
            Snapshot source,
            Snapshot present,
            Target target,
            OnConflict onConflict)
            throws IOException {
        ConfigPlan plan = new ConfigPlan(source, present, target, onConflict);
        if (parts.contains(Part.CONFIGS) && onConflict != OnConflict.OVERWRITE) {
            plan.findDeletedConfigs();
        }
        // hashes are salted, so an equal one was copied
        plan.usersCameEarlier =
                source.keys(Kind.USER).stream()
                        .anyMatch(
                                name ->
                                        !name.equals(SEEDED_USER)
                                                && source.isSameIn(present, Kind.USER, name));
        for (Kind kind : Kind.of(parts)) {
            for (String key : source.keys(kind)) {
                if (!source.isSameIn(present, kind, key)) {
                    plan.decide(source.get(kind, key));
                }
            }
            plan.onlyAtTarget +=
                    present.keys(kind).stream().filter(key -> !source.has(kind, key)).count();
        }
        return plan;
    }

    /**
     * A large first run, into a target that has none of the configs, is not worth a call for each.
     */
    private void findDeletedConfigs() throws IOException {
        Iterable<String> missing =
                () ->
                        source.keys(Kind.CONFIG).stream()
                                .filter(key -> !present.has(Kind.CONFIG, key))
                                .iterator();
        boolean overlaps =
                source.keys(Kind.CONFIG).stream().anyMatch(key -> present.has(Kind.CONFIG, key));
        target.findDeleted(
                missing, overlaps || source.keys(Kind.CONFIG).size() <= FEW_CONFIGS, deleted);
    }

    private void decide(Item original) throws IOException {
        Item item = target.asStored(original);
        if (!item.equals(original)) {
            ItemDifference.between(original, item)
                    .forEach(
                            lost ->
                                    lostFields.add(
                                            "%s: the target does not know the %s '%s' and stores '%s'"
                                                    .formatted(
                                                            lost.item(),
                                                            lost.field(),
                                                            lost.left(),
                                                            lost.right())));
        }
        Optional<Item> there = present.find(item.kind(), item.indexKey());
        List<ItemDifference> differences =
                there.map(other -> ItemDifference.between(other, item))
                        .orElseGet(() -> List.of(ItemDifference.onlyRight(item)));
        if (differences.isEmpty()) {
            return;
        }
        Optional<String> whyNot = target.whyNot(item);
        if (whyNot.isPresent()) {
            unholdable.add(item.label() + ": " + whyNot.get());
            return;
        }
        Optional<String> conflict = Optional.empty();
        if (onConflict != OnConflict.OVERWRITE) {
            conflict = there.isPresent() ? conflict(there.get(), differences) : signOfRemoval(item);
        }
        if (conflict.isPresent()) {
            conflicts.add(item.label() + ": " + conflict.get());
            if (item instanceof Item.User user) {
                conflictingUsers.add(user.username());
            }
            return;
        }
        differences.forEach(changes::add);
        writes(item.kind()).put(item.indexKey(), there.isPresent());
    }

    private Optional<String> conflict(Item there, List<ItemDifference> differences)
            throws IOException {
        if (there instanceof Config config && target.isAsCarried(config.key())) {
            return Optional.empty();
        }
        // a migration of naming creates namespaces like this one
        if (there instanceof Namespace namespace
                && namespace.equals(new Namespace(namespace.id(), namespace.id(), ""))) {
            return Optional.empty();
        }
        return Optional.of(
                "the target has another "
                        + differences.stream()
                                .map(ItemDifference::field)
                                .map(field -> field.equals("md5") ? "content" : field)
                                .collect(joining(", ")));
    }

    private Optional<String> signOfRemoval(Item item) {
        String key = item.indexKey();
        if (item instanceof Release && deleted.containsKey(key)) {
            return Optional.of("the config was deleted at the target");
        }
        // betas are written before configs, so an interrupted run does not look like this
        if (item instanceof Beta && present.has(Kind.CONFIG, key)) {
            return Optional.of("the target has the config without it; it may have been stopped");
        }
        if (item instanceof Item.Role role && conflictingUsers.contains(role.username())) {
            return Optional.of("its user is in conflict");
        }
        // users are written in one transaction, so nothing of an earlier run is missing
        if (item.kind().part() == Part.USERS && usersCameEarlier) {
            return Optional.of("users were carried before without it; it may have been removed");
        }
        return Optional.empty();
    }

    /** The keys to write, each with whether it replaces another version. */
    Map<String, Boolean> writes(Kind kind) {
        return requireNonNull(writes.get(kind));
    }

    long writeCount() {
        return writes.values().stream().mapToLong(Map::size).sum();
    }

    long onlyAtTarget() {
        return onlyAtTarget;
    }

    /**
     * The MD5 on which a write of the config is conditional; empty if the source is to win.
     * Expecting its own MD5 creates a config, may be repeated, and replaces no other content.
     */
    Optional<String> expectedMd5(Config config) throws IOException {
        if (onConflict == OnConflict.OVERWRITE) {
            return Optional.empty();
        }
        return Optional.of(
                ((Config) present.find(Kind.CONFIG, config.indexKey()).orElse(config)).md5());
    }

    /** The item to write under this key. */
    Item wanted(Kind kind, String key) throws IOException {
        return target.asStored(source.get(kind, key));
    }
}
