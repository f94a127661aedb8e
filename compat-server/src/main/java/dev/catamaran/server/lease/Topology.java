package dev.catamaran.server.lease;

import dev.catamaran.judgement.MemberEvidence.State;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.member.DistroHash;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.report.MemberRoster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The servers of the cluster as Distro sees them, and which of them owns an instance. Ownership
 * only says who speaks to Nacos servers; among Catamaran members alone it has no effect.
 *
 * @param self this member's address
 * @param servers all listed servers, this member included, sorted by address
 */
public record Topology(String self, List<Server> servers) {
    /** The protocol in which a server exchanges ephemeral instances. */
    public enum Dialect {
        /** The lease route. */
        CATAMARAN,
        /** Distro over HTTP, by service: Nacos 1.x, and 2.0 or 2.1 while they run as 1.x. */
        HTTP,
        /** Distro over gRPC, by client: Nacos 2.x. */
        GRPC,
        /** The server has not answered yet. */
        UNKNOWN
    }

    /**
     * A listed server.
     *
     * @param present whether it takes a share, as a server that is up or suspicious does
     * @param silent whether it does not answer although its port is not known to be closed
     * @param planned whether it may call the lease route
     * @param before13 whether it is older than Nacos 1.3, which knows no member reports
     */
    public record Server(
            String address,
            Dialect dialect,
            boolean present,
            boolean silent,
            boolean planned,
            boolean before13) {
        public boolean isNacos() {
            return dialect == Dialect.HTTP || dialect == Dialect.GRPC;
        }
    }

    public Topology {
        servers = servers.stream().sorted(Comparator.comparing(Server::address)).toList();
    }

    /** The topology as the roster knows it now. */
    public static Topology of(MemberRoster roster) {
        List<String> planned = roster.planned();
        List<Server> servers = new ArrayList<>();
        servers.add(new Server(roster.self(), Dialect.CATAMARAN, true, false, true, false));
        for (MemberInfo member : roster.others()) {
            Dialect dialect = dialect(member);
            servers.add(
                    new Server(
                            member.address(),
                            dialect,
                            member.reach().state() != State.DOWN,
                            roster.isSilent(member.address()),
                            planned.contains(member.address()),
                            dialect == Dialect.HTTP && member.version().isEmpty()));
        }
        return new Topology(roster.self(), servers);
    }

    private static Dialect dialect(MemberInfo member) {
        return switch (member.kind()) {
            case CATAMARAN -> Dialect.CATAMARAN;
            case UNKNOWN -> Dialect.UNKNOWN;
            case REAL -> member.legacy() == LegacyNeighbour.REAL_2X ? Dialect.GRPC : Dialect.HTTP;
        };
    }

    /** The present servers that speak a dialect. */
    public List<String> present(Dialect dialect) {
        return servers.stream()
                .filter(server -> server.present() && server.dialect() == dialect)
                .map(Server::address)
                .toList();
    }

    public boolean speaks(Dialect dialect) {
        for (Server server : servers) {
            if (server.present() && server.dialect() == dialect) {
                return true;
            }
        }
        return false;
    }

    /** The other servers that are or may be Catamaran members. */
    List<String> peers() {
        return servers.stream()
                .filter(
                        server ->
                                server.planned()
                                        && !server.isNacos()
                                        && !server.address().equals(self))
                .map(Server::address)
                .toList();
    }

    /** The servers among which ownership is shared. */
    List<Server> present() {
        return servers.stream().filter(Server::present).toList();
    }

    /** The owner of a service by the rule of Nacos 1.x. */
    public Server owner(ServiceKey service) {
        return DistroHash.owner(present(), service.grouped());
    }

    /** The owner of an {@code ip:port} by the rule of Nacos 2.x. */
    public Server owner(String address) {
        return DistroHash.owner(present(), address);
    }

    /** The owner of an instance if that is a Nacos server. */
    public Optional<Server> nacosOwner(InstanceKey key) {
        if (speaks(Dialect.HTTP)) {
            return Optional.of(owner(key.service())).filter(Server::isNacos);
        }
        return speaks(Dialect.GRPC)
                ? Optional.of(owner(key.address())).filter(Server::isNacos)
                : Optional.empty();
    }

    /** This topology as it was before a server joined. */
    public Topology without(String address) {
        return new Topology(
                self,
                servers.stream().filter(server -> !server.address().equals(address)).toList());
    }
}
