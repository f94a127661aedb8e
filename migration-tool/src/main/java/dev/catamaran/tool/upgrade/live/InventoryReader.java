package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.cluster.AdminClient;
import dev.catamaran.tool.live.LiveRegistry;
import dev.catamaran.tool.live.LiveServer;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.ServerCall;
import dev.catamaran.tool.live.ServerReply;
import dev.catamaran.tool.upgrade.Canary;
import dev.catamaran.tool.upgrade.plan.Inventory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Reads a server's persistent records, and the ephemeral instances that it lists to clients. */
final class InventoryReader {

    private static final int PARALLEL = 8;

    record Host(
            String ip,
            int port,
            String clusterName,
            boolean healthy,
            boolean ephemeral,
            @Nullable Map<String, String> metadata) {}

    record HostList(@Nullable List<Host> hosts) {}

    private InventoryReader() {}

    /**
     * Reads one server.
     *
     * @param namespaces those seen at any server so far, which this one may not list; grows
     */
    static Inventory read(LiveServer server, Set<String> namespaces) throws IOException {
        LiveRegistry registry = LiveRegistry.connect(server, namespaces, PARALLEL);
        RegistryTable records =
                RegistryTable.of(
                        registry.read(Progress.SILENT).entries().values().stream()
                                .filter(entry -> !isCanary(entry.key()))
                                .toList());
        List<ServiceKey> services =
                registry.serviceKeys().stream().filter(key -> !isCanary(key)).toList();
        services.forEach(key -> namespaces.add(key.namespace()));
        return new Inventory(
                records, registry.kind().hidesEmptyClusters(), ephemeral(server, services));
    }

    private static boolean isCanary(ServiceKey service) {
        return service.group().equals(Canary.GROUP);
    }

    private static Set<String> ephemeral(LiveServer server, List<ServiceKey> services)
            throws IOException {
        List<Callable<List<String>>> readings =
                services.stream()
                        .map(key -> (Callable<List<String>>) () -> ephemeral(server, key))
                        .toList();
        ExecutorService threads = Executors.newFixedThreadPool(PARALLEL);
        try {
            Set<String> all = new HashSet<>();
            for (Future<List<String>> reading : readings.stream().map(threads::submit).toList()) {
                all.addAll(reading.get());
            }
            return all;
        } catch (ExecutionException e) {
            throw new IOException(e.getCause() == null ? "" : e.getCause().getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            threads.shutdownNow();
        }
    }

    private static List<String> ephemeral(LiveServer server, ServiceKey service)
            throws IOException {
        return hosts(server, service).stream()
                .filter(host -> host.ephemeral() && host.healthy())
                .map(host -> new InstanceKey(service, host.ip(), host.port(), host.clusterName()))
                .map(InstanceKey::toString)
                .toList();
    }

    /** The instances that a client would get. */
    static List<Host> hosts(LiveServer server, ServiceKey service) throws IOException {
        ServerReply reply =
                server.once(ServerCall.of("GET", "/v1/ns/instance/list").grouped(service));
        // Nacos 1.x answers an error for a service that it lacks or that is disabled
        if (!reply.isOk()
                && (reply.text().contains("not found") || reply.text().contains("disabled"))) {
            return List.of();
        }
        List<Host> hosts = AdminClient.bind(reply.json(), HostList.class).hosts();
        return hosts == null ? List.of() : hosts;
    }
}
