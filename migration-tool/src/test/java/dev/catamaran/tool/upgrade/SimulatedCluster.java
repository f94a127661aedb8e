package dev.catamaran.tool.upgrade;

import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.admin.Order;
import dev.catamaran.tool.live.admin.OrderResult;
import dev.catamaran.tool.live.admin.Reason;
import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.impact.Usage;
import dev.catamaran.tool.upgrade.impact.UsageClient;
import dev.catamaran.tool.upgrade.node.StartupProgress;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Extensions;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Fingerprint;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.ClusterClient;
import dev.catamaran.tool.upgrade.port.ContentClient;
import dev.catamaran.tool.upgrade.port.LoginClient;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.RestartClient;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.SwapClient;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import dev.catamaran.tool.upgrade.settings.StoredVariables;
import dev.catamaran.tool.upgrade.watch.Liveness;
import dev.catamaran.tool.upgrade.watch.Reading;
import dev.catamaran.tool.upgrade.watch.Reading.Answer;
import dev.catamaran.tool.upgrade.watch.Reading.NodeReading;
import dev.catamaran.tool.upgrade.watch.Reading.Write;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Servers, their homes and writing clients in virtual time. It notes as a violation whatever would
 * harm a real cluster, and loses writes where Nacos 1.x would.
 */
final class SimulatedCluster implements ClusterClient, Platform, PlatformInspector, Ticker {

    static final String COMPANION = "10.0.0.1:8858";

    private static final long SETTLE_MS = 30_000;

    /** An instance whose cluster has no health checker, and that Nacos cannot reach. */
    static final InstanceKey UNCHECKED =
            new InstanceKey(ServiceKey.of("public", "G", "partner"), "127.0.0.9", 80, "DEFAULT");

    /** One machine. */
    static final class Machine {
        final String address;
        Software process = Software.NACOS_1;
        String version = "1.4.6";
        long answersAtMs;
        boolean checks = true;
        boolean getsTraffic = true;
        boolean hasMemberState;
        boolean handedOver;
        boolean backedUp;
        RegistryTable records = RegistryTable.EMPTY;

        /** Faults that a test plants. */
        boolean hangsAtStart;

        boolean blindToCanaries;
        boolean stopsReplicating;
        Set<String> hidden = Set.of();

        /** Ended instances that the watcher still finds here. */
        Set<String> stale = Set.of();

        Set<String> seesDown = Set.of();
        boolean admitsAnonymous;
        boolean refusesLogins;
        boolean failsWrites;
        boolean awaitsSnapshot;
        int snapshots;
        boolean snapshotHasPause;
        boolean snapshotHasRecords;
        final Set<String> reconnectedTo = new HashSet<>();
        int starts;

        Machine(String address) {
            this.address = address;
        }

        /** These faults end with the process that has them. */
        void repair() {
            hidden = Set.of();
            seesDown = Set.of();
            admitsAnonymous = false;
            refusesLogins = false;
            failsWrites = false;
            awaitsSnapshot = false;
        }
    }

    final List<Machine> machines = new ArrayList<>();
    final List<String> violations = new ArrayList<>();
    final List<String> commands = new ArrayList<>();
    final Map<Canary, String> canaries = new HashMap<>();
    final Set<String> ephemeral = new TreeSet<>();
    final Set<String> failing = new HashSet<>();

    /** Called before and after every change, where a test may kill the driver. */
    Consumer<String> hook = what -> {};

    RegistryTable acknowledged = RegistryTable.EMPTY;

    /** Every instance whose registration was acknowledged. */
    private final Set<String> written = new HashSet<>();

    /** Whether a starting server probes {@link #UNCHECKED} before it has read its settings. */
    boolean probesAtStart;

    private final Set<String> probed = new HashSet<>();

    Phase phase = Phase.LEGACY;
    Optional<String> hold = Optional.empty();
    List<String> preflight = List.of();
    Machine leader;
    String companion = COMPANION;
    boolean hasHooks = true;
    boolean dropsCalls = true;

