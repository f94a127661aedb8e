package dev.catamaran.server.naming;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.naming.ServiceSnapshot.Hosts;
import dev.catamaran.server.naming.ServiceSnapshot.Selection;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/** A service's instances in the JSON that clients are answered and pushed. */
public final class InstanceListJson {
    /** How long a gRPC client may keep a list; it is told of every change anyway. */
    private static final int CONNECTED_CACHE_MS = 10_000;

    private InstanceListJson() {}

    /**
     * The body of {@code GET /v1/ns/instance/list} and of a UDP push. After the switch it has the
     * fields of Nacos 2.x as well.
     *
     * @param cacheMs after how long the client asks again
     */
    public static ObjectNode http(
            ServiceSnapshot snapshot, Selection selection, long cacheMs, long lastRefTime) {
        ServiceKey key = snapshot.key();
        Hosts hosts = snapshot.hosts(selection);
        ObjectNode node = Forms.JSON.createObjectNode();
        node.put("name", key.grouped());
        node.put("clusters", selection.clusters());
        node.put("cacheMillis", cacheMs);
        node.putRawValue("hosts", new RawValue(hosts.json()));
        if (snapshot.entry().isPresent()) {
            node.put("dom", selection.groupedNames() ? key.grouped() : key.name());
            node.put("useSpecifiedURL", false);
            node.put("env", "");
            node.set("metadata", Forms.labels(snapshot.entry().get().service().metadata()));
        }
        if (snapshot.entry().isPresent() || snapshot.generation() == Generation.V2) {
            node.put("lastRefTime", lastRefTime);
            node.put("checksum", hosts.checksum());
        }
        if (snapshot.generation() == Generation.V2) {
            node.put("groupName", key.group());
            node.put("allIPs", false);
            node.put("reachProtectionThreshold", hosts.protecting());
            node.put("valid", true);
        }
        return node;
    }

    /** The {@code serviceInfo} of gRPC answers and pushes. */
    public static ObjectNode serviceInfo(
            ServiceSnapshot snapshot, Selection selection, long lastRefTime) {
        Hosts hosts = snapshot.hosts(selection);
        ObjectNode node = Forms.JSON.createObjectNode();
        node.put("name", snapshot.key().name());
        node.put("groupName", snapshot.key().group());
        node.put("clusters", selection.clusters());
        node.put("cacheMillis", CONNECTED_CACHE_MS);
        node.putRawValue("hosts", new RawValue(hosts.json()));
        node.put("lastRefTime", lastRefTime);
        node.put("checksum", "");
        node.put("allIPs", false);
        node.put("reachProtectionThreshold", hosts.protecting());
        node.put("valid", true);
        return node;
    }
}
