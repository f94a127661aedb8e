package dev.catamaran.tool.upgrade.port;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.upgrade.plan.ClientMove;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The calls to servers that a restart needs. Each may be repeated. */
public interface RestartClient extends ClusterReader.RestartReader {

    /**
     * Relays the reports of the peers whose release a server does not know, and returns those
     * peers.
     */
    List<String> introducePeers(String address, List<String> peers) throws IOException;

    /** Has a server of 2.x or 3.x notice at its next report that a peer refuses connections. */
    void probeStoppedPeer(String address, String peer) throws IOException;

    /** Whether a Nacos server counts a peer as down, and so forwards no write to it. */
    boolean seesDown(String address, String peer) throws IOException;

    /**
     * Has a server of 2.x or 3.x count a started peer as up, and returns whether that will last.
     */
    boolean markUp(String address, String peer) throws IOException;

    /** Has a member relay no config call to this server; an empty one ends that. */
    void avoidUpstream(String member, String server) throws IOException;

    /** The leader of each raft group, which a server also tells during its warm-up. */
    Map<String, String> leaders(String address) throws IOException;

    void transferLeader(String address, String group, String successor) throws IOException;

    /** The ids of the gRPC connections that clients have to a server. */
    List<String> connections(String address) throws IOException;

    /** Whether all those connections are of the Java SDK. */
    boolean hasOnlyJavaClients(String address) throws IOException;

    void move(List<ClientMove> moves) throws IOException;

    /** Those of these connections of which a server has a replica; none if it cannot tell. */
    Set<String> replicas(String address, Set<String> connections) throws IOException;

    /** Those of these ephemeral instances that do not belong to a gRPC connection. */
    List<InstanceRecord> registeredOverHttp(String address, List<InstanceRecord> instances)
            throws IOException;

    /** Has a server drop its replicas of other servers' connections, so that it gets them anew. */
    void dropReplicas(String address, Set<String> connections) throws IOException;

    /** How many instances a server holds, also while its lists are frozen; 0 if it cannot tell. */
    long instanceCount(String address) throws IOException;

    /** Sets the switch in this server's memory, and reads it back. */
    void setPushes(String address, boolean on) throws IOException;

    /** The timer that turns pushes on. */
    TrafficControl.Timer timerToResumePushes(String address) throws IOException;

    /**
     * The timer that turns the expiry and health checks on.
     *
     * @param stored whether it also stores that for the whole cluster
     */
    TrafficControl.Timer timerToResumeChecks(String address, boolean stored) throws IOException;

    /** Sets a timer on the driver's machine, where it outlives the driver. False if it cannot. */
    boolean sendLaterFromHere(String address, TrafficControl.Timer timer)
            throws IOException, InterruptedException;

    /**
     * Starts a process that calls {@link #keepEdits} if the driver dies. Fails unless every server
     * takes those calls.
     *
     * @return ends that process
     */
    Runnable guardEdits(List<String> servers) throws IOException;

    /** Keeps these servers from deleting the edits of instances whose clients have reconnected. */
    void keepEdits(List<String> servers, Collection<InstanceKey> instances) throws IOException;

    /** Lets the edits of those of these instances expire that the server no longer has. */
    void expireEditsOfEnded(String address, Collection<InstanceKey> instances) throws IOException;

    /** Sets weights and offline flags as an operator would. */
    void edit(String address, List<InstanceRecord> instances) throws IOException;

    /** Sets the health of persistent instances whose cluster has no health checker. */
    void setHealth(String address, List<InstanceRecord> instances) throws IOException;

    /**
     * Deregisters an ephemeral instance of an HTTP client if its owner has had no heartbeat for
     * this long, and returns whether it did.
     */
    boolean removeIfSilent(String address, String instance, Duration silence) throws IOException;

    /** Registers ephemeral instances, which last only if their clients' heartbeats follow. */
    void register(String address, List<InstanceRecord> instances) throws IOException;

    /** The MD5 of every config in a server's database. */
    Map<ConfigKey, String> storedConfigs(String address) throws IOException;

    /** The configs that a server serves with another MD5; an empty MD5 stands for a deleted one. */
    Set<ConfigKey> differingConfigs(String address, Map<ConfigKey, String> md5s) throws IOException;

    /** Whether a Nacos 1.4 server has changed from the old raft to JRaft. */
    boolean hasLeftOldRaft(String address) throws IOException;

    /**
     * Has a server of 1.x or 2.x answer HTTP writes of instances with 503, or ends that, and reads
     * it back.
     */
    void refuseWrites(String address, boolean refuse) throws IOException;

    /** The timer that ends that refusal. */
    TrafficControl.Timer timerToAcceptWrites(String address) throws IOException;
}
