package dev.catamaran.it.upgrade;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * One thing that {@link Workload} did or saw. Times are epoch milliseconds.
 *
 * @param server the server that answered, the protocol of a client that chose one, or empty
 * @param problems the errors of a call, or the instances that a list lacked
 */
record Observation(
        Kind kind,
        long from,
        long to,
        String server,
        String subject,
        boolean ok,
        List<String> problems) {

    enum Kind {
        /** The subject is the instance's IP; the problems are the servers' errors, if any. */
        PERSISTENT_WRITE,
        /** An acknowledged persistent instance; the problems are the servers that lack it. */
        LOST_WRITE,
        CONFIG_PUBLISH,
        /** Whether the listener got the last acknowledged value of the config. */
        CONFIG_DELIVERY,
        /** A server's answer for the config; wrong if it is absent or 5 s behind a publish. */
        CONFIG_READ,
        /** A listener was told that its config is gone. */
        CONFIG_WRONG,
        /** A registration and a deregistration; each problem is a failed call. */
        DEPLOYMENT,
        /** The instances that a consumer's or a server's list had more than once. */
        LISTED_TWICE,
        /** The instances that a list had as enabled after an operator took them offline. */
        OFFLINE_IN_SERVICE,
        /** The instances that a list still had 15 s after their deregistration. */
        ENDED_LISTED,
        /** The steady instances among those that a {@link #LISTING} lacked. */
        STEADY_MISSING,
        /** The {@link OperatorEdits} that an audit did not find at a server. */
        EDITS,
        /** As {@link #CONSUMER_SAMPLE}, for the consumer and the providers that use gRPC. */
        GRPC_SAMPLE,
        /** The steady instances that the consumer lacked between two samples. */
        CONSUMER_SAMPLE,
        /** The live instances that a server lacked; the subject is its phase, or {@link #NACOS}. */
        LISTING,
        /** The subject is {@code STAGE: NAME}. */
        PROBE,
        /** The request of the test that is the subject has been carried out. */
        DONE
    }

    static final String NACOS = "Nacos";
    static final String MEMBER = "member";
    static final String HTTP = "HTTP";
    static final String GRPC = "gRPC";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    boolean isListingOfMember() {
        return kind == Kind.LISTING && !subject.equals(NACOS);
    }

    /** In UTC, as in the logs of the hosts. */
    static String time(long epochMillis) {
        return TIME.format(Instant.ofEpochMilli(epochMillis));
    }
}
