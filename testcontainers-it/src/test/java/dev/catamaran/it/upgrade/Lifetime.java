package dev.catamaran.it.upgrade;

import dev.catamaran.it.upgrade.Recording.Span;

/**
 * What the owner of one instance did. An address is registered once and never used again.
 *
 * @param registration the call; it ends at {@link Recording#NEVER} unless it was acknowledged
 * @param end the deregistration, likewise, or the application's death
 * @param switchOff an operator's call that disabled the instance
 * @param switchOn an operator's call that enabled it again
 */
record Lifetime(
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
    enum Holder {
        HEARTBEATS,
        CONNECTION,
        PERSISTENT
    }

    enum Ending {
        NONE,
        DEREGISTERED,
        /** The process ended: its heartbeats stop and its connection is closed. */
        CRASHED,
        /** The machine went silent: its connection stays open. */
        HOST_LOST
    }

    /** Which of the two writes of a persistent instance were sent to a Nacos 1.x server. */
    record Route(boolean registeredAtNacos1, boolean deregisteredAtNacos1) {
        static final Route UNKNOWN = new Route(false, false);
    }

    static Lifetime registered(String service, String address, Holder holder, Span call) {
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

    Lifetime ended(Ending how, Span when) {
        return new Lifetime(
                service, address, holder, registration, how, when, switchOff, switchOn, route);
    }

    Lifetime switched(Span off, Span on) {
        return new Lifetime(service, address, holder, registration, ending, end, off, on, route);
    }

    Lifetime routed(Route by) {
        return new Lifetime(
                service, address, holder, registration, ending, end, switchOff, switchOn, by);
    }

    boolean isEphemeral() {
        return holder != Holder.PERSISTENT;
    }

    /** Whether it was acknowledged before this span and nothing began to end it during it. */
    boolean isLiveDuring(Span span) {
        return registration.to() <= span.from() && span.to() < end.from();
    }

    @Override
    public String toString() {
        return "%s of %s (%s, registered %s%s)"
                .formatted(
                        address,
                        service,
                        holder,
                        Recording.timeOfDay(registration.to()),
                        ending == Ending.NONE
                                ? ""
                                : ", " + ending + " " + Recording.timeOfDay(end.from()));
    }
}
