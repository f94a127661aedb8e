package dev.catamaran.tool.companion;

import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Chooses and checks the addresses of companions. Pure. */
final class CompanionAddresses {

    /** Leaves room for members that are added on the next ports. */
    private static final int DISTANCE = 10;

    private static final int HIGHEST_HTTP_PORT = 65_535 - 1_001;

    private CompanionAddresses() {}

    /** The HTTP, raft and two gRPC ports of a server. */
    static List<Integer> ports(Member server) {
        int port = server.port();
        return List.of(port, port - 1_000, port + 1_000, port + 1_001);
    }

    /** The first address above the member's that shares no port with any of these. */
    static Member beside(Member member, Collection<Member> members) throws Refusal {
        for (int port = member.port() + DISTANCE; port <= HIGHEST_HTTP_PORT; port++) {
            Member candidate = new Member(member.host(), port);
            if (collision(candidate, members).isEmpty()) {
                return candidate;
            }
        }
        throw new Refusal(
                "no port is left above %s. Name one with --address IP:PORT.".formatted(member));
    }

    /**
     * Refuses a companion that is a member, or shares a port with a member or another companion.
     */
    static void check(Collection<Member> companions, Collection<Member> members) throws Refusal {
        for (Member companion : companions) {
            if (members.contains(companion)) {
                throw new Refusal(
                        ("%s is in the member list, and a listed server is given naming work. Give"
                                        + " the companion an address of its own with --address.")
                                .formatted(companion));
            }
            if (companion.port() > HIGHEST_HTTP_PORT) {
                throw new Refusal(
                        "%s leaves no room for the gRPC ports. Choose a port up to %d."
                                .formatted(companion, HIGHEST_HTTP_PORT));
            }
            List<Member> others =
                    companions.stream().filter(other -> !other.equals(companion)).toList();
            Optional<Member> other =
                    collision(companion, members).or(() -> collision(companion, others));
            if (other.isPresent()) {
                throw new Refusal(
                        "%s needs the ports %s, and %s needs %s. Choose another port."
                                .formatted(
                                        companion,
                                        ports(companion),
                                        other.get(),
                                        ports(other.get())));
            }
        }
    }

    private static Optional<Member> collision(Member server, Collection<Member> others) {
        return others.stream()
                .filter(other -> other.host().equals(server.host()))
                .filter(other -> !Collections.disjoint(ports(server), ports(other)))
                .findFirst();
    }
}
