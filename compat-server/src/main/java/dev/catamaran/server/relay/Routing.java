package dev.catamaran.server.relay;

import java.util.List;

/**
 * Decides which Nacos servers get which calls. Pure.
 *
 * <p>Nacos members and companions do not notify each other, so only one side takes writes: the
 * members while one of them is listed, even if it is down, and otherwise the companions.
 *
 * @param servers in this member's order of preference
 * @param allTried whether every other member has been called since this member started
 * @param onlyCatamaran whether every member answers as Catamaran, so that no Nacos server can be
 *     starting at a listed address
 */
public record Routing(List<Upstream> servers, boolean allTried, boolean onlyCatamaran) {

    static final Routing UNKNOWN = new Routing(List.of(), false, false);

    public Routing {
        servers = List.copyOf(servers);
    }

    public List<Upstream> forWrites() {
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
        List<Upstream> up = servers.stream().filter(Upstream::isUp).toList();
        List<Upstream> members = up.stream().filter(Upstream::member).toList();
        return members.isEmpty() ? up : members;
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
