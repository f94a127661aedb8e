package dev.catamaran.tool.upgrade.impact;

import dev.catamaran.tool.live.nacos.replay.MetricNames;
import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.release.GeneratedDifferences;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.callers.AccessLog;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.callers.RouteCounters;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.plan.NodeState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Completes the evidence for {@link CallerImpact}, and says which part could not be read. */
public record ImpactCheck(
        UsageClient servers,
        ClusterState cluster,
        Set<String> accepted,
        boolean hadAdapter,
        boolean hasAdapter) {
    /** Each address costs one call, which the server passes to all its peers. */
    private static final int MAX_CLIENTS = 500;

    private static final int MAX_CONFIGS = 300;

    public CheckResult run(
            List<String> targets,
            Map<ContentKey, String> content,
            List<Client> clients,
            Optional<Inventory> inventory,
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
            gaps.add(CheckResult.NOT_COMPARED + "the config listeners: " + e.getMessage());
        }
        if (clients.size() > MAX_CLIENTS) {
            gaps.add(
                    CheckResult.NOT_COMPARED
                            + "the config listeners of all but the first %d clients."
                                    .formatted(MAX_CLIENTS));
        }
        List<String> running = nacos.stream().map(NodeState::version).distinct().toList();
        boolean missesCallers = !log.gaps().isEmpty();
        List<LoggedCall> counted = new ArrayList<>();
        Set<String> metrics = new TreeSet<>();
        for (NodeState node : missesCallers ? nacos : nacos.subList(0, 1)) {
            try {
                String page = servers.metrics(node.address());
                metrics.addAll(MetricNames.of(page));
                counted.addAll(missesCallers ? RouteCounters.parse(page) : List.of());
            } catch (IOException e) {
                gaps.add(
                        CheckResult.NOT_COMPARED
                                + "the metrics of %s: %s"
                                        .formatted(node.address(), e.getMessage()));
            }
        }
        List<LoggedCall> calls =
                log.calls().stream()
                        .filter(
                                call ->
                                        running.stream()
                                                .anyMatch(release -> mayServe(release, call)))
                        .toList();
        try {
            calls = withContentTypes(address, calls);
        } catch (IOException e) {
            gaps.add(CheckResult.NOT_COMPARED + "the configs' content types: " + e.getMessage());
        }
        Usage usage =
                new Usage(
                        content,
                        calls,
                        listeners,
                        authEnabled,
                        inventory.stream().flatMap(Inventory::instances).toList(),
                        inventory.map(Inventory::services).orElse(List.of()),
                        clients,
                        metrics,
                        counted,
                        missesCallers,
                        hasAdapter);
        return CallerImpact.assess(running, targets, usage, accepted).withNotes(gaps);
    }

    /** A log can reach back to an earlier release, whose routes the running one has lost. */
    private boolean mayServe(String release, LoggedCall call) {
        String route = CallerImpact.route(call);
        return !Trait.LACKS_V1_API.test(release)
                || !route.matches("\\S+ /v[12]/.*")
                || new GeneratedDifferences(release, release, hadAdapter).route(route)
                        != GeneratedDifferences.Route.REMOVED;
    }

    /** Repeats the logged reads of configs, since a log does not show an answer's headers. */
    private List<LoggedCall> withContentTypes(String address, List<LoggedCall> calls)
            throws IOException {
        Map<ReadRequest, String> types = new HashMap<>();
        List<LoggedCall> typed = new ArrayList<>();
        for (LoggedCall call : calls) {
            ReadRequest read = new ReadRequest(call.path(), call.parameters());
            boolean readsConfig =
                    call.method().equals("GET")
                            && call.status() == 200
                            && read.config().isPresent()
                            && read.canBeReplayed();
            if (readsConfig && !types.containsKey(read) && types.size() < MAX_CONFIGS) {
                types.put(read, servers.contentType(address, read));
            }
            String type = readsConfig ? types.getOrDefault(read, "") : "";
            typed.add(type.isEmpty() ? call : call.with("servedAs", type));
        }
        return typed;
    }
}
