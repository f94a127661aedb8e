package dev.catamaran.server.member.lookup;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.ListSource;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

/**
 * The members that DNS names, as for a headless service of Kubernetes. DNS leaves out who is not
 * ready or was just restarted, and says nothing of it. So an answer counts only if it names as many
 * members as there are at the least: fewer would elect somebody without the others.
 */
public final class DnsList implements ListSource {

    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** Names of SRV records begin so; each such record has a host and a port. */
    private static final String SERVICE_MARK = "_";

    private final String server;
    private final String name;
    private final String self;
    private final int count;

    /**
     * A source.
     *
     * @param server DNS server as {@code host} or {@code host:port}; empty for those of the system
     * @param name name of SRV records ({@code _http._tcp.…}), or of a host with many addresses
     * @param self address of this member; those that are found by addresses alone have its port
     * @param count number of members that there are at the least
     */
    public DnsList(String server, String name, String self, int count) {
        this.server = requireNonNull(server, "server is null");
        this.name = requireNonNull(name, "name is null");
        this.self = requireNonNull(self, "self is null");
        this.count = count;
    }

    @Override
    public String read() throws IOException {
        TreeSet<String> found = new TreeSet<>(name.startsWith(SERVICE_MARK) ? services() : hosts());
        if (found.size() < count) {
            throw new IOException(
                    "it names "
                            + found.size()
                            + " members, catamaran.members.count is "
                            + count
                            + ": "
                            + found);
        }
        if (!found.contains(self)) {
            throw new IOException("it does not name this member " + self + ", but " + found);
        }
        return String.join("\n", found);
    }

    private List<String> hosts() throws IOException {
        String port = self.substring(self.lastIndexOf(':'));
        boolean ipv6 = self.startsWith("[");
        InetAddress own =
                ipv6 ? InetAddress.getByName(self.substring(0, self.lastIndexOf(':'))) : null;
        // a name with both kinds of address would list each member twice
        List<String> found =
                Arrays.stream(InetAddress.getAllByName(name))
                        .filter(address -> (address instanceof Inet6Address) == ipv6)
                        .map(
                                address ->
                                        ipv6
                                                ? "[" + address.getHostAddress() + "]" + port
                                                : address.getHostAddress() + port)
                        .toList();
        if (own != null && !self.equals("[" + own.getHostAddress() + "]" + port)) {
            throw new IOException(
                    "members that are found by DNS write IPv6 addresses in full; give --address ["
                            + own.getHostAddress()
                            + "]"
                            + port);
        }
        return found;
    }

    /** The name can only be one of DNS, whose answers are texts: no object is made from any. */
    @SuppressWarnings("BanJNDI")
    private List<String> services() throws IOException {
        List<String> found = new ArrayList<>();
        try {
            InitialDirContext dns = new InitialDirContext();
            try {
                Attribute records =
                        dns.getAttributes("dns://" + server + "/" + name, new String[] {"SRV"})
                                .get("SRV");
                if (records != null) {
                    NamingEnumeration<?> all = records.getAll();
                    for (Object record : Collections.list(all)) {
                        found.add(member(String.valueOf(record)));
                    }
                }
            } finally {
                dns.close();
            }
        } catch (NamingException e) {
            throw new IOException("it is not answered: " + e, e);
        }
        return found;
    }

    /** Priority, weight, port, host with a dot at its end. */
    private static String member(String record) throws IOException {
        String[] parts = record.trim().split(" +", -1);
        if (parts.length != 4) {
            throw new IOException("this is no SRV record: " + record);
        }
        return parts[3].replaceAll("\\.$", "") + ":" + parts[2];
    }

    @Override
    public Duration pause() {
        return PAUSE;
    }

    @Override
    public String toString() {
        return "dns:" + (server.isEmpty() ? "" : "//" + server + "/") + name;
    }
}
