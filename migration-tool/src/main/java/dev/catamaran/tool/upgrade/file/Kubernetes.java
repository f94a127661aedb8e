package dev.catamaran.tool.upgrade.file;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The key {@code kubernetes} of an upgrade file.
 *
 * @param context of kubectl; empty for its current one
 * @param workload the name of the StatefulSet or Deployment
 * @param container the name of the pods' Nacos container
 * @param storageClass of the claims that the driver makes; empty for the default class
 * @param storageSize of each of them; empty for the default
 * @param dir gets the report and the final manifest; relative to the upgrade file
 * @param image the image of Catamaran
 * @param podLabels for the pods that the driver adds, like {@code podAnnotations}
 * @param handover whether the workload's rollouts are held from the end of an upgrade until {@code
 *     upgrade handover}
 */
public record Kubernetes(
        String context,
        String namespace,
        String workload,
        boolean isDeployment,
        String container,
        String storageClass,
        String storageSize,
        String dir,
        String image,
        String nacos2Image,
        Map<String, String> podLabels,
        Map<String, String> podAnnotations,
        TargetPlugins plugins,
        boolean handover)
        implements Deployment {

    /** A name in Kubernetes. It becomes a part of URLs and of kubectl's arguments. */
    public static final String NAME = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    private static final List<String> KEYS =
            List.of(
                    "context",
                    "namespace",
                    "statefulset",
                    "deployment",
                    "container",
                    "storage-class",
                    "storage-size",
                    "dir",
                    "image",
                    "nacos2-image",
                    "pod-labels",
                    "pod-annotations",
                    "handover");

    /** The key of a label or annotation. */
    private static final String METADATA_KEY =
            "([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([\\w.-]{0,61}[A-Za-z0-9])?";

    static Kubernetes read(YamlValue value, YamlValue listed, List<Node> nodes)
            throws InvalidFileException {
        Map<String, YamlValue> keys = value.map(KEYS);
        YamlValue handover = keys.get("handover");
        boolean isDeployment = keys.containsKey("deployment");
        if (isDeployment && (keys.containsKey("statefulset") || nodes.size() > 1)) {
            throw value.wrong(
                    "a deployment is a single server. Write one node, and no statefulset.");
        }
        Kubernetes read =
                new Kubernetes(
                        optional(keys, "context", "[^\\p{Cntrl}]*", "a context of kubectl"),
                        value.required("namespace").text(NAME, "a namespace"),
                        value.required(isDeployment ? "deployment" : "statefulset")
                                .text(NAME, "its name"),
                        isDeployment,
                        value.required("container").text(NAME, "a container's name"),
                        optional(keys, "storage-class", "[a-z0-9.-]*", "a StorageClass's name"),
                        optional(
                                keys, "storage-size", "[1-9]\\d{0,5}[MGT]i", "a size such as 20Gi"),
                        value.required("dir").path(),
                        value.required("image").image(),
                        value.required("nacos2-image").image(),
                        metadata(
                                keys.get("pod-labels"),
                                "([A-Za-z0-9]([\\w.-]{0,61}[A-Za-z0-9])?)?"),
                        metadata(keys.get("pod-annotations"), "(?s).*"),
                        TargetPlugins.NONE,
                        handover != null && handover.flag());
        for (Node node : nodes) {
            if (!node.address().matches(read.workload + "-\\d+\\.[\\w.-]+:\\d+")
                    || !domain(node.address()).equals(domain(nodes.get(0).address()))) {
                throw listed.wrong(
                        "%s is not the DNS name of a pod of %s. Write POD.SERVICE...:PORT, as in cluster.conf."
                                .formatted(node.address(), read.workload));
            }
        }
        return read;
    }

    private static String optional(
            Map<String, YamlValue> keys, String key, String form, String expected)
            throws InvalidFileException {
        YamlValue value = keys.get(key);
        return value == null || value.isNull() ? "" : value.text(form, expected);
    }

    private static Map<String, String> metadata(@Nullable YamlValue value, String form)
            throws InvalidFileException {
        Map<String, String> entries = new TreeMap<>();
        if (value != null && !value.isNull()) {
            for (Map.Entry<String, YamlValue> entry : value.map().entrySet()) {
                if (!entry.getKey().matches(METADATA_KEY)) {
                    throw entry.getValue()
                            .wrong(
                                    "Kubernetes does not allow this key. Write one such as"
                                            + " example.com/team.");
                }
                entries.put(
                        entry.getKey(),
                        entry.getValue().text(form, "a value that Kubernetes allows here"));
            }
        }
        return entries;
    }

    /** The pod of a node. */
    public static String pod(String address) {
        return address.substring(0, address.indexOf('.'));
    }

    /** What follows the pod's name in a node's address, with the dot and the port. */
    public static String domain(String address) {
        return address.substring(address.indexOf('.'));
    }

    @Override
    public Set<CommandName> idleCommands() {
        return Set.of(CommandName.CHECK_NODE, CommandName.PREPARE_RETURN);
    }

    /** None in the driver's pod; the launcher looks for kubectl itself. */
    @Override
    public List<String> programs() {
        return List.of();
    }

    @Override
    public Deployment withTarget(String target) {
        return withPlugins(new TargetPlugins(target, List.of()));
    }

    @Override
    public String target() {
        return nacos2Image;
    }

    @Override
    public Deployment withPlugins(TargetPlugins added) {
        return new Kubernetes(
                context,
                namespace,
                workload,
                isDeployment,
                container,
                storageClass,
                storageSize,
                dir,
                image,
                added.release(),
                podLabels,
                podAnnotations,
                added,
                handover);
    }
}
