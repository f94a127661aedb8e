package dev.catamaran.tool.live.reading;

import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;

/** Reads a server's services one by one. Used by several threads at once. */
interface RegistryReader {

    /** All services of all namespaces, each once. */
    Collection<ServiceKey> services() throws IOException;

    /**
     * One service with its clusters and instances as clients are shown them. Ephemeral instances
     * may be among them; if they are left out, the service's record tells its kind.
     *
     * @return empty if the server does not find it
     */
    Optional<ServiceEntry> read(ServiceKey key) throws IOException;

    /** Whether reading this service has shown that the server keeps it in memory only. */
    default boolean isUnstored(ServiceKey key) {
        return false;
    }
}
