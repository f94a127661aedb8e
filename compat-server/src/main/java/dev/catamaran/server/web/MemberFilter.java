package dev.catamaran.server.web;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.Membership;
import dev.catamaran.server.member.identity.Belonging;
import dev.catamaran.server.member.identity.DnsLookupThrottle;
import dev.catamaran.server.member.identity.HostAddresses;
import dev.catamaran.server.member.identity.PeerRefusals;
import dev.catamaran.server.member.report.MemberReporter;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Lets only listed servers reach the paths on which servers talk to each other. Nacos leaves these
 * paths open (spec: legacy-raft 9.2) and may send no identity, or an outdated one, so its source
 * address is enough. Catamaran members must also show the identity, if one is configured.
 */
public final class MemberFilter implements Filter {

    /** What all members of the list may call, real ones that stay real included. */
    private static final List<String> OF_LISTED =
            List.of(
                    MemberReporter.PATH,
                    MemberReporter.STATUS_PATH,
                    "/nacos/v1/ns/service/status",
                    "/nacos/v1/cs/communication/dataChange",
                    "/nacos/v1/ns/distro");

    /** What members of the legacy raft may call. */
    private static final List<String> OF_RAFT = List.of("/nacos/v1/ns/raft");

    /** Who leads, and how the raft stands: scripts of operators ask real servers for it. */
    private static final Set<String> ASKED_BY_ALL =
            Set.of(
                    "/nacos/v1/ns/raft/leader",
                    "/nacos/v1/ns/raft/state",
                    "/nacos/v1/ns/raft/peer",
                    "/nacos/v1/ns/raft/listeners");

    /** What only members that run Catamaran, or are to be replaced by it, may call. */
    private static final List<String> OF_PLANNED = List.of("/catamaran/v1/internal");

    /**
     * Calls of one address that are open at once: a real server passes on what its clients send, on
     * up to 200 threads.
     */
    private static final int MAX_CALLS = 256;

    private final Function<Membership, List<String>> raft;
    private final Map<String, String> identity;
    private final Supplier<String> cluster;
    private final Predicate<String> mayBeNacos;
    private final PeerRefusals refusals;
    private final Resolver resolver;
    private final ConcurrentCallLimiter calls = new ConcurrentCallLimiter(MAX_CALLS);

    private final DnsLookupThrottle names;

    private volatile Membership members;
    private volatile Sources sources;

    /** IP addresses of a host name; none while it has none. */
    interface Resolver {
        List<String> addresses(String host);
    }

    /** IP addresses from which some members call. */
    private record Sources(Set<String> listed, Set<String> raft, Set<String> planned) {}

    /**
     * A filter.
     *
     * @param first the member list at the start
     * @param raft which members of a list are in the legacy raft
     * @param identity header name to secret; empty when none is configured
     * @param cluster id of the cluster that this member belongs to; empty text while there is none
     * @param mayBeNacos whether a Nacos server may be running at an IP address
     */
    public MemberFilter(
            Membership first,
            Function<Membership, List<String>> raft,
            Map<String, String> identity,
            Supplier<String> cluster,
            Predicate<String> mayBeNacos,
            PeerRefusals refusals) {
        this(
                first,
                raft,
                identity,
                cluster,
                mayBeNacos,
                refusals,
                MemberFilter::lookUp,
                System::nanoTime);
    }

    MemberFilter(
            Membership first,
            Function<Membership, List<String>> raft,
            Map<String, String> identity,
            Supplier<String> cluster,
            Predicate<String> mayBeNacos,
            PeerRefusals refusals,
            Resolver resolver,
            LongSupplier nanoTime) {
        this.raft = requireNonNull(raft, "raft is null");
        this.identity = Map.copyOf(identity);
        this.cluster = requireNonNull(cluster, "cluster is null");
        this.mayBeNacos = mayBeNacos;
        this.refusals = refusals;
        this.resolver = requireNonNull(resolver, "resolver is null");
        this.members = requireNonNull(first, "first is null");
        this.sources = sources(first);
        this.names = new DnsLookupThrottle(() -> admit(members), nanoTime);
    }

    /** Lets in the members of another list from now on; looks up their names, which may take. */
    public void admit(Membership next) {
        members = next;
        sources = sources(next);
    }

    private Sources sources(Membership now) {
        return new Sources(resolve(now.listed()), resolve(raft.apply(now)), resolve(now.planned()));
    }

    private Set<String> resolve(List<String> members) {
        Set<String> addresses = new HashSet<>();
        for (String member : members) {
            addresses.addAll(resolver.addresses(member.substring(0, member.lastIndexOf(':'))));
        }
        return addresses;
    }

