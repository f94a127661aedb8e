package dev.catamaran.tool.live;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;

/**
 * Resolves host names for the tool's HTTP clients. Like the system's resolver it belongs to the
 * whole process; Java 17 has no way to extend that one.
 */
public final class HostNames {

    /** Knows names that the system does not, such as those of containers. */
    @FunctionalInterface
    public interface Source {

        /**
         * The address of a name; empty to ask the system.
         *
         * @throws UnknownHostException if the name is this source's, but has no address now
         */
        Optional<InetAddress> find(String host) throws UnknownHostException;
    }

    private static volatile Source first = host -> Optional.empty();

    static final DnsResolver RESOLVER =
            new SystemDefaultDnsResolver() {
                @Override
                public InetAddress[] resolve(String host) throws UnknownHostException {
                    Optional<InetAddress> found = first.find(host);
                    return found.isPresent()
                            ? new InetAddress[] {found.get()}
                            : super.resolve(host);
                }
            };

    private HostNames() {}

    /** From now on, asks this source before the system. */
    public static void askFirst(Source source) {
        first = source;
    }

    /** The address at which the tool's HTTP clients reach this host. */
    public static InetAddress resolve(String host) throws UnknownHostException {
        return RESOLVER.resolve(host)[0];
    }

    /** Whether the system resolves a host to an address of this machine. */
    public static boolean isThisMachine(String host) throws SocketException {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    public static List<InetAddress> resolveAll(String host) throws UnknownHostException {
        return List.of(RESOLVER.resolve(host));
    }
}
