package dev.catamaran.tool.model.config;

/**
 * Names a config.
 *
 * @param namespace empty for the default namespace, on every Nacos version. {@code public} is a
 *     separate namespace, which servers up to 2.5.0 create when a client publishes to that id
 * @param group the config's group
 * @param dataId the config's name within the group
 */
public record ConfigKey(String namespace, String group, String dataId) {

    /** The id of the default namespace in Nacos 3.x, and of a separate one before. */
    public static final String PUBLIC = "public";

    /** Joins the values of an index key; no name holds it. */
    public static final String SEPARATOR = "\0";

    /** Equal to the {@link Item#indexKey} of its config and its beta. */
    public String indexKey() {
        return String.join(SEPARATOR, namespace, group, dataId);
    }

    public static ConfigKey ofIndexKey(String indexKey) {
        String[] values = indexKey.split(SEPARATOR, 3);
        return new ConfigKey(values[0], values[1], values[2]);
    }

    /** The same group and data id in another namespace. */
    public ConfigKey in(String other) {
        return new ConfigKey(other, group, dataId);
    }

    @Override
    public String toString() {
        return (namespace.isEmpty() ? "(default)" : namespace) + "/" + group + "/" + dataId;
    }
}