    boolean runsInContainers;
    boolean failsWritesWhileDelayed;
    boolean companionRuns;
    boolean schemaApplied;
    boolean mayStopAll;
    int changes;
    boolean configGoesToCompanion;

    /** Only members tell the companion of changes, so it misses those before the first. */
    boolean companionIsStale;

    /** The switch that the cluster stores, which a starting server takes. */
    boolean storedChecks = true;

    /** What the platform's check finds. */
    List<Finding> findings = List.of();

    /** How many removals of the lock are acknowledged and then undone, as Nacos 2.x may do. */
    int undoneUnlocks;

    /** Whether the raft log has an earlier job's deletion of the lock's service. */
    boolean replaysDeletionOfLock;

    private final Set<String> withoutLock = new HashSet<>();

    /** Canaries whose service only the last machine knows, because it failed to store it. */
    final Set<Canary> unstored = new HashSet<>();

    final SimulatedSwaps swaps = new SimulatedSwaps(this);
    List<String> bootProblems = List.of();
    Optional<String> sharedProgress = Optional.empty();

    /** A command of a swap that fails after it has taken effect. */
    String failsLate = "";

    final SimulatedContent content = new SimulatedContent(this);
    final SimulatedSettings settings = new SimulatedSettings(this);
    final SimulatedSecurity security = new SimulatedSecurity(this);
    final SimulatedRestarts restarts = new SimulatedRestarts(this);

    /** What owners say of instances that only some nodes list. */
    final Map<String, Liveness> owners = new HashMap<>();

    private int writes;
    private final Random random;
    private final Set<String> turnedOffByOperator = new HashSet<>();
    private long nowMs = 1_000_000;
    private long lastWriteMs;
    private long lastJoinMs;
    private long fenceEndsMs;
    boolean seesProcesses;
    private long companionAnswersAtMs;
    private Phase afterFence = Phase.LEGACY;
    private RegistryTable packed = RegistryTable.EMPTY;
    boolean coldStart;
    private final List<Runnable> repeated = new ArrayList<>();
    private long watchedMs;

    SimulatedCluster(long seed, int size) {
        this(seed, IntStream.rangeClosed(1, size).mapToObj(i -> "10.0.0." + i + ":8848").toList());
    }

    SimulatedCluster(long seed, List<String> addresses) {
        random = new Random(seed);
        addresses.forEach(address -> machines.add(new Machine(address)));
        leader = machines.get(random.nextInt(machines.size()));
        for (int i = 0; i < 20; i++) {
            ephemeral.add("app-" + i);
        }
        clientWrites();
    }

    Machine machine(String address) {
        return machines.stream().filter(one -> one.address.equals(address)).findAny().orElseThrow();
    }

    void operatorTurnsChecksOff(Machine machine) {
        machine.checks = false;
        turnedOffByOperator.add(machine.address);
    }

    boolean answers(Machine machine) {
        return machine.process != Software.NONE && machine.answersAtMs <= nowMs;
    }

    private List<Machine> answering() {
        return machines.stream().filter(this::answers).toList();
    }

    /** As with Nacos 1.4, members cannot lead while a node's last server was one of 1.x. */
    private boolean followNacos() {
        return machines.stream().anyMatch(one -> !one.hasMemberState);
    }

