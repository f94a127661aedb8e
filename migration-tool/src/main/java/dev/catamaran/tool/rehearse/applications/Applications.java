package dev.catamaran.tool.rehearse.applications;

import dev.catamaran.history.instances.EphemeralJudge;
import dev.catamaran.history.instances.Recording.Outage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Runs providers and consumers against a cluster and judges them. Driven by one thread. */
public final class Applications implements AutoCloseable {

    private static final String GROUP = "REHEARSAL_APPLICATIONS";
    private static final List<String> SERVICES =
            IntStream.range(0, 10).mapToObj(i -> "application-" + i).toList();

    private final Recorder recorder;
    private final Clients clients;
    private final Providers providers;
    private final Consumers consumers;

    /**
     * Applications that have not started.
     *
     * @param members {@code ip:port} of each
     * @throws IOException if the 2.x client is missing
     */
    public Applications(List<String> members, LongSupplier clockMs) throws IOException {
        this.recorder = new Recorder(clockMs);
        this.clients = new Clients(ClientLibraries.besideTool(), members, GROUP);
        this.providers = new Providers(clients, SERVICES, recorder);
        this.consumers = new Consumers(members, GROUP, SERVICES, recorder);
    }

    /**
     * Starts the providers, the consumers, and then the replacement of providers.
     *
     * @throws IOException if a client cannot register or subscribe
     */
    public void start() throws IOException {
        // providers first: a 1.x subscriber polls an empty service less and less often
        providers.start();
        consumers.start(clients);
        providers.beginReplacements();
    }

    /** Names a consumer that has no list of some service yet. */
    public Optional<String> consumerWithoutList() {
        return consumers.withoutList();
    }

    /**
     * Lets one last 1.x provider die; later ones deregister. Its instances take 30 s to expire,
     * which can then pass during the remaining steps.
     */
    public void windDown() {
        providers.windDown();
    }

    /** Winds down, if that has not happened, and replaces no more providers. Consumers go on. */
    public void endReplacements() {
        providers.endReplacements();
    }

    /** Says what must still happen before every instance can be judged. */
    public Optional<String> undecided(List<Outage> outages) {
        if (providers.isBusy()) {
            return Optional.of("a provider is still starting or ending");
        }
        return new EphemeralJudge(recorder.recording(outages))
                .undecided()
                .map(which -> "no verdict on " + which);
    }

    /** The first call of a provider that failed for good. */
    public Optional<String> failure() {
        return providers.failure();
    }

    /** Judges everything up to now. */
    public ApplicationReport report(List<Outage> outages) {
        return ApplicationReport.of(recorder.recording(outages));
    }

    @Override
    public void close() {
        providers.close();
        consumers.close();
        clients.close();
    }
}
