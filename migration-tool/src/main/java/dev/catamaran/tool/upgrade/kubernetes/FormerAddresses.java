package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.live.Parallel;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.traffic.Bash;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import java.io.IOException;
import java.time.Duration;
import java.util.Formatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Makes the address of a deleted pod behave like that of a host. Packets to it would get no answer,
 * and Nacos waits for one without a timeout. So nftables rules in the other servers' pods refuse
 * calls to that address, and pass them on to the next pod once there is one. The rules expire by
 * themselves.
 */
final class FormerAddresses {

    /**
     * Longer than DNS and Java together may cache an address, counted from the next pod's start.
     */
    private static final Duration LIFETIME = Duration.ofSeconds(90);

    /** The next pod's address is empty while there is none. */
    record Move(String pod, String next, long sinceMs) {}

    private final PodNetworks networks;
    private final List<String> addresses;
    private final Ticker ticker;
    private final Consumer<String> log;

    /** By the address of the deleted pod. */
    private final Map<String, Move> moves = new TreeMap<>();

    FormerAddresses(PodNetworks networks, PlatformContext context) {
        this.networks = networks;
        this.addresses = context.file().addresses();
        this.ticker = context.ticker();
        this.log = context.log();
    }

    /**
     * To be called before a pod is deleted. Returns whether all its peers now refuse calls to it.
     */
    boolean retire(Pod pod) {
        if (addresses.size() == 1 || pod.ip().isEmpty()) {
            return false;
        }
        moves.replaceAll(
                (ip, move) ->
                        move.pod.equals(pod.name()) ? new Move(move.pod, "", move.sinceMs) : move);
        moves.put(pod.ip(), new Move(pod.name(), "", ticker.nowMs()));
        return apply(pod);
    }

    /**
     * To be called when a server's pod has its address. Returns whether this call has made all
     * peers pass calls for its predecessor on to it.
     */
    boolean forwardTo(Pod pod) {
        Predicate<Move> waits = move -> move.pod.equals(pod.name()) && move.next.isEmpty();
        boolean wasRetired = moves.values().stream().anyMatch(waits);
        moves.replaceAll(
                (ip, move) ->
                        waits.test(move) ? new Move(move.pod, pod.ip(), ticker.nowMs()) : move);
        // the network may give a former address to a new pod
        boolean isReused = moves.remove(pod.ip()) != null;
        return (wasRetired || isReused) && apply(pod) && wasRetired;
    }

    private boolean apply(Pod moved) {
        moves.values().removeIf(move -> ticker.nowMs() - move.sinceMs > LIFETIME.toMillis());
        String rules =
                rules(
                        moves,
                        Member.parse(addresses.get(0)).orElseThrow().port(),
                        moved.ip().contains(":"));
        String script =
                "PATH=$PATH:/usr/sbin; printf %%s %s | nft -f /dev/stdin"
                        .formatted(Bash.quoted(rules));
        List<String> peers =
                addresses.stream()
                        .filter(one -> !Kubernetes.pod(one).equals(moved.name()))
                        .toList();
        try {
            return !Parallel.map(peers, peers.size(), peer -> run(peer, script)).contains(false);
        } catch (IOException e) {
            log.accept(
                    "  warning: calls to the former address of %s may hang: %s"
                            .formatted(moved.name(), e.getMessage()));
            return false;
        }
    }

    private boolean run(String address, String script) throws IOException, InterruptedException {
        Optional<PacketFilter.Network> network = networks.network(address);
        if (network.isPresent()) {
            network.get().shell().run(script);
        }
        return network.isPresent();
    }

    /**
     * The input for nft. The translation comes first, so only older connections are reset.
     *
     * <p>The rule with {@code ct} does nothing but keep connection tracking on. The kernel turns it
     * off with the last rule that needs it, which would break the connections that were passed on.
     */
    static String rules(Map<String, Move> moves, int port, boolean ipv6) {
        String family = ipv6 ? "ip6" : "ip";
        String table = "%s catamaran_%d_former".formatted(family, port);
        Formatter text = new Formatter();
        text.format(
                """
                add table %1$s
                delete table %1$s
                add table %1$s
                add set %1$s ports { type inet_service; flags timeout; }
                add chain %1$s translate { type nat hook output priority -101; }
                add chain %1$s replies { type nat hook input priority 100; }
                add chain %1$s refuse { type filter hook output priority -10; }
                add rule %1$s translate ct state new
                """,
                table);
        // raft, HTTP, and gRPC for clients and for servers
        for (int one : List.of(port - 1000, port, port + 1000, port + 1001)) {
            text.format(
                    "add element %s ports { %d timeout %ds }\n", table, one, LIFETIME.toSeconds());
        }
        for (Map.Entry<String, Move> move : moves.entrySet()) {
            String match = "%s daddr %s tcp dport @ports".formatted(family, move.getKey());
            String next = move.getValue().next;
            if (!next.isEmpty()) {
                text.format("add rule %s translate %s dnat to %s\n", table, match, next);
            }
            text.format("add rule %s refuse %s reject with tcp reset\n", table, match);
        }
        return text.toString();
    }
}
