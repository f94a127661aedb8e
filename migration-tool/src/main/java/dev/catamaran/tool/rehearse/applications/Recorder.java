package dev.catamaran.tool.rehearse.applications;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Host;
import dev.catamaran.history.instances.Recording.Listing;
import dev.catamaran.history.instances.Recording.Outage;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.RecordingBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Collects what all providers do and all consumers see. */
final class Recorder extends RecordingBuilder {

    private final LongSupplier clockMs;
    private final Set<List<String>> received = ConcurrentHashMap.newKeySet();

    Recorder(LongSupplier clockMs) {
        super(true);
        this.clockMs = clockMs;
    }

    long nowMs() {
        return clockMs.getAsLong();
    }

    synchronized void pushed(String subscriber, String service, Map<String, Boolean> health) {
        long nowMs = nowMs();
        add(subscriber, Role.CONSUMER, service, new Span(nowMs, nowMs), health);
    }

    void polled(String poller, String service, long requestedMs, Map<String, Boolean> health) {
        add(poller, Role.CATAMARAN, service, new Span(requestedMs, nowMs()), health);
    }

    private void add(
            String observer, Role role, String service, Span call, Map<String, Boolean> health) {
        List<Host> hosts =
                health.entrySet().stream()
                        .map(one -> new Host(one.getKey(), one.getValue()))
                        .toList();
        add(new Listing(observer, role, service, call, hosts));
        received.add(List.of(observer, service));
    }

    boolean hasList(String observer, String service) {
        return received.contains(List.of(observer, service));
    }

    synchronized Recording recording(List<Outage> outages) {
        return build(nowMs(), List.of(), outages);
    }
}
