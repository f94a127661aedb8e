package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.Scenario.Option;
import dev.catamaran.tool.upgrade.Setup.Data;
import dev.catamaran.tool.upgrade.Setup.Server;
import dev.catamaran.tool.upgrade.SimulatedCluster.Machine;
import dev.catamaran.tool.upgrade.plan.Software;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Makes a {@link SimulatedCluster} follow the processes of a {@link Setup}. Servers and data
 * changes append lines to a file in their data folder, by which the next server's data is judged.
 */
public final class SimulatedProcesses {

    public static final String RECORDS = "naming/records";

    /** Only a single server writes this file. */
    public static final String DERBY = "derby-data/configs";

    private record Write(String address, String release, String line) {}

    /** Servers of this release never open their port. */
    String hanging = "";

    private final SimulatedCluster cluster;
    private final Setup setup;
    private final Scenario scenario;
    private final SimulatedLog log;
    private final Map<String, Server> running = new HashMap<>();
    private final Map<String, Data> lastData = new HashMap<>();
    private final Set<String> unplanned = new HashSet<>();
    private final List<Write> writes = new ArrayList<>();

    /** The records of a data folder whose last write is this line. */
    private final Map<String, RegistryTable> stored = new HashMap<>();

    SimulatedProcesses(SimulatedCluster cluster, Setup setup, Scenario scenario) {
        this.cluster = cluster;
        this.setup = setup;
        this.scenario = scenario;
        this.log = new SimulatedLog(cluster, scenario);
    }

    /** Takes the place of each server's own writes in an offline upgrade. */
    public SimulatedLog log() {
        return log;
    }

    /** Accepts the present processes without a restart in the cluster. */
    void adopt() throws IOException {
        for (Machine machine : cluster.machines) {
            adopt(machine);
        }
    }

    void adopt(Machine machine) throws IOException {
        Server server = setup.server(machine.address).orElseThrow();
        running.put(machine.address, server);
        receiveFromLeader(machine, server);
        log.requireWrites(machine, server);
        requireLastWrite(machine, server, write -> write.release().equals(server.release()));
    }

    /** Without claims, a new pod starts empty, and gets the writes from its peers. */
    private void receiveFromLeader(Machine machine, Server server) throws IOException {
        Data earlier = lastData.put(machine.address, server.data());
        if (scenario.has(Option.NO_CLAIMS)
                && earlier != null
                && server.data().read(RECORDS).isEmpty()) {
            String own = server.release().equals(scenario.to()) ? "set-aside\n" : "";
            server.data().write(RECORDS, returnRecords(earlier.read(RECORDS), own));
        }
    }

    /** Follows a stop that the driver has not made. Of the next start, only the data is judged. */
    public void followUnplannedStop(String address) throws IOException {
        int known = cluster.violations.size();
        follow();
        cluster.violations.subList(known, cluster.violations.size()).clear();
        // Nacos itself expires the edits of the clients that had to reconnect
        cluster.restarts.editsExpireAtMs.clear();
        unplanned.add(address);
    }

    /** Stops and starts the simulated servers whose processes have changed. */
    public void follow() throws IOException {
        for (Machine machine : cluster.machines) {
            Optional<Server> now = setup.server(machine.address);
            Optional<Server> before = Optional.ofNullable(running.get(machine.address));
            if (!now.map(Server::process).equals(before.map(Server::process))) {
                if (before.isPresent()) {
                    lastWrite(machine, write -> write.release().equals(before.get().release()))
                            .ifPresent(line -> stored.put(line, machine.records));
                    running.remove(machine.address);
                    cluster.stop(machine);
                }
                if (now.isPresent()) {
                    start(machine, now.get());
                }
            }
        }
        if (scenario.way() == Strategy.STAGED
                && setup.server(cluster.companion).isPresent() != cluster.companionRuns) {
            cluster.setCompanion(!cluster.companionRuns);
        }
    }