    private boolean hasLeader() {
        return answering().size() * 2 > machines.size() && answers(leader);
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public void pause(Duration duration) {
        hook.accept("pause");
        advance(duration.toMillis());
    }

    @Override
    public Runnable repeat(Duration interval, Runnable task) {
        repeated.add(task);
        return () -> repeated.remove(task);
    }

    /** As when the driver's process ends. */
    void endWatcher() {
        repeated.clear();
        restarts.driverDies();
    }

    void advance(long ms) {
        pass(ms);
        if (nowMs - watchedMs >= 2_000) {
            watchedMs = nowMs;
            List.copyOf(repeated).forEach(Runnable::run);
        }
    }

    private void pass(long ms) {
        nowMs += ms;
        security.run();
        restarts.timePasses();
        if (phase == Phase.FENCED && nowMs >= fenceEndsMs) {
            phase = afterFence;
        }
        List<Machine> candidates =
                answering().stream()
                        .filter(one -> !followNacos() || one.process == Software.NACOS_1)
                        .toList();
        if (!answers(leader) && answering().size() * 2 > machines.size() && !candidates.isEmpty()) {
            // after a cold start Nacos 1.x elects any server, whatever its records
            List<Machine> fit =
                    candidates.stream()
                            .filter(one -> coldStart || one.records.equals(acknowledged))
                            .toList();
            leader = fit.isEmpty() ? leader : fit.get(random.nextInt(fit.size()));
        }
        if (hasLeader()) {
            coldStart = false;
            if (!leader.records.equals(acknowledged)) {
                violations.add(leader.address + " leads without all acknowledged writes");
                acknowledged = leader.records;
            }
            replicate();
            if (nowMs - lastWriteMs > 20_000) {
                clientWrites();
            }
        }
    }

    void clientWrites() {
        lastWriteMs = nowMs;
        // these clients run beside the driver, so they pass the rules that admit it
        if (hasLeader()
                && answering().stream().anyMatch(one -> restarts.takesWrites(one.address))) {
            InstanceKey key =
                    new InstanceKey(
                            ServiceKey.of("public", "DEFAULT_GROUP", "orders-" + writes),
                            "127.0.0.1",
                            ++writes,
                            "DEFAULT");
            acknowledged =
                    acknowledged.with(InstanceRecord.persistent(key, 1, true, new TreeMap<>()));
            written.add(key.toString());
            replicate();
        }
    }

    Set<String> lostWrites() {
        Set<String> lost = new TreeSet<>(written);
        acknowledged
                .entries()
                .values()
                .forEach(
                        entry ->
                                entry.instances()
                                        .keySet()
                                        .forEach(key -> lost.remove(key.toString())));
        return lost;
    }

    @Override
    public String healthCheckLog(String address) {
        return probed.contains(address)
                ? "2027-01-09 10:08:44,322 INFO serviceName: G@@partner {POS} {IP-DISABLED}"
                        + " invalid: 127.0.0.9:80@DEFAULT, region: unknown, msg:"
                        + " tcp:unable2connect:Connection refused\n"
                : "";
    }

    void registerUnchecked() {
        ClusterRecord defaults =
                ClusterRecord.ofDefaults(new ClusterKey(UNCHECKED.service(), UNCHECKED.cluster()));
        ClusterRecord unchecked =
                new ClusterRecord(
                        defaults.key(),
                        new HealthChecker.None(),
                        defaults.checkPort(),
                        defaults.useInstancePort(),
                        defaults.metadata(),
                        defaults.extras());
        acknowledged =
                acknowledged.with(
                        InstanceRecord.persistent(UNCHECKED, 1, true, new TreeMap<>())
                                .withHealthy(true));
        acknowledged =
                acknowledged.with(
                        acknowledged
                                .entry(UNCHECKED.service())
                                .orElseThrow()
                                .withCluster(unchecked));
        replicate();
    }

    boolean isUncheckedHealthy() {
        return acknowledged
                .entry(UNCHECKED.service())
                .orElseThrow()
                .instances()
                .get(UNCHECKED)
                .healthy();
    }

    void setUncheckedHealth(boolean healthy) {
        UnaryOperator<RegistryTable> change =
                table ->
                        table.entry(UNCHECKED.service())
                                .map(
                                        entry ->
                                                table.with(
                                                        entry.instances()
                                                                .get(UNCHECKED)
                                                                .withHealthy(healthy)))
                                .orElse(table);
        acknowledged = change.apply(acknowledged);
        machines.forEach(one -> one.records = change.apply(one.records));
    }

    void replicate() {
        answering().stream()
                .filter(one -> !one.stopsReplicating)
                .forEach(one -> one.records = acknowledged);
    }

    Machine reach(String address) throws IOException {
        Machine machine = machine(address);
        if (!answers(machine) || (dropsCalls && random.nextInt(200) == 0)) {
            throw new IOException(address + " does not answer");
        }
        return machine;
    }

    void change(String what, Runnable effect) {
        hook.accept("before " + what);
        changes++;
        effect.run();
        hook.accept("after " + what);
    }

    @Override
    public NodeState node(String address) {
        Machine machine = machine(address);
        if (!answers(machine)) {
            return NodeState.unread(address, Software.NONE, "nothing answers");
        }
        if (swaps.isInWarmUp(machine)) {
            return NodeState.unread(address, machine.process, "answered 503: server is DOWN now");
        }
        Map<String, String> members = new TreeMap<>();
        machines.forEach(
                one ->
                        members.put(
                                one.address,
                                answers(one) && !machine.seesDown.contains(one.address)
                                        ? "UP"
                                        : "DOWN"));
        boolean member = machine.process == Software.CATAMARAN;
        boolean shownLeader = machines.size() > 1 && hasLeader() && !(member && followNacos());
        return new NodeState(
                address,
                machine.process,
                machine.version,
                hasLeader() && !machine.awaitsSnapshot && !machine.refusesLogins
                        ? List.of()
                        : List.of("no leader"),
                members,
                shownLeader ? Map.of(swaps.shownGroup(), leader.address) : Map.of(),
                Optional.of(
                                new NodeState.MemberState(
                                        phase.name(),
                                        hold,
                                        Optional.empty(),
                                        followNacos() ? "left" : "own",
                                        machine.awaitsSnapshot))
                        .filter(state -> member));
    }

    @Override
    public Inventory inventory(String address) throws IOException {
        Machine machine = reach(address);
        Set<String> listed = new HashSet<>(ephemeral);
        listed.removeAll(machine.hidden);
        Inventory inventory =
                new Inventory(
                        restarts.staleLists.getOrDefault(address, swaps.loaded(machine.records)),
                        false,
                        listed,
                        Set.of(),
                        restarts.registered());
        if (random.nextInt(12) == 0) {
            clientWrites();
        }
        return inventory;
    }

    @Override
    public SortedMap<String, Inventory> inventories(List<String> addresses) throws IOException {
        SortedMap<String, Inventory> reading = new TreeMap<>();
        for (String address : addresses) {
            reading.put(address, inventory(address));
        }
        return reading;
    }

    @Override
    public SortedMap<String, Inventory> inventories(
            List<String> addresses, Set<ServiceKey> services) throws IOException {
        SortedMap<String, Inventory> reading = inventories(addresses);
        reading.replaceAll((address, all) -> all.only(services::contains));
        return reading;
    }

    @Override
    public Optional<String> companionProblem(String address) {
        return companionRuns && companionAnswersAtMs <= nowMs
                ? Optional.empty()
                : Optional.of("nothing answers");
    }

    @Override
    public boolean checksAreOn(String address) throws IOException {
        return reach(address).checks;
    }

    @Override
    public void setChecks(String address, boolean on) throws IOException {
        Machine machine = reach(address);
        if (machine.checks == on) {
            return;
        }
        change(
                "checks " + on,
                () -> {
                    forbid(on && turnedOffByOperator.contains(address), "operator's switch undone");
                    machine.checks = on;
                });
    }

    @Override
    public OrderResult order(String member, Order order) throws IOException {
        reach(member);
        Phase to = Phase.valueOf(String.valueOf(order.body().get("to")));
        List<Phase> way = List.of(Phase.LEGACY, Phase.MIRRORING, Phase.JRAFT, Phase.FINALIZED);
        int distance = way.indexOf(to) - way.indexOf(phase);
        boolean allMembers =
                machines.stream()
                        .allMatch(one -> answers(one) && one.process == Software.CATAMARAN);
        if (hold.isPresent()
                || phase == Phase.FENCED
                || phase == Phase.FINALIZED
                || Math.abs(distance) != 1
                || (distance > 0 && !allMembers)
                || random.nextInt(3) == 0) {
            return OrderResult.of(
                    OrderResult.REFUSED,
                    List.of(new Reason("refused", null, null, hold.orElse("not now"), "")));
        }
        if (!order.body().containsKey("dryRun")) {
            change(
                    "order " + to,
                    () -> {
                        afterFence = random.nextInt(4) == 0 ? phase : to;
                        fenceEndsMs = nowMs + 1_500;
                        phase = to == Phase.LEGACY || phase == Phase.LEGACY ? to : Phase.FENCED;
                    });
        }
        return OrderResult.of("MOVED", List.of());
    }

    @Override
    public List<String> preflight(String member) {
        return preflight;
    }

    @Override
    public void write(String address, Canary canary, String value) throws IOException {
        reach(address);
        if (restarts.access(address) == TrafficControl.Access.READ_ONLY) {
            throw new IOException("connection reset");
        }
        changes++;
        swaps.unloadedCanaries.remove(canary);
        if (canary.equals(Canary.LOCK)) {
            withoutLock.clear();
            change("lock", () -> canaries.put(canary, value));
        }
        canaries.put(canary, value);
    }

    @Override
    public Optional<String> read(String address, Canary canary) throws IOException {
        if (!answers(machine(address))) {
            throw new IOException(address + " does not answer");
        }
        return Optional.ofNullable(canaries.get(canary))
                .filter(value -> !unstored.contains(canary) || isLast(address))
                .filter(value -> !canary.equals(Canary.LOCK) || !withoutLock.contains(address))
                .filter(value -> !swaps.unloadedCanaries.contains(canary))
                .filter(value -> !machine(address).blindToCanaries);
    }

    @Override
    public void storeService(String address, Canary canary) throws IOException {
        reach(address);
        swaps.unloadedCanaries.remove(canary);
        if (isLast(address)) {
            unstored.remove(canary);
        }
    }

    private boolean isLast(String address) {
        return machines.indexOf(machine(address)) == machines.size() - 1;
    }

    @Override
    public void remove(String address, Canary canary) throws IOException {
        reach(address);
        if (!canary.equals(Canary.LOCK) || (withoutLock.isEmpty() && undoneUnlocks-- <= 0)) {
            canaries.remove(canary);
        }
    }

    @Override
    public void removeEarlierConfigs(String address) throws IOException {
        // simulated canaries have the same name in every run
        reach(address);
    }

    @Override
    public void saveProgress(Optional<String> json) {
        sharedProgress = json;
    }

    @Override
    public Optional<String> readProgress() {
        return sharedProgress;
    }

    @Override
    public void storeChecks(String address, boolean on) throws IOException {
        reach(address);
        change("stored checks " + on, () -> applyStoredChecks(on));
    }

    void applyStoredChecks(boolean on) {
        storedChecks = on;
        forbid(!restarts.holdingPushes.isEmpty(), "held pushes were stored");
        machines.stream()
                .filter(machine -> !machine.version.matches("2\\.[23]\\..*"))
                .forEach(machine -> machine.checks = on);
    }

    @Override
    public Fingerprint fingerprint(String address, boolean withConfigs) throws IOException {
        Machine machine = reach(address);
        return new Fingerprint(
                Map.of(
                        "anonymous-list",
                        machine.admitsAnonymous ? "allowed" : "refused",
                        Fingerprint.HEALTH_CHECKS,
                        Boolean.toString(machine.checks)));
    }

    @Override
    public void routeConfigWrites(String member, boolean toCompanion) throws IOException {
        reach(member);
        configGoesToCompanion = toCompanion;
    }

    @Override
    public void snapshotRecords(String nacos) throws IOException {
        reach(nacos).snapshotHasRecords = true;
    }

    @Override
    public void requestSnapshot(String caller, String nacos) throws IOException {
        reach(caller).reconnectedTo.add(nacos + " on " + reach(nacos).version);
        forbid(reach(nacos).version.startsWith("1.3."), "Nacos 1.3 was asked for a snapshot");
        reach(nacos).snapshots++;
        machine(nacos).snapshotHasPause = !storedChecks;
    }

    @Override
    public Reading observe(List<String> nodes, List<Canary> sent) {
        List<NodeReading> readings = new ArrayList<>();
        for (Machine machine : machines) {
            Set<String> listed = new HashSet<>(ephemeral);
            listed.removeAll(machine.hidden);
            listed.addAll(machine.stale);
            Set<String> down = new HashSet<>(machine.seesDown);
            machines.stream().filter(one -> !answers(one)).forEach(one -> down.add(one.address));
            if (answers(machine)) {
                sent.forEach(canary -> canaries.put(canary, "watched"));
            }
            readings.add(
                    new NodeReading(
                            machine.address,
                            !answers(machine)
                                    ? Answer.ABSENT
                                    : machine.refusesLogins ? Answer.FORBIDDEN : Answer.LISTED,
                            machine.refusesLogins ? "token invalid" : "",
                            listed,
                            down,
                            (machine.failsWrites
                                                    || (failsWritesWhileDelayed
                                                            && restarts.delayedUntilMs > nowMs))
                                            && sent.stream()
                                                    .anyMatch(
                                                            one ->
                                                                    one.kind()
                                                                            == Canary.Kind
                                                                                    .PERSISTENT)
                                    ? Map.of(Write.PERSISTENT, "503")
                                    : Map.of()));
        }
        return new Reading(
                readings,
                restarts.offline
                        ? Map.of()
                        : Map.of(
                                machines.get(0).address,
                                Set.of(SimulatedRestarts.EDITED.toString())));
    }

    @Override
    public CheckResult check(ClusterState cluster, int instances, Set<String> accepted) {
        return CheckResult.of(findings)
                .and(
                        new CheckResult(
                                List.of(),
                                List.of(),
                                List.of(),
                                swaps.releases.isEmpty() ? List.of() : List.of(swaps.target),
                                swaps.usesDerby(),
                                Map.of(),
                                extensions));
    }

    @Override
    public String releaseIn(String artifact) {
        return artifact;
    }

    @Override
    public Optional<String> targetRelease() {
        return swaps.targetOfSilentServer;
    }

    Extensions extensions = Extensions.NONE;
    List<String> targetPlugins = List.of();
    Map<String, Set<String>> columns = Map.of();

    @Override
    public List<String> pluginsIn(String artifact) {
        return targetPlugins;
    }

    @Override
    public Map<String, Set<String>> databaseColumns() {
        return columns;
    }

    @Override
    public RestartClient restarts() {
        return restarts;
    }

    @Override
    public SecurityState security(String address) {
        return security.state(address, machine(address).version);
    }

    @Override
    public LoginClient logins() {
        return security;
    }

    @Override
    public void stopLoggingSecrets(String address) {
        security.stopLoggingSecrets(address);
    }

    @Override
    public Duration tokenLifetime(String address) {
        return Duration.ofSeconds(
                Long.parseLong(security.value(address, SecuritySettings.TOKEN_LIFETIME)));
    }

    @Override
    public Optional<StoredVariables> storedVariables() {
        return Optional.<StoredVariables>of(security).filter(any -> security.inContainers);
    }

    @Override
    public SettingsControl settingsControl() {
        return settings;
    }

    @Override
    public TrafficControl traffic() {
        return restarts;
    }

    @Override
    public Map<String, Liveness> liveness(Set<String> instances, Map<String, Set<String>> lists) {
        return instances.stream()
                .collect(
                        Collectors.toMap(
                                one -> one, one -> owners.getOrDefault(one, Liveness.ASSUMED)));
    }

    @Override
    public SwapClient swaps() {
        return swaps;
    }

    @Override
    public UsageClient usage() {
        return new UsageClient() {
            @Override
            public List<Usage.Listener> listeners(String address, List<Client> clients) {
                return List.of();
            }

            @Override
            public boolean requiresLogin(String address) {
                return true;
            }

            @Override
            public boolean servesOldApi(String address) {
                return true;
            }

            @Override
            public String metrics(String address) {
                return "";
            }

            @Override
            public String contentType(String address, ReadRequest read) {
                return "";
            }
        };
    }

    @Override
    public List<Client> clients(List<String> nodes) {
        return swaps.clients;
    }

    @Override
    public void run(CommandName name, String address, Step step) throws StepFailedException {
        if (!name.isOfSwap()) {
            run(name, address);
            return;
        }
        String command = name.key() + " " + address;
        change(
                command,
                () -> {
                    commands.add(command);
                    swaps.apply(name, machine(address), step);
                    advance(random.nextInt(3_000));
                });
        if (name.key().equals(failsLate)) {
            throw new StepFailedException(command + " ended with exit code 255");
        }
    }

    @Override
    public Optional<String> logIfEnded(CommandName start, String address) {
        if (start == CommandName.START_NEW && swaps.failsHalfway.getAsBoolean()) {
            return Optional.of("Port 8080 is in use\n" + StartupProgress.HALF_STARTED);
        }
        return !address.equals(companion) && machine(address).process == Software.NONE
                ? Optional.of("OutOfMemoryError")
                : Optional.empty();
    }

    @Override
    public boolean isStopped(String address) {
        return seesProcesses
                && (address.equals(companion)
                        ? !companionRuns
                        : machine(address).process == Software.NONE);
    }

    void run(CommandName name, String address) throws StepFailedException {
        String command = name.key() + " " + address;
        boolean stopsNothing =
                name.key().startsWith("stop-")
                        && (address.equals(companion)
                                ? !companionRuns
                                : machine(address).process != software(name));
        if (failing.contains(name.key()) || failing.contains(command) || stopsNothing) {
            throw new StepFailedException(command + " ended with exit code 1");
        }
        if (name.isHook()) {
            change(command, () -> apply(name, machine(address)));
            return;
        }
        change(
                command,
                () -> {
                    commands.add(command);
                    if (address.equals(companion)) {
                        setCompanion(name == CommandName.START_COMPANION);
                    } else {
                        apply(name, machine(address));
                    }
                    advance(random.nextInt(3_000));
                });
    }

    void setCompanion(boolean runs) {
        forbid(runs && companionRuns, "second companion");
        forbid(runs && !schemaApplied, "old schema");
        companionRuns = runs;
        companionAnswersAtMs = nowMs + 20_000;
        companionIsStale = machines.stream().noneMatch(one -> one.process == Software.CATAMARAN);
    }

    private static Software software(CommandName name) {
        return name.key().endsWith("nacos1")
                ? Software.NACOS_1
                : name.key().endsWith("nacos2") ? Software.NACOS_2 : Software.CATAMARAN;
    }

    private void apply(CommandName name, Machine machine) {
        switch (name) {
            case CHECK_NODE,
                    PROVE_NACOS2,
                    BACKUP_RUNNING,
                    BACKUP_DATABASE,
                    START_COMPANION,
                    STOP_COMPANION -> {}
            case BEFORE_NODE -> machine.getsTraffic = false;
            case AFTER_NODE -> {
                forbid(!answers(machine), "clients were sent to a stopped server");
                machine.getsTraffic = true;
            }
            case SCHEMA -> schemaApplied = true;
            case STOP_NACOS1, STOP_CATAMARAN, STOP_NACOS2 -> stop(machine);
            case START_NACOS1, START_CATAMARAN, START_NACOS2 -> start(machine, software(name));
            case BACKUP_HOME -> stopped(machine).backedUp = true;
            case PREPARE_CATAMARAN -> stopped(machine);
            case PREPARE_NACOS2 -> stopped(machine).handedOver = true;
            case PREPARE_RETURN -> stopped(machine).handedOver = false;
            case PREPARE_NACOS1 -> stopped(machine).hasMemberState = false;
            case PACK_RECORDS -> packed = stopped(machine).records;
            case UNPACK_RECORDS -> stopped(machine).records = packed;
            default -> throw new AssertionError(name + " needs its step");
        }
    }

    Machine stopped(Machine machine) {
        forbid(machine.process != Software.NONE, "the home of a running server was used");
        return machine;
    }

    void stop(Machine machine) {
        restarts.stops(machine);
        if (answers(machine) && !swaps.offline) {
            boolean alone = answering().size() < machines.size();
            forbid(alone && !mayStopAll, "a second server was stopped");
            forbid(alone && phase != Phase.LEGACY, "members were stopped outside LEGACY");
            // an undo stops the very server that has just joined
            forbid(
                    !mayStopAll
                            && nowMs - lastJoinMs < SETTLE_MS
                            && machine.answersAtMs != lastJoinMs,
                    "no time to settle");
            forbid(
                    hasHooks && !mayStopAll && machine.getsTraffic,
                    "a server with traffic was stopped");
            requirePausedChecks(machine);
            boolean otherNacos =
                    machines.stream()
                            .anyMatch(one -> one != machine && one.process == Software.NACOS_1);
            if (machine.process == Software.NACOS_1 && machines.size() > 1) {
                forbid(machine == leader && otherNacos, "the leader did not go last");
                forbid(!otherNacos && !companionRuns, "nobody serves configuration");
                forbid(!otherNacos && companionIsStale, "the companion has old configs");
                forbid(!otherNacos && !configGoesToCompanion, "config writes still go to Nacos");
            }
        }
        machine.process = Software.NONE;
        machine.checks = storedChecks;
        machine.repair();
        turnedOffByOperator.remove(machine.address);
        coldStart |= machines.stream().allMatch(one -> one.process == Software.NONE);
        restarts.offline &= !coldStart;
        clientWrites();
    }

    private void requirePausedChecks(Machine changing) {
        for (Machine other : answering()) {
            forbid(
                    other != changing && other.process != Software.CATAMARAN && other.checks,
                    other.address + " expires live instances");
        }
    }

    void start(Machine machine, Software software) {
        forbid(machine.process != Software.NONE, "a second server was started on one home");
        switch (software) {
            case CATAMARAN ->
                    forbid(!machine.backedUp || machine.handedOver, "no backup or no data");
            case NACOS_2 ->
                    forbid(phase != Phase.FINALIZED || !machine.handedOver, "2.x too early");
            default -> forbid(machine.hasMemberState || phase != Phase.LEGACY, "1.x too early");
        }
        if (!mayStopAll) {
            requirePausedChecks(machine);
        }
        if (software == Software.NACOS_2) {
            machine.version = "2.5.1";
        }
        forbid(software == Software.NACOS_2 && storedChecks, "2.x expires instances as it starts");
        launch(machine, software);
    }

    void launch(Machine machine, Software software) {
        machine.process = software;
        machine.starts++;
        content.withoutFiles.remove(machine.address);
        if (probesAtStart && software != Software.CATAMARAN) {
            setUncheckedHealth(false);
            probed.add(machine.address);
        }
        if (replaysDeletionOfLock) {
            withoutLock.add(machine.address);
        }
        machine.answersAtMs =
                machine.hangsAtStart ? Long.MAX_VALUE : nowMs + 2_000 + random.nextInt(40_000);
        machine.hasMemberState |= software == Software.CATAMARAN && !machine.hangsAtStart;
        restarts.starts(machine);
        lastJoinMs = machine.hangsAtStart ? nowMs : machine.answersAtMs;
    }

    void forbid(boolean happened, String what) {
        if (happened) {
            violations.add(
                    what
                            + ", at "
                            + commands.stream().reduce("the start", (earlier, later) -> later));
        }
    }

    @Override
    public ContentClient content() {
        return content;
    }

    @Override
    public boolean refusesWhileStopped() {
        return !runsInContainers;
    }

    @Override
    public List<String> bootProblems() {
        return bootProblems;
    }

    @Override
    public Set<String> databaseDigests() {
        return content.digests();
    }
}
