package dev.catamaran.it.report;

import static java.util.Objects.requireNonNull;

/**
 * One test that was run, or not.
 *
 * @param id the same in every run of the same test
 * @param suite what it belongs to
 * @param test its name for people
 * @param result how it ended
 * @param seconds how long it took
 * @param because why it failed or was not run; for a pass, why an earlier attempt failed, or empty
 * @param seen what it used and measured
 * @param build fingerprint of what was tested
 * @param at when it ended, in UTC, to the second
 */
public record Trial(
        String id,
        Suite suite,
        String test,
        Result result,
        long seconds,
        String because,
        Seen seen,
        String build,
        String at) {

    /** The worst first. */
    public enum Result {
        FAILED,
        NOT_RUN,
        PASSED
    }

    public Trial {
        requireNonNull(id, "id is null");
        requireNonNull(suite, "suite is null");
        requireNonNull(result, "result is null");
        requireNonNull(seen, "seen is null");
    }
}
