package dev.catamaran.tool.rehearse.applications;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * One application: a client of its own that offers several services at one address. A 2.x
 * connection holds only one instance per service, so every address needs its own client. Used by
 * one thread at a time.
 */
final class Provider {

    /** Nothing connects to it: members do not probe ephemeral instances. */
    private static final int PORT = 8080;

    /** A 1.4 client that is shut down sends the heartbeats that fall due for this long. */
    private static final long LAST_BEATS_MS = 3_000;

    private final Generation generation;
    private final NamingClient client;
    private final String ip;
    private final Recorder recorder;
    private final List<InstanceLife> live = new ArrayList<>();

    Provider(Generation generation, NamingClient client, String ip, Recorder recorder) {
        this.generation = generation;
        this.client = client;
        this.ip = ip;
        this.recorder = recorder;
    }

    NamingClient client() {
        return client;
    }

    void register(List<String> services) throws IOException {
        for (String service : services) {
            long begunMs = recorder.nowMs();
            Retry.run(describe("register", service), () -> client.register(service, ip, PORT));
            InstanceLife instance =
                    new InstanceLife(
                            service, ip + ":" + PORT, generation, begunMs, recorder.nowMs(), null);
            live.add(instance);
            recorder.record(instance);
        }
    }

    /** Deregisters every instance. Those that cannot be deregistered die. */
    void stop() throws IOException {
        try {
            while (!live.isEmpty()) {
                InstanceLife instance = live.get(0);
                String service = instance.service();
                long begunMs = recorder.nowMs();
                // from the first attempt on the instance is not live, whatever the outcome
                live.set(0, ended(instance, false, begunMs, begunMs + Retry.LIMIT.toMillis()));
                Retry.run(
                        describe("deregister", service),
                        () -> client.deregister(service, ip, PORT));
                live.remove(0);
                ended(instance, true, begunMs, recorder.nowMs());
            }
        } finally {
            die();
        }
    }

    /** Ends heartbeats, or drops the connection, without deregistering. */
    void die() throws IOException {
        long begunMs = recorder.nowMs();
        // recorded first, since a 1.4 client takes several seconds more to end its idle threads
        endAll(begunMs, begunMs + LAST_BEATS_MS);
        client.close();
        if (generation == Generation.V2) {
            endAll(begunMs, recorder.nowMs());
        }
        live.clear();
    }

    private void endAll(long begunMs, long doneMs) {
        for (InstanceLife instance : live) {
            ended(instance, false, Math.min(begunMs, instance.liveUntilMs()), doneMs);
        }
    }

    private InstanceLife ended(
            InstanceLife instance, boolean deregistered, long begunMs, long doneMs) {
        InstanceLife ended = instance.ended(new InstanceLife.End(deregistered, begunMs, doneMs));
        recorder.record(ended);
        return ended;
    }

    private String describe(String verb, String service) {
        return "a %s client could not %s %s in %s".formatted(generation.label(), verb, ip, service);
    }
}