    private static List<String> lookUp(String host) {
        try {
            return Arrays.stream(HostAddresses.HERE.of(host))
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (UnknownHostException e) {
            // a member that has no address now cannot call
            return List.of();
        }
    }

    /** Whether a path is one of these or lies below one. */
    private static boolean below(List<String> prefixes, String path) {
        for (String prefix : prefixes) {
            if (path.startsWith(prefix)
                    && (path.length() == prefix.length() || path.charAt(prefix.length()) == '/')) {
                return true;
            }
        }
        return false;
    }

    /** Who may call a path; empty for everybody. */
    private Optional<Set<String>> allowed(String path) {
        Sources now = sources;
        if (below(OF_PLANNED, path)) {
            return Optional.of(now.planned());
        }
        if (below(OF_RAFT, path)) {
            return Optional.of(now.raft());
        }
        return below(OF_LISTED, path) ? Optional.of(now.listed()) : Optional.empty();
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest http = (HttpServletRequest) request;
        // the path after decoding and without ;parameters, as it is matched to a controller
        String path = requireNonNull(http.getServletPath(), "path is null");
        String source = requireNonNull(request.getRemoteAddr(), "source is null");
        if (isForMembers(http, path)) {
            if (isFromNacos(http, path, source)) {
                // The asynchronous HTTP client of Nacos 1.3 to 1.4.2 dies for good if a connection
                // closes under a request, as a kept one can when this member stops.
                ((HttpServletResponse) response).setHeader("Connection", "close");
            }
            if (!mayCall(http, path, source)
                    && !(names.lookAgain() && mayCall(http, path, source))) {
                refuse(
                        http,
                        response,
                        "source address " + source + " is no member's",
                        "give all servers the same member list, and all members the same"
                                + " catamaran.planned");
                return;
            }
            if (!identified(http) && !isFromNacos(http, path, source)) {
                refuse(
                        http,
                        response,
                        "the identity header of members is missing or wrong",
                        "give all members the same server identity, and restart those that had"
                                + " another");
                return;
            }
            if (isOfAnotherCluster(http, path)) {
                refuse(
                        http,
                        response,
                        "the caller belongs to another cluster; this is " + cluster.get(),
                        "correct the member list, or start that member on an empty home");
                return;
            }
        }
        if (below(OF_RAFT, path)) {
            calls.pass(source, http, (HttpServletResponse) response, chain);
        } else {
            chain.doFilter(request, response);
        }
    }

    private boolean isForMembers(HttpServletRequest request, String path) {
        boolean question = ASKED_BY_ALL.contains(path) && "GET".equals(request.getMethod());
        return !question && allowed(request, path).isPresent();
    }

    private boolean mayCall(HttpServletRequest request, String path, String source) {
        return allowed(request, path).filter(all -> all.contains(source)).isPresent();
    }

    private Optional<Set<String>> allowed(HttpServletRequest request, String path) {
        return allowed(path).or(() -> allowed(requireNonNull(request.getRequestURI())));
    }

    /**
     * Whether a member that has a history of its own calls for a vote, or wants something written.
     * It may say what it is, and ask.
     */
    private boolean isOfAnotherCluster(HttpServletRequest request, String path) {
        String theirs = request.getHeader(Belonging.HEADER);
        return theirs != null
                && !"GET".equals(request.getMethod())
                && (below(OF_RAFT, path) || below(OF_PLANNED, path))
                && Belonging.differ(theirs, cluster.get());
    }

    private boolean isFromNacos(HttpServletRequest request, String path, String source) {
        return !below(OF_PLANNED, path)
                && !HttpMemberClient.USER_AGENT.equals(request.getHeader("User-Agent"))
                && mayBeNacos.test(source);
    }

    private boolean identified(HttpServletRequest request) {
        for (Map.Entry<String, String> expected : identity.entrySet()) {
            String given = request.getHeader(expected.getKey());
            byte[] left = (given == null ? "" : given).getBytes(StandardCharsets.UTF_8);
            if (!MessageDigest.isEqual(
                    left, expected.getValue().getBytes(StandardCharsets.UTF_8))) {
                return false;
            }
        }
        return true;
    }

    private void refuse(
            HttpServletRequest request, ServletResponse response, String because, String remedy)
            throws IOException {
        // Nacos marks its reports with a header instead of its user agent.
        if (AccessFilter.hasServerAgent(request) || request.getHeader("Nacos-Server") != null) {
            refusals.add(request.getRemoteAddr(), request.getServletPath(), because, remedy);
        }
        HttpServletResponse http = (HttpServletResponse) response;
        http.setStatus(HttpServletResponse.SC_FORBIDDEN);
        http.setContentType("text/plain;charset=UTF-8");
        http.getWriter().write("for members only: " + because + "\n");
    }
}
