package dev.catamaran.tool.plan;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.Strategy;
import java.util.List;
import java.util.OptionalLong;

/**
 * Where a cluster is and where it shall go.
 *
 * @param source what its servers may run
 * @param target what is wanted
 * @param nodes how many servers it has
 * @param standalone whether it is one server in standalone mode
 * @param storage where its configuration lives
 * @param records how many persistent records it holds, if that is known
 */
public record Situation(
        VersionRange source,
        VersionRange target,
        int nodes,
        boolean standalone,
        Storage storage,
        OptionalLong records) {

    /** Where the configuration lives. */
    public enum Storage {
        /** In the servers' Derby; a cluster replicates it by the raft group nacos_config. */
        EMBEDDED,
        /** In a database of its own. */
        EXTERNAL,
        /** Not known; what holds for either is said. */
        UNKNOWN
    }

    public Situation {
        requireNonNull(source, "source is null");
        requireNonNull(target, "target is null");
        requireNonNull(storage, "storage is null");
        requireNonNull(records, "records is null");
        if (nodes < 1) {
            throw new IllegalArgumentException("nodes is " + nodes + ", at least 1 is needed");
        }
    }

    /** A cluster of which both versions are known exactly. */
    public Situation(
            MemberVersion from,
            MemberVersion to,
            int nodes,
            Storage storage,
            OptionalLong records) {
        this(VersionRange.of(from), VersionRange.of(to), nodes, false, storage, records);
    }

    /** The hops begin at the oldest possible release, so that none of them is missed. */
    public MemberVersion from() {
        return source.oldest();
    }

    public MemberVersion to() {
        return target.newest();
    }

    /** The strategy with which the driver would begin. A cluster of one is no single server. */
    Strategy strategy(boolean offline) {
        return standalone
                ? Strategy.of(1, from().text(), offline)
                : Strategy.ofCluster(from().text(), offline);
    }

    /** The same cluster at another place of the way. */
    Situation at(MemberVersion version) {
        return between(version, to());
    }

    /** Every exact situation that this one may mean. */
    List<Situation> meanings() {
        return source.releases().stream()
                .flatMap(from -> target.releases().stream().map(to -> between(from, to)))
                .toList();
    }

    private Situation between(MemberVersion from, MemberVersion to) {
        return new Situation(
                VersionRange.of(from), VersionRange.of(to), nodes, standalone, storage, records);
    }
}
