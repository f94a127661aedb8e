package dev.catamaran.tool.bridge.plan;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.bridge.plan.CopyWrite.Action;
import dev.catamaran.tool.bridge.plan.Finding.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plans one service in one direction. Instances are matched by {@code ip:port}, because Nacos 2.x
 * keeps one HTTP registration per address and service, whatever its cluster name.
 *
 * @param copiesPersistent whether persistent instances are copied too
 * @param takeOver whether another tool's copies are overwritten
 */
public record CopyPlanner(CopyMarks marks, boolean copiesPersistent, boolean takeOver) {

    /** How long a service must stay empty at the source before its last copies go. */
    public static final long EMPTY_CONFIRMATION_MILLIS = 5_000;

    /**
     * Plans from one read of each cluster. An empty {@code Optional} is a read that failed.
     *
     * @param hold whether the source's omissions are in doubt; see {@link RemovalHold}
     * @param previous the last plan for this service and direction
     * @param now milliseconds on a monotonic clock
     */
    public CopyPlan plan(
            Optional<List<InstanceRecord>> source,
            Optional<List<InstanceRecord>> target,
            boolean hold,
            CopyPlan previous,
            long now) {
        if (target.isEmpty()) {
            return CopyPlan.keeping(previous.kept());
        }
        if (source.isEmpty()) {
            return CopyPlan.keeping(target.get().stream().filter(this::isCopy).toList());
        }
        List<InstanceRecord> originals =
                source.get().stream()
                        .filter(CopyMarks::isOriginal)
                        .filter(original -> original.ephemeral() || copiesPersistent)
                        .toList();
        long emptySince = previous.emptySince().orElse(now);
        boolean unconfirmed = originals.isEmpty() && now - emptySince < EMPTY_CONFIRMATION_MILLIS;
        Draft draft = new Draft(originals, target.get(), hold, unconfirmed);
        Map<String, List<InstanceRecord>> atSource = byAddress(originals);
        Map<String, List<InstanceRecord>> atTarget = byAddress(target.get());
        Set<String> addresses = new TreeSet<>(atSource.keySet());
        addresses.addAll(atTarget.keySet());
        for (String address : addresses) {
            draft.decide(
                    address,
                    atSource.getOrDefault(address, List.of()),
                    atTarget.getOrDefault(address, List.of()));
        }
        draft.writes.sort(Comparator.comparing(CopyWrite::action));
        return new CopyPlan(
                List.copyOf(draft.writes),
                List.copyOf(draft.kept),
                List.copyOf(draft.findings),
                draft.held,
                originals.isEmpty() && target.get().stream().anyMatch(this::isCopy)
                        ? OptionalLong.of(emptySince)
                        : OptionalLong.empty());
    }

    /** The plan once both lists have stayed like this for long and nothing is on hold. */
    public CopyPlan settled(List<InstanceRecord> source, List<InstanceRecord> target) {
        CopyPlan before = new CopyPlan(List.of(), List.of(), List.of(), 0, OptionalLong.of(0));
        return plan(
                Optional.of(source), Optional.of(target), false, before, EMPTY_CONFIRMATION_MILLIS);
    }

    private boolean isCopy(InstanceRecord instance) {
        return marks.owns(instance.metadata());
    }

    private static boolean isServed(InstanceRecord instance) {
        return instance.enabled() && instance.healthy();
    }

    /** An unhealthy ephemeral original is what an application leaves behind when it is killed. */
    private static boolean isLiveOriginal(InstanceRecord instance) {
        return CopyMarks.isOriginal(instance) && (instance.healthy() || !instance.ephemeral());
    }

    private static Map<String, List<InstanceRecord>> byAddress(List<InstanceRecord> instances) {
        return instances.stream()
                .collect(groupingBy(instance -> instance.key().address(), TreeMap::new, toList()));
    }

    /** Collects the decisions for the addresses of one service. */
    private final class Draft {

        private final List<CopyWrite> writes = new ArrayList<>();
        private final List<InstanceRecord> kept = new ArrayList<>();
        private final Set<Finding> findings = new LinkedHashSet<>();
        private final boolean hold;
        private final boolean unconfirmed;
        private final boolean takesEphemeral;
        private final boolean takesPersistent;
        private final boolean nothingElseServes;
        private int held;

