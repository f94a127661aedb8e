package dev.catamaran.tool.plan;

import static dev.catamaran.tool.release.NacosReleases.version;

import dev.catamaran.judgement.MemberVersion;
import java.util.List;

/** Measured restart times, for the estimates. */
final class RestartTimes {

    /** A start and a stop of one node, seconds, measured at three nodes on two cores. */
    private record Pace(MemberVersion from, int startSeconds, int stopSeconds) {}

    private static final List<Pace> PACES =
            List.of(
                    new Pace(version("2.5.0"), 51, 4),
                    new Pace(version("2.4.0"), 47, 4),
                    new Pace(version("2.3.0"), 30, 4),
                    new Pace(version("2.2.0"), 32, 4),
                    new Pace(version("2.1.0"), 35, 4),
                    new Pace(version("2.0.0"), 47, 4),
                    new Pace(version("1.4.0"), 38, 24),
                    new Pace(version("1.3.0"), 33, 30),
                    new Pace(version("0.8.0"), 15, 10));

    private RestartTimes() {}

    /** Seconds for one node to stop as {@code from} and to be up as {@code to}. */
    static int replaceSeconds(MemberVersion from, MemberVersion to) {
        return pace(from).stopSeconds() + pace(to).startSeconds();
    }

    private static Pace pace(MemberVersion version) {
        return PACES.stream()
                .filter(pace -> version.compareTo(pace.from()) >= 0)
                .findFirst()
                .orElse(PACES.get(PACES.size() - 1));
    }
}
