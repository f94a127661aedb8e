package dev.catamaran.legacyraft.shared;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Defence;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Tombstone;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.SwitchesJson;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Merges the records of a new leader with those of its voters, before its first heartbeat spreads
 * them. Of two versions the higher timestamp wins; a record that a server recreated after losing
 * much of its data is merged with the earlier one.
 */
final class LeaderRecovery {

    /** A new leader sends no beats meanwhile, and its voters wait 15 s for them. */
    private static final long LONGEST_DOUBT_MS = 3_000;

    private LeaderRecovery() {}

    /** Names of all services that are held. */
    static Set<ServiceKey> services(StepContext context) {
        Set<ServiceKey> services = new HashSet<>();
        context.held
                .datums()
                .forEach(
                        (key, datum) ->
                                LegacyKey.parse(key)
                                        .value()
                                        .flatMap(LegacyKey::service)
                                        .ifPresent(services::add));
        return services;
    }

    private static ServiceKey ofUsualGroup(ServiceKey service) {
        return new ServiceKey(service.namespace(), ServiceKey.DEFAULT_GROUP, service.name());
    }

    /**
     * All services that a member may have. Real servers name them without their groups: a name that
     * is not known here is looked for in each group that is.
     */
    static Set<ServiceKey> toAsk(StepContext context, Event.ServicesTold told) {
        Set<ServiceKey> own = services(context);
        Set<String> groups = new HashSet<>(Set.of(ServiceKey.DEFAULT_GROUP));
        Set<ServiceKey> known = new HashSet<>();
        for (ServiceKey service : own) {
            groups.add(service.group());
            known.add(ofUsualGroup(service));
        }
        Set<ServiceKey> all = new TreeSet<>(own);
        all.addAll(told.services());
        for (ServiceKey service : told.ungrouped()) {
            if (!known.contains(service)) {
                groups.forEach(
                        group ->
                                all.add(
                                        new ServiceKey(
                                                service.namespace(), group, service.name())));
            }
        }
        return all;
    }

    /** A voter said what it has. */
    static void onTold(StepContext context, LeaderState lead, Event.ServicesTold told) {
        if (!told.whole()) {
            lead.damaged.add(told.member());
        }
        if (!context.has(Defence.TOMBSTONES)) {
            return;
        }
        told.deleted()
                .forEach(
                        (key, timestamp) -> {
                            if (context.held.lastTimestamp(key) <= timestamp) {
                                context.delete(key, timestamp);
                            }
                        });
    }

    /** A voter answered for some keys: the higher timestamp counts. */
    static void take(
            StepContext context, LeaderState lead, StepContext.Asked asked, List<Datum> datums) {
        for (Datum datum : datums) {
            lead.elsewhere = lead.elsewhere.with(datum.key(), true);
            if (LeaderHandler.mayBeReal(context, asked.member())) {
                // ours may lack a change that others have, and say themselves what was deleted
                lead.newestElsewhere = Math.max(lead.newestElsewhere, datum.timestamp());
            }
            takeNewer(context, lead, context.held.datums().get(datum.key()), datum);
        }
    }

    /**
     * A delete leaves no trace on a real server. But what no voter has, while one of them has later
     * changes than this member, was deleted while this member was not there: a real server that
     * follows has every change that was said to be done.
     */
    static void dropDeleted(StepContext context, LeaderState lead) {
        List<String> gone = missing(context, lead);
        boolean much = isMuch(context, gone);
        if (!gone.isEmpty()) {
            context.note(
                    (much ? "missed-deletes-doubted" : "missed-deletes") + " keys=" + gone.size());
        }
        if (much) {
            lead.doubted = Set.copyOf(gone);
        } else {
            gone.forEach(
                    key -> context.delete(key, ProposalHandler.nextTimestamp(context, lead, key)));
        }
        lead.elsewhere = KeyMap.empty();
    }

    private static boolean isMuch(StepContext context, List<String> gone) {
        return Quarantine.isMuch(context, gone.size(), context.held.datums().size());
    }

    /**
     * Whether to wait for a member of ours that has not voted. Real voters that lack much may have
     * lost it; one of ours remembers what was deleted.
     */
    static boolean awaitsWitness(StepContext context, LeaderState lead) {
        List<String> silent =
                context.others().stream()
                        .filter(member -> !context.votes.contains(member))
                        .filter(member -> !lead.witnesses.contains(member))
                        .filter(member -> !LeaderHandler.isReal(context, member))
                        .toList();
        if (silent.isEmpty()
                || context.nowMs - lead.sinceMs > LONGEST_DOUBT_MS
                || !isMuch(context, missing(context, lead))) {
            return false;
        }
        silent.forEach(member -> LeaderHandler.gather(context, lead, member));
        return true;
    }

