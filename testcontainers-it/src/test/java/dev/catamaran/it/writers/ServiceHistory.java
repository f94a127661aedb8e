package dev.catamaran.it.writers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.Call;
import dev.catamaran.history.FinalView;
import dev.catamaran.history.Finding;
import dev.catamaran.history.History;
import dev.catamaran.history.HistoryChecker;
import dev.catamaran.history.Outcome;
import dev.catamaran.history.Value;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.registry.digest.Digest;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What clients did to one service, for the history checker. Each instance is registered once and
 * removed at most once, in one attempt each. Any thread may write.
 */
public final class ServiceHistory {

    /** A server gives up on a write within 6 s; five times that, and a loss is a loss. */
    static final long LATE_NS = 30_000_000_000L;

    private static final String PATH = "/v1/ns/instance";
    private static final Value THERE = Value.version(1);

    private final History history = new History();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final ServiceKey service;

    /** The history of a service of the public namespace; an empty group is the default one. */
    public ServiceHistory(String group, String name) {
        this.service = ServiceKey.of("", group, name);
    }

    /** Registers an instance through a member; whether that was acknowledged. */
    public boolean register(ServerNode member, String ip) {
        return note(member.address(), ip, true, () -> send(member, "POST", ip));
    }

    /** Removes an instance through a member; whether that was acknowledged. */
    public boolean remove(ServerNode member, String ip) {
        return note(member.address(), ip, false, () -> send(member, "DELETE", ip));
    }

    /** Makes a call that registers or removes an instance; whether it was acknowledged. */
    public boolean note(String member, String ip, boolean registers, BooleanSupplier call) {
        long startNs = System.nanoTime();
        boolean done = call.getAsBoolean();
        history.add(
                new Call.Write(
                        key(ip),
                        registers ? 1 : 2,
                        1,
                        registers ? THERE : Value.ABSENT,
                        member,
                        startNs,
                        System.nanoTime(),
                        done ? Outcome.ACKNOWLEDGED : Outcome.UNKNOWN));
        acknowledged.addAndGet(done ? 1 : 0);
        return done;
    }

    /** Whether this member's own copy has the instance; false if the member does not answer. */
    public boolean isShownBy(ServerNode member, String ip) {
        try {
            NacosApi.Reply reply = member.api().get(PATH, instance(ip));
            return reply.isOk() && reply.text().contains("\"" + ip + "\"");
        } catch (IOException down) {
            return false;
        }
    }

    private Map<String, String> instance(String ip) {
        Map<String, String> instance = new HashMap<>(named());
        instance.putAll(Map.of("ip", ip, "port", "80", "ephemeral", "false"));
        return instance;
    }

    /** Only {@code ok} counts: real servers pass some failures on with status 200. */
    private boolean send(ServerNode member, String method, String ip) {
        try {
            NacosApi.Reply reply = member.api().send(method, PATH, instance(ip));
            return reply.isOk() && reply.text().equals("ok");
        } catch (IOException down) {
            return false;
        }
    }

    /** Changes that were acknowledged so far. */
    public int acknowledged() {
        return acknowledged.get();
    }

    /** What the history checker finds wrong with a copy that has instances at these addresses. */
    public List<Finding> judge(String where, Collection<String> ips) {
        Map<InstanceKey, List<Value>> seen = new HashMap<>();
        ips.forEach(ip -> seen.computeIfAbsent(key(ip), key -> new ArrayList<>()).add(THERE));
        FinalView view = new FinalView(where, System.nanoTime(), seen);
        return new HistoryChecker(LATE_NS)
                .judge(history.calls(), List.of(view)).stream()
                        .filter(finding -> finding.kind().fatal())
                        .toList();
    }

    /** The same of the list that a member answers. */
    public List<Finding> judge(ServerNode member) throws IOException {
        return judge(
                member.toString(),
                hosts(member).valueStream().map(host -> host.path("ip").asString("")).toList());
    }

    /** The history checker finds nothing on any member, and their lists have one digest. */
    public void assertWhole(List<ServerNode> members) throws IOException {
        assertThat(acknowledged()).as("acknowledged changes of %s", service.name()).isPositive();
        Map<String, Digest> digests = new TreeMap<>();
        for (ServerNode member : members) {
            assertThat(judge(member).stream().map(Finding::text)).isEmpty();
            digests.put(member.toString(), Digests.ofListed(service, hosts(member)));
        }
        assertThat(Set.copyOf(digests.values())).as("one digest in %s", digests).hasSize(1);
    }

    private JsonNode hosts(ServerNode member) throws IOException {
        NacosApi.Reply reply = member.api().get(PATH + "/list", named());
        if (!reply.isOk()) {
            throw new IOException(member + " answered " + reply);
        }
        return JsonMapper.shared().readTree(reply.text()).path("hosts");
    }

    private Map<String, String> named() {
        return Map.of("serviceName", service.name(), "groupName", service.group());
    }

    private InstanceKey key(String ip) {
        return new InstanceKey(service, ip, 80, "");
    }
}
