package dev.catamaran.history.instances;

/** A reason for which a list may be right later than among undisturbed members. */
public enum Allowance {
    /** Servers and clients share one machine's processors. */
    SCHEDULING,
    /** A change passes through a Nacos server, or Nacos checks the heartbeats or connection. */
    BESIDE_NACOS,
    /** A stopping Nacos server may not have passed a write on. */
    NACOS_STOPPING,
    /** A starting Nacos 2.x server spreads a snapshot that still has a removed instance. */
    NACOS_SNAPSHOT,
    /** Nacos 2.x reports a deregistration only as a closed connection. */
    REPORTED_AS_CLOSED,
    /** After a step, members do not take a Nacos server's omission for a removal at once. */
    DISTRUSTED_REMOVAL,
    /** A step gave the instance a new owner, which counts its silence anew. */
    MEMBERSHIP_CHANGE,
    /** The expiry checks of Nacos were paused. */
    CHECKS_PAUSED,
    /** A member was killed or fell silent. */
    MEMBER_OUTAGE,
    /** A 1.x consumer missed a push and had to poll. */
    CONSUMER_POLL,
    /** A consumer lost its server and had to find another. */
    CONSUMER_RECOVERY,
    /** A consumer may have had its list from a Nacos server, which promises less. */
    SERVED_BY_NACOS
}
