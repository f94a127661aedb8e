package dev.catamaran.server.lease.distro;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.server.lease.ClientIds;
import dev.catamaran.server.lease.LeaseNode;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.Topology.Dialect;
import dev.catamaran.server.lease.TopologyWatch;
import dev.catamaran.server.member.DistroHash;
import dev.catamaran.server.member.MemberClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Takes the ephemeral instances of the services that Nacos 1.x servers own. */
public final class HttpDistroImporter implements LeaseNode.Adapter {
    private static final Logger LOG = LoggerFactory.getLogger(HttpDistroImporter.class);

    public static final String PATH = "/nacos/v1/ns/distro";

    private static final Duration PULL_TIMEOUT = Duration.ofSeconds(5);

    /** Services asked for after one checksum message; the next one names the rest again. */
    private static final int MAX_PULL = 1_000;

    /** A server sends its checksums every five seconds. */
    private static final long CLAIM_MS = 15_000;

    private final LeaseService leases;
    private final TopologyWatch topology;
    private final MemberClient client;
    private final Set<String> pulling = ConcurrentHashMap.newKeySet();

    /** Services that a Nacos server has claimed although this member takes them for another's. */
    private final Map<ServiceKey, Long> disputedUntil = new ConcurrentHashMap<>();

    private long warnAt;

    public HttpDistroImporter(LeaseService leases, TopologyWatch topology, MemberClient client) {
        this.leases = leases;
        this.topology = topology;
        this.client = client;
        this.warnAt = leases.nowMs();
    }

    /**
     * Takes the body of {@code PUT /distro/datum}. It does not name its sender, which may have just
     * inherited the service and dropped live instances before this member noticed the change. So
     * additions count at once, and for the rest the owner is asked.
     *
     * @return the number of datums in it
     * @throws DecodeException if it is malformed; nothing was changed then
     */
    public int receive(byte[] body) {
        Map<ServiceKey, Collection<InstanceRecord>> lists =
                DatumCodec.decode(DatumCodec.object(body));
        Topology now = topology.get();
        Map<Topology.Server, List<ServiceKey>> doubtful = new LinkedHashMap<>();
        lists.forEach(
                (service, list) -> {
                    Topology.Server owner = now.owner(service);
                    boolean agrees =
                            leases.call(
                                    table -> {
                                        table.reports()
                                                .service(owner.address(), service, list, true);
                                        return DatumCodec.checksum(table.instances(service))
                                                .equals(DatumCodec.checksum(list));
                                    });
                    if (!agrees && owner.isNacos()) {
                        doubtful.computeIfAbsent(owner, server -> new ArrayList<>()).add(service);
                    }
                });
        doubtful.forEach((owner, services) -> pull(owner.address(), services));
        return lists.size();
    }

    private void report(String server, ServiceKey service, Collection<InstanceRecord> listed) {
        boolean unsettled = isUnsettled(server, service);
        leases.run(table -> table.reports().service(server, service, listed, unsettled));
    }

    private boolean isUnsettled(String server, ServiceKey service) {
        Topology.Server owner = topology.get().owner(service);
        return topology.isUnsettled() || !owner.isNacos() || !owner.address().equals(server);
    }