    /** Has every server that answers write to its data, which makes each earlier copy stale. */
    void write() throws IOException {
        if (scenario.way() == Strategy.OFFLINE) {
            log.write(running);
            return;
        }
        for (Machine machine : cluster.machines) {
            if (cluster.answers(machine)) {
                Server server = running.get(machine.address);
                String line = "write " + writes.size() + " by " + server.release();
                writes.add(new Write(machine.address, server.release(), line));
                stored.put(line, machine.records);
                append(server.data(), line);
                if (scenario.way() == Strategy.SINGLE) {
                    server.data().write(DERBY, line);
                }
            }
        }
    }

    /**
     * Adds the servers' writes that only the later records have, as {@code return-records} does.
     */
    public static String returnRecords(String later, String old) {
        return old
                + later.lines()
                        .filter(line -> line.startsWith("write ") && !old.contains(line + "\n"))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
    }

    static void append(Data data, String line) throws IOException {
        data.write(RECORDS, data.read(RECORDS) + line + "\n");
    }

    private Optional<String> lastWrite(Machine machine, Predicate<Write> counts) {
        return writes.stream()
                .filter(write -> write.address().equals(machine.address))
                .filter(counts)
                .map(Write::line)
                .reduce((earlier, later) -> later);
    }

    private void requireLastWrite(Machine machine, Server server, Predicate<Write> counts)
            throws IOException {
        String text = server.data().read(RECORDS);
        lastWrite(machine, counts)
                .ifPresent(
                        line ->
                                cluster.forbid(
                                        !text.contains(line + "\n"),
                                        "%s runs at %s on data without %s"
                                                .formatted(
                                                        server.release(), machine.address, line)));
    }

    private void start(Machine machine, Server server) throws IOException {
        if (scenario.way() == Strategy.ROLLING) {
            receiveFromLeader(machine, server);
        }
        List<String> lines = server.data().read(RECORDS).lines().toList();
        machine.records =
                lines.stream()
                        .filter(stored::containsKey)
                        .map(stored::get)
                        .reduce(RegistryTable.EMPTY, (earlier, later) -> later);
        running.put(machine.address, server);
        lastData.put(machine.address, server.data());
        switch (scenario.way()) {
            case STAGED -> startStaged(machine, server, lines);
            case OFFLINE -> startOffline(machine, server, lines);
            case ROLLING, SINGLE -> startSwapped(machine, server, lines);
        }
        append(server.data(), "opened by " + server.release());
    }

    private void startStaged(Machine machine, Server server, List<String> lines)
            throws IOException {
        Software software =
                server.release().equals(Setup.MEMBER)
                        ? Software.CATAMARAN
                        : SimulatedSwaps.software(server.release());
        // a member that returns gets the writes of Nacos 2.x from its peers
        requireLastWrite(
                machine,
                server,
                write ->
                        software == Software.NACOS_1
                                ? write.release().equals(scenario.from())
                                : !write.release().equals(scenario.to()));
        int member = lines.lastIndexOf("opened by " + Setup.MEMBER);
        machine.handedOver =
                software == Software.NACOS_2 && lines.lastIndexOf("rebuild-logs") > member;
        machine.hasMemberState &=
                software != Software.NACOS_1 || member > lines.lastIndexOf("for-nacos1");
        machine.hangsAtStart = server.release().equals(hanging);
        cluster.start(machine, software);
        if (software != Software.CATAMARAN) {
            machine.version = server.release();
        }
    }

    private void requireOwnFiles(Server server, List<String> lines) {
        if (!server.release().equals(scenario.from())) {
            cluster.forbid(!lines.contains("set-aside"), "a later release started without a copy");
        } else if (!scenario.from().equals(scenario.to())) {
            cluster.forbid(
                    lines.contains("set-aside") || lines.contains("opened by " + scenario.to()),
                    "an earlier release started on the files of a later one");
        }
    }

