package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import dev.catamaran.history.instances.EphemeralJudge;
import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Expiry;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.it.raft.HomeOf14;
import dev.catamaran.it.server.Addresses;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.it.server.SuppliedServer;
import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.json.JsonMapper;

/** Operates three servers as the runbook says, under applications, writers and pollers. */
final class UpgradeRun implements AutoCloseable {

    static final int SERVERS = 3;

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration PHASE_LIMIT = Duration.ofMinutes(10);
    private static final Duration POLL_PAUSE = Duration.ofMillis(400);

    /** Expiry checks stay paused for this long after the member lists agree. */
    private static final Duration PAUSE_AFTER_STEP = Duration.ofSeconds(30);

    private static final List<String> SERVICES =
            Stream.concat(Applications.SERVICES.stream(), PersistentWriter.SERVICES.stream())
                    .toList();

    private final Recorder recorder = new Recorder();
    private final Background background = new Background();
    private final Ports ports = new Ports();
    private final List<Applications> applications = new CopyOnWriteArrayList<>();
    private final List<PersistentWriter> writers = new ArrayList<>();
    private final SuppliedServer first;
    private final ServerCluster cluster;
    private final List<Server> servers;
    private final Path evidence;
    private final String spareAddress;

    /** The properties with which applications log in; empty while logins are off. */
    private Map<String, String> login = Map.of();

    /**
     * @param evidence where the recording and the servers' logs are kept when the run is closed
     */
    UpgradeRun(SuppliedServer first, Path evidence) throws IOException {
        this.first = first;
        this.evidence = evidence;
        FileSystemUtils.deleteRecursively(evidence);
        Files.createDirectories(evidence);
        List<String> addresses = Addresses.free(SERVERS + 1);
        this.spareAddress = addresses.get(SERVERS);
        this.cluster = ClusterPlan.of(first, SERVERS).at(addresses.subList(0, SERVERS)).prepare();
        this.servers = cluster.nodes().stream().map(node -> new Server(node, recorder)).toList();
    }

    List<Server> servers() {
        return servers;
    }

    Recorder recorder() {
        return recorder;
    }

    /** An address whose ports collide with no server's. */
    String spareAddress() {
        return spareAddress;
    }

    /** Starts the Nacos 1.x cluster. */
    void startServers() throws IOException {
        log("starting " + first.title());
        for (Server server : servers) {
            server.start();
        }
        for (Server server : servers) {
            server.awaitUp();
        }
        if (first.nacos().distribution().is("1.4")) {
            await("Nacos 1.4 to leave the raft of 1.x")
                    .atMost(LIMIT)
                    .until(() -> cluster.nodes().stream().allMatch(HomeOf14::hasLeft));
        }
    }

    /** The operator keeps the token of this login through the whole upgrade. */
    void logIn() {
        // each server reads the users and roles some seconds after its start
        for (Server server : servers) {
            server.api().useToken(Logins.awaitToken(server.api(), Logins.ADMIN));
            Logins.awaitGrants(server.api());
        }
        login = Logins.clientSettings(Logins.APPLICATION);
    }

    /** Starts the persistent writers and the pollers, once the member lists agree. */
    void startWritersAndPollers() {
        awaitAgreement();
        background.repeat(Duration.ofSeconds(1), ports::drain);
        for (String service : PersistentWriter.SERVICES) {
            PersistentWriter writer = new PersistentWriter(service, servers, ports, recorder);
            writer.run(background);
            writers.add(writer);
        }
        servers.forEach(server -> background.repeat(POLL_PAUSE, () -> server.poll(SERVICES)));
    }

    /** Starts applications on a client; an operator switches one of them off at a server. */
    void startApplications(String clientVersion, int server) throws IOException {
        log("starting applications on client " + clientVersion);
        Applications started =
                new Applications(
                        clientVersion,
                        cluster.addresses(),
                        recorder,
                        evidence.resolve("clients"),
                        login);
        applications.add(started);
        started.run(background);
        started.setEnabled(false, servers.get(server).api());
        if (servers.stream().allMatch(one -> one.role() == Role.NACOS_1)) {
            // Nacos 1.x by itself can undo an edit during the first replication of a service
            idle(Duration.ofSeconds(15));
            started.setEnabled(false, servers.get(server).api());
        }
    }

    /** Shows that the instances that were switched off were hidden, not lost. */
    void switchAllOn() {
        applications.forEach(one -> one.setEnabled(true, servers.get(0).api()));
    }

    /** Replaces one server, with the expiry checks of the other Nacos 1.x servers paused. */
    void replace(int index, ServerKind next, Recorder.Call onceUp) throws IOException {
        Server server = servers.get(index);
        List<Server> paused =
                servers.stream()
                        .filter(one -> one != server && one.role() == Role.NACOS_1)
                        .toList();
        long from = recorder.now();
        for (Server other : paused) {
            other.setChecks(false);
        }
        try {
            swap(server, next);
        } finally {
            recorder.addStep(new Span(from, recorder.now()));
        }
        long agreed = recorder.now();
        log("the member lists agree");
        onceUp.run();
        if (!paused.isEmpty()) {
            recorder.idle(PAUSE_AFTER_STEP.minusMillis(recorder.now() - agreed));
            for (Server other : paused) {
                other.setChecks(true);
            }
            recorder.addPause(new Span(from, recorder.now()));
            log("expiry checks resumed");
        }
    }

    private void swap(Server server, ServerKind next) throws IOException {
        log("stopping " + server.name());
        server.stop();
        if (server.role() == Role.NACOS_1 && !next.equals(first) && hasFilesWithoutRecords()) {
            server.node().wipe();
        }
        server.node().become(next);
        server.start();
        log("started " + server.name());
        server.awaitUp();
        awaitAgreement();
    }

