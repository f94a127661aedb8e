package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.upgrade.port.Ticker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Resolves the members' names for the driver. Docker's DNS answers only inside its networks, and a
 * new container may have a new address.
 */
public final class ContainerAddresses implements HostNames.Source {

    private static final long KEEP_MS = 2_000;

    private final DockerEngine engine;
    private final String filter;
    private final Map<String, Predicate<Container>> owners;
    private List<Container> containers = List.of();
    private long expiresMs;

    /** The filter is one of {@code docker ps}, and the owners tell the container of each name. */
    public ContainerAddresses(
            DockerEngine engine, String filter, Map<String, Predicate<Container>> owners) {
        this.engine = engine;
        this.filter = filter;
        this.owners = Map.copyOf(owners);
    }

    /** To be called after a container was started or stopped. */
    synchronized void forget() {
        expiresMs = 0;
    }

    @Override
    public Optional<InetAddress> find(String host) throws UnknownHostException {
        Predicate<Container> isOwner = owners.get(host);
        if (isOwner == null) {
            return Optional.empty();
        }
        for (Container container : containers()) {
            if (isOwner.test(container) && !container.addresses().isEmpty()) {
                return Optional.of(InetAddress.getByName(container.addresses().get(0)));
            }
        }
        throw new UnknownHostException("no container of " + host + " runs");
    }

    private synchronized List<Container> containers() throws UnknownHostException {
        if (Ticker.SYSTEM.nowMs() >= expiresMs) {
            try {
                containers = engine.containers(filter);
            } catch (IOException e) {
                // the servers outlive a busy or restarting engine, and so do their addresses
                if (containers.isEmpty()) {
                    throw new UnknownHostException(e.getMessage());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return containers;
            }
            expiresMs = Ticker.SYSTEM.nowMs() + KEEP_MS;
        }
        return containers;
    }
}