        Draft(
                List<InstanceRecord> originals,
                List<InstanceRecord> target,
                boolean hold,
                boolean unconfirmed) {
            this.hold = hold;
            this.unconfirmed = unconfirmed;
            takesEphemeral =
                    target.isEmpty() || target.stream().anyMatch(InstanceRecord::ephemeral);
            takesPersistent =
                    target.isEmpty()
                            ? originals.stream().noneMatch(InstanceRecord::ephemeral)
                            : target.stream().anyMatch(instance -> !instance.ephemeral());
            nothingElseServes =
                    originals.stream().noneMatch(CopyPlanner::isServed)
                            && target.stream().noneMatch(one -> !isCopy(one) && isServed(one));
        }

        void decide(String address, List<InstanceRecord> originals, List<InstanceRecord> present) {
            List<InstanceRecord> copies =
                    present.stream().filter(CopyPlanner.this::isCopy).toList();
            if (present.stream().anyMatch(CopyPlanner::isLiveOriginal)) {
                copies.forEach(copy -> write(Action.WITHDRAW, copy));
                if (originals.stream().anyMatch(CopyPlanner::isLiveOriginal)) {
                    findings.add(new Finding(Kind.BOTH_SIDES, address));
                }
                return;
            }
            Optional<InstanceRecord> original = choose(address, originals);
            if (original.isEmpty()) {
                copies.forEach(this::withdrawUnlessInDoubt);
            } else if (original.get().ephemeral() && !isServed(original.get())) {
                copies.forEach(copy -> stopServing(original.get(), copy));
            } else if (!takeOver
                    && present.stream()
                            .anyMatch(one -> !isCopy(one) && !CopyMarks.isOriginal(one))) {
                findings.add(new Finding(Kind.FOREIGN_COPY, address));
                kept.addAll(copies);
            } else {
                follow(original.get(), copies);
            }
        }

        /** The one original that this address is copied from. */
        private Optional<InstanceRecord> choose(String address, List<InstanceRecord> originals) {
            List<InstanceRecord> fitting =
                    originals.stream()
                            .filter(one -> one.ephemeral() ? takesEphemeral : takesPersistent)
                            .toList();
            if (fitting.size() < originals.size()) {
                findings.add(new Finding(Kind.MIXED_KINDS, ""));
            }
            if (fitting.stream().map(InstanceRecord::key).distinct().count() > 1) {
                findings.add(new Finding(Kind.TWO_CLUSTERS, address));
            }
            // the choice must not depend on the order of the server's list
            return fitting.stream()
                    .min(
                            Comparator.comparing((InstanceRecord one) -> !isServed(one))
                                    .thenComparing(InstanceRecord::key)
                                    .thenComparing(InstanceRecord::toString));
        }

        private void follow(InstanceRecord original, List<InstanceRecord> copies) {
            InstanceRecord wanted = marks.copyOf(original);
            if (copies.stream().noneMatch(copy -> copy.key().equals(wanted.key()))) {
                // a copy under another cluster name goes in the next round: on Nacos 2.x its
                // deregistration would remove this one
                write(Action.REGISTER, wanted);
                kept.addAll(copies);
                return;
            }
            for (InstanceRecord copy : copies) {
                if (!copy.key().equals(wanted.key())) {
                    write(Action.WITHDRAW, copy);
                } else if (CopyMarks.isEdited(copy)) {
                    keepEdited(copy);
                    if (copy.enabled() && !original.enabled()) {
                        write(Action.DISABLE, copy);
                    }
                } else {
                    kept.add(copy);
                    if (!copy.metadata().equals(wanted.metadata())) {
                        write(Action.REGISTER, wanted);
                    }
                }
            }
        }

        /** A renewal makes a copy healthy, so an original that is not served has no copy. */
        private void stopServing(InstanceRecord original, InstanceRecord copy) {
            if (!copy.enabled() && CopyMarks.isEdited(copy)) {
                keepEdited(copy);
            } else if (!original.enabled()) {
                write(Action.WITHDRAW, copy);
            } else if (nothingElseServes) {
                // as the source's protect threshold does
                kept.add(copy);
            } else {
                withdrawUnlessInDoubt(copy);
            }
        }

        private void keepEdited(InstanceRecord copy) {
            kept.add(copy);
            findings.add(new Finding(Kind.EDITED, copy.key().address()));
        }

        private void withdrawUnlessInDoubt(InstanceRecord copy) {
            if (hold || unconfirmed) {
                kept.add(copy);
                held += hold ? 1 : 0;
            } else {
                write(Action.WITHDRAW, copy);
            }
        }

        private void write(Action action, InstanceRecord copy) {
            writes.add(new CopyWrite(action, copy));
        }
    }
}
