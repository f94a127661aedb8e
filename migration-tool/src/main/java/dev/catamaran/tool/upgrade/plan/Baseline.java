package dev.catamaran.tool.upgrade.plan;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    Set<String> all() {
        return Stream.concat(ephemeral.stream(), persistent.stream()).collect(Collectors.toSet());
    }

    /** This baseline without the instances of another. */
    public Baseline without(Baseline other) {
        Set<String> keptEphemeral = new HashSet<>(ephemeral);
        Set<String> keptPersistent = new HashSet<>(persistent);
        keptEphemeral.removeAll(other.ephemeral);
        keptPersistent.removeAll(other.persistent);
        return new Baseline(keptEphemeral, keptPersistent, edits);
    }

    /** The first few of these items, for a message. */
    public static String some(Collection<?> items) {
        List<String> names = items.stream().map(Object::toString).distinct().sorted().toList();
        return String.join(", ", names.stream().limit(NAMED).toList())
                + (names.size() > NAMED ? ", ..." : "");
    }
}
