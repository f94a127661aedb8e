package dev.catamaran.tool.upgrade.live;

import static java.util.Objects.requireNonNullElse;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.LiveRegistry;
import dev.catamaran.tool.live.LiveServer;
import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.ServerCall;
import dev.catamaran.tool.live.ServerReply;
import dev.catamaran.tool.live.admin.AdminClient;
import dev.catamaran.tool.migrate.ParameterCheck;
import dev.catamaran.tool.upgrade.Canary;
import dev.catamaran.tool.upgrade.plan.Inventory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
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
     * @param listed takes the keys of all its services
     */
    static Inventory read(
            LiveServer server, Set<String> namespaces, Consumer<List<ServiceKey>> listed)
            throws IOException {
        LiveRegistry registry = LiveRegistry.connect(server, namespaces, PARALLEL);
        RegistryTable records =
                RegistryTable.of(
                        registry.read(Progress.SILENT).entries().values().stream()
                                .filter(entry -> !isCanary(entry.key()))
                                .toList());
        List<ServiceKey> services =
                registry.serviceKeys().stream().filter(key -> !isCanary(key)).toList();
        services.forEach(key -> namespaces.add(key.namespace()));
        listed.accept(services);
        Map<InstanceKey, Host> hosts = hosts(server, services);
        Set<String> overLimits = new HashSet<>();
        hosts.forEach(
                (key, host) ->
                        ParameterCheck.refusal(
                                        key.service(),
                                        host.clusterName(),
                                        host.ip(),
                                        requireNonNullElse(host.metadata(), Map.of()))
                                .ifPresent(why -> overLimits.add(key.toString())));
        return new Inventory(
                records, registry.kind().hidesEmptyClusters(), ephemeral(hosts), overLimits);
    }

    private static boolean isCanary(ServiceKey service) {
        return service.group().equals(Canary.GROUP);
    }

    /** The healthy ephemeral instances that a client would get. */
    static Set<String> ephemeral(LiveServer server, List<ServiceKey> services) throws IOException {
        return ephemeral(hosts(server, services));
    }

    private static Set<String> ephemeral(Map<InstanceKey, Host> hosts) {
        return hosts.entrySet().stream()
                .filter(host -> host.getValue().ephemeral() && host.getValue().healthy())
                .map(host -> host.getKey().toString())
                .collect(Collectors.toSet());
    }

    /** The instances of these services. */
    private static Map<InstanceKey, Host> hosts(LiveServer server, List<ServiceKey> services)
            throws IOException {
        ExecutorService threads = Executors.newFixedThreadPool(PARALLEL);
        try {
            List<Future<List<Host>>> readings =
                    services.stream().map(key -> threads.submit(() -> hosts(server, key))).toList();
            Map<InstanceKey, Host> all = new HashMap<>();
            for (int i = 0; i < services.size(); i++) {
                for (Host host : readings.get(i).get()) {
                    all.put(
                            new InstanceKey(
                                    services.get(i), host.ip(), host.port(), host.clusterName()),
                            host);
                }
            }
            return all;
        } catch (ExecutionException e) {
            throw new IOException(
                    e.getCause() == null ? "" : e.getCause().getMessage(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            threads.shutdownNow();
        }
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
