package dev.catamaran.server.member.report;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.judgement.Phase;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.report.ReportJson.Report;
import dev.catamaran.server.member.report.VersionRule.Neighbour;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What real servers of the list live on, and what they may see of this member. */
public final class RealServers {

    private static final Logger LOG = LoggerFactory.getLogger(RealServers.class);

    private static final MemberVersion FIRST_TO_LEAVE = MemberVersion.parse("1.4.0").orElseThrow();

    /** From here on they fall back when a member shows no version, on whatever raft they are. */
    private static final MemberVersion FIRST_TOLD = MemberVersion.parse("2.1.0").orElseThrow();

    /** Servers of 1.4 that have said themselves that their HTTP raft has stopped. */
    private final Set<String> switched = ConcurrentHashMap.newKeySet();

    /** Whether their HTTP raft runs, as servers of 2.0 have said themselves. */
    private final Map<String, Boolean> onHttpRaft = new ConcurrentHashMap<>();

    private final LongSupplier nanoTime;
    private boolean shown;
    private OptionalLong orderedUntilNanos = OptionalLong.empty();

    /**
     * Knows nothing yet.
     *
     * @param nanoTime a clock that only counts up, in nanoseconds
     */
    RealServers(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Notes whether a server's HTTP raft has stopped. Only its own word counts: reports do not name
     * that raft before it has had a leader, either.
     */
    void hasSwitched(Report server, boolean stopped) {
        String address = server.address();
        boolean is14 = is14(server);
        boolean news =
                is14
                        ? (stopped ? switched.add(address) : switched.remove(address))
                        : !Boolean.valueOf(!stopped).equals(onHttpRaft.put(address, !stopped));
        if (news) {
            LOG.info("member={} raft-of-1.x={}", address, stopped ? "stopped" : "runs");
        }
    }

    /**
     * Forgets what an earlier server at this address said of its HTTP raft. The server that has
     * replaced it is not asked, so the answer would otherwise stand for good.
     */
    void forgetPredecessor(Report server) {
        if (!server.catamaran() && server.version().isEmpty()) {
            return;
        }
        if (!is14(server)) {
            switched.remove(server.address());
        }
        if (is14(server) || !canLeave(server)) {
            onHttpRaft.remove(server.address());
        }
    }

    /** Real servers that have left the HTTP raft. */
    public Set<String> switched() {
        return Set.copyOf(switched);
    }

    /**
     * Shows the version for some time to servers of 1.4 that live on the HTTP raft: once every
     * member shows one they leave it, and never come back. An order that nobody remembers must not
     * do that some day, so it ends.
     *
     * @param time how long; nothing to end it now
     */
    public synchronized void showFor(Duration time) {
        orderedUntilNanos = OptionalLong.of(nanoTime.getAsLong() + time.toNanos());
    }

    /** Whether an operator's order to show the version stands. */
    public synchronized boolean isOrdered() {
        return orderedUntilNanos.isPresent()
                && orderedUntilNanos.getAsLong() - nanoTime.getAsLong() > 0;
    }

    /**
     * Decides from the last words whether real servers see a version now.
     *
     * @param allHeard whether there is one of every other member of the list
     */
    synchronized boolean seeVersion(
            Optional<Phase> phase, Collection<Report> words, boolean allHeard) {
        boolean before = shown;
        shown =
                isOrdered()
                        || VersionRule.shows(
                                phase,
                                words.stream()
                                        .filter(word -> !word.catamaran())
                                        .map(this::neighbour)
                                        .toList(),
                                allHeard,
                                before);
        if (shown != before) {
            LOG.info("version-shown={} to=real-servers", shown ? SelfFacts.SPEAKS : "none");
        }
        return shown;
    }

    private Neighbour neighbour(Report report) {
        // one that has not said it yet may be on it
        return new Neighbour(
                version(report),
                switched.contains(report.address()),
                runsHttpRaft(report, canLeave(report)));
    }

    private boolean runsHttpRaft(Report report, boolean untold) {
        return report.httpRaft() || onHttpRaft.getOrDefault(report.address(), untold);
    }

    /** Whether it is a server that has an HTTP raft and can leave it by itself. */
    static boolean canLeave(Report report) {
        return is14(report)
                || (!report.catamaran()
                        && version(report)
                                .filter(
                                        version ->
                                                !version.below2()
                                                        && version.compareTo(FIRST_TOLD) < 0)
                                .isPresent());
    }

    /** Whether it is one of 1.4, which lives on the HTTP raft until it has left it. */
    static boolean is14(Report report) {
        return !report.catamaran()
                && version(report)
                        .filter(
                                version ->
                                        version.below2() && version.compareTo(FIRST_TO_LEAVE) >= 0)
                        .isPresent();
    }

    static Optional<MemberVersion> version(Report report) {
        return report.version().flatMap(MemberVersion::parse);
    }

    /** What a member that has said something is to the legacy raft. */
    LegacyNeighbour legacyNeighbour(Report report) {
        if (report.catamaran()) {
            return report.legacyRules();
        }
        if (switched.contains(report.address())) {
            return LegacyNeighbour.SWITCHED;
        }
        boolean before2 = version(report).map(MemberVersion::below2).orElse(true);
        return before2 || runsHttpRaft(report, false)
                ? LegacyNeighbour.REAL
                : LegacyNeighbour.REAL_2X;
    }
}