    /** One that has not voted may follow an older leader; what it deleted stays deleted. */
    static void onWitness(StepContext context, LeaderState lead, Event.ServicesTold told) {
        lead.witnesses.add(told.member());
        lead.awaited.remove(told.member());
        dropWhatIsRemembered(context, lead, missing(context, lead), told);
    }

    /** The same when it comes too late to wait for: what was changed since stays. */
    static void settle(StepContext context, LeaderState lead, Event.ServicesTold told) {
        if (!lead.doubted.isEmpty()) {
            dropWhatIsRemembered(context, lead, lead.doubted, told);
        }
    }

    private static void dropWhatIsRemembered(
            StepContext context,
            LeaderState lead,
            Collection<String> keys,
            Event.ServicesTold told) {
        for (String key : keys) {
            boolean here = context.held.datums().get(key).isPresent();
            if (here && told.deleted().getOrDefault(key, -1L) >= context.held.lastTimestamp(key)) {
                context.delete(key, ProposalHandler.nextTimestamp(context, lead, key));
            }
        }
    }

    /** What is still here of that which may have been deleted. */
    static SortedSet<String> doubted(StepContext context, LeaderState lead) {
        SortedSet<String> still = new TreeSet<>(lead.doubted);
        still.removeIf(key -> context.held.datums().get(key).isEmpty());
        return still;
    }

    /** What no voter has, though one of them has later changes than this member. */
    private static List<String> missing(StepContext context, LeaderState lead) {
        if (!context.has(Defence.TOMBSTONES) || lead.newestElsewhere <= lead.ownNewest) {
            return List.of();
        }
        // what a real leader made since ours led says nothing by its count: that begins with 1
        boolean laterTerm =
                ProposalHandler.term(lead.newestElsewhere) > ProposalHandler.term(lead.ownNewest);
        boolean countsTell = laterTerm || !context.heardReal;
        List<String> gone = new ArrayList<>();
        context.held
                .datums()
                .forEach(
                        (key, datum) -> {
                            if ((countsTell || ProposalHandler.term(datum.timestamp()) > 0)
                                    && lead.elsewhere.get(key).isEmpty()
                                    && !key.equals(LegacyKey.SWITCH_KEY)) {
                                gone.add(key);
                            }
                        });
        return gone;
    }

    private static void takeNewer(
            StepContext context, LeaderState lead, Optional<Datum> own, Datum sent) {
        long dead = context.held.tombstones().get(sent.key()).map(Tombstone::timestamp).orElse(0L);
        boolean deleted = dead >= sent.timestamp() && context.has(Defence.TOMBSTONES);
        boolean newer =
                context.unproven
                        .get(sent.key())
                        .map(proven -> proven < sent.timestamp())
                        .orElse(
                                !deleted
                                        && own.map(Datum::timestamp).orElse(0L) < sent.timestamp());
        // a real voter has fetched the newest switches, and kept their timestamp alone
        boolean lost =
                sent.key().equals(LegacyKey.SWITCH_KEY) && SwitchesJson.isService(sent.value());
        if (lost) {
            // ours stays below it: a real server fetches what is above, and loses it again
            return;
        }
        if (newer) {
            context.put(sent.key(), sent.value(), sent.timestamp());
            Copies.changed(context, lead, List.of(sent.key()));
        } else {
            // other values under one timestamp: the voter would never ask for ours
            LeaderHandler.level(context, lead, sent, true);
        }
    }

    /** In a version above those of all voters. */
    static void put(StepContext context, LeaderState lead, String key, String value) {
        context.put(key, value, ProposalHandler.nextTimestamp(context, lead, key));
        Copies.changed(context, lead, List.of(key));
    }

    /**
     * What was there, with what somebody added who did not know of it; of an instance that both
     * have, the one that was added.
     */
    static String both(Datum before, Datum added) {
        Optional<ServiceKey> service =
                LegacyKey.parse(before.key())
                        .value()
                        .filter(key -> key instanceof LegacyKey.Instances)
                        .flatMap(LegacyKey::service);
        if (service.isEmpty()) {
            return before.value();
        }
        Decoded<SortedMap<InstanceKey, InstanceRecord>> old =
                InstancesJson.decode(service.get(), before.value());
        Decoded<SortedMap<InstanceKey, InstanceRecord>> made =
                InstancesJson.decode(service.get(), added.value());
        if (old.value().isEmpty() || made.value().isEmpty()) {
            return before.value();
        }
        SortedMap<InstanceKey, InstanceRecord> all = new TreeMap<>(old.orThrow());
        all.putAll(made.orThrow());
        return InstancesJson.encode(all.values());
    }
}
