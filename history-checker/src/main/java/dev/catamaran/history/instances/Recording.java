package dev.catamaran.history.instances;

import java.util.List;
import java.util.Set;

/**
 * Everything that was done and seen in one run. Times are milliseconds on one clock.
 *
 * @param tenures which server ran when
 * @param steps the replacements and restarts, from the stop until the member lists agree
 * @param pauses when the expiry checks of Nacos servers were paused
 * @param quiets when no application started or ended and no server was touched
 * @param snapshotLoads when a starting Nacos 2.x server asked a peer for all instances
 * @param expiries the {@code [AUTO-DELETE-IP]} lines in the logs of Nacos servers
 * @param outages the kills and silences of members, in the order in which they began
 * @param consumers1x the names of the consumers on a 1.x client
 * @param membersShareProcessors whether members, too, get {@link Allowance#SCHEDULING}
 * @param end until when consumers held their last lists
 */
public record Recording(
        List<Lifetime> lifetimes,
        List<Listing> listings,
        List<Tenure> tenures,
        List<Span> steps,
        List<Span> pauses,
        List<Span> quiets,
        List<Long> snapshotLoads,
        List<Expiry> expiries,
        List<Outage> outages,
        Set<String> consumers1x,
        boolean membersShareProcessors,
        long end) {

    /** The time of what has not happened; far enough from overflow to add a timeout to. */
    public static final long NEVER = Long.MAX_VALUE / 2;

    /** Who answered a list. */
    public enum Role {
        CATAMARAN,
        NACOS_1,
        NACOS_2,
        CONSUMER;

        public boolean isNacos() {
            return this == NACOS_1 || this == NACOS_2;
        }
    }

    /** From {@code from} to {@code to}, both included. */
    public record Span(long from, long to) {

        public static final Span NONE = new Span(NEVER, NEVER);

        public boolean contains(long time) {
            return from <= time && time <= to;
        }

        public boolean contains(Span other) {
            return from <= other.from && other.to <= to;
        }

        public boolean overlaps(Span other) {
            return overlaps(other.from, other.to);
        }

        public boolean overlaps(long start, long end) {
            return from <= end && start <= to;
        }
    }

    /**
     * One run of one server process.
     *
     * @param running from its start until it has exited
     * @param stopping from SIGTERM until it answered no more; Nacos exits much later
     */
    public record Tenure(String name, Role role, Span running, Span stopping) {}

    /** One instance in a list. */
    public record Host(String address, boolean healthy) {}

    /**
     * A server's answer to one poll, or what a consumer's listener held.
     *
     * @param observer the name of a {@link Tenure} or of a consumer
     * @param call from before the request until after the answer
     */
    public record Listing(String observer, Role role, String service, Span call, List<Host> hosts) {

        public Listing {
            hosts = List.copyOf(hosts);
        }

        public boolean has(String address) {
            return lists(address, false);
        }

        public boolean hasHealthy(String address) {
            return lists(address, true);
        }

        /** A plain loop, because the judges call it for every instance and list. */
        private boolean lists(String address, boolean onlyHealthy) {
            int hash = address.hashCode();
            for (Host host : hosts) {
                if (host.address().hashCode() == hash
                        && host.address().equals(address)
                        && (host.healthy() || !onlyHealthy)) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * A member went out of service.
     *
     * @param span while it neither answered nor refused connections; one moment if it was killed
     */
    public record Outage(String member, Span span) {

        public static Outage killed(String member, long time) {
            return new Outage(member, new Span(time, time));
        }
    }

    /** A Nacos server removed an instance for want of heartbeats. */
    public record Expiry(String server, String address, long time) {}

    /** Whether a server of this role ran at some time in this span. */
    public boolean ran(Role role, long from, long to) {
        return tenures.stream()
                .anyMatch(tenure -> tenure.role() == role && tenure.running().overlaps(from, to));
    }

    public boolean nacosRan(long from, long to) {
        return ran(Role.NACOS_1, from, to) || ran(Role.NACOS_2, from, to);
    }
}
