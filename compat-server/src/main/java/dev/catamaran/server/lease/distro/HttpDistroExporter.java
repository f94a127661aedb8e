package dev.catamaran.server.lease.distro;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.lease.LeaseNode;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.Topology;
import dev.catamaran.server.lease.Topology.Dialect;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.report.MemberReporter;
import dev.catamaran.server.time.Clockwork;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * Gives Nacos 1.x servers the ephemeral instances of the services that this member owns.
 *
 * <p>It sends no checksums: a Nacos server empties every service that is missing from them, so one
 * wrong member list could empty a third of the registry. A periodic export repairs instead.
 */
public final class HttpDistroExporter implements LeaseNode.Adapter {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final long REFRESH_MS = 50_000;

    /** The previous owner may go on taking writes until it has noticed this member. */
    private static final long TAKEOVER_MS = 5_000;

    private static final long SCAN_MS = 1_000;
    private static final long STATUS_MS = 2_000;

    /** Instances after which a message is cut. */
    private static final int BATCH_INSTANCES = 2_000;

    private final LeaseService leases;
    private final Supplier<Topology> topology;
    private final HttpDistroImporter importer;
    private final MemberClient client;
    private final Clockwork clock;
    private final Map<String, Target> targets = new ConcurrentHashMap<>();

    /** The services that this member owns, and when each is exported next. */
    private Map<ServiceKey, Long> refreshAt = Map.of();

    private long scanAt;
    private long statusAt;

    private static final class Target {
        final Set<ServiceKey> due = ConcurrentHashMap.newKeySet();
        volatile boolean sending;
    }

    public HttpDistroExporter(
            LeaseService leases,
            Supplier<Topology> topology,
            HttpDistroImporter importer,
            MemberClient client,
            Clockwork clock) {
        this.leases = leases;
        this.topology = topology;
        this.importer = importer;
        this.client = client;
        this.clock = clock;
        this.scanAt = leases.nowMs();
        this.statusAt = scanAt;
        leases.onChange(
                changes ->
                        targets.values().forEach(target -> target.due.addAll(changes.services())));
    }

    @Override
    public void tick() {
        Topology now = topology.get();
        List<String> servers = now.present(Dialect.HTTP);
        targets.keySet().retainAll(servers);
        long nowMs = leases.nowMs();
        if (servers.isEmpty()) {
            refreshAt = Map.of();
            return;
        }
        for (String server : servers) {
            targets.computeIfAbsent(server, returned -> newTarget());
        }
        if (nowMs >= scanAt) {
            scanAt = nowMs + SCAN_MS;
            scheduleRefreshes(now, nowMs);
        }
        if (nowMs >= statusAt) {
            statusAt = nowMs + STATUS_MS;
            reportStatus(now);
        }
        targets.forEach((server, target) -> send(now, server, target));
    }

    private Target newTarget() {
        Target target = new Target();
        target.due.addAll(refreshAt.keySet());
        return target;
    }

    private void scheduleRefreshes(Topology now, long nowMs) {
        Map<ServiceKey, Long> next = new HashMap<>();
        for (ServiceKey service : leases.call(LeaseTable::services)) {
            if (!owns(now, service)) {
                continue;
            }
            long due = refreshAt.getOrDefault(service, nowMs + TAKEOVER_MS);
            // refreshing a service at a server that also takes it for its own would keep the dead
            // alive
            if (due <= nowMs && !importer.isDisputed(service)) {
                targets.values().forEach(target -> target.due.add(service));
                due = nowMs + REFRESH_MS - Math.floorMod(service.hashCode(), REFRESH_MS / 2);
            }
            next.put(service, due);
        }
        refreshAt = next;
    }

    private static boolean owns(Topology now, ServiceKey service) {
        return now.owner(service).address().equals(now.self()) && DatumCodec.fits(service);
    }

    private void send(Topology now, String server, Target target) {
        if (target.sending) {
            return;
        }
        Map<ServiceKey, List<InstanceRecord>> lists = new LinkedHashMap<>();
        int instances = 0;
        for (Iterator<ServiceKey> due = target.due.iterator();
                due.hasNext() && instances < BATCH_INSTANCES; ) {
            ServiceKey service = due.next();
            due.remove();
            if (owns(now, service)) {
                List<InstanceRecord> list = leases.call(table -> table.instances(service));
                lists.put(service, list);
                instances += 1 + list.size();
            }
        }
        if (lists.isEmpty()) {
            return;
        }
        target.sending = true;
        byte[] body = DatumCodec.encode(lists, clock.wallMs());
        client.send(
                        "PUT",
                        server,
                        HttpDistroImporter.PATH + "/datum",
                        "application/json",
                        body,
                        TIMEOUT)
                .whenComplete(
                        (response, failure) -> {
                            if (response == null || response.status() != 200) {
                                target.due.addAll(lists.keySet());
                            }
                            target.sending = false;
                        });
    }

    /** Nacos 1.1 and 1.2 give a share only to servers that report in this way. */
    private void reportStatus(Topology now) {
        String status =
                URLEncoder.encode("unknown#" + now.self() + "#" + clock.wallMs() + "#1\r\n", UTF_8);
        for (Topology.Server server : now.servers()) {
            if (server.before13()) {
                client.send(
                        "GET",
                        server.address(),
                        MemberReporter.STATUS_PATH + "?serverStatus=" + status,
                        "text/plain",
                        new byte[0],
                        TIMEOUT);
            }
        }
    }

    /** The answer to {@code GET /distro/datums}. */
    public byte[] all() {
        return datums(
                leases.call(table -> table.services().stream().filter(table::isListed).toList()));
    }

    /**
     * The answer to {@code GET /distro/datum}.
     *
     * @throws DecodeException if the body names no keys
     */
    public byte[] some(byte[] body) {
        JsonNode keys = DatumCodec.object(body).path("keys");
        if (!keys.isString()) {
            throw new DecodeException("is missing or no text", "keys");
        }
        Set<ServiceKey> known = Set.copyOf(leases.call(LeaseTable::services));
        return datums(
                Arrays.stream(keys.asString().split(",", -1))
                        .map(DatumCodec::service)
                        .filter(known::contains)
                        .toList());
    }

    private byte[] datums(List<ServiceKey> services) {
        Map<ServiceKey, List<InstanceRecord>> lists = new LinkedHashMap<>();
        for (ServiceKey service : services) {
            if (DatumCodec.fits(service)) {
                lists.put(service, leases.call(table -> table.instances(service)));
            }
        }
        return DatumCodec.encode(lists, clock.wallMs());
    }

    /** Exports everything once more, so that the heirs of this member have fresh heartbeats. */
    public void exportAll() {
        List<ServiceKey> services = leases.call(LeaseTable::services);
        targets.values().forEach(target -> target.due.addAll(services));
    }

    @Override
    public boolean isFlushed() {
        return targets.values().stream()
                .allMatch(target -> !target.sending && target.due.isEmpty());
    }
}
