package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.file.Node;
import dev.catamaran.tool.upgrade.node.PortProbe;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs {@code upgrade ports} on all nodes at once: each listens until the last has answered. */
final class PortsCheck {

    /** The JSON of {@code upgrade ports}. */
    record Answer(List<Integer> inUse, List<String> unreachable) {}

    private PortsCheck() {}

    static List<Finding> run(Map<RemoteHost, Facts> nodes, ClusterState cluster)
            throws InterruptedException {
        List<Finding> findings = new ArrayList<>();
        Map<RemoteHost, Process> running = new LinkedHashMap<>();
        try {
            for (RemoteHost node : nodes.keySet()) {
                HostAction call = node.call(action(node, nodes.keySet()));
                Process process = node.programs().open(call.command());
                running.put(node, process);
                call.script().writeTo(process.getOutputStream());
                process.getOutputStream().flush();
            }
            for (Map.Entry<RemoteHost, Process> started : running.entrySet()) {
                RemoteHost node = started.getKey();
                Facts facts = requireNonNull(nodes.get(node));
                findings.addAll(judge(node, facts, cluster, read(started.getValue())));
                companionUnreachable(node).ifPresent(findings::add);
            }
        } catch (IOException e) {
            findings.add(
                    Finding.of("", "ports-unchecked", e, "repair that, and run the check again"));
        } finally {
            for (Process process : running.values()) {
                end(process);
            }
        }
        return findings;
    }

    /** Firewall rules by source can let the nodes through, and not the driver. */
    private static Optional<Finding> companionUnreachable(RemoteHost node) {
        Optional<Member> companion = node.companion().flatMap(Member::parse);
        if (companion.isEmpty() || PortProbe.connects(companion.get(), companion.get().port())) {
            return Optional.empty();
        }
        String evidence =
                "this machine cannot connect to the companion's address " + companion.get();
        String remedy = "open that port for the machine that runs the driver";
        return Optional.of(new Finding(node.host().address(), "port-blocked", evidence, remedy));
    }

    private static List<String> action(RemoteHost self, Collection<RemoteHost> nodes) {
        List<String> action = new ArrayList<>(List.of("ports"));
        for (RemoteHost node : nodes) {
            String option = node.equals(self) ? "--self=" : "--peer=";
            action.add(option + node.host().address());
            node.companion().ifPresent(companion -> action.add(option + companion));
        }
        return action;
    }

    private static Answer read(Process process) throws IOException {
        StringBuilder text = new StringBuilder();
        BufferedReader out = process.inputReader(UTF_8);
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            text.append(line).append('\n');
            if (line.startsWith("{")) {
                break;
            }
        }
        return HostsCheck.answer(new Output(0, text.toString(), ""), Answer.class);
    }

    /** The ports must be free again before a server is started. */
    private static void end(Process process) throws InterruptedException {
        try {
            process.getOutputStream().close();
            process.waitFor(10, TimeUnit.SECONDS);
        } catch (IOException endedAlready) {
            // then its ports are free
        } finally {
            process.destroy();
        }
    }

    private static List<Finding> judge(
            RemoteHost node, Facts facts, ClusterState cluster, Answer answer) {
        String address = node.host().address();
        Member server = Member.parse(address).orElseThrow();
        List<Integer> needed = new ArrayList<>();
        if (!facts.text("pid").isEmpty() && !cluster.node(address).runsRelease(Trait.SERVES_GRPC)) {
            needed.addAll(List.of(server.port() + 1000, server.port() + 1001));
        }
        Member companion =
                Member.parse(node.file().companion().map(Node::address).orElse(address))
                        .orElseThrow();
        if (node.hasCompanion() && !facts.is("runs-catamaran-companion")) {
            List.of(-1000, 0, 1000, 1001).forEach(offset -> needed.add(companion.port() + offset));
        }
        needed.retainAll(answer.inUse());
        List<Finding> findings = new ArrayList<>();
        if (!needed.isEmpty()) {
            String also = node.hasCompanion() ? " or the companion " + companion : "";
            String evidence =
                    "the next server%s needs %s, where a program listens".formatted(also, needed);
            String remedy =
                    "stop that program; for a port of the companion, give the companion another"
                            + " address";
            findings.add(new Finding(address, "port-in-use", evidence, remedy));
        }
        List<String> blocked = new ArrayList<>(answer.unreachable());
        if (!companion.equals(server)) {
            // no other server speaks raft with the companion
            blocked.remove(companion.raft());
        }
        if (!blocked.isEmpty()) {
            String evidence = "it cannot connect to " + String.join(", ", blocked);
            String remedy = "open these ports between the nodes";
            findings.add(new Finding(address, "port-blocked", evidence, remedy));
        }
        return findings;
    }
}
