package dev.catamaran.it.upgrade;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * Everything that was done and seen in one run. Times are epoch milliseconds.
 *
 * @param tenures which server ran when
 * @param steps the replacements and restarts, from the stop until the member lists agree
 * @param pauses when the expiry checks of Nacos servers were paused
 * @param quiets when no application started or ended and no server was touched
 * @param snapshotLoads when a starting Nacos 2.x server asked a peer for all instances
 * @param expiries the {@code [AUTO-DELETE-IP]} lines in the logs of Nacos servers
 */
record Recording(
        List<Lifetime> lifetimes,
        List<Listing> listings,
        List<Tenure> tenures,
        List<Span> steps,
        List<Span> pauses,
        List<Span> quiets,
        List<Long> snapshotLoads,
        List<Expiry> expiries) {

    /** The time of what has not happened; far enough from overflow to add a timeout to. */
    static final long NEVER = Long.MAX_VALUE / 2;

    private static final DateTimeFormatter TIME_OF_DAY =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

    /** A time as the servers' logs print it. */
    static String timeOfDay(long time) {
        return time >= NEVER ? "never" : TIME_OF_DAY.format(Instant.ofEpochMilli(time));
    }

    /** Who answered a list. */
    enum Role {
        CATAMARAN,
        NACOS_1,
        NACOS_2,
        CONSUMER;

        boolean isNacos() {
            return this == NACOS_1 || this == NACOS_2;
        }
    }

    /** From {@code from} to {@code to}, both included. */
    record Span(long from, long to) {

        static final Span NONE = new Span(NEVER, NEVER);

        boolean contains(long time) {
            return from <= time && time <= to;
        }

        boolean overlaps(long start, long end) {
            return from <= end && start <= to;
        }
    }

    /**
     * One run of one server process.
     *
     * @param running from its start until it has exited
     * @param stopping from SIGTERM until it answered no more; Nacos exits much later
     */
    record Tenure(String name, Role role, Span running, Span stopping) {}

    /** One instance in a list. */
    record Host(String address, boolean healthy) {}

    /**
     * A server's answer to one poll, or what a consumer's listener held.
     *
     * @param observer the name of a {@link Tenure} or of a consumer
     * @param call from before the request until after the answer
     */
    record Listing(String observer, Role role, String service, Span call, List<Host> hosts) {

        boolean has(String address) {
            return hosts.stream().anyMatch(host -> host.address().equals(address));
        }

        boolean hasHealthy(String address) {
            return hosts.contains(new Host(address, true));
        }
    }

    /** A Nacos server removed an instance for want of heartbeats. */
    record Expiry(String server, String address, long time) {}

    /** Whether a server of this role ran at some time in this span. */
    boolean ran(Role role, long from, long to) {
        return tenures.stream()
                .anyMatch(tenure -> tenure.role() == role && tenure.running().overlaps(from, to));
    }

    boolean nacosRan(long from, long to) {
        return ran(Role.NACOS_1, from, to) || ran(Role.NACOS_2, from, to);
    }
}
