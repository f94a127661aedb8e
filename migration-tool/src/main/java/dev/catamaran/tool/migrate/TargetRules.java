package dev.catamaran.tool.migrate;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.NameRules;
import dev.catamaran.registry.records.OverrideRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.VisibleRecords;
import dev.catamaran.tool.live.nacos.Generation;
import dev.catamaran.tool.live.nacos.ParameterLimits;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.records.RecordSet;
import dev.catamaran.tool.release.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The records that one target would refuse because of its version, its settings or the kind of its
 * services. Pure. {@link Holdable} has the rules that hold for every 2.x.
 */
final class TargetRules {

    /** A rule of the parameter checks of Nacos 2.3 and later. */
    private record NameRule(String what, int maxLength, Pattern form, String inWords) {

        Optional<String> objection(String name) {
            return name.length() <= maxLength && form.matcher(name).matches()
                    ? Optional.empty()
                    : Optional.of(
                            "the target takes as %s at most %d %s (rename it at the source, or set nacos.core.param.check.enabled=false at the target)"
                                    .formatted(what, maxLength, inWords));
        }
    }

    private static final Pattern NO_BLANK_OR_CHINESE = Pattern.compile("[^\\s\\u4E00-\\u9FA5]*");
    private static final Pattern WORD = Pattern.compile("[\\w-]+");
    private static final NameRule NAMESPACE =
            new NameRule("a namespace id", 64, WORD, "letters, digits, '_' and '-'");
    private static final NameRule GROUP =
            new NameRule(
                    "a group",
                    128,
                    Pattern.compile("[\\w:.-]*"),
                    "letters, digits, '_', ':', '.' and '-'");
    private static final NameRule SERVICE =
            new NameRule(
                    "a service name",
                    512,
                    Pattern.compile("(?!@)(?!.*@@)" + NO_BLANK_OR_CHINESE),
                    "characters, without blanks, Chinese letters, '@@' or a leading '@'");
    private static final NameRule CLUSTER =
            new NameRule("a cluster name", 64, WORD, "letters, digits, '_' and '-'");
    private static final NameRule HOST =
            new NameRule(
                    "an ip",
                    128,
                    NO_BLANK_OR_CHINESE,
                    "characters, without blanks or Chinese letters");

    /** Demanded of every registration from 2.1.1 on, whatever the settings. */
    private static final Pattern REGISTERED_CLUSTER = Pattern.compile("[0-9a-zA-Z-]+");

    private static final double MIN_WEIGHT = 0.01;
    private static final double MAX_WEIGHT = 10_000;

    private final ServerKind kind;
    private final ParameterLimits limits;
    private final RegistryTable found;

    /**
     * @param found what the target holds
     */
    TargetRules(ServerKind kind, ParameterLimits limits, RegistryTable found) {
        this.kind = kind;
        this.limits = limits;
        this.found = found;
    }

    /** Moves what the target would refuse from the records to those that are left behind. */
    Holdable applyTo(Holdable holdable) {
        List<String> refused = new ArrayList<>(holdable.leftBehind());
        RegistryTable table = holdable.records().table();
        SortedMap<InstanceKey, OverrideRecord> overrides =
                new TreeMap<>(holdable.records().overrides());
        for (ServiceEntry entry : holdable.records().table().entries().values()) {
            Optional<String> objection = objection(entry);
            if (objection.isPresent()) {
                refused.add(entry.key() + ": " + objection.get());
                table = table.without(entry.key());
                overrides.keySet().removeAll(entry.instances().keySet());
                continue;
            }
            for (InstanceRecord instance : entry.instances().values()) {
                objection = objection(instance, Optional.ofNullable(overrides.get(instance.key())));
                if (objection.isPresent()) {
                    refused.add(instance.key() + ": " + objection.get());
                    table = table.without(instance.key());
                    overrides.remove(instance.key());
                }
            }
        }
        return new Holdable(new RecordSet(table, overrides), refused);
    }

    /** A cluster that cannot be configured takes its service along: its checker is part of it. */
    private Optional<String> objection(ServiceEntry entry) {
        ServiceKey key = entry.key();
        if (kind.generation() == Generation.CATAMARAN && NameRules.isAmbiguous(key)) {
            return Optional.of(Holdable.AMBIGUOUS_NAME);
        }
        if (kind.keepsOverrides()
                && hasPersistent(entry)
                && found.entry(key).filter(TargetRules::isEphemeral).isPresent()) {
            return Optional.of(
                    "it is a service of ephemeral instances at the target, which refuses persistent"
                            + " ones in it (register one of the two kinds under another name)");
        }
        Optional<String> objection =
                checkedService(key).or(() -> tooLong("its metadata", entry.service().metadata()));
        for (ClusterRecord cluster : entry.clusters().values()) {
            String name = cluster.key().name();
            if (!VisibleRecords.isDefault(cluster)) {
                objection =
                        objection
                                .or(() -> checked(CLUSTER, name))
                                .or(
                                        () ->
                                                tooLong(
                                                        "the metadata of cluster " + name,
                                                        cluster.metadata()));
            }
        }
        return objection;
    }

