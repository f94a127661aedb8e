package dev.catamaran.tool.upgrade.port;

import dev.catamaran.tool.live.admin.Order;
import dev.catamaran.tool.live.admin.OrderResult;
import dev.catamaran.tool.upgrade.plan.Fingerprint;
import dev.catamaran.tool.upgrade.watch.Reading;
import java.io.IOException;
import java.util.List;

/** All calls to the servers. Only a {@link RunningJob} has those that change something. */
public interface ClusterClient extends ClusterReader {

    /** Turns the health checks on or off at this server alone, until it restarts. */
    void setChecks(String address, boolean on) throws IOException;

    /** Keeps a server of 3.x from logging its secrets, until it restarts. */
    void stopLoggingSecrets(String address) throws IOException;

    OrderResult order(String member, Order order) throws IOException;

    void write(String address, Canary canary, String value) throws IOException;

    /**
     * Makes a server of 1.x store and replicate the service of a canary, or load it from its files.
     */
    void storeService(String address, Canary canary) throws IOException;

    /** Removes a canary; does nothing if it is not there. */
    void remove(String address, Canary canary) throws IOException;

    /** Removes the config canaries that other runs have left, which have other names. */
    void removeEarlierConfigs(String address) throws IOException;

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

    /** The calls around the stop and the start of a server. */
    @Override
    RestartClient restarts();

    /** The calls that only the rolling and the single way need. */
    @Override
    SwapClient swaps();

    @Override
    LoginClient logins();
}
