package dev.catamaran.tool.upgrade.impact;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.upgrade.callers.AccessLog;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.NodeState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Completes the evidence for {@link CallerImpact}, and says which part could not be read. */
public record ImpactCheck(
        UsageClient servers, ClusterState cluster, Set<String> accepted, boolean hasAdapter) {
    /** Each address costs one call, which the server passes to all its peers. */
    private static final int MAX_CLIENTS = 500;

    public CheckResult run(
            List<String> targets,
            Map<ContentKey, String> content,
            List<Client> clients,
            List<InstanceRecord> instances,
            AccessLog log) {
        List<NodeState> nacos =
                cluster.nodes().stream().filter(node -> node.release().isPresent()).toList();
        if (nacos.isEmpty()) {
            return CheckResult.NOTHING;
        }
        String address = nacos.get(0).address();
        List<String> gaps = new ArrayList<>();
        List<Usage.Listener> listeners = List.of();
        // permissions are judged unless the server is known to ignore them
        boolean authEnabled = true;
        try {
            authEnabled = servers.requiresLogin(address);
            if (!content.isEmpty()) {
                listeners =
                        servers.listeners(address, clients.stream().limit(MAX_CLIENTS).toList());
            }
        } catch (IOException e) {
            gaps.add(CheckResult.CALLERS + "the config listeners are unknown: " + e.getMessage());
        }
        if (clients.size() > MAX_CLIENTS) {
            gaps.add(
                    CheckResult.CALLERS
                            + "the config listeners of only %d clients were read."
                                    .formatted(MAX_CLIENTS));
        }
        List<String> running = nacos.stream().map(NodeState::version).distinct().toList();
        boolean missesCallers = !log.gaps().isEmpty();
        List<LoggedCall> counted = new ArrayList<>();
        for (NodeState node : missesCallers ? nacos : List.<NodeState>of()) {
            try {
                counted.addAll(servers.countedCalls(node.address()));
            } catch (IOException e) {
                gaps.add(
                        "The counters of %s cannot be read: %s"
                                .formatted(node.address(), e.getMessage()));
            }
        }
        Usage usage =
                new Usage(
                        content,
                        log.calls(),
                        listeners,
                        authEnabled,
                        instances,
                        clients,
                        counted,
                        missesCallers,
                        hasAdapter);
        return CallerImpact.assess(running, targets, usage, accepted).withNotes(gaps);
    }
}
