package dev.catamaran.it.writers;

import dev.catamaran.history.Call;
import dev.catamaran.history.FinalView;
import dev.catamaran.history.History;
import dev.catamaran.history.Outcome;
import dev.catamaran.history.Value;
import dev.catamaran.it.server.NacosApi;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client of one seat with a service of its own: real servers overwrite what another wrote into
 * the same list at the same moment. It registers, changes and removes, one attempt each, and leaves
 * a record alone once it does not know what became of it.
 */
final class SeatWriter {

    private static final String PATH = "/v1/ns/instance";
    private static final Duration PAUSE = Duration.ofMillis(150);

    /** A seat without a server refuses everything; its client need not ask so often. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

    /** From so many instances on, as many go as come: 1.x writes the whole list each time. */
    private static final int MANY = 40;

    /**
     * Nobody listens at these instances. Nacos 2.x writes a change of health as a whole record,
     * which undoes a client's change of the same moment. So only one instance in so many is
     * registered as healthy, for the health checks to change, and the client leaves it alone.
     */
    private static final int FLIPPING_EVERY = 20;

    private final NacosApi seat;
    private final String address;
    private final ServiceKey service;
    private final History history;
    private final Random random;
    private final Thread thread;

    /** The version that was acknowledged last of each record; 0 for one that was removed. */
    private final Map<InstanceKey, Long> known = new HashMap<>();

    private final List<InstanceKey> open = new ArrayList<>();

    private final List<InstanceKey> records = new ArrayList<>();
    private long operations;
    private volatile int acknowledged;
    private volatile boolean ends;
    private volatile String lastAnswer = "none yet";

    SeatWriter(String address, String service, History history, long seed) {
        this.address = address;
        this.seat = new NacosApi(address);
        this.service = ServiceKey.of("", "", service);
        this.history = history;
        this.random = new Random(seed);
        this.thread = new Thread(this::run, "writer-" + service);
        this.thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    int acknowledged() {
        return acknowledged;
    }

    String service() {
        return service.name();
    }

    private void run() {
        while (!ends) {
            boolean done = write();
            LockSupport.parkNanos((done ? PAUSE : PAUSE_AFTER_FAILURE).toNanos());
        }
    }

    /** One change; nobody judges while it is under way. */
    private synchronized boolean write() {
        if (ends) {
            return true;
        }
        InstanceKey record =
                open.isEmpty() || random.nextInt(open.size() < MANY ? 2 : 3) == 0
                        ? made()
                        : open.get(random.nextInt(open.size()));
        long last = known.getOrDefault(record, 0L);
        boolean removes = last > 0 && random.nextInt(2) == 0;
        Value value = removes ? Value.ABSENT : Value.version(last + 1);
        long startNs = System.nanoTime();
        Outcome outcome = send(removes ? "DELETE" : "POST", record, last + 1);
        operations++;
        history.add(
                new Call.Write(
                        record,
                        operations,
                        1,
                        value,
                        address,
                        startNs,
                        System.nanoTime(),
                        outcome));
        boolean done = outcome == Outcome.ACKNOWLEDGED;

        if (!done || removes) {
            open.remove(record);
        } else {
            known.put(record, last + 1);
        }
        acknowledged += done ? 1 : 0;
        return done;
    }

    private InstanceKey made() {
        int number = records.size();
        String ip =
                "127.%d.%d.%d"
                        .formatted(18 + number / 62_500, number / 250 % 250, 1 + number % 250);
        InstanceKey record = new InstanceKey(service, ip, 80, "");
        records.add(record);
        if (number % FLIPPING_EVERY != FLIPPING_EVERY - 1) {
            open.add(record);
        }
        return record;
    }

    /** Only {@code ok} counts: real servers pass some failures on with status 200. */
    private Outcome send(String method, InstanceKey record, long version) {
        Map<String, String> parameters =
                Map.of(
                        "serviceName",
                        service.name(),
                        "ip",
                        record.ip(),
                        "port",
                        "80",
                        "ephemeral",
                        "false",
                        "healthy",
                        Boolean.toString(!open.contains(record)),
                        "weight",
                        Long.toString(version),
                        "metadata",
                        "{\"version\":\"" + version + "\"}");
        try {
            NacosApi.Reply reply = seat.send(method, PATH, parameters);
            lastAnswer = reply.toString();
            return reply.isOk() && reply.text().equals("ok")
                    ? Outcome.ACKNOWLEDGED
                    : Outcome.UNKNOWN;
        } catch (IOException e) {
            lastAnswer = e.toString();
            return Outcome.UNKNOWN;
        }
    }

    /** What the member of another client shows of the records of this one. */
    JsonNode listedBy(SeatWriter other) throws IOException {
        NacosApi.Reply reply =
                other.seat.get(PATH + "/list", Map.of("serviceName", service.name()));
        if (!reply.isOk()) {
            throw new IOException(other.address + " answered " + reply);
        }
        return JsonMapper.shared().readTree(reply.text()).path("hosts");
    }

    /** The same for the history checker. */
    FinalView view(SeatWriter other, JsonNode hosts) {
        Map<InstanceKey, List<Value>> seen = new HashMap<>();
        for (JsonNode host : hosts) {
            InstanceKey record = Digests.keyOf(service, host);
            seen.computeIfAbsent(record, key -> new ArrayList<>()).add(value(host));
        }
        return new FinalView(service.name() + " at " + other.address, System.nanoTime(), seen);
    }

    /** A state as it was written whole, or what is wrong with it. */
    private static Value value(JsonNode host) {
        long version = host.path("metadata").path("version").asLong(-1);
        return version > 0
                        && host.path("weight").asDouble(-1) == version
                        && host.path("enabled").asBoolean(false)
                        && !host.path("ephemeral").asBoolean(true)
                ? Value.version(version)
                : new Value.Foreign(host.toString());
    }

    /** Ends after what it is doing, and removes what is there of its own. */
    synchronized void removeOwn() {
        ends = true;
        try {
            // only what is listed: a server of 2.0 stops its group at the removal of what is not
            // there
            view(this, listedBy(this)).seen().keySet().forEach(record -> send("DELETE", record, 1));
        } catch (IOException e) {
            System.err.println("NOT REMOVED, the instances of " + service() + ": " + e);
        }
    }

    /** Ends after what it is doing. */
    synchronized void end() {
        ends = true;
        seat.close();
    }

    @Override
    public String toString() {
        return address + " (last answer: " + lastAnswer + ")";
    }
}
