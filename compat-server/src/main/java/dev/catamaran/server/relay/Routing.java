package dev.catamaran.server.relay;

import java.util.List;
import java.util.stream.Stream;

/**
 * Decides which Nacos servers get which calls. Pure.
 *
 * <p>Nacos members and companions do not notify each other, so only one side takes writes: the
 * members while one of them is listed, even if it is down, and otherwise the companions. An order
 * can move the writes to the companions earlier; members then carry the notices both ways.
 *
 * @param servers in this member's order of preference
 * @param allTried whether this member has finished looking for the others since its start
 * @param onlyCatamaran whether every member answers as Catamaran, so that no Nacos server can be
 *     starting at a listed address
 * @param prefersCompanions whether companions get all calls, by order, as long as one is up
 */
public record Routing(
        List<Upstream> servers,
        boolean allTried,
        boolean onlyCatamaran,
        boolean prefersCompanions) {

    static final Routing UNKNOWN = new Routing(List.of(), false, false);

    public Routing {
        servers = List.copyOf(servers);
    }

    /** The routing without an order. */
    public Routing(List<Upstream> servers, boolean allTried, boolean onlyCatamaran) {
        this(servers, allTried, onlyCatamaran, false);
    }

    public List<Upstream> companionsUp() {
        return servers.stream().filter(server -> server.isUp() && !server.member()).toList();
    }

    private boolean isHandedOver() {
        return prefersCompanions && !companionsUp().isEmpty();
    }

    public List<Upstream> forWrites() {
        if (isHandedOver()) {
            return companionsUp();
        }
        if (!allTried) {
            return List.of();
        }
        boolean members = membersWrite();
        return servers.stream()
                .filter(server -> server.isUp() && server.member() == members)
                .toList();
    }

    private boolean membersWrite() {
        return servers.stream()
                .anyMatch(server -> server.member() && server.state() != Upstream.State.STARTING);
    }

    /** Companions get the members' change notices, so they can answer while no member does. */
    public List<Upstream> forReads() {
        if (isHandedOver()) {
            return companionsUp();
        }
        List<Upstream> up = servers.stream().filter(Upstream::isUp).toList();
        List<Upstream> members = up.stream().filter(Upstream::member).toList();
        return members.isEmpty() ? up : members;
    }

    /**
     * A companion misses the changes that are made while no Catamaran member runs, so it gets no
     * relayed read until each listed server is known not to answer.
     */
    public List<Upstream> forRelayedReads() {
        List<Upstream> readers = forReads();
        return isSearching() && !isHandedOver()
                ? readers.stream().filter(Upstream::member).toList()
                : readers;
    }

    private boolean isSearching() {
        return !allTried
                || servers.stream()
                        .anyMatch(
                                server ->
                                        server.member()
                                                && server.state() == Upstream.State.UNTRIED);
    }

    /**
     * Nacos 2.x refuses every password until it has loaded its users, some seconds after it begins
     * to answer. Companions were started long before, so they come first.
     */
    public List<Upstream> forLogins() {
        List<Upstream> readers = forReads();
        return readers.stream().anyMatch(Upstream::hasGrpc)
                ? Stream.concat(companionsUp().stream(), readers.stream()).distinct().toList()
                : readers;
    }

    /** A gRPC connection carries writes too. */
    public List<Upstream> forGrpc() {
        return forWrites().stream().filter(Upstream::hasGrpc).toList();
    }

    /** Whether no Nacos server is listed or configured. */
    public boolean isEmpty() {
        return allTried && servers.isEmpty();
    }

    /** Why a call finds no server, and what to do. */
    public String whyNone() {
        if (!allTried) {
            return "this member has just started and is still looking for Nacos servers; try again";
        }
        if (servers.isEmpty()) {
            return "no Nacos server is listed to serve configuration and logins; start one with"
                    + " 'catamaran companion' and set catamaran.config.upstream";
        }
        if (!forWrites().isEmpty()) {
            return "the Nacos members are 1.x, which serves configuration over HTTP only";
        }
        boolean members = membersWrite();
        return "no Nacos server answers of "
                + servers.stream()
                        .filter(server -> server.member() || !members)
                        .map(Upstream::address)
                        .toList()
                + "; start one, or try another member";
    }
}
