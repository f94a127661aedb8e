package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import com.alibaba.nacos.consistency.entity.WriteRequest;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.stack.jraft.Unused.Use;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What members of ours remove by themselves once all of them are on the groups of 2.x for good:
 * what was set for instances that are gone and, if wanted, services that nobody uses (spec:
 * jraft-groups 3.4). Real servers do both for all, each by itself, and they know the ephemeral
 * instances as well; so nothing is removed here while one is in the list, or somebody who may be
 * one.
 */
final class Cleaning {

    /** How long an instance may be gone and come back to what was set for it. */
    static final long OVERRIDE_KEPT_MS = 60_000;

    /** How long a service may be without instances: real servers take it away in two steps. */
    static final long SERVICE_KEPT_MS = 120_000;

    private static final Duration CATCH_UP = Duration.ofSeconds(2);

    private final RaftGroup services;
    private final RaftGroup overrides;
    private final boolean removesServices;
    private final Cleaner<InstanceKey> ofOverrides;
    private final Cleaner<ServiceKey> ofServices;
    private volatile Predicate<InstanceKey> mayBeLeased = key -> false;

    /**
     * Cleans a registry.
     *
     * @param removesServices whether services without instances are removed, too
     * @param write has the leader of its group take a write
     */
    Cleaning(
            JRaftRegistry registry,
            Map<String, RaftGroup> groups,
            boolean removesServices,
            Function<WriteRequest, CompletableFuture<WriteResult>> write) {
        this.services = requireNonNull(groups.get(Groups.SERVICES), "no group of services");
        this.overrides = requireNonNull(groups.get(Groups.OVERRIDES), "no group of overrides");
        this.removesServices = removesServices;
        RaftGroup instances = requireNonNull(groups.get(Groups.INSTANCES), "no group of instances");
        this.ofOverrides =
                new Cleaner<>(
                        OVERRIDE_KEPT_MS,
                        () ->
                                overrides(
                                        registry.table(),
                                        registry.overrides().records().keySet(),
                                        mayBeLeased),
                        () -> instances.readIndex(CATCH_UP),
                        key -> write.apply(OverridesState.delete(key)));
        this.ofServices =
                new Cleaner<>(
                        SERVICE_KEPT_MS,
                        () -> services(registry.explicitEntries()),
                        () -> instances.readIndex(CATCH_UP),
                        key -> write.apply(ServicesState.removeIfBare(key)));
    }

    /**
     * Looks once; each kind is cleaned by the leader of its group.
     *
     * @param isFinal whether the groups of 2.x are the only ones for good
     * @param members the member list
     */
    void look(boolean isFinal, List<MemberInfo> members, long nowMs) {
        boolean ours = isFinal && isOurs(members);
        ofOverrides.look(ours && overrides.leaderTerm().isPresent(), nowMs);
        ofServices.look(removesServices && ours && services.leaderTerm().isPresent(), nowMs);
    }

    void leasesAre(Predicate<InstanceKey> leased) {
        mayBeLeased = leased;
    }

    /** Who is not known may be a real server. */
    static boolean isOurs(List<MemberInfo> members) {
        return members.stream().allMatch(info -> info.kind() == MemberInfo.Kind.CATAMARAN);
    }

    /**
     * Which overrides are of use: those of persistent instances and of leases. One whose instance
     * was never seen here, in a service that is not known to be persistent, may await its client.
     */
    static Map<InstanceKey, Use> overrides(
            RegistryTable table, Collection<InstanceKey> set, Predicate<InstanceKey> leased) {
        Map<InstanceKey, Use> uses = new HashMap<>();
        for (InstanceKey key : set) {
            Optional<ServiceEntry> service = table.entry(key.service());
            boolean there =
                    leased.test(key)
                            || service.filter(now -> now.instances().containsKey(key)).isPresent();
            boolean known = service.filter(now -> !now.service().ephemeral()).isPresent();
            uses.put(key, there ? Use.YES : known ? Use.NO : Use.UNKNOWN);
        }
        return uses;
    }

    /**
     * Which services are of use: those with instances, and those for which somebody has set
     * something. Of the others only the name is lost, and an instance brings it back.
     */
    static Map<ServiceKey, Use> services(Collection<ServiceEntry> explicit) {
        Map<ServiceKey, Use> uses = new HashMap<>();
        explicit.forEach(entry -> uses.put(entry.key(), isBare(entry) ? Use.NO : Use.YES));
        return uses;
    }

    /** Whether a service holds nothing but its name. */
    static boolean isBare(ServiceEntry entry) {
        return entry.instances().isEmpty()
                && entry.clusters().isEmpty()
                && entry.service().equals(ServiceRecord.ofDefaults(entry.key()));
    }
}
