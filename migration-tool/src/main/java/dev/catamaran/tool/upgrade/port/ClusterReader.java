package dev.catamaran.tool.upgrade.port;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.impact.UsageClient;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Stores;
import dev.catamaran.tool.upgrade.watch.Liveness;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** The calls that store nothing at the servers. No call waits for one: the driver repeats them. */
public interface ClusterReader {

    /** Asks a node what it is and whether it is ready; a failure is one of its problems. */
    NodeState node(String address);

    Inventory inventory(String address) throws IOException;

    /** Reads several nodes, at the same moment if it can. */
    SortedMap<String, Inventory> inventories(List<String> addresses) throws IOException;

    /** The same for these services alone. */
    SortedMap<String, Inventory> inventories(List<String> addresses, Set<ServiceKey> services)
            throws IOException;

    /**
     * Reads the persistent records of servers that admit no client, so without the rate limit. The
     * inventories may lack the ephemeral instances.
     *
     * @param services those to read; empty for all
     */
    default SortedMap<String, Inventory> recordsInOutage(
            List<String> addresses, Optional<Set<ServiceKey>> services) throws IOException {
        return services.isEmpty() ? inventories(addresses) : inventories(addresses, services.get());
    }

    /** Why the companion at this address does not serve; empty if it does. */
    Optional<String> companionProblem(String address);

    /** Whether a Nacos server expires and probes instances. */
    boolean checksAreOn(String address) throws IOException;

    /** A member's preflight findings, each beginning with the name of its check. */
    List<String> preflight(String member) throws IOException;

    Optional<String> read(String address, Canary canary) throws IOException;

    /**
     * Asks the owners of instances that only some nodes list. Called from both threads.
     *
     * @param lists the healthy ephemeral instances of each node that answered
     */
    Map<String, Liveness> liveness(Set<String> instances, Map<String, Set<String>> lists)
            throws IOException;

    /** The applications that these nodes know of, from a sample of services and configs. */
    List<Client> clients(List<String> nodes) throws IOException;

    /** The known holes that a Nacos server has open. */
    SecurityState security(String address) throws IOException;

    /** How long a token lasts that this server issues now. */
    Duration tokenLifetime(String address) throws IOException;

    RestartReader restarts();

    SwapReader swaps();

    ContentClient content();

    LoginReader logins();

    UsageClient usage();

    /** The reads of a {@link RestartClient} that the check needs too. */
    interface RestartReader {
        /** Whether the driver can open a new connection to a server's HTTP port. */
        boolean canConnect(String address);

        boolean pushesAreOn(String address) throws IOException;

        /** Makes a Nacos server rebuild its cached lists of these services. */
        void rebuildLists(String address, List<ServiceKey> services) throws IOException;
    }

    /** The same for a {@link SwapClient}. */
    interface SwapReader {
        /** For a server of 2.0.2 to 2.1. */
        Stores stores(String address) throws IOException;

        /**
         * The services and persistent instances in the 1.x store of such a server.
         *
         * @param known records that may be there; a disabled instance is found only by its key
         */
        RegistryTable store1x(String address, RegistryTable known) throws IOException;

        /**
         * The configs whose two rows keep Nacos 3.x from merging the default namespace.
         *
         * @param synced whether the driver first brings outdated copies up to date by SQL
         */
        List<String> namespaceConflicts(String address, boolean synced) throws IOException;

        /** The release that a server's member list gives for a peer; empty if it has none. */
        String listedRelease(String address, String peer) throws IOException;
    }

    /** The part of {@link LoginClient} that stores nothing. */
    interface LoginReader {
        /** Whether the driver has credentials. */
        boolean hasLogin();

        /** Why a server that needs a login refuses the driver's; empty unless it is seen to. */
        Optional<String> refusal(String address);

        Set<String> administrators(String address) throws IOException;

        /** How many tokens the applications hold. An SDK has one for naming and one for configs. */
        int sessions(List<String> addresses) throws IOException;

        /** Whether this secret gives exactly the token that the server issues to the driver. */
        boolean canComputeTokens(String address, String secret) throws IOException;

        /** Whether the server admits a token that is signed with this secret. */
        boolean takesTokenOf(String address, String secret) throws IOException;

        /** The same for a token that expires later than any that the server may have cached. */
        default boolean takesUncachedTokenOf(String address, String secret) throws IOException {
            return takesTokenOf(address, secret);
        }

        /** Whether two logins get the same token. */
        boolean cachesTokens(String address) throws IOException, InterruptedException;

        /** Whether the user nacos can log in with this password. */
        boolean takesPassword(String address, String password) throws IOException;
    }
}
