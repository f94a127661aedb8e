package dev.catamaran.tool.rehearse.applications;

import dev.catamaran.history.instances.Lifetime;
import dev.catamaran.history.instances.Lifetime.Ending;
import dev.catamaran.history.instances.Recording.Span;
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
    private final List<Lifetime> live = new ArrayList<>();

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
            Lifetime instance =
                    Lifetime.registered(
                            service,
                            ip + ":" + PORT,
                            generation.holder(),
                            new Span(begunMs, recorder.nowMs()));
            live.add(instance);
            recorder.add(instance);
        }
    }

    /** Deregisters every instance. Those that cannot be deregistered die. */
    void stop() throws IOException {
        try {
            while (!live.isEmpty()) {
                Lifetime instance = live.get(0);
                String service = instance.service();
                long begunMs = recorder.nowMs();
                // from the first attempt on the instance is not live, whatever the outcome
                live.set(
                        0,
                        ended(instance, Ending.CRASHED, begunMs, begunMs + Retry.LIMIT.toMillis()));
                Retry.run(
                        describe("deregister", service),
                        () -> client.deregister(service, ip, PORT));
                live.remove(0);
                ended(instance, Ending.DEREGISTERED, begunMs, recorder.nowMs());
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
        for (Lifetime instance : live) {
            ended(instance, Ending.CRASHED, Math.min(begunMs, instance.end().from()), doneMs);
        }
    }

    private Lifetime ended(Lifetime instance, Ending how, long begunMs, long doneMs) {
        Lifetime ended = instance.ended(how, new Span(begunMs, doneMs));
        recorder.add(ended);
        return ended;
    }

    private String describe(String verb, String service) {
        return "a %s client could not %s %s in %s".formatted(generation.label(), verb, ip, service);
    }
}
