package dev.catamaran.tool.rehearse.applications;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Collects the history from the threads of all providers and consumers. */
final class Recorder {

    private final LongSupplier clockMs;
    private final Map<String, InstanceLife> instances = new LinkedHashMap<>();
    private final List<ReceivedList> lists = new ArrayList<>();

    Recorder(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    long nowMs() {
        return clockMs.getAsLong();
    }

    /** Adds an instance, or replaces what was known of it. */
    synchronized void record(InstanceLife instance) {
        instances.put(instance.name(), instance);
    }

    synchronized void pushed(ListConsumer consumer, String service, Map<String, Boolean> health) {
        long nowMs = nowMs();
        lists.add(new ReceivedList(consumer, service, nowMs, nowMs, health));
    }

    synchronized void polled(
            ListConsumer consumer, String service, long requestedMs, Map<String, Boolean> health) {
        lists.add(new ReceivedList(consumer, service, requestedMs, nowMs(), health));
    }

    synchronized ApplicationHistory history(List<Outage> outages) {
        return new ApplicationHistory(List.copyOf(instances.values()), lists, outages, nowMs());
    }
}
