package dev.catamaran.server.meter;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.stream.DoubleStream;

/**
 * Every figure there is. Names are stable: alerts and dashboards of others stand on them. {@code
 * docs/members/metrics.md} tells each, and a test holds the two together.
 */
public enum Metric {
    PHASE("phase", Type.GAUGE, "1 for the phase that this member acts on, 0 for the others"),
    EPOCH("epoch", Type.GAUGE, "Epoch that this member acts on"),
    READY("ready", Type.GAUGE, "Whether this member serves reads and writes"),
    HELD("held", Type.GAUGE, "Whether an operator has stopped all moves of the cluster"),
    DECIDES("decides", Type.GAUGE, "Whether this member decides and runs the mirror"),
    MEMBER_UP("member_up", Type.GAUGE, "Whether the last call from here to a member succeeded"),

    TCP_SENT("tcp_segments_sent_total", Type.COUNTER, "TCP segments that this machine has sent"),
    TCP_REPEATED(
            "tcp_segments_repeated_total",
            Type.COUNTER,
            "TCP segments that this machine had to send again"),

    SERVICES("services", Type.GAUGE, "Services in this member's copy of a stack"),
    INSTANCES("instances", Type.GAUGE, "Instances in this member's copy of a stack"),
    LEASES("leases", Type.GAUGE, "Live leases of ephemeral instances that this member knows"),
    LEASE_BYTES("lease_bytes", Type.GAUGE, "Estimated heap of all leases and their tombstones"),
    LEASES_LOADED("leases_loaded", Type.GAUGE, "Whether this member knows all ephemeral instances"),
    LEASES_ENDED("leases_ended_total", Type.COUNTER, "Leases that ended on this member, by cause"),
    UPSTREAM_UP(
            "upstream_up",
            Type.GAUGE,
            "Whether a Nacos server serves configuration to this member"),
    RELAYED_CALLS(
            "relayed_calls", Type.GAUGE, "HTTP calls that wait for an upstream, mostly long polls"),
    RELAYED_CONNECTIONS(
            "relayed_connections", Type.GAUGE, "gRPC config connections that are relayed"),
    CLIENT_CONNECTIONS("client_connections", Type.GAUGE, "gRPC clients connected to this member"),
    SUBSCRIPTIONS("subscriptions", Type.GAUGE, "Subscriptions at this member, over gRPC and UDP"),
    STACK_READY("stack_ready", Type.GAUGE, "Whether all groups of a stack have a leader"),
    DIGESTS_EQUAL("digests_equal", Type.GAUGE, "Whether both of this member's copies are equal"),

    WRITE_SECONDS("write_seconds", Type.HISTOGRAM, "Time a stack took for writes of clients"),
    WRITES_WAITING("writes_waiting", Type.GAUGE, "Writes that wait for a fence or an election"),

    MIRROR_RUNNING("mirror_running", Type.GAUGE, "Whether this member mirrors now"),
    MIRROR_LAG_RECORDS("mirror_lag_records", Type.GAUGE, "Records that are not mirrored yet"),
    MIRROR_LAG_SERVICES("mirror_lag_services", Type.GAUGE, "Services with changes that wait"),
    MIRROR_LAG_SECONDS("mirror_lag_seconds", Type.GAUGE, "Age of the oldest of them"),
    MIRROR_COPIED("mirror_copied_total", Type.COUNTER, "Records that this member has mirrored"),
    MIRROR_FAILED(
            "mirror_failed_total", Type.COUNTER, "Copies that did not succeed and were repeated"),
    MIRROR_QUARANTINED(
            "mirror_quarantined", Type.GAUGE, "Deletions held back until a person confirms them"),
    MIRROR_FULL_PASS_SECONDS(
            "mirror_full_pass_seconds", Type.GAUGE, "How long the last full pass took"),
    MIRROR_FULL_PASS_AGE_SECONDS(
            "mirror_full_pass_age_seconds", Type.GAUGE, "Time since the last full pass ended"),

    FENCE_SECONDS(
            "fence_seconds", Type.HISTOGRAM, "How long fences kept writes of clients waiting"),

    WAY_BACK_GOOD(
            "way_back_good", Type.GAUGE, "Whether a 1.x server on this home would hold everything"),
    WAY_BACK_AGE_SECONDS("way_back_age_seconds", Type.GAUGE, "Time since that was last so"),
    WAY_BACK_RECORDS("way_back_records", Type.GAUGE, "Records that it would have to hold"),
    WAY_BACK_VERIFIED_RECORDS(
            "way_back_verified_records",
            Type.GAUGE,
            "Records of them that are there to the letter"),

    COPIES_DIFFERING(
            "copies_differing",
            Type.GAUGE,
            "Services of which a member has another copy than most"),
    COPIES_AGE_SECONDS(
            "copies_age_seconds", Type.GAUGE, "Time since the members' copies were compared");

    /** What a figure is to Prometheus. */
    public enum Type {
        GAUGE,
        COUNTER,
        HISTOGRAM
    }

    private static final String PREFIX = "catamaran_";

    /** Histogram buckets, from a write to a fast disk to the longest that a fence may stay up. */
    private static final Duration[] BUCKETS =
            DoubleStream.of(1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000)
                    .mapToObj(ms -> Duration.ofNanos(Math.round(ms * 1e6)))
                    .toArray(Duration[]::new);

    private final String id;
    private final Type type;
    private final String help;

    Metric(String name, Type type, String help) {
        this.id = PREFIX + requireNonNull(name, "name is null");
        this.type = requireNonNull(type, "type is null");
        this.help = requireNonNull(help, "help is null");
    }

    /** As in queries: {@code catamaran_epoch}. */
    public String id() {
        return id;
    }

    public Type type() {
        return type;
    }

    /** One line for people. */
    public String help() {
        return help;
    }

    /**
     * Registers one series of this histogram.
     *
     * @param labels names and values in turn
     */
    public Timer timer(MeterRegistry registry, String... labels) {
        require(Type.HISTOGRAM);
        return Timer.builder(id)
                .description(help)
                .tags(labels)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    /** Registers one series of this counter. */
    public Counter counter(MeterRegistry registry, String... labels) {
        require(Type.COUNTER);
        return Counter.builder(id).description(help).tags(labels).register(registry);
    }

    /** Registers one series of this counter, whose count is kept elsewhere. */
    public void track(MeterRegistry registry, LongSupplier count, String... labels) {
        require(Type.COUNTER);
        // Micrometer holds the object weakly and the function strongly, so the function keeps count
        FunctionCounter.builder(id, this, metric -> (double) count.getAsLong())
                .description(help)
                .tags(labels)
                .register(registry);
    }

    void require(Type wanted) {
        if (type != wanted) {
            throw new IllegalArgumentException(id + " is a " + type + ", not a " + wanted);
        }
    }
}
