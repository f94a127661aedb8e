package dev.catamaran.it;

import dev.catamaran.history.Call;
import dev.catamaran.history.FinalView;
import dev.catamaran.history.Finding;
import dev.catamaran.history.History;
import dev.catamaran.history.HistoryChecker;
import dev.catamaran.history.Outcome;
import dev.catamaran.history.Value;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The client of the baselines, the same for real servers and ours: plain registrations in one
 * service, one attempt each, judged by the history checker.
 */
final class Registrations implements AutoCloseable {

    /** In none of the groups that are compared whole. */
    private static final ServiceKey SERVICE = ServiceKey.of("", "baselines", "wr-0");

    private static final Map<String, String> NAMED =
            Map.of("serviceName", "wr-0", "groupName", "baselines");

    /** A server gives up on a write within 6 s; five times that, and a loss is a loss. */
    private static final long LATE_NS = 30_000_000_000L;

    /**
     * The client that was measured wrote twice a second for five minutes; rolls are quicker here.
     */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final History history = new History();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicInteger attempts = new AtomicInteger();
    private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);
    private volatile boolean ends;

    /** Registers a new instance; whether that was acknowledged. */
    boolean register(ServerNode node) {
        int number = attempts.getAndIncrement();
        String ip = "10.9.%d.%d".formatted(number / 250, 1 + number % 250);
        Map<String, String> instance = new HashMap<>(NAMED);
        instance.putAll(Map.of("ip", ip, "port", "80", "ephemeral", "false"));
        long startNs = System.nanoTime();
        boolean done;
        try {
            NacosApi.Reply reply = node.api().send("POST", "/v1/ns/instance", instance);
            done = reply.isOk() && reply.text().equals("ok");
        } catch (IOException down) {
            done = false;
        }
        Outcome outcome = done ? Outcome.ACKNOWLEDGED : Outcome.UNKNOWN;
        history.add(
                new Call.Write(
                        key(ip),
                        1,
                        1,
                        Value.version(1),
                        node.address(),
                        startNs,
                        System.nanoTime(),
                        outcome));
        acknowledged.addAndGet(done ? 1 : 0);
        return done;
    }

    /** From now on registers at one member after the other, whatever that is about. */
    void goRound(List<ServerNode> nodes) {
        Runnable round =
                () -> {
                    for (int n = 0; !ends; n++) {
                        register(nodes.get(n % nodes.size()));
                        LockSupport.parkNanos(PAUSE.toNanos());
                    }
                };
        writing = CompletableFuture.runAsync(round, task -> new Thread(task, "writer").start());
    }

    int acknowledged() {
        return acknowledged.get();
    }

    /** What is wrong with the list of a member. */
    List<Finding> judge(ServerNode node) throws IOException {
        NacosApi.Reply reply = node.api().get("/v1/ns/instance/list", NAMED);
        if (!reply.isOk()) {
            throw new IOException(node + " answered " + reply);
        }
        Map<InstanceKey, List<Value>> seen = new HashMap<>();
        for (JsonNode host : JsonMapper.shared().readTree(reply.text()).path("hosts")) {
            seen.computeIfAbsent(key(host.path("ip").asString("")), key -> new ArrayList<>())
                    .add(Value.version(1));
        }
        FinalView view = new FinalView(node.toString(), System.nanoTime(), seen);
        return new HistoryChecker(LATE_NS)
                .judge(history.calls(), List.of(view)).stream()
                        .filter(finding -> finding.kind().fatal())
                        .toList();
    }

    /** What was acknowledged and is on none of these members. */
    Set<InstanceKey> lostOnAll(List<ServerNode> nodes) throws IOException {
        Set<InstanceKey> lost = new HashSet<>(history.calls().stream().map(Call::record).toList());
        for (ServerNode node : nodes) {
            lost.retainAll(
                    judge(node).stream()
                            .filter(finding -> finding.kind() == Finding.Kind.LOST)
                            .map(Finding::record)
                            .toList());
        }
        return lost;
    }

    private static InstanceKey key(String ip) {
        return new InstanceKey(SERVICE, ip, 80, "");
    }

    /** Ends {@link #goRound} with the write that is under way. */
    void stop() {
        ends = true;
        writing.join();
    }

    @Override
    public void close() {
        stop();
    }
}