    private void startOffline(Machine machine, Server server, List<String> lines)
            throws IOException {
        requireOwnFiles(server, lines);
        log.requireWrites(machine, server);
        cluster.forbid(
                running.values().stream().anyMatch(one -> !one.release().equals(server.release())),
                "two releases ran together");
        // the log has judged the data
        machine.records = cluster.acknowledged;
        machine.version = server.release();
        machine.hangsAtStart = server.release().equals(hanging);
        cluster.launch(machine, SimulatedSwaps.software(server.release()));
        if (scenario.has(Option.DERBY)) {
            openPortsWithMajority(machine);
        }
    }

    /** A server on Derby opens its port only once a majority has started. */
    private void openPortsWithMajority(Machine started) {
        if (running.size() * 2 <= cluster.machines.size()) {
            started.answersAtMs = Long.MAX_VALUE;
            return;
        }
        cluster.machines.stream()
                .filter(one -> running.containsKey(one.address))
                .forEach(one -> one.answersAtMs = Math.min(one.answersAtMs, started.answersAtMs));
    }

    private void startSwapped(Machine machine, Server server, List<String> lines)
            throws IOException {
        requireOwnFiles(server, lines);
        requireLastWrite(
                machine,
                server,
                write ->
                        write.release().equals(scenario.from())
                                || server.release().equals(scenario.to()));

        if (scenario.way() == Strategy.SINGLE) {
            cluster.forbid(
                    !lastWrite(machine, write -> true)
                            .orElseThrow()
                            .equals(server.data().read(DERBY)),
                    server.release() + " started on a stale Derby database");
            requireLastWrite(machine, server, write -> true);
        }
        cluster.swaps.hangingRelease = hanging;
        int known = cluster.violations.size();
        cluster.swaps.start(machine, server.release());
        if (unplanned.remove(machine.address)) {
            cluster.violations.subList(known, cluster.violations.size()).clear();
        }
    }

    /**
     * Records an action of {@code catamaran upgrade home} in the folder that it has produced. The
     * set-up itself copies and moves the files.
     *
     * @param input for {@code unpack}, what {@code pack} has returned
     */
    public String changeData(String action, Data data, String input) throws IOException {
        requireStopped(action, data);
        if (action.equals("pack")) {
            return data.read(RECORDS)
                    .lines()
                    .filter(stored::containsKey)
                    .reduce("", (earlier, later) -> later);
        }
        cluster.forbid(
                action.equals("unpack") && !stored.containsKey(input), "unpack got no records");
        append(data, action.equals("unpack") ? input : action);
        return "";
    }

    public void requireStopped(String action, Data data) throws IOException {
        follow();
        cluster.forbid(
                running.values().stream().anyMatch(server -> server.data().equals(data)),
                action + " used the data of a running server");
    }

    /** Records that {@code catamaran schema apply} has run. */
    public void schemaApplied() {
        cluster.schemaApplied = true;
    }

    /** Runs {@code catamaran schema convert}, which changes the tenant only in an outage. */
    public void configsConverted(List<String> arguments) {
        List<String> releases =
                arguments.stream()
                        .filter(one -> one.matches("--(from|to)=.*"))
                        .map(one -> one.replaceFirst(".*=", ""))
                        .toList();
        assertThat(releases).hasSize(2).doesNotContain("");
        if (!releases.stream().allMatch(Trait.NACOS_3::test)) {
            assertThat(running).as("the servers during %s", arguments).isEmpty();
        }
    }

    boolean runs(String address) {
        return running.containsKey(address)
                || (address.equals(cluster.companion) && cluster.companionRuns);
    }

    public Phase phase() {
        return cluster.phase;
    }

    /** Whether the server of a node has opened its port. */
    public boolean answers(String address) {
        return cluster.answers(cluster.machine(address));
    }

    /** What {@code catamaran} reads from the servers' database. */
    public Set<String> databaseDigests() {
        return cluster.databaseDigests();
    }
}
