package dev.catamaran.tool.upgrade;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.admin.Order;
import dev.catamaran.tool.live.admin.OrderResult;
import dev.catamaran.tool.upgrade.impact.UsageClient;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.Fingerprint;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.watch.Liveness;
import dev.catamaran.tool.upgrade.watch.Reading;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** The servers as the driver reaches them. No call waits for a server: the driver repeats them. */
public interface ClusterClient {

    /** Asks a node what it is and whether it is ready; a failure is one of its problems. */
    NodeState node(String address);

    Inventory inventory(String address) throws IOException;

    /** Reads several nodes, at the same moment if it can. */
    SortedMap<String, Inventory> inventories(List<String> addresses) throws IOException;

    /** The same for these services alone. */
    SortedMap<String, Inventory> inventories(List<String> addresses, Set<ServiceKey> services)
            throws IOException;

    /** Why the companion at this address does not serve; empty if it does. */
    Optional<String> companionProblem(String address);

    /** Whether a Nacos server expires and probes instances. */
    boolean checksAreOn(String address) throws IOException;

    /** Turns those checks on or off at this server alone, until it restarts. */
    void setChecks(String address, boolean on) throws IOException;

    OrderResult order(String member, Order order) throws IOException;

    /** A member's preflight findings, each beginning with the name of its check. */
    List<String> preflight(String member) throws IOException;

    void write(String address, Canary canary, String value) throws IOException;

    Optional<String> read(String address, Canary canary) throws IOException;

    /** Makes a server of 1.x store and replicate the service of a canary that it shows. */
    void storeService(String address, Canary canary) throws IOException;

    /** Removes a canary; does nothing if it is not there. */
    void remove(String address, Canary canary) throws IOException;

    /** Stores for the whole cluster, and for servers that start later, whether checks are on. */
    void storeChecks(String address, boolean on) throws IOException;

    /**
     * Probes how a node treats its clients, with canaries that it removes again.
     *
     * @param withConfigs whether the cluster serves configuration
     */
    Fingerprint fingerprint(String address, boolean withConfigs)
            throws IOException, InterruptedException;

    /** Makes a member send config calls to the companion, or choose by itself again. */
    void routeConfigWrites(String member, boolean toCompanion) throws IOException;

    /** Has a Nacos server snapshot the raft group with the switches and the records of 1.4. */
    default void requestSnapshot(String nacos) throws IOException {
        requestSnapshot(nacos, nacos);
    }

    /** The same, through another Nacos server's raft client. */
    void requestSnapshot(String caller, String nacos) throws IOException;

    /** Has a Nacos server snapshot its raft groups, except the one with the switches. */
    void snapshotRecords(String nacos) throws IOException;

    /**
     * Lists a sample of the services at every node and sends these canaries, within a few seconds.
     * Called from another thread than the other methods.
     */
    Reading observe(List<String> nodes, List<Canary> canaries) throws InterruptedException;

    /**
     * Asks the owners of instances that only some nodes list. Called from both threads.
     *
     * @param lists the healthy ephemeral instances of each node that answered
     */
    Map<String, Liveness> liveness(Set<String> instances, Map<String, Set<String>> lists)
            throws IOException;

    /** The calls around the stop and the start of a server. */
    RestartClient restarts();

    /** The calls that only the rolling and the single way need. */
    SwapClient swaps();

    /** The applications that these nodes know of, from a sample of services and configs. */
    List<Client> clients(List<String> nodes) throws IOException;

    ContentClient content();

    UsageClient usage();
}