    private Optional<String> objection(InstanceRecord instance, Optional<OverrideRecord> override) {
        if (instance.ephemeral()) {
            return Optional.empty();
        }
        String cluster = instance.key().cluster();
        if (kind.has(Trait.CHECKS_CLUSTER_NAMES)
                && !REGISTERED_CLUSTER.matcher(cluster).matches()) {
            return Optional.of(
                    "the target registers instances only in clusters named with letters, digits and"
                            + " '-' (register it in such a cluster)");
        }
        return checkedInstance(cluster, instance.key().ip(), instance.metadata())
                .or(
                        () ->
                                override.flatMap(
                                        set ->
                                                tooLong(
                                                        "the metadata set by an operator",
                                                        set.metadata())))
                .or(() -> outOfRange(instance.weight()));
    }

    /** 2.x refuses a weight above the range, and 1.x moves any outside it to its nearest end. */
    private Optional<String> outOfRange(double weight) {
        boolean raised = kind.generation() == Generation.V1X && weight > 0 && weight < MIN_WEIGHT;
        return raised || weight < 0 || weight > MAX_WEIGHT
                ? Optional.of(
                        "the target does not keep its weight "
                                + weight
                                + " (register it with a weight of 0, or of 0.01 to 10000)")
                : Optional.empty();
    }

    Optional<String> checkedService(ServiceKey key) {
        return checked(NAMESPACE, key.namespace())
                .or(() -> checked(GROUP, key.group()))
                .or(() -> checked(SERVICE, key.name()));
    }

    Optional<String> checkedInstance(String cluster, String ip, Map<String, String> metadata) {
        return checked(CLUSTER, cluster)
                .or(() -> checked(HOST, ip))
                .or(() -> tooLong("its metadata", metadata));
    }

    private Optional<String> checked(NameRule rule, String name) {
        return limits.checked() ? rule.objection(name) : Optional.empty();
    }

    private Optional<String> tooLong(String what, Map<String, String> metadata) {
        long length = 0;
        for (Map.Entry<String, String> label : metadata.entrySet()) {
            length += counted(label.getKey()) + counted(label.getValue());
        }
        return length <= limits.maxMetadata()
                ? Optional.empty()
                : Optional.of(
                        String.format(
                                Locale.ROOT,
                                "%s has %,d characters, and the target takes %,d (shorten it, or"
                                        + " set nacos.core.param.check.enabled=false or a larger"
                                        + " -Dnacos.naming.service.metadata.length at the target)",
                                what,
                                length,
                                limits.maxMetadata()));
    }

    private static long counted(String text) {
        return text.isBlank() ? 0 : text.length();
    }

    /** Services of ephemeral instances that this target could only create as persistent ones. */
    List<ServiceKey> notCreatable(RegistryTable source) {
        return source.entries().values().stream()
                .filter(entry -> !kind.createsEphemeralServices() && isEphemeral(entry))
                .map(ServiceEntry::key)
                .filter(key -> found.entry(key).isEmpty())
                .toList();
    }

    /**
     * Services in which the target will refuse the ephemeral instances that may be coming.
     *
     * @param carried the source without what is left behind
     */
    List<String> kindWarnings(RegistryTable carried, RegistryTable source) {
        List<String> warnings = new ArrayList<>();
        for (ServiceEntry entry : source.entries().values()) {
            if (!kind.keepsOverrides()
                    || hasPersistent(entry)
                    || carried.entry(entry.key()).isEmpty()) {
                continue;
            }
            Optional<ServiceEntry> there = found.entry(entry.key());
            if (isEphemeral(entry) && there.filter(TargetRules::hasPersistent).isPresent()) {
                warnings.add(
                        entry.key()
                                + ": it has persistent instances at the target, which refuses the"
                                + " source's ephemeral providers in it");
            } else if (!isEphemeral(entry) && there.isEmpty()) {
                warnings.add(
                        entry.key()
                                + ": it has no instances and is created for persistent ones; if its"
                                + " providers are ephemeral, migrate from a live server to which"
                                + " they are connected");
            }
        }
        return warnings;
    }

    private static boolean isEphemeral(ServiceEntry entry) {
        return !hasPersistent(entry)
                && (entry.service().ephemeral() || !entry.instances().isEmpty());
    }

    private static boolean hasPersistent(ServiceEntry entry) {
        return entry.instances().values().stream().anyMatch(instance -> !instance.ephemeral());
    }
}
