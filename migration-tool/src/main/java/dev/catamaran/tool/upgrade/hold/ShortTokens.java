package dev.catamaran.tool.upgrade.hold;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The token lifetime during a change of the secret, and the load that it causes. Pure.
 *
 * @param sessions how many tokens the applications hold
 */
public record ShortTokens(Duration lifetime, int sessions) {
    /**
     * Java SDKs look at their token every 5 s, and renew it in the last fifteenth of its life at
     * the latest. They would let a shorter one expire.
     */
    public static final Duration LEAST = Duration.ofSeconds(90);

    /** With its cache on, Nacos hands out a token until a tenth of its life is left. */
    private static final Duration LEAST_WITH_CACHE = LEAST.multipliedBy(10);

    /** Each login checks a BCrypt hash, so this many take up to one core. */
    private static final int LOGINS_PER_SECOND = 5;

    /** SDKs log in again after this share of the lifetime. */
    private static final double USED = 0.9;

    /**
     * The shortest lifetime that is safe and keeps the logins few, but no more than the operator's.
     */
    public static ShortTokens choose(Duration former, int sessions, boolean withCache) {
        Duration quiet =
                Duration.ofMinutes((long) Math.ceil(sessions / USED / LOGINS_PER_SECOND / 60));
        Duration wanted = Collections.max(List.of(quiet, withCache ? LEAST_WITH_CACHE : LEAST));
        return new ShortTokens(Collections.min(List.of(wanted, former)), sessions);
    }

    public double loginsPerSecond() {
        return sessions / USED / Math.max(1, lifetime.toSeconds());
    }
}
