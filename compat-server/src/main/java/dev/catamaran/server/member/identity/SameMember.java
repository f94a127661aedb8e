package dev.catamaran.server.member.identity;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a member that stands in a list twice, once by its name and once by its address. Members
 * know each other by the text of the list, so it would count as two, and every majority would be
 * wrong.
 */
public final class SameMember {

    private SameMember() {}

    /**
     * What to say of the first such member; empty if there is none.
     *
     * @param listed addresses of members, {@code host:port}
     */
    public static Optional<String> find(List<String> listed) {
        return find(listed, SameMember::lookUp);
    }

    /** Finds a member that two lists name differently, or one of them twice. */
    public static Optional<String> findIn(List<String> one, List<String> other) {
        return find(Stream.concat(one.stream(), other.stream()).distinct().toList());
    }

    /** Does the same with other names; a host without an address is like no other. */
    public static Optional<String> find(
            List<String> listed, Function<String, Set<String>> resolver) {
        Map<String, String> seen = new HashMap<>();
        for (String member : listed) {
            int colon = member.lastIndexOf(':');
            for (String ip : resolver.apply(member.substring(0, colon))) {
                String other = seen.putIfAbsent(ip + member.substring(colon), member);
                if (other != null && !other.equals(member)) {
                    return Optional.of(
                            other
                                    + " and "
                                    + member
                                    + " are one member, both are at "
                                    + ip
                                    + "; list it once, spelt the same on all members");
                }
            }
        }
        return Optional.empty();
    }

    /** The first of some members whose host has no address now; such a one cannot run. */
    public static Optional<String> nowhere(List<String> members) {
        return members.stream()
                .filter(member -> lookUp(member.substring(0, member.lastIndexOf(':'))).isEmpty())
                .findFirst();
    }

    private static Set<String> lookUp(String host) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .collect(Collectors.toSet());
        } catch (UnknownHostException e) {
            return Set.of();
        }
    }
}
