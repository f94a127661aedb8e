package dev.catamaran.server.naming;

import dev.catamaran.registry.convert.RecordLimits;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.NameRules;
import dev.catamaran.registry.records.ServiceKey;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Which instances and names a client may register. Reads and removals take any name. */
public final class InstanceRules {
    private static final double MAX_WEIGHT = 10_000;

    /** Nacos raises a smaller positive weight to this. */
    private static final double MIN_POSITIVE_WEIGHT = 0.01;

    private static final int MAX_IP = 128;
    private static final int MAX_STORED_NAME = 512;
    private static final Pattern IP = Pattern.compile("[!-~]+");
    private static final Pattern CLUSTER = Pattern.compile("[0-9a-zA-Z-]{1,128}");

    private static final Pattern V1_NAME = Pattern.compile("[0-9a-zA-Z@.:_-]+");
    private static final Pattern STORED_NAMESPACE = Pattern.compile("[0-9a-zA-Z_.-]+");

    /** Nacos 2.3 added a stricter check that can be switched off; this is what remains. */
    private static final Pattern V2_NAME = Pattern.compile("(?!.*@@)\\P{Cc}+");

    private InstanceRules() {}

    /**
     * Checks the name of a service that gets an ephemeral instance.
     *
     * @throws BadRequest if Nacos of that generation refuses it
     */
    public static void checkEphemeral(ServiceKey key, Generation generation) {
        if (key.namespace().contains(ServiceKey.NAMESPACE_SEPARATOR)
                || key.namespace().contains(",")) {
            throw BadRequest.illegal("forbidden namespace: " + key.namespace() + " (namespaceId)");
        }
        checkName(key, generation);
    }

    /**
     * Checks the name of a service that is stored.
     *
     * @param generation {@code V1} while the record must also fit the 1.x store
     * @throws BadRequest if that store cannot hold it
     */
    public static void checkStored(ServiceKey key, Generation generation) {
        if (!STORED_NAMESPACE.matcher(key.namespace()).matches()
                || key.namespace().contains("..")) {
            throw BadRequest.illegal("forbidden namespace: " + key.namespace() + " (namespaceId)");
        }
        checkName(key, generation);
        if (Stream.of(key.namespace(), key.group(), key.name())
                .anyMatch(part -> part.length() > MAX_STORED_NAME)) {
            throw BadRequest.illegal(
                    "Param 'namespaceId', 'groupName' or 'serviceName' has more than "
                            + MAX_STORED_NAME
                            + " characters");
        }
        String complaint = generation == Generation.V1 ? NameRules.legacyComplaint(key) : "";
        if (!complaint.isEmpty()) {
            throw BadRequest.illegal(
                    "Nacos 1.x cannot store this namespaceId and serviceName, so they must wait"
                            + " until the upgrade is final: "
                            + complaint);
        }
    }

    private static void checkName(ServiceKey key, Generation generation) {
        if (generation == Generation.V1 && !V1_NAME.matcher(key.grouped()).matches()) {
            String wrong =
                    V1_NAME.matcher(key.group()).matches()
                            ? key.name() + " (serviceName)"
                            : key.group() + " (groupName)";
            throw BadRequest.illegal(
                    "dom name can only have these characters: 0-9a-zA-Z-._:, current: " + wrong);
        }
        if (generation == Generation.V2
                && !(V2_NAME.matcher(key.name()).matches()
                        && V2_NAME.matcher(key.group()).matches())) {
            throw BadRequest.illegal(
                    "Param 'serviceName' or 'groupName' is illegal: it contains '@@' or a control"
                            + " character");
        }
        checkText(key.text(), "serviceName");
    }

    /**
     * The key of an instance. Address, port and cluster may be anything, so that whatever a Nacos
     * server stored can be read and removed.
     */
    public static InstanceKey key(ServiceKey service, String ip, int port, String cluster) {
        checkText(ip, "ip");
        checkText(cluster, "clusterName");
        return new InstanceKey(
                service, Params.bounded("ip", ip), port, Params.bounded("clusterName", cluster));
    }

    public static String checkCluster(String name) {
        if (!CLUSTER.matcher(name).matches()) {
            throw BadRequest.illegal(
                    "Param 'cluster' is illegal, illegal characters should not appear in the param."
                        + " The cluster name can only have these characters: 0-9a-zA-Z-, current: "
                            + name
                            + " (clusterName)");
        }
        return name;
    }

    /**
     * An instance as it is stored.
     *
     * @throws BadRequest if its address, cluster, weight or metadata is illegal
     */
    public static InstanceRecord checked(InstanceRecord instance) {
        String ip = instance.key().ip();
        if (ip.length() > MAX_IP || !IP.matcher(ip).matches()) {
            throw BadRequest.illegal(
                    "instance format invalid: Param 'ip' must be an address or a host name of at"
                            + " most "
                            + MAX_IP
                            + " characters");
        }
        checkCluster(instance.key().cluster());
        if (!NameRules.isPort(instance.key().port())) {
            throw BadRequest.illegal("port out of range 0-65535: " + instance.key().port());
        }
        double weight = instance.weight();
        if (!(weight >= 0 && weight <= MAX_WEIGHT)) {
            throw BadRequest.illegal(
                    ErrorCode.WEIGHT_ERROR,
                    "instance format invalid: The weights range from 0 to 10000");
        }
        checkText(instance.instanceId(), "instanceId");
        refuse(RecordLimits.metadata(instance.metadata()));
        return weight > 0 && weight < MIN_POSITIVE_WEIGHT
                ? new InstanceRecord(
                        instance.key(),
                        MIN_POSITIVE_WEIGHT,
                        instance.enabled(),
                        instance.healthy(),
                        instance.ephemeral(),
                        instance.metadata(),
                        instance.instanceId(),
                        instance.extras())
                : instance;
    }

    private static void checkText(String text, String field) {
        refuse(RecordLimits.text(field, text));
    }

    static void refuse(Optional<String> refusal) {
        if (refusal.isPresent()) {
            throw BadRequest.illegal(refusal.get());
        }
    }
}
