package dev.catamaran.tool.upgrade.plan;

import static java.util.function.Predicate.not;

import dev.catamaran.tool.upgrade.file.UpgradeFile.AllowedMissing;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The instances of a baseline that no node shows any more, judged service by service. An instance
 * whose place another has taken was redeployed, and is not missing.
 *
 * @param replaced how many were redeployed
 * @param missing the others, which have ended or are lost; from outside, both look the same
 * @param emptied the services that are left without instances
 * @param started how many ephemeral instances are new, in any service
 */
public record Departures(
        Baseline before, int replaced, Baseline missing, Set<String> emptied, int started) {

    /**
     * Compares a baseline with what the nodes show now.
     *
     * @param first an earlier baseline. A deployment may have started its new instance before
     *     {@code before}, and ended the old one only afterwards
     */
    public static Departures of(Baseline first, Baseline before, Collection<Inventory> nodes) {
        Set<String> ephemeral = new HashSet<>();
        Set<String> persistent = new HashSet<>();
        for (Inventory node : nodes) {
            ephemeral.addAll(node.ephemeral());
            persistent.addAll(node.persistent());
            // an operator has taken these offline
            node.registered().stream()
                    .filter(instance -> !instance.enabled())
                    .map(instance -> instance.key().toString())
                    .filter(before.ephemeral()::contains)
                    .forEach(ephemeral::add);
        }
        Baseline now = new Baseline(ephemeral, persistent, Edits.NONE);
        Baseline missing =
                new Baseline(
                        unreplaced(first.ephemeral(), before.ephemeral(), ephemeral),
                        unreplaced(first.persistent(), before.persistent(), persistent),
                        Edits.NONE);
        Set<String> emptied = new HashSet<>(byService(missing.all()).keySet());
        emptied.removeAll(byService(now.all()).keySet());
        return new Departures(
                before,
                before.without(now).all().size() - missing.all().size(),
                missing,
                emptied,
                now.without(before).ephemeral().size());
    }

    /** In each service, as many of the departed instances as it now has too few. */
    private static Set<String> unreplaced(Set<String> first, Set<String> before, Set<String> now) {
        if (now.containsAll(before)) {
            return Set.of();
        }
        Map<String, List<String>> atFirst = byService(first);
        Map<String, List<String>> present = byService(now);
        Set<String> unreplaced = new HashSet<>();
        for (Map.Entry<String, List<String>> service : byService(before).entrySet()) {
            List<String> gone = service.getValue().stream().filter(not(now::contains)).toList();
            int count = present.getOrDefault(service.getKey(), List.of()).size();
            long sinceFirst =
                    Math.max(
                            atFirst.getOrDefault(service.getKey(), List.of()).size() - count,
                            gone.stream().filter(not(first::contains)).count());
            long tooFew = Math.min(service.getValue().size() - count, sinceFirst);
            gone.stream().sorted().limit(Math.max(0, tooFew)).forEach(unreplaced::add);
        }
        return unreplaced;
    }

    private static Map<String, List<String>> byService(Set<String> instances) {
        return instances.stream().collect(Collectors.groupingBy(Inventory::serviceTextOf));
    }

    /** Why too much is missing. The operator says how many applications may end during a step. */
    public List<String> excess(AllowedMissing allowed) {
        List<String> problems = new ArrayList<>();
        addExcess(problems, "ephemeral", Baseline::ephemeral, allowed.ephemeral());
        addExcess(problems, "persistent", Baseline::persistent, allowed.persistent());
        return problems;
    }

    private void addExcess(
            List<String> problems,
            String kind,
            Function<Baseline, Set<String>> part,
            double percent) {
        Set<String> gone = part.apply(missing);
        int count = part.apply(before).size();
        if (gone.size() * 100.0 > count * percent) {
            String allowed = BigDecimal.valueOf(percent).stripTrailingZeros().toPlainString();
            problems.add(
                    "%d of %d %s instances are missing, and allow-missing is %s%%: %s"
                            .formatted(gone.size(), count, kind, allowed, Baseline.some(gone)));
        }
    }

    /** The missing instances and every emptied service; empty if nothing is missing. */
    public String describeMissing() {
        Set<String> all = missing.all();
        if (all.isEmpty()) {
            return "";
        }
        // a deployment ends and starts instances at different times, so a baseline catches some
        if (missing.persistent().isEmpty() && emptied.isEmpty() && all.size() <= started) {
            return "none beyond what deployments explain: %d started, and %s ended"
                    .formatted(started, Baseline.some(all));
        }
        return "%d %s not come back, and no other took %s place: %s"
                        .formatted(
                                all.size(),
                                all.size() == 1 ? "instance has" : "instances have",
                                all.size() == 1 ? "its" : "their",
                                Baseline.some(all))
                + describeEmptied();
    }

    /** A clause to append, which names every emptied service. */
    public String describeEmptied() {
        return emptied.isEmpty()
                ? ""
                : "; left without instances: " + String.join(", ", new TreeSet<>(emptied));
    }
}
