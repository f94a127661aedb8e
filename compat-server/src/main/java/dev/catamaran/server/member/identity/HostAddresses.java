package dev.catamaran.server.member.identity;

import static java.util.Objects.requireNonNull;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * IP addresses of the members' hosts. A host that has no address now keeps those it had: members
 * that run must not lose each other because a DNS server is away. A new address counts at once.
 */
public final class HostAddresses {

    /** The one of this process, like the cache of the JVM behind it. */
    public static final HostAddresses HERE = new HostAddresses(InetAddress::getAllByName);

    private static final Logger LOG = LoggerFactory.getLogger(HostAddresses.class);

    /** A name service. */
    interface Names {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    private record Known(InetAddress[] addresses, boolean old) {}

    private final Names names;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    HostAddresses(Names names) {
        this.names = requireNonNull(names, "names is null");
    }

    /**
     * The addresses of a host, now or when it last had any.
     *
     * @throws UnknownHostException if it never had one
     */
    public InetAddress[] of(String host) throws UnknownHostException {
        Known before = known.get(host);
        try {
            InetAddress[] found = names.lookUp(host);
            known.put(host, new Known(found, false));
            if (before != null && before.old()) {
                LOG.info("host-found-again host={}", host);
            }
            return found.clone();
        } catch (UnknownHostException e) {
            if (before == null) {
                throw e;
            }
            if (!before.old()) {
                LOG.warn(
                        "host-not-found host={} goes-on-with={} advice=repair DNS: a member that"
                                + " moves or starts now is not found",
                        host,
                        before.addresses()[0].getHostAddress());
                known.put(host, new Known(before.addresses(), true));
            }
            return before.addresses().clone();
        }
    }
}
