package dev.catamaran.history.instances;

import dev.catamaran.history.instances.Recording.Span;
import java.util.function.LongFunction;

/**
 * What the owner of one instance did. An address is registered once in a service and never used
 * again.
 *
 * @param registration the call; it ends at {@link Recording#NEVER} unless it was acknowledged
 * @param end the deregistration, likewise, or the application's death
 * @param switchOff an operator's call that disabled the instance
 * @param switchOn an operator's call that enabled it again
 */
public record Lifetime(
        String service,
        String address,
        Holder holder,
        Span registration,
        Ending ending,
        Span end,
        Span switchOff,
        Span switchOn,
        Route route) {

    /** What keeps an instance registered. */
    public enum Holder {
        HEARTBEATS,
        CONNECTION,
        PERSISTENT
    }

    public enum Ending {
        NONE,
        DEREGISTERED,
        /** The process ended: its heartbeats stop and its connection is closed. */
        CRASHED,
        /** The machine went silent: its connection stays open. */
        HOST_LOST
    }

    /** Which of the two writes of a persistent instance were sent to a Nacos 1.x server. */
    public record Route(boolean registeredAtNacos1, boolean deregisteredAtNacos1) {
        public static final Route UNKNOWN = new Route(false, false);
    }

    public static Lifetime registered(String service, String address, Holder holder, Span call) {
        return new Lifetime(
                service,
                address,
                holder,
                call,
                Ending.NONE,
                Span.NONE,
                Span.NONE,
                Span.NONE,
                Route.UNKNOWN);
    }

    public Lifetime ended(Ending how, Span when) {
        return new Lifetime(
                service, address, holder, registration, how, when, switchOff, switchOn, route);
    }

    public Lifetime switched(Span off, Span on) {
        return new Lifetime(service, address, holder, registration, ending, end, off, on, route);
    }

    public Lifetime routed(Route by) {
        return new Lifetime(
                service, address, holder, registration, ending, end, switchOff, switchOn, by);
    }

    public boolean isEphemeral() {
        return holder != Holder.PERSISTENT;
    }

    /** Whether it was acknowledged before this span and nothing began to end it during it. */
    public boolean isLiveDuring(Span span) {
        return registration.to() <= span.from() && span.to() < end.from();
    }

    /** Tells it from every other instance. */
    public String name() {
        return address + " of " + service;
    }

    /** The instance and its life, with times as {@code clock} prints them. */
    public String text(LongFunction<String> clock) {
        return "%s (%s, registered %s%s)"
                .formatted(
                        name(),
                        holder,
                        clock.apply(registration.to()),
                        ending == Ending.NONE ? "" : ", " + ending + " " + clock.apply(end.from()));
    }
}
