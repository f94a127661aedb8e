package dev.catamaran.tool.upgrade;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import dev.catamaran.tool.upgrade.plan.Stores;
import java.io.IOException;
import java.util.List;

/** The calls to Nacos servers that only the rolling and the single way need. */
public interface SwapClient {

    /** For a server of 2.0.2 to 2.1. */
    Stores stores(String address) throws IOException;

    /**
     * The services and persistent instances in the 1.x store of such a server.
     *
     * @param known records that may be there; a disabled instance is found only by its key
     */
    RegistryTable store1x(String address, RegistryTable known) throws IOException;

    void closeDoubleWrite(String address) throws IOException;

    /** Writes as a client does. */
    void write(String address, RecordChanges changes) throws IOException;

    /** The configs that differ between the namespaces that Nacos 3.x merges. */
    List<String> namespaceConflicts(String address) throws IOException;

    /** Whether a server serves a client that has logged in at another; true if logins are off. */
    boolean takesTokenOf(String address, String issuer) throws IOException;

    /** Has a server read its configs from the database again. */
    void reloadConfigs(String address) throws IOException;

    void reloadConfigsIf2x(String address) throws IOException;

    /** Stores a switch for the whole cluster. */
    void storeSwitch(String address, String name, String value) throws IOException;

    /** The release that a server's member list gives for a peer; empty if it has none. */
    String listedRelease(String address, String peer) throws IOException;
}
