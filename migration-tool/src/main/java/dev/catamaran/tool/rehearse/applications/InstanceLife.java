package dev.catamaran.tool.rehearse.applications;

import org.jspecify.annotations.Nullable;

/**
 * One acknowledged ephemeral instance, from its registration to its end. An address is never used
 * twice in a service.
 *
 * @param address {@code ip:port}
 * @param registeringMs when the first attempt to register began
 * @param registeredMs when the registration was acknowledged
 * @param end null while the instance is live
 */
record InstanceLife(
        String service,
        String address,
        Generation generation,
        long registeringMs,
        long registeredMs,
        @Nullable End end) {

    /**
     * How an instance ended. Between the two times it may be listed or not.
     *
     * @param deregistered whether a deregistration was acknowledged; if not, the application died
     * @param begunMs when the application began to end the instance
     * @param doneMs when the deregistration was acknowledged, or the client had fallen silent
     */
    record End(boolean deregistered, long begunMs, long doneMs) {}

    InstanceLife ended(End how) {
        return new InstanceLife(service, address, generation, registeringMs, registeredMs, how);
    }

    long liveUntilMs() {
        return end == null ? Long.MAX_VALUE : end.begunMs();
    }

    boolean isLiveAt(long atMs) {
        return registeredMs <= atMs && atMs < liveUntilMs();
    }

    String name() {
        return "%s instance %s of %s".formatted(generation.label(), address, service);
    }
}
