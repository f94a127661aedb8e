package dev.catamaran.tool.explain.vitals;

import dev.catamaran.tool.live.nacos.HttpLook;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerReply;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much of what the machines of Catamaran members send over TCP has to be sent again now. Real
 * servers do not tell.
 */
final class LostPackets {

    private static final String METRICS = "/actuator/prometheus";
    private static final Pattern SENT = counter("sent");
    private static final Pattern REPEATED = counter("repeated");

    /** Fewer segments say nothing of the network. */
    private static final double ENOUGH = 50;

    private record Count(double sent, double repeated) {}

    private LostPackets() {}

    private static Pattern counter(String which) {
        return Pattern.compile("(?m)^catamaran_tcp_segments_" + which + "_total (\\S+)$");
    }

    /**
     * Shares of repeated segments, by address; members that do not tell are missing.
     *
     * @param pause how long they are watched
     */
    static SortedMap<String, Double> of(HttpLook http, List<URI> ours, Duration pause) {
        SortedMap<String, Double> shares = new TreeMap<>();
        Map<URI, Count> before = counts(http, ours);
        if (before.isEmpty()) {
            return shares;
        }
        LockSupport.parkNanos(pause.toNanos());
        counts(http, List.copyOf(before.keySet()))
                .forEach(
                        (member, now) -> {
                            Count then = before.get(member);
                            double sent = now.sent() - then.sent();
                            if (sent >= ENOUGH) {
                                double repeated = now.repeated() - then.repeated();
                                shares.put(member.getAuthority(), repeated / sent);
                            }
                        });
        return shares;
    }

    private static Map<URI, Count> counts(HttpLook http, List<URI> ours) {
        Map<URI, Count> counts = new HashMap<>();
        for (URI member : ours) {
            try {
                ServerReply answer = http.at(member).send(ServerCall.atRoot(METRICS));
                Optional<Double> sent = find(SENT, answer.text());
                Optional<Double> repeated = find(REPEATED, answer.text());
                if (answer.isOk() && sent.isPresent() && repeated.isPresent()) {
                    counts.put(member, new Count(sent.get(), repeated.get()));
                }
            } catch (IOException silent) {
                // who does not answer is named elsewhere
            }
        }
        return counts;
    }

    private static Optional<Double> find(Pattern figure, String text) {
        Matcher found = figure.matcher(text);
        try {
            return found.find() ? Optional.of(Double.valueOf(found.group(1))) : Optional.empty();
        } catch (NumberFormatException odd) {
            return Optional.empty();
        }
    }
}
