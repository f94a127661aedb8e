package dev.catamaran.server.naming;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.server.lease.LeaseOverride;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.distro.OwnerForwarder;
import dev.catamaran.server.member.DistroHash;
import dev.catamaran.server.stack.WriteResult;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Keeps what operators set for ephemeral instances. Until the upgrade is final that is the lease
 * table; from then on it is the raft group in which Nacos 2.x keeps it, or a client that registers
 * again at a Nacos server would switch an offline instance on.
 */
public final class EphemeralOverrides {
    private final PersistentRegistry registry;
    private final LeaseService leases;
    private final OwnerForwarder forwarder;
    private final Supplier<Topology> topology;
    private final Saver saver;

    /** Puts the overrides of the lease table on disk. */
    @FunctionalInterface
    public interface Saver {
        void save() throws IOException;
    }

    public EphemeralOverrides(
            PersistentRegistry registry,
            LeaseService leases,
            OwnerForwarder forwarder,
            Supplier<Topology> topology,
            Saver saver) {
        this.registry = registry;
        this.leases = leases;
        this.forwarder = forwarder;
        this.topology = topology;
        this.saver = saver;
    }

    /** Sets an instance's weight, enabled flag and metadata. */
    CompletableFuture<WriteResult> edit(InstanceRecord edited) {
        InstanceKey key = edited.key();
        if (registry.isFinal() || stored(key).isPresent()) {
            Optional<InstanceRecord> declared =
                    leases.call(
                            table -> {
                                table.checkRoom(edited);
                                table.overrides().stream()
                                        .filter(old -> old.base().key().equals(key))
                                        .forEach(table::withdrawOverride);
                                return table.instance(key);
                            });
            return registry.metadata().put(override(declared.orElse(edited), edited));
        }
        if (!leases.call(table -> table.edit(edited))) {
            throw BadRequest.illegal("instance not exist: " + key.address());
        }
        forwarder.edited(key);
        try {
            saver.save();
            return CompletableFuture.completedFuture(new WriteResult.Done());
        } catch (IOException e) {
            return CompletableFuture.completedFuture(
                    new WriteResult.Unknown(
                            "the change is in effect, but was not saved on this member's disk: "
                                    + e.getMessage()));
        }
    }

    /** Only the metadata that differs is stored, so that the rest follows the client. */
    private static OverrideRecord override(InstanceRecord declared, InstanceRecord edited) {
        SortedMap<String, String> metadata = new TreeMap<>(edited.metadata());
        metadata.entrySet().removeAll(declared.metadata().entrySet());
        return new OverrideRecord(edited.key(), edited.weight(), edited.enabled(), metadata);
    }

    private Optional<OverrideRecord> stored(InstanceKey key) {
        return registry.generation() == Generation.V2
                ? Optional.ofNullable(registry.metadata().overrides().get(key))
                : Optional.empty();
    }

    /** Lets the fields that a client declares anew win over a stored override. */
    void registering(InstanceRecord instance) {
        stored(instance.key())
                .ifPresent(
                        override -> {
                            Optional<InstanceRecord> before =
                                    leases.call(table -> table.instance(instance.key()));
                            OverrideRecord left = override.after(before, instance);
                            if (before.isPresent() && !left.equals(override)) {
                                registry.metadata().put(left);
                            }
                        });
    }

    /**
     * Moves this member's share of the overrides into the raft group once the upgrade is final. One
     * leaves the lease table only when a later call finds it in the group.
     */
    public void moveToRaft() {
        if (!registry.isFinal() || !leases.isLoaded()) {
            return;
        }
        Topology now = topology.get();
        List<String> members = now.present(Topology.Dialect.CATAMARAN);
        for (LeaseOverride override : leases.call(LeaseTable::overrides)) {
            InstanceKey key = override.base().key();
            if (!DistroHash.owner(members, key.address()).equals(now.self())) {
                continue;
            }
            if (stored(key).isPresent()) {
                leases.run(table -> table.withdrawOverride(override));
            } else {
                registry.metadata().put(override(override.base(), override.edited()));
            }
        }
    }
}
