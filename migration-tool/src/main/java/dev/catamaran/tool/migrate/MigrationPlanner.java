package dev.catamaran.tool.migrate;

import dev.catamaran.registry.convert.Conversion;
import dev.catamaran.registry.convert.Loss;
import dev.catamaran.registry.convert.LossRule;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Reconcile;
import dev.catamaran.registry.reconcile.ReconcileLimits;
import dev.catamaran.registry.reconcile.ReconcilePlan;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.VisibleRecords;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.reading.Entries;
import dev.catamaran.tool.records.RecordSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides what to write. Pure; asked twice, same answer. */
final class MigrationPlanner {

    private final ServerKind target;
    private final boolean mirror;
    private final ReconcileLimits limits;
    private final boolean overwrites;
    private final RecordSet source;
    private final List<String> leftBehind;
    private final List<String> lost;

    /**
     * @param source what is to be reached; the target can hold all of it
     * @param leftBehind records that the target cannot hold, in words
     * @param lost other things that are not carried, in words
     */
    MigrationPlanner(
            ServerKind target,
            MigrationSettings settings,
            RecordSet source,
            List<String> leftBehind,
            List<String> lost) {
        this.target = target;
        this.mirror = settings.mirror();
        this.limits = settings.limits();
        this.overwrites = settings.overwrites();
        this.source = source;
        this.leftBehind = leftBehind;
        this.lost = Stream.concat(lost.stream(), lost(source).stream()).toList();
    }

    /**
     * The plan for this moment, whole: a person is shown all of it before anything is written.
     *
     * @param found the target as it was read
     * @param firm whether to lay the wanted fields over instances that differ: registering them has
     *     been tried and something hides it
     */
    MigrationPlan plan(RegistryTable found, boolean firm) {
        RegistryTable effective = source.effective();
        boolean hides = target.hidesEmptyClusters();
        RegistryTable wanted = VisibleRecords.of(effective, hides);
        RegistryTable present = VisibleRecords.of(withoutImplied(found, wanted), hides);
        ReconcilePlan<RegistryCommand> reconciled =
                Reconcile.all(wanted, mirror, present, limits.withMaxCommands(Integer.MAX_VALUE));
        List<RegistryCommand> commands = new ArrayList<>(reconciled.commands());
        List<RegistryCommand> held = new ArrayList<>(reconciled.quarantined());
        // no interface removes a cluster; it goes with its service
        List<RegistryCommand> stuck = commands.stream().filter(MigrationPlanner::isStuck).toList();
        commands.removeAll(stuck);

        SortedMap<ServiceKey, List<RegistryCommand>> byService = new TreeMap<>();
        commands.forEach(
                command ->
                        byService
                                .computeIfAbsent(command.service(), key -> new ArrayList<>())
                                .add(command));
        int unseen = hides ? addUnseen(effective, found, byService) : 0;
        SortedMap<ServiceKey, ServiceWork> work = new TreeMap<>();
        byService.forEach((key, its) -> work.put(key, work(key, its, wanted, present, firm)));
        return new MigrationPlan(
                wanted,
                present,
                work,
                records(held, present) + stuck.size(),
                because(reconciled.because(), stuck.size()),
                unseen,
                leftBehind,
                lost);
    }

    /** A service that only ephemeral instances imply is no record of the target's own. */
    private static RegistryTable withoutImplied(RegistryTable found, RegistryTable wanted) {
        RegistryTable rest = found;
        for (ServiceEntry entry : found.entries().values()) {
            if (entry.service().ephemeral()
                    && entry.instances().isEmpty()
                    && Entries.isUntouched(entry)
                    && wanted.entry(entry.key()).isEmpty()) {
                rest = rest.without(entry.key());
            }
        }
        return rest;
    }

    private static boolean isStuck(RegistryCommand command) {
        return command instanceof RegistryCommand.RemoveCluster;
    }

    private static String because(String held, int stuck) {
        String clusters =
                stuck == 0 ? "" : stuck + " clusters: no interface removes a cluster by itself";
        return held.isEmpty() || clusters.isEmpty() ? held + clusters : held + "; " + clusters;
    }

    private static int records(List<RegistryCommand> held, RegistryTable present) {
        long records = 0;
        for (RegistryCommand command : held) {
            records +=
                    command instanceof RegistryCommand.RemoveService
                            ? present.entry(command.service())
                                    .map(entry -> entry.records().count())
                                    .orElse(0L)
                            : 1;
        }
        return (int) records;
    }

