package dev.catamaran.it.upgrade;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Span;
import java.util.List;
import java.util.Map;

/**
 * What config clients did and saw in one run, in the time of its {@code Recording}.
 *
 * @param listeners since when each client has listened to every config
 * @param events the calls of their listeners
 * @param end when the observation ended
 */
record ConfigRecording(
        List<Publish> publishes,
        List<Sighting> reads,
        Map<String, Long> listeners,
        List<Sighting> events,
        long end) {

    static final String NOT_FOUND = "(not found)";

    /**
     * A config that exists through the whole run. Its values are {@code release N} or {@code beta
     * N}.
     *
     * @param betaIp the one address of its beta release, which is then what changes; else empty
     */
    record Config(String dataId, String betaIp) {

        String value(int number) {
            return (betaIp.isEmpty() ? "release " : "beta ") + number;
        }

        /** Whether a client at this address gets the values that change. */
        boolean reaches(String ip) {
            return betaIp.isEmpty() || betaIp.equals(ip);
        }
    }

    /** One publish; its call never ends unless it was acknowledged. */
    record Publish(String publisher, Config config, int number, Span call) {

        boolean isAcknowledged() {
            return call.to() < Recording.NEVER;
        }
    }

    /** The content that an observer at an address got, {@link #NOT_FOUND}, or a refusal. */
    record Sighting(String observer, String ip, Config config, String content, long time) {

        /** The number of the value; -1 if it is not of the kind that this address must get. */
        int number() {
            String kind = config.betaIp().equals(ip) ? "beta " : "release ";
            return content.matches(kind + "\\d+")
                    ? Integer.parseInt(content.substring(kind.length()))
                    : -1;
        }
    }
}
