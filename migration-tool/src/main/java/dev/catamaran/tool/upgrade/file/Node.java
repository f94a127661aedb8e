package dev.catamaran.tool.upgrade.file;

import java.util.HashMap;
import java.util.Map;

/**
 * A server's place in the cluster, or the companion's.
 *
 * @param address {@code HOST:PORT} as the member list has it
 * @param variables the operator's own values for placeholders
 */
public record Node(String address, Map<String, String> variables) {

    public Node {
        variables = Map.copyOf(variables);
    }

    /** The operator's variables and those that follow from the address. */
    Map<String, String> placeholders(String companion) {
        int colon = address.lastIndexOf(':');
        Map<String, String> all = new HashMap<>(variables);
        all.put("address", address);
        all.put("ip", address.substring(0, colon));
        all.put("port", address.substring(colon + 1));
        if (!companion.isEmpty()) {
            all.put("companion", companion);
        }
        return all;
    }
}
