package dev.catamaran.tool.upgrade;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.NodeState;
import dev.catamaran.tool.upgrade.plan.RecordChanges;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Stores;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.SwapClient;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** What the rolling and the single way add to a {@link SimulatedCluster}. */
final class SimulatedSwaps implements SwapClient {
    private final SimulatedCluster cluster;

    /** The targets of the route, and that of its current job. */
    List<String> releases = List.of();

    String target = "";

    /** What the platform knows of a server that no longer starts. */
    Optional<String> targetOfSilentServer = Optional.empty();

    List<Client> clients = List.of();
    Stores stores = Stores.CLOSED;

    /** The 1.x store of a cluster that serves from its 2.x store. */
    RegistryTable unused = RegistryTable.EMPTY;

    /** Without that, a single server returns with only the records from before its upgrade. */
    boolean filesHoldRecords = true;

    /** Whether a returning single server has its services only in its files, as Nacos 1.4 can. */
    boolean returnsUnloaded;

    /** Whether it lists those services, but without their instances. */
    boolean listsUnloaded;

    final Set<ServiceKey> unloaded = new HashSet<>();
    final Set<Canary> unloadedCanaries = new HashSet<>();

    /** Its servers never open their port. */
    String hangingRelease = "";

    /** Whether the later release has logged a failed start, and runs on. */
    BooleanSupplier failsHalfway = () -> false;

    /** The release that each server has last reported to its peers. */
    private final Map<String, String> reported = new HashMap<>();

    String releaseWithAnotherKey = "";

    final Set<String> reloaded = new HashSet<>();

    /** A node's data before it was copied for a later release. */
    private record Home(String release, RegistryTable records, String copiedFor) {}

    private final Map<String, Home> homes = new HashMap<>();

    boolean offline;

    /** The node whose later release never opens its port. */
    String hangingNode = "";

    /** A node on Derby whose later release opens its port only after a second election. */
    String nodeThatMissesElection = "";

    /** A node on Derby whose peers all miss the election, so that it stays in its warm-up. */
    String nodeThatStartsAlone = "";

    /** A node on Derby that ends during its next {@link #badStarts} starts. */
    String nodeThatFindsNoLeader = "";

    int badStarts;

    /** Whether the driver has left a server of 2.x nothing to convert. */
    private boolean hasConvertedBetas;

    /** How long a server on Derby writes its config files, once it has heard of a leader. */
    long dumpMs;

    /** What the conversion of the data does besides. */
    Runnable conversion = () -> {};

    /** The driver's last export, which is the only source for Nacos 1.3.2. */
    RegistryTable exported = RegistryTable.EMPTY;

    private final Map<String, RegistryTable> packed = new HashMap<>();
    private long launchedAtMs;
    private RegistryTable merged = RegistryTable.EMPTY;

