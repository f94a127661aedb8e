package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import dev.catamaran.tool.upgrade.process.Ssh;
import dev.catamaran.tool.upgrade.traffic.Bash;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Reaches the hosts over ssh, for their packet filters and timers. */
final class HostNetworks implements PacketFilter.Nodes {

    private final ProgramRunner programs;
    private final Ssh ssh;
    private final Hosts hosts;
    private final Map<String, List<String>> ownAddresses = new ConcurrentHashMap<>();

    HostNetworks(ProgramRunner programs, Ssh ssh, Hosts hosts) {
        this.programs = programs;
        this.ssh = ssh;
        this.hosts = hosts;
    }

    @Override
    public Optional<PacketFilter.Network> network(String address) {
        return Optional.of(new PacketFilter.Network(shell(address), ""));
    }

    @Override
    public Bash shell(String address) {
        String destination = hosts.at(address).orElseThrow().ssh();
        return Bash.of(
                programs,
                ssh.command(destination, "bash -s"),
                input -> ssh.input(destination, input));
    }

    @Override
    public String remedy(String address) {
        return "install nftables or iptables, and let the driver's user run nft by adding this line with visudo: %s ALL=(root) NOPASSWD: /usr/sbin/nft"
                .formatted(userAt(address));
    }

    private String userAt(String address) {
        try {
            return Facts.parse(shell(address).run("echo \"user=$(id -un)\"")).text("user");
        } catch (IOException unknown) {
            return "USER";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "USER";
        }
    }

    /** A host with several addresses may call from another one than it is listed by. */
    @Override
    public Set<String> peers() throws IOException, InterruptedException {
        Set<String> peers = new TreeSet<>();
        for (Hosts.Host host : hosts.machines()) {
            peers.add(HostNames.resolve(host.ip()).getHostAddress());
            if (!ownAddresses.containsKey(host.ssh())) {
                String output = shell(host.address()).run("echo \"addresses=$(hostname -I)\"");
                Stream<String> words =
                        Stream.of(Facts.parse(output).text("addresses").split(" ", -1));
                ownAddresses.put(
                        host.ssh(), words.filter(word -> word.matches("[0-9a-f.:]+")).toList());
            }
        }
        ownAddresses.values().forEach(peers::addAll);
        return peers;
    }
}