    /**
     * Takes the body of {@code PUT /distro/checksum}: a checksum for each service that the source
     * owns. Lists that differ are fetched.
     *
     * @throws DecodeException if it is malformed; nothing was changed then
     */
    public void verify(String source, byte[] body) {
        Topology now = topology.get();
        if (source.equals(now.self())
                || now.servers().stream().noneMatch(server -> server.address().equals(source))) {
            throw new DecodeException("is no other server of the member list", "source");
        }
        Map<ServiceKey, String> checksums = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> one : DatumCodec.object(body).properties()) {
            if (!one.getValue().isString()) {
                throw new DecodeException("is no checksum", one.getKey());
            }
            checksums.put(DatumCodec.service(one.getKey()), one.getValue().asString());
        }
        List<ServiceKey> differing = new ArrayList<>();
        checksums.forEach(
                (service, checksum) -> {
                    if (!now.owner(service).address().equals(source)) {
                        disputedUntil.put(service, leases.nowMs() + CLAIM_MS);
                    }
                    if (!confirm(source, service, checksum)) {
                        differing.add(service);
                    }
                });
        for (ServiceKey service : leases.call(LeaseTable::services)) {
            if (!checksums.containsKey(service) && now.owner(service).address().equals(source)) {
                // the source may have given the service up before this member noticed a change
                leases.run(table -> table.reports().service(source, service, List.of(), true));
            }
        }
        if (!differing.isEmpty() && pulling.add(source)) {
            pull(source, differing).whenComplete((done, failure) -> pulling.remove(source));
        }
    }

    /** An equal checksum stands for the list that this member has. */
    private boolean confirm(String source, ServiceKey service, String checksum) {
        boolean unsettled = isUnsettled(source, service);
        return leases.call(
                table -> {
                    List<InstanceRecord> own = table.instances(service);
                    boolean equal = DatumCodec.hasChecksum(own, checksum);
                    if (equal) {
                        table.reports().service(source, service, own, unsettled);
                    }
                    return equal;
                });
    }

    private CompletableFuture<Void> pull(String source, List<ServiceKey> differing) {
        Collections.shuffle(differing, new Random(leases.nowMs()));
        String keys =
                differing.stream()
                        .limit(MAX_PULL)
                        .map(LegacyKey::ephemeral)
                        .collect(Collectors.joining(","));
        byte[] body = DatumCodec.JSON.writeValueAsBytes(Map.of("keys", keys));
        return get(source, "/datum", body)
                .thenAccept(
                        lists -> lists.forEach((service, list) -> report(source, service, list)));
    }

    private CompletableFuture<Map<ServiceKey, Collection<InstanceRecord>>> get(
            String server, String path, byte[] body) {
        return client.send("GET", server, PATH + path, "application/json", body, PULL_TIMEOUT)
                .thenApply(
                        response -> {
                            if (response.status() != 200) {
                                throw new IllegalStateException("status " + response.status());
                            }
                            return DatumCodec.decode(response.body());
                        })
                .whenComplete(
                        (lists, failure) -> {
                            if (failure != null) {
                                LOG.info(
                                        "distro-pull-failed server={} because=\"{}\"",
                                        server,
                                        failure.toString());
                            }
                        });
    }

    /** Takes each service from the server that owned it before this member came, if that has it. */
    @Override
    public CompletableFuture<Boolean> load() {
        List<String> servers = topology.get().present(Dialect.HTTP);
        Map<String, Map<ServiceKey, Collection<InstanceRecord>>> copies =
                new ConcurrentSkipListMap<>();
        List<CompletableFuture<Boolean>> loads = new ArrayList<>();
        for (String server : servers) {
            loads.add(
                    get(server, "/datums", new byte[0])
                            .thenApply(copy -> copies.put(server, copy) == null));
        }
        return LeaseNode.any(loads)
                .thenApply(
                        any -> {
                            Map<ServiceKey, Collection<InstanceRecord>> lists =
                                    new LinkedHashMap<>();
                            copies.forEach(
                                    (server, copy) ->
                                            copy.forEach(
                                                    (service, list) -> {
                                                        if (!lists.containsKey(service)
                                                                || DistroHash.owner(
                                                                                servers,
                                                                                service.grouped())
                                                                        .equals(server)) {
                                                            lists.put(service, list);
                                                        }
                                                    }));
                            lists.values().forEach(this::loaded);
                            return any;
                        });
    }

    private void loaded(Collection<InstanceRecord> list) {
        leases.run(
                table ->
                        list.forEach(
                                one -> table.reports().loaded(ClientIds.beating(one.key()), one)));
    }

    /**
     * An owner repeats a change that met this member's closed port only seconds later, and not at
     * all for a service that it no longer owns by then.
     */
    @Override
    public void catchUp() {
        Topology before = topology.get().without(topology.get().self());
        for (String server : before.present(Dialect.HTTP)) {
            get(server, "/datums", new byte[0])
                    .thenAccept(
                            lists ->
                                    lists.forEach(
                                            (service, list) -> {
                                                if (before.owner(service)
                                                        .address()
                                                        .equals(server)) {
                                                    report(server, service, list);
                                                }
                                            }));
        }
    }

    /** Whether a Nacos server has lately acted as the owner of a service that is not its own. */
    boolean isDisputed(ServiceKey service) {
        return disputedUntil.containsKey(service);
    }

    @Override
    public void tick() {
        long now = leases.nowMs();
        disputedUntil.values().removeIf(until -> until <= now);
        if (!disputedUntil.isEmpty() && !topology.isUnsettled() && now >= warnAt) {
            warnAt = now + 4 * CLAIM_MS;
            LOG.warn(
                    "distro-owners-differ services={}; Nacos servers share the services out by"
                            + " another list than this member: compare cluster.conf on all servers",
                    disputedUntil.size());
        }
    }

    @Override
    public boolean isFlushed() {
        return true;
    }
}
