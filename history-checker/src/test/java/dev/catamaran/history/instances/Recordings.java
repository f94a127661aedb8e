package dev.catamaran.history.instances;

import dev.catamaran.history.instances.Lifetime.Holder;
import dev.catamaran.history.instances.Recording.Host;
import dev.catamaran.history.instances.Recording.Listing;
import dev.catamaran.history.instances.Recording.Role;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.history.instances.Recording.Tenure;
import java.util.stream.Stream;

/** Parts of made-up recordings of one service, for the judges' tests. Times are in seconds. */
final class Recordings {

    private static final String SERVICE = "orders";

    private Recordings() {}

    static long ms(double seconds) {
        return Math.round(seconds * 1000);
    }

    static Span at(double second) {
        return span(second, second);
    }

    static Span span(double from, double to) {
        return new Span(ms(from), ms(to));
    }

    static Lifetime registered(String address, Holder holder, double second) {
        return Lifetime.registered(SERVICE, address, holder, at(second));
    }

    static Tenure running(Role role, double from) {
        return new Tenure(role.name(), role, new Span(ms(from), Recording.NEVER), Span.NONE);
    }

    static Tenure stopped(Role role, double second) {
        return new Tenure("stopped " + role, role, span(0, second + 1), at(second));
    }

    /** An address that ends in {@code !} is listed as unhealthy. */
    static Listing list(Role role, Span call, String... addresses) {
        return new Listing(
                role.name(),
                role,
                SERVICE,
                call,
                Stream.of(addresses)
                        .map(one -> new Host(one.replace("!", ""), !one.endsWith("!")))
                        .toList());
    }
}
