package dev.catamaran.tool.upgrade;

import static dev.catamaran.tool.upgrade.SimulatedProcesses.RECORDS;

import dev.catamaran.tool.upgrade.Setup.Data;
import dev.catamaran.tool.upgrade.Setup.Server;
import dev.catamaran.tool.upgrade.SimulatedCluster.Machine;
import dev.catamaran.tool.upgrade.port.TrafficControl.Access;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The raft log of a cluster in an offline upgrade. Each write reaches only a majority, so the
 * stopped servers hold different data. A line in a server's data stands for a write and all earlier
 * ones, and is also what that server packs.
 */
public final class SimulatedLog {

    private record Write(String line, String release, List<String> servers, Set<String> keys) {}

    private final SimulatedCluster cluster;
    private final Scenario scenario;
    private final List<Write> writes = new ArrayList<>();

    SimulatedLog(SimulatedCluster cluster, Scenario scenario) {
        this.cluster = cluster;
        this.scenario = scenario;
    }

    /** Acknowledges a write if a majority answers. The servers take turns at missing one. */
    void write(Map<String, Server> running) throws IOException {
        List<String> servers =
                cluster.machines.stream()
                        .filter(cluster::answers)
                        .map(machine -> machine.address)
                        .collect(Collectors.toCollection(ArrayList::new));
        int majority = cluster.machines.size() / 2 + 1;
        if (servers.size() < majority) {
            return;
        }
        String release = running.get(servers.get(0)).release();
        if (release.equals(scenario.to()) && !hasHadClients(release, servers)) {
            return;
        }
        if (servers.size() > majority && !writes.isEmpty()) {
            servers.remove(writes.size() % servers.size());
        }
        Set<String> keys =
                cluster.acknowledged.entries().values().stream()
                        .flatMap(entry -> entry.instances().keySet().stream())
                        .map(Object::toString)
                        .collect(Collectors.toSet());
        String line = "write " + writes.size() + " by " + release;
        writes.add(new Write(line, release, servers, keys));
        for (String address : servers) {
            SimulatedProcesses.append(running.get(address).data(), line);
        }
    }

    private boolean hasHadClients(String release, List<String> servers) {
        return writes.get(writes.size() - 1).release().equals(release)
                || servers.stream()
                        .anyMatch(one -> cluster.restarts.access(one) == Access.EVERYONE);
    }

    /** The index of the newest write in this text; -1 if it has none. */
    private int position(String text) {
        List<String> lines = text.lines().toList();
        int position = writes.size() - 1;
        while (position >= 0 && !lines.contains(writes.get(position).line())) {
            position--;
        }
        return position;
    }

    /**
     * A server must have the writes that it has acknowledged itself, and those of the other
     * release. Its peers can send it the rest.
     */
    void requireWrites(Machine machine, Server server) throws IOException {
        int position = position(server.data().read(RECORDS));
        for (Write write : writes.subList(position + 1, writes.size())) {
            cluster.forbid(
                    write.servers().contains(machine.address)
                            || !write.release().equals(server.release()),
                    "%s runs at %s on data without %s"
                            .formatted(server.release(), machine.address, write.line()));
        }
    }

    /** What {@code pack-old} and {@code pack-new} print. */
    public String pack(Data data) throws IOException {
        int position = position(data.read(RECORDS));
        if (position < 0) {
            throw new IOException("the folder holds no data of a Nacos cluster");
        }
        return writes.get(position).line();
    }

    /** Adds the merged archive to a data folder. */
    public void unpack(String archive, Data data) throws IOException {
        cluster.forbid(position(archive) < 0, "a server got no merged data");
        SimulatedProcesses.append(data, archive);
    }

    /** Writes the newest of these servers' archives, and returns its persistent instances. */
    Set<String> merge(Path job, List<String> addresses) throws IOException {
        int newest = -1;
        for (String address : addresses) {
            String archive = Files.readString(CommandProcess.packedFile(job, address));
            newest = Math.max(newest, position(archive));
        }
        Files.writeString(CommandProcess.mergedFile(job), writes.get(newest).line());
        return writes.get(newest).keys();
    }
}
