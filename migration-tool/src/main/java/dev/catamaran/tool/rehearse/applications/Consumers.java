package dev.catamaran.tool.rehearse.applications;

import dev.catamaran.tool.live.admin.MemberApi;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Subscribers of both generations, and a poller for each member, since subscribers choose their
 * member and might leave one out. Every list they receive is recorded.
 */
final class Consumers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Consumers.class);

    private static final int SUBSCRIBERS_PER_GENERATION = 2;
    private static final long POLL_EVERY_MS = 1_000;

    private final List<String> members;
    private final String group;
    private final List<String> services;
    private final Recorder recorder;
    private final MemberApi api = new MemberApi();
    private final ScheduledExecutorService pollers;
    private final List<String> started = new ArrayList<>();

    Consumers(List<String> members, String group, List<String> services, Recorder recorder) {
        this.members = List.copyOf(members);
        this.group = group;
        this.services = services;
        this.recorder = recorder;
        this.pollers = Executors.newScheduledThreadPool(members.size(), Clients::daemon);
    }

    void start(Clients clients) throws IOException {
        for (String member : members) {
            String poller = add("the poller of " + member);
            pollers.scheduleWithFixedDelay(
                    () -> poll(poller, member), 0, POLL_EVERY_MS, TimeUnit.MILLISECONDS);
        }
        for (int i = 1; i <= SUBSCRIBERS_PER_GENERATION; i++) {
            String old = add("1.x subscriber " + i);
            recorder.addConsumer1x(old);
            subscribe(old, clients.connect(Generation.V1));
            subscribe(add("2.x subscriber " + i), clients.connect(Generation.V2));
        }
    }

    /** Names a consumer that has no list of some service yet. */
    Optional<String> withoutList() {
        for (String service : services) {
            for (String consumer : started) {
                if (!recorder.hasList(consumer, service)) {
                    return Optional.of(consumer + " has no list of " + service);
                }
            }
        }
        return Optional.empty();
    }

    private String add(String consumer) {
        started.add(consumer);
        return consumer;
    }

    private void subscribe(String consumer, NamingClient client) throws IOException {
        for (String service : services) {
            Retry.run(
                    consumer + " could not subscribe to " + service,
                    () ->
                            client.subscribe(
                                    service, got -> recorder.pushed(consumer, service, got)));
        }
    }

    private void poll(String poller, String member) {
        try {
            for (String service : services) {
                long requestedMs = recorder.nowMs();
                recorder.polled(poller, service, requestedMs, api.health(member, group, service));
            }
        } catch (IOException e) {
            // the member is down or still loading; a client would ask another
            LOG.debug("no list from {}", member, e);
        }
    }

    @Override
    public void close() {
        pollers.shutdownNow();
        api.close();
    }
}
