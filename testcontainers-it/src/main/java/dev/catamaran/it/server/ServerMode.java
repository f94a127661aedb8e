package dev.catamaran.it.server;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Where servers run. */
public enum ServerMode {
    /** As processes of this machine, at ports of their own. */
    PROCESS,
    /** Each in a container, at an address of its own. */
    DOCKER;

    /**
     * System property: {@code process}, {@code docker}, or {@code auto} (the default) for the
     * latter if it can.
     */
    public static final String PROPERTY = "catamaran.it.mode";

    /** System property by which a suite says what holds unless {@link #PROPERTY} is given. */
    public static final String PREFERRED = "catamaran.it.preferred-mode";

    /**
     * What this JVM was told; an image to try needs containers.
     *
     * @throws IllegalArgumentException if that is no mode
     */
    public static ServerMode chosen() {
        if (ImageServer.given().isPresent()) {
            return DOCKER;
        }
        String text = System.getProperty(PROPERTY, System.getProperty(PREFERRED, "auto"));
        if (text.equals("auto")) {
            return Containers.whyNot().isEmpty() ? DOCKER : PROCESS;
        }
        return valueOf(text.toUpperCase(Locale.ROOT));
    }

    /** Why no server can be started in the chosen way on this machine; empty if it can. */
    public static Optional<String> whyNot() {
        return chosen() == DOCKER ? Containers.whyNot() : Optional.empty();
    }

    /** Addresses of servers that each have a network stack of their own. */
    List<String> isolatedAddresses(int count) {
        try {
            return this == DOCKER
                    ? Containers.here().addresses(count)
                    : Namespaces.HERE.addresses(count);
        } catch (IOException e) {
            String needs = this == DOCKER ? "Docker" : "Linux, root and iproute2";
            throw FaultUnsupported.announce(
                    "isolated servers", "it takes " + needs + ": " + e.getMessage());
        }
    }
}
