package dev.catamaran.tool.upgrade.compose;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.upgrade.Ticker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Resolves the members' names for the driver. Docker's DNS answers only inside its networks, and a
 * new container may have a new address.
 */
final class ContainerAddresses implements HostNames.Source {

    private static final long KEEP_MS = 2_000;

    private final String project;
    private final Map<String, String> serviceOfHost;
    private List<Container> containers = List.of();
    private long expiresMs;

    ContainerAddresses(String project, Map<String, String> serviceOfHost) {
        this.project = project;
        this.serviceOfHost = Map.copyOf(serviceOfHost);
    }

    /** To be called after a container was started or stopped. */
    synchronized void forget() {
        expiresMs = 0;
    }

    @Override
    public Optional<InetAddress> find(String host) throws UnknownHostException {
        String service = serviceOfHost.get(host);
        if (service == null) {
            return Optional.empty();
        }
        String address =
                containers().stream()
                        .filter(container -> container.serves(project, service))
                        .flatMap(container -> container.addresses().stream())
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new UnknownHostException(
                                                "no container of " + service + " runs"));
        return Optional.of(InetAddress.getByName(address));
    }

    private synchronized List<Container> containers() throws UnknownHostException {
        if (Ticker.SYSTEM.nowMs() >= expiresMs) {
            try {
                containers = Docker.containersOf(project);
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
