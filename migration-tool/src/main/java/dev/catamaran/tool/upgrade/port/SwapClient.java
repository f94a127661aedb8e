package dev.catamaran.tool.upgrade.port;

import dev.catamaran.tool.upgrade.plan.RecordChanges;
import java.io.IOException;

/** The calls to Nacos servers that only the rolling and the single way need. */
public interface SwapClient extends ClusterReader.SwapReader {

    void closeDoubleWrite(String address) throws IOException;

    /** Writes as a client does. */
    void write(String address, RecordChanges changes) throws IOException;

    /** Whether a server serves a client that has logged in at another; true if logins are off. */
    boolean takesTokenOf(String address, String issuer) throws IOException;

    /** Has a server read its configs from the database again. */
    void reloadConfigs(String address) throws IOException;

    void reloadConfigsIf2x(String address) throws IOException;

    /** Stores a switch for the whole cluster. */
    void storeSwitch(String address, String name, String value) throws IOException;
}
