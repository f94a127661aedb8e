package dev.catamaran.server.lease;

import static java.util.Objects.requireNonNull;

/**
 * Orders writes to one lease across members: the highest stamp wins.
 *
 * @param time a hybrid logical clock
 * @param member the member that took the write; breaks ties
 */
public record Stamp(long time, String member) implements Comparable<Stamp> {
    /** Of a lease that only a Nacos server has reported. */
    static final Stamp NONE = new Stamp(0, "");

    public Stamp {
        // every replicated lease would otherwise keep its own copy of a member's address
        member = requireNonNull(member, "member is null").intern();
    }

    boolean isAfter(Stamp other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(Stamp other) {
        return time != other.time ? Long.compare(time, other.time) : member.compareTo(other.member);
    }
}
