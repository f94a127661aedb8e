package dev.catamaran.server.member.identity;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * To which cluster a member of ours belongs, and how much it holds.
 *
 * @param cluster cluster id; empty while the member knows of no decision
 * @param services services that it holds
 */
public record Belonging(String cluster, int services) {

    /** Of a real server, and of a member that has said nothing of it. */
    public static final Belonging UNTOLD = new Belonging("", 0);

    /**
     * The header by which calls between members of ours name the caller's cluster, over HTTP and on
     * the raft port. Real servers send none, and do not mind it.
     */
    public static final String HEADER = "catamaran-cluster";

    /**
     * The id of every member that joined real 2.x servers: those have none, and their list may have
     * changed when the next one joins. So it tells no cluster from another.
     */
    public static final String JOINED = id("");

    public Belonging {
        requireNonNull(cluster, "cluster is null");
    }

    /**
     * The id of a cluster that begins on homes of real 2.x servers. Its members have to agree on it
     * without having spoken, and all know who votes in these homes (ADR 0007).
     */
    public static String adopted(List<String> voters) {
        return id(String.join(",", voters.stream().sorted().toList()));
    }

    private static String id(String of) {
        return UUID.nameUUIDFromBytes(
                        ("adopted from real 2.x" + of).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Whether two ids are certainly those of two clusters. */
    public static boolean differ(String one, String other) {
        return isTelling(one) && isTelling(other) && !one.equals(other);
    }

    private static boolean isTelling(String cluster) {
        return !cluster.isEmpty() && !cluster.equals(JOINED);
    }
}
