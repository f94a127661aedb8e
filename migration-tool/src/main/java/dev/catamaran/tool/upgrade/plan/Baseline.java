package dev.catamaran.tool.upgrade.plan;

import dev.catamaran.tool.upgrade.file.UpgradeFile.AllowedMissing;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** The instances that every node showed before a step. */
public record Baseline(Set<String> ephemeral, Set<String> persistent, Edits edits) {

    public static final Baseline EMPTY = new Baseline(Set.of(), Set.of(), Edits.NONE);

    private static final int NAMED = 5;

    /** Jobs of earlier versions have no edits. */
    public Baseline {
        edits = Objects.requireNonNullElse(edits, Edits.NONE);
    }

    public static Baseline of(Collection<Inventory> nodes) {
        return new Baseline(
                common(nodes, Inventory::ephemeral),
                common(nodes, Inventory::persistent),
                Edits.of(nodes));
    }

    private static Set<String> common(
            Collection<Inventory> nodes, Function<Inventory, Set<String>> part) {
        Set<String> common = new HashSet<>(nodes.stream().findFirst().map(part).orElse(Set.of()));
        nodes.forEach(node -> common.retainAll(part.apply(node)));
        return common;
    }

    /**
     * How long persistent writes wait while the last Nacos 1.x server is replaced: a stop, a start
     * and an election, and the time in which the members load the records.
     */
    public Duration writeGap() {
        return Duration.ofSeconds(15).plusMillis(5L * persistent.size());
    }

    /** The part of this baseline that no node shows any more, not even as offline. */
    public Baseline missingFrom(Collection<Inventory> nodes) {
        Set<String> missingEphemeral = new HashSet<>(ephemeral);
        Set<String> missingPersistent = new HashSet<>(persistent);
        for (Inventory node : nodes) {
            missingEphemeral.removeAll(node.ephemeral());
            node.registered().stream()
                    .filter(instance -> !instance.enabled())
                    .forEach(instance -> missingEphemeral.remove(instance.key().toString()));
            missingPersistent.removeAll(node.persistent());
        }
        return new Baseline(missingEphemeral, missingPersistent, Edits.NONE);
    }

    /** This baseline without the instances of another. */
    public Baseline without(Baseline other) {
        Set<String> keptEphemeral = new HashSet<>(ephemeral);
        Set<String> keptPersistent = new HashSet<>(persistent);
        keptEphemeral.removeAll(other.ephemeral);
        keptPersistent.removeAll(other.persistent);
        return new Baseline(keptEphemeral, keptPersistent, edits);
    }

    /**
     * Why too much is missing. From outside, an application that ended looks like an instance that
     * was lost, so the operator says how much is normal.
     */
    public List<String> excess(Baseline missing, AllowedMissing allowed) {
        List<String> problems = new ArrayList<>();
        addExcess(problems, "ephemeral", missing.ephemeral, ephemeral.size(), allowed.ephemeral());
        addExcess(
                problems,
                "persistent",
                missing.persistent,
                persistent.size(),
                allowed.persistent());
        return problems;
    }

    private static void addExcess(
            List<String> problems, String kind, Set<String> missing, int before, double percent) {
        if (missing.size() * 100.0 > before * percent) {
            problems.add(
                    ("%d of %d %s instances are missing, and allow-missing is %s%%: %s. If their"
                                    + " applications ended them, go on with --accept-missing")
                            .formatted(
                                    missing.size(),
                                    before,
                                    kind,
                                    BigDecimal.valueOf(percent)
                                            .stripTrailingZeros()
                                            .toPlainString(),
                                    some(missing)));
        }
    }

    /** The first few of these items, for a message. */
    public static String some(Collection<?> items) {
        List<String> names = items.stream().map(Object::toString).distinct().sorted().toList();
        return String.join(", ", names.stream().limit(NAMED).toList())
                + (names.size() > NAMED ? ", ..." : "");
    }
}