    /** The runbook starts a member on an empty home after these two versions. */
    private boolean hasFilesWithoutRecords() {
        return List.of("1.3.1", "1.3.2").contains(first.nacos().distribution().version());
    }

    void awaitAgreement() {
        for (Server server : servers) {
            if (server.role().isNacos()) {
                await(server.name() + " to see all members UP")
                        .atMost(LIMIT)
                        .ignoreExceptions()
                        .until(server::membersUp, up -> up == SERVERS);
            }
        }
        boolean sharesRaft = servers.stream().anyMatch(server -> server.role() == Role.NACOS_1);
        if (sharesRaft && !first.nacos().distribution().is("1.4")) {
            HomeOf14.awaitLeader(cluster.nodes());
        }
    }

    void moveTo(Phase phase) {
        String order =
                JsonMapper.shared()
                        .writeValueAsString(
                                Map.of(
                                        "to",
                                        phase.name(),
                                        "confirm",
                                        phase == Phase.FINALIZED,
                                        "reason",
                                        "test"));
        await("every member to be in phase " + phase)
                .atMost(PHASE_LIMIT)
                .untilAsserted(
                        () -> {
                            if (!allAreIn(phase)) {
                                fail("the last order got " + order(order));
                            }
                        });
        log("in phase " + phase);
    }

    private boolean allAreIn(Phase phase) {
        return servers.stream().allMatch(server -> server.isIn(phase));
    }

    private String order(String json) {
        try {
            return servers.get(0).api().post("/catamaran/v1/phase", json).toString();
        } catch (IOException noAnswer) {
            return noAnswer.toString();
        }
    }

    /** Leaves the cluster alone while applications go on starting and ending. */
    void idle(Duration duration) {
        recorder.idle(duration);
    }

    /**
     * Lets no application start or end until every server has answered every list ten seconds
     * later, and until the Nacos servers have caught up or used up their time for it.
     */
    void quiet() {
        quiet(EphemeralJudge.NACOS_AGREEMENT_MS);
    }

    /** The same without waiting for Nacos servers, where they are not judged. */
    void shortQuiet() {
        quiet(0);
    }

    private void quiet(long nacosLimitMs) {
        applications.forEach(one -> one.setChurning(false));
        long from = recorder.now();
        long judgedFrom = from + EphemeralJudge.AGREEMENT_MS;
        recorder.idle(Duration.ofMillis(EphemeralJudge.AGREEMENT_MS));
        await("every server to answer every list")
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> listsSince(judgedFrom),
                        count -> count == (long) SERVERS * SERVICES.size());
        Span quiet = new Span(from, recorder.now());
        while (quiet.to() < from + nacosLimitMs && nacosLags(quiet)) {
            recorder.idle(Duration.ofSeconds(2));
            quiet = new Span(from, recorder.now());
        }
        recorder.addQuiet(quiet);
        log("quiet for " + (quiet.to() - from) / 1000 + " s");
        writers.forEach(writer -> writer.setCheckedUntil(from));
        applications.forEach(one -> one.setChurning(true));
        background.assertNoFailure();
    }

    private long listsSince(long time) {
        return recorder.snapshot(List.of()).listings().stream()
                .filter(one -> one.role() != Role.CONSUMER && one.call().from() >= time)
                .map(one -> List.of(one.observer(), one.service()))
                .distinct()
                .count();
    }

    private boolean nacosLags(Span quiet) {
        List<String> nacos =
                servers.stream().filter(one -> one.role().isNacos()).map(Server::name).toList();
        return new EphemeralJudge(recorder.snapshot(List.of()))
                .disagreements(quiet).stream().anyMatch(one -> nacos.contains(one.observer()));
    }

    /** What has been recorded so far. */
    Recording recording() throws IOException {
        List<Expiry> expiries = new ArrayList<>();
        for (ServerNode node : cluster.nodes()) {
            if (Files.isDirectory(node.logs())) {
                expiries.addAll(NacosLogs.expiries(node.address(), node.logs()));
                NacosLogs.snapshotLoads(node.logs()).forEach(recorder::addSnapshotLoad);
            }
        }
        return recorder.snapshot(expiries);
    }

    /** Ends the observation; every consumer must have heard of every service. */
    Recording finish() throws IOException {
        applications.forEach(one -> one.setChurning(false));
        background.assertNoFailure();
        Recording recording = recording();
        assertThat(
                        recording.listings().stream()
                                .filter(one -> one.role() == Role.CONSUMER)
                                .map(one -> one.observer() + " " + one.service())
                                .distinct())
                .hasSize(applications.size() * Applications.SERVICES.size());
        return recording;
    }

    void log(String what) {
        System.out.println(NacosLogs.timeOfDay(recorder.now()) + " " + what);
    }

    @Override
    public void close() throws IOException {
        try (cluster;
                ports) {
            applications.forEach(one -> one.setChurning(false));
            Recording recording = recording();
            background.close();
            cluster.kill();
            for (Applications one : applications) {
                one.close();
            }
            JsonMapper.shared().writeValue(evidence.resolve("recording.json"), recording);
            for (ServerNode node : cluster.nodes()) {
                if (Files.isDirectory(node.logs())) {
                    FileSystemUtils.copyRecursively(
                            node.logs(),
                            evidence.resolve("logs-" + node.address().replace(':', '-')));
                }
            }
            log("the recording and the logs are in " + evidence);
        }
    }
}
