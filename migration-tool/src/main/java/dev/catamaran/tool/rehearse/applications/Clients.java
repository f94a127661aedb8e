package dev.catamaran.tool.rehearse.applications;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens Nacos clients that know every member, and closes those still open at the end. */
final class Clients implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Clients.class);

    private final ClientLibraries libraries;
    private final List<String> members;
    private final String group;
    private final Set<NamingClient> open = ConcurrentHashMap.newKeySet();

    Clients(ClientLibraries libraries, List<String> members, String group) {
        this.libraries = libraries;
        this.members = List.copyOf(members);
        this.group = group;
    }

    NamingClient connect(Generation generation) throws IOException {
        NamingClient client = libraries.connect(generation, members, group);
        open.add(client);
        return client;
    }

    /** Leaves it to the caller to close {@code client}. */
    void forget(NamingClient client) {
        open.remove(client);
    }

    static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "applications");
        thread.setDaemon(true);
        return thread;
    }

    /** Does not wait: each client takes seconds to end its idle threads. */
    @Override
    public void close() {
        open.forEach(client -> daemon(() -> closeQuietly(client)).start());
    }

    private static void closeQuietly(NamingClient client) {
        try {
            client.close();
        } catch (IOException e) {
            LOG.debug("closing a client failed", e);
        }
    }
}