    /**
     * Clusters that the target takes but does not show are written each time: it costs little. One
     * that the target shows with settings, because it has instances there, is the target's own.
     */
    private int addUnseen(
            RegistryTable effective,
            RegistryTable found,
            SortedMap<ServiceKey, List<RegistryCommand>> byService) {
        int unseen = 0;
        for (ServiceEntry entry : effective.entries().values()) {
            Set<String> filled = new HashSet<>();
            entry.instances().values().stream()
                    .filter(instance -> !instance.ephemeral())
                    .forEach(instance -> filled.add(instance.key().cluster()));
            for (ClusterRecord cluster : entry.clusters().values()) {
                String name = cluster.key().name();
                if (filled.contains(name) || VisibleRecords.isDefault(cluster)) {
                    continue;
                }
                Optional<ClusterRecord> shown =
                        found.entry(entry.key()).map(there -> there.clusters().get(name));
                if (overwrites || shown.map(VisibleRecords::isDefault).orElse(true)) {
                    byService
                            .computeIfAbsent(entry.key(), key -> new ArrayList<>())
                            .add(new RegistryCommand.PutCluster(cluster));
                    unseen++;
                }
            }
        }
        return unseen;
    }

    private ServiceWork work(
            ServiceKey key,
            List<RegistryCommand> commands,
            RegistryTable wanted,
            RegistryTable present,
            boolean firm) {
        Optional<ServiceEntry> raw = source.table().entry(key);
        Optional<ServiceEntry> before = present.entry(key);
        List<RegistryCommand> writes = new ArrayList<>();
        List<OverrideRecord> overrides = new ArrayList<>();
        List<InstanceRecord> health = new ArrayList<>();
        for (RegistryCommand command : commands) {
            if (command instanceof RegistryCommand.PutInstance put) {
                InstanceRecord shown = put.record();
                OverrideRecord override = source.overrides().get(shown.key());
                if (target.keepsOverrides() && override != null) {
                    writes.add(
                            new RegistryCommand.PutInstance(
                                    registered(raw, shown).withHealthy(shown.healthy())));
                    overrides.add(override);
                    continue;
                }
                writes.add(put);
                if (!target.keepsOverrides()
                        && has(before, shown.key())
                        && VisibleRecords.hasManualHealth(
                                wanted.entry(key).orElseThrow(), shown.key())) {
                    health.add(shown);
                }
                if (target.keepsOverrides() && firm && has(before, shown.key())) {
                    overrides.add(asOverride(shown));
                }
            } else if (command instanceof RegistryCommand.RemoveService gone) {
                // servers refuse to remove a service that has instances
                before.ifPresent(
                        entry ->
                                entry.instances()
                                        .keySet()
                                        .forEach(
                                                instance ->
                                                        writes.add(
                                                                new RegistryCommand.RemoveInstance(
                                                                        instance))));
                writes.add(gone);
            } else {
                writes.add(command);
            }
        }
        return new ServiceWork(writes, overrides, health, before.isPresent());
    }

    private static boolean has(Optional<ServiceEntry> entry, InstanceKey key) {
        return entry.map(known -> known.instances().containsKey(key)).orElse(false);
    }

    private static InstanceRecord registered(Optional<ServiceEntry> raw, InstanceRecord shown) {
        return raw.map(entry -> entry.instances().get(shown.key())).orElse(shown);
    }

    private static OverrideRecord asOverride(InstanceRecord record) {
        return new OverrideRecord(
                record.key(), record.weight(), record.enabled(), record.metadata());
    }

    private static boolean isLeftBehind(Loss loss) {
        return LossRule.named(loss.rule())
                .map(rule -> rule.effect() != LossRule.Effect.WARNS)
                .orElse(true);
    }

    private List<String> lost(RecordSet source) {
        List<String> lost = new ArrayList<>();
        if (target.keepsOverrides()) {
            for (ServiceEntry entry : source.table().entries().values()) {
                for (Loss loss : Conversion.toV2(entry).losses().losses()) {
                    if (isLeftBehind(loss)) {
                        lost.add(loss.key() + ": " + loss.what() + " (" + loss.advice() + ")");
                    }
                }
            }
        }
        for (Map.Entry<InstanceKey, OverrideRecord> override : source.overrides().entrySet()) {
            if (!has(source.table().entry(override.getKey().service()), override.getKey())) {
                lost.add(
                        override.getKey()
                                + ": what an operator set for it is not carried, as it is not"
                                + " registered (set it again when it comes back)");
            }
        }
        return lost;
    }
}
