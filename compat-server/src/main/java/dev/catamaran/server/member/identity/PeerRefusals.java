package dev.catamaran.server.member.identity;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The calls of listed servers that this member has refused lately, for its log and preflight. */
public final class PeerRefusals {

    private static final Logger LOG = LoggerFactory.getLogger(PeerRefusals.class);

    /** How long a refusal is shown, and the shortest time between two log lines about a peer. */
    private static final Duration WINDOW = Duration.ofSeconds(30);

    private static final int MAX_PATH_CHARS = 200;

    /**
     * The latest refusal of one peer.
     *
     * @param peer its address in the member list, or its IP address if several servers share that
     */
    public record Refusal(String peer, String path, String reason, String remedy) {}

    private record Entry(Refusal refusal, long refusedNanos, long loggedNanos) {}

    private final Supplier<List<String>> listed;
    private final LongSupplier nanoTime;
    private final Map<String, Entry> byPeer = new TreeMap<>();

    public PeerRefusals(Supplier<List<String>> listed, LongSupplier nanoTime) {
        this.listed = listed;
        this.nanoTime = nanoTime;
    }

    /** Records a refusal, unless no listed server has the IP address {@code source}. */
    public void add(String source, String path, String reason, String remedy) {
        List<String> peers = List.copyOf(SourceAddress.membersAt(listed.get(), source));
        if (!peers.isEmpty()) {
            String printable =
                    path.substring(0, Math.min(path.length(), MAX_PATH_CHARS))
                            .replaceAll("\\p{Cntrl}", "?");
            add(new Refusal(peers.size() == 1 ? peers.get(0) : source, printable, reason, remedy));
        }
    }

    private synchronized void add(Refusal refusal) {
        long now = nanoTime.getAsLong();
        forgetOld(now);
        Entry last = byPeer.get(refusal.peer());
        if (last != null && now - last.loggedNanos() < WINDOW.toNanos()) {
            byPeer.put(refusal.peer(), new Entry(refusal, now, last.loggedNanos()));
            return;
        }
        byPeer.put(refusal.peer(), new Entry(refusal, now, now));
        LOG.warn(
                "peer-refused peer={} path={} because=\"{}\" advice={}",
                refusal.peer(),
                refusal.path(),
                refusal.reason(),
                refusal.remedy());
    }

    /** One refusal for each peer that was refused within the last 30 seconds. */
    public synchronized List<Refusal> recent() {
        forgetOld(nanoTime.getAsLong());
        return byPeer.values().stream().map(Entry::refusal).toList();
    }

    private void forgetOld(long now) {
        byPeer.values().removeIf(entry -> now - entry.refusedNanos() >= WINDOW.toNanos());
    }
}