    SimulatedSwaps(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    boolean usesDerby() {
        return !(nodeThatMissesElection + nodeThatStartsAlone + nodeThatFindsNoLeader).isEmpty();
    }

    private void launch(SimulatedCluster.Machine machine) {
        cluster.launch(machine, software(machine.version));
        if (machine.address.equals(nodeThatFindsNoLeader)
                && machine.version.equals(target)
                && badStarts-- > 0) {
            machine.process = Software.NONE;
        }
    }

    private boolean missesElection(SimulatedCluster.Machine machine) {
        return machine.address.equals(nodeThatMissesElection)
                || !(nodeThatStartsAlone.isEmpty() || machine.address.equals(nodeThatStartsAlone));
    }

    boolean isInWarmUp(SimulatedCluster.Machine machine) {
        return machine.address.equals(nodeThatStartsAlone)
                && machine.version.equals(target)
                && cluster.machines.stream()
                        .allMatch(peer -> peer == machine || peer.answersAtMs > cluster.nowMs());
    }

    /** The raft group whose leader a server shows. */
    String shownGroup() {
        return usesDerby() ? "nacos_config" : NodeState.LEGACY_GROUP;
    }

    /** A server that converts a shared database at the same time as another one hangs. */
    private boolean isDatabaseBeingConverted() {
        List<SimulatedCluster.Machine> running =
                cluster.machines.stream().filter(one -> one.process != Software.NONE).toList();
        return !usesDerby()
                && !hasConvertedBetas
                && !running.isEmpty()
                && running.stream().allMatch(one -> one.answersAtMs > cluster.nowMs());
    }

    void transferConfigLeader(String successor) {
        SimulatedCluster.Machine next = cluster.machine(successor);
        if (next != cluster.leader) {
            for (SimulatedCluster.Machine waiting :
                    cluster.machines.stream().filter(this::missesElection).toList()) {
                if (waiting.answersAtMs == Long.MAX_VALUE) {
                    waiting.answersAtMs = cluster.nowMs() + dumpMs;
                } else if (waiting.answersAtMs > cluster.nowMs()) {
                    cluster.content.withoutFiles.add(waiting.address);
                }
            }
            cluster.leader = next;
        }
    }

    static Software software(String release) {
        return Software.valueOf("NACOS_" + release.charAt(0));
    }

    void begin(String release, String... supplied) {
        releases = List.of(supplied);
        target = releases.isEmpty() ? "" : releases.get(0);
        for (SimulatedCluster.Machine machine : cluster.machines) {
            machine.version = release;
            machine.process = software(release);
            machine.hasMemberState = true;
            for (int i = 0; i < 10; i++) {
                cluster.restarts.connections.put(machine.address + "/" + i, machine.address);
            }
        }
    }

    /** Clients only add instances, so the newest copy is the largest. */
    Set<String> merge(List<String> addresses) {
        merged =
                addresses.stream()
                        .map(packed::get)
                        .max(Comparator.comparing(RegistryTable::instanceCount))
                        .orElseThrow();
        return merged.entries().values().stream()
                .flatMap(entry -> entry.instances().keySet().stream())
                .map(Object::toString)
                .collect(Collectors.toSet());
    }

    private void applyOffline(CommandName name, SimulatedCluster.Machine machine, Step step) {
        // each target has its own copy of the earlier data
        homes.values().removeIf(one -> !one.copiedFor().equals(step.to()));
        Home home = homes.get(machine.address);
        if (name.key().matches("(pack|prepare|return|put)-.*")) {
            cluster.machines.forEach(cluster::stopped);
        }
        switch (name) {
            case STOP_OLD, STOP_NEW -> cluster.stop(machine);
            case PACK_OLD ->
                    packed.put(
                            machine.address,
                            step.from().equals("1.3.2")
                                    ? exported
                                    : home == null ? machine.records : home.records());
            case PACK_NEW -> packed.put(machine.address, machine.records);
            case PREPARE_NEW -> {
                homes.putIfAbsent(
                        machine.address, new Home(machine.version, machine.records, step.to()));
                machine.records = merged;
                conversion.run();
            }
            case RETURN_PACKED ->
                    homes.computeIfPresent(
                            machine.address,
                            (any, old) -> new Home(old.release(), merged, old.copiedFor()));
            case PUT_BACK -> {
                if (homes.remove(machine.address) != null) {
                    machine.records = home.records();
                    machine.version = home.release();
                }
            }
            case START_NEW, START_OLD -> {
                boolean isNew = name == CommandName.START_NEW;
                cluster.forbid(
                        homes.size() != (isNew ? cluster.machines.size() : 0),
                        "a server started before all had their data");
                if (machine.process == Software.NONE) {
                    machine.version = isNew ? step.to() : machine.version;
                    machine.hangsAtStart =
                            isNew
                                    && (isDatabaseBeingConverted()
                                            || machine.address.equals(hangingNode)
                                            || missesElection(machine));
                    // the commands of one round take at most 3 s each
                    cluster.forbid(
                            isNew
                                    && usesDerby()
                                    && cluster.machines.stream()
                                                    .filter(one -> one.process != Software.NONE)
                                                    .count()
                                            == 1
                                    && cluster.nowMs() - launchedAtMs > 3_000,
                            "a server on Derby had to answer without a majority");
                    launchedAtMs = cluster.nowMs();
                    // each keeps its raft log, or all have the same snapshot
                    cluster.coldStart = false;
                    launch(machine);
                }
            }
            case CONVERT_CONFIGS, RETURN_CONFIGS -> {
                cluster.machines.forEach(cluster::stopped);
                hasConvertedBetas = step.to().startsWith("2.");
            }
            default -> throw new AssertionError(name);
        }
    }

    void apply(CommandName name, SimulatedCluster.Machine machine, Step step) {
        if (offline) {
            applyOffline(name, machine, step);
            return;
        }
        boolean single = cluster.machines.size() == 1;
        Home home = homes.get(machine.address);
        switch (name) {
            case STOP_OLD, STOP_NEW -> {
                cluster.forbid(!single && !stores.isClosed(), "a stop during the double write");
                cluster.forbid(
                        machine.process != Software.NONE
                                && machine.version.equals(step.to())
                                        != (name == CommandName.STOP_NEW),
                        "the wrong server was stopped");
                cluster.stop(machine);
            }
            case PREPARE_NEW ->
                    homes.put(
                            machine.address,
                            new Home(step.from(), cluster.stopped(machine).records, step.to()));
            case STOP_SAME -> cluster.stop(machine);
            case START_SAME -> {
                if (machine.process == Software.NONE) {
                    start(machine, machine.version);
                }
            }
            case RETURN_DERBY -> cluster.stopped(machine);
            case CONVERT_CONFIGS, RETURN_CONFIGS -> {
                // the simulated content has one default namespace for all releases
            }
            case RETURN_RECORDS -> {
                if (home != null && filesHoldRecords) {
                    homes.put(
                            machine.address,
                            new Home(
                                    home.release(),
                                    cluster.stopped(machine).records,
                                    home.copiedFor()));
                }
            }
            case START_NEW -> {
                cluster.forbid(
                        home == null || !home.copiedFor().equals(step.to()),
                        "a later release started without a copy");
                start(machine, step.to());
            }
            case START_OLD -> {
                if (returnsUnloaded) {
                    unloaded.addAll(cluster.acknowledged.entries().keySet());
                    unloadedCanaries.add(Canary.FIRST);
                }
                if (single && home != null) {
                    machine.records = home.records();
                    if (!filesHoldRecords) {
                        cluster.acknowledged = home.records();
                        cluster.canaries.remove(Canary.FIRST);
                    }
                }
                start(
                        machine,
                        home != null && home.copiedFor().equals(step.to())
                                ? home.release()
                                : machine.version);
            }
            default -> throw new AssertionError(name);
        }
    }

    void start(SimulatedCluster.Machine machine, String release) {
        cluster.forbid(
                cluster.machines.size() > 1 && cluster.storedChecks,
                "a starting server expires instances");
        cluster.forbid(
                release.startsWith("2.")
                        && reported.values().stream().filter(one -> one.startsWith("3.")).count()
                                >= 3,
                "a server returned to peers that lock it out");
        if (!release.equals(hangingRelease)
                || cluster.restarts.access(machine.address) != TrafficControl.Access.HTTP_PEERS) {
            reported.put(machine.address, release);
        }
        cluster.stopped(machine).version = release;
        machine.hangsAtStart = release.equals(hangingRelease) || missesElection(machine);
        launch(machine);
    }

    @Override
    public Stores stores(String address) throws IOException {
        cluster.reach(address);
        return stores;
    }

    @Override
    public RegistryTable store1x(String address, RegistryTable known) throws IOException {
        cluster.reach(address);
        return stores.servesFrom2x() ? unused : cluster.acknowledged;
    }

    @Override
    public void write(String address, RecordChanges changes) throws IOException {
        cluster.reach(address);
        cluster.forbid(
                !unloaded.isEmpty() && cluster.checksAreOn(address),
                "a service was probed before it had its own health checker");
        cluster.change(
                "a write",
                () -> {
                    changes.services().forEach(one -> unloaded.remove(one.key()));
                    cluster.acknowledged = changed(cluster.acknowledged, changes);
                    cluster.replicate();
                });
    }

    private static RegistryTable changed(RegistryTable table, RecordChanges changes) {
        RegistryTable result = table;
        for (InstanceKey key : changes.removals()) {
            result = result.without(key);
        }
        for (InstanceRecord instance : changes.instances()) {
            result = result.with(instance);
        }
        return result;
    }

    @Override
    public void closeDoubleWrite(String address) throws IOException {
        cluster.reach(address);
        cluster.change(
                "the close",
                () -> {
                    cluster.forbid(!stores.servesFrom2x(), "the store that serves was dropped");
                    stores = Stores.CLOSED;
                });
    }

    @Override
    public List<String> namespaceConflicts(String address, boolean synced) {
        return List.of();
    }

    @Override
    public boolean takesTokenOf(String address, String issuer) throws IOException {
        return !cluster.reach(address).version.equals(releaseWithAnotherKey);
    }

    @Override
    public void reloadConfigs(String address) throws IOException {
        if (address.equals(cluster.companion)) {
            cluster.companionIsStale &=
                    cluster.machines.stream().noneMatch(one -> one.process == Software.CATAMARAN);
            return;
        }
        reloaded.add(address + " " + cluster.reach(address).version);
    }

    @Override
    public void reloadConfigsIf2x(String address) throws IOException {
        if (cluster.reach(address).version.startsWith("2.")) {
            reloadConfigs(address);
        }
    }

    @Override
    public void storeSwitch(String address, String name, String value) throws IOException {
        if (name.equals("healthCheckEnabled")) {
            cluster.storeChecks(address, Boolean.parseBoolean(value));
        }
    }

    @Override
    public String listedRelease(String address, String peer) throws IOException {
        cluster.reach(address);
        return reported.getOrDefault(peer, "");
    }

    RegistryTable loaded(RegistryTable stored) {
        return unloaded.isEmpty()
                ? stored
                : RegistryTable.of(
                        stored.entries().values().stream()
                                .filter(one -> listsUnloaded || !unloaded.contains(one.key()))
                                .map(
                                        one ->
                                                unloaded.contains(one.key())
                                                        ? ServiceEntry.of(one.service())
                                                        : one)
                                .toList());
    }
}
