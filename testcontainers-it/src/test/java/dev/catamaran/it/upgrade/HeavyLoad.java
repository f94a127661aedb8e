package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.ExpectedInstances.PORT;
import static dev.catamaran.it.upgrade.ExpectedInstances.REPLICATION;
import static org.awaitility.Awaitility.await;

import dev.catamaran.history.instances.EphemeralJudge;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.NacosClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** What the option {@code heavy} adds to the {@link Workload} around an upgrade. */
final class HeavyLoad {
    static final String INSTANCES = "instances.json";
    static final String CONFIGS = "configs.json";

    /** Health changes after three checks in a row, which are 2 to 5 s apart. */
    private static final Duration FLAP_PAUSE = Duration.ofSeconds(20);

    private final Recorder clock = new Recorder();
    private final List<OperatorEdits> offline = new ArrayList<>();
    private final List<NacosApi> servers;
    private final Timeline timeline;
    private final List<Deployments> deployments;
    private final Background background;
    private final Path folder;
    private final HeavyConfigs configs;
    private ServerSocket flapping;

    HeavyLoad(
            List<NacosApi> servers,
            Map<String, String> login,
            Timeline timeline,
            List<Deployments> deployments,
            Background background,
            Path folder) {
        this.servers = servers;
        this.timeline = timeline;
        this.deployments = deployments;
        this.background = background;
        this.folder = folder;
        configs = new HeavyConfigs(servers, login, background, folder.resolve("configs"));
    }

    /** Adds the persistent instances whose health flaps, before other writes can overlap theirs. */
    void start(NacosClient provider) throws IOException {
        flap();
        for (String service : Workload.STORES) {
            Workload.untilAcknowledged(
                    () -> provider.register(service, Workload.IP, Workload.STORE_PORT, Map.of()));
        }
        background.repeat(FLAP_PAUSE, this::flap);
        background.repeat(Duration.ofMillis(500), this::watchCluster);
        background.repeat(Duration.ofMillis(500), timeline::sampleConsumers);
        configs.createConfigs();
    }

    /** Begins the judged period. It follows any rollback, which may lose an offline flag. */
    void begin(NacosClient provider) throws IOException {
        // Nacos 1.x can undo an edit during the first replication of an instance
        takeOffline(provider, Observation.HTTP, Workload.SERVICES.get(0), Duration.ofSeconds(15));
        timeline.recordLists();
        quiet();
        configs.startOperator(timeline::isMember);
        configs.startClient(Workload.CLIENT_1);
    }

    void addGrpc(NacosClient provider) throws IOException {
        takeOffline(provider, Observation.GRPC, GrpcApplications.SERVICES.get(0), REPLICATION);
        configs.startClient(Workload.CLIENT_2);
    }

    /** Shows that the offline instances were not lost, and saves the recordings. */
    void end() {
        clock.idle(REPLICATION);
        offline.forEach(edit -> setEnabled(edit, true));
        clock.idle(REPLICATION);
        quiet();
        ConfigRecording ofConfigs = configs.finish();
        JsonMapper.shared().writeValue(folder.resolve(INSTANCES), timeline.recording());
        JsonMapper.shared().writeValue(folder.resolve(CONFIGS), ofConfigs);
    }

    private void takeOffline(
            NacosClient provider, String protocol, String service, Duration after) {
        String ip = "127.16.1." + (offline.size() + 1);
        long from = clock.now();
        Workload.untilAcknowledged(() -> provider.registerEphemeral(service, ip, PORT));
        timeline.registered(service, ip, protocol, new Span(from, clock.now()));
        clock.idle(after);
        OperatorEdits edit = new OperatorEdits(service, ip, "");
        setEnabled(edit, false);
        offline.add(edit);
    }

    private void setEnabled(OperatorEdits edit, boolean enabled) {
        long from = clock.now();
        edit.setEnabled(servers.get(0), enabled);
        timeline.switched(edit.offlineIp(), enabled, new Span(from, clock.now()));
    }

    /** Pauses the deployments until all lists are right, or Nacos has used up its time for that. */
    private void quiet() {
        deployments.forEach(one -> one.setPaused(true));
        long from = clock.now();
        clock.idle(Duration.ofMillis(EphemeralJudge.AGREEMENT_MS));
        await("every server and consumer to list every service")
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () ->
                                listsSince(from + EphemeralJudge.AGREEMENT_MS)
                                        >= (servers.size() + 1L)
                                                * deployments.size()
                                                * Workload.SERVICES.size());
        Span quiet = new Span(from, clock.now());
        while (quiet.to() < from + EphemeralJudge.NACOS_AGREEMENT_MS
                && !new EphemeralJudge(timeline.recording()).disagreements(quiet).isEmpty()) {
            clock.idle(Duration.ofSeconds(2));
            quiet = new Span(from, clock.now());
        }
        timeline.quiet(quiet);
        deployments.forEach(one -> one.setPaused(false));
    }

    private long listsSince(long time) {
        return timeline.recording().listings().stream()
                .filter(
                        one ->
                                one.call().from() >= time
                                        && !Workload.STORES.contains(one.service()))
                .map(one -> List.of(one.observer(), one.service()))
                .distinct()
                .count();
    }

    /** The kernel answers the TCP health checks, which all fit into the backlog. */
    private void flap() throws IOException {
        if (flapping == null || flapping.isClosed()) {
            flapping =
                    new ServerSocket(
                            Workload.STORE_PORT, 1_000, InetAddress.getByName(Workload.IP));
        } else {
            flapping.close();
        }
    }

    private void watchCluster() {
        boolean allUp = true;
        boolean paused = false;
        for (NacosApi server : servers) {
            try {
                paused |=
                        server.observe("/v1/ns/operator/switches", Map.of())
                                .text()
                                .contains("\"healthCheckEnabled\":false");
                String nodes = server.observe("/v1/core/cluster/nodes", Map.of()).text();
                allUp &= nodes.split("\"state\":\"UP\"", -1).length > servers.size();
            } catch (IOException down) {
                allUp = false;
            }
        }
        timeline.clusterSeen(allUp, paused, clock.now());
    }
}
