package dev.catamaran.tool.live.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What became of an order. The fields from {@code plan} on are those of a dry run.
 *
 * @param verdict the member's, or one of the constants here
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderResult(
        String verdict,
        @Nullable String phase,
        @Nullable Long epoch,
        @Nullable Boolean held,
        List<Reason> because,
        @Nullable List<String> plan,
        @Nullable Pause pause,
        @Nullable Integer lossesCount,
        @Nullable List<Loss> losses) {

    /** Nothing was ordered. */
    public static final String REFUSED = "REFUSED";

    /** The order may have been followed. */
    public static final String UNKNOWN = "UNKNOWN";

    /** A switch began and was abandoned, which loses nothing. */
    public static final String FELL_BACK = "FELL_BACK";

    /** How long writes would wait. */
    public record Pause(long expectedMs, long atMostMs, String because) {}

    /** A record that the other store cannot hold whole. */
    public record Loss(String rule, String record, String what) {}

    public static OrderResult of(String verdict, List<Reason> because) {
        return new OrderResult(verdict, null, null, null, because, null, null, null, null);
    }

    /** A verdict with the state that a member reports. */
    public static OrderResult of(String verdict, MemberStatus status, List<Reason> because) {
        return new OrderResult(
                verdict,
                status.phase(),
                status.epoch(),
                status.held(),
                because,
                null,
                null,
                null,
                null);
    }

    public boolean accepted() {
        return !List.of(REFUSED, UNKNOWN, FELL_BACK).contains(verdict);
    }

    public List<String> reasons() {
        return because.stream().map(Reason::text).toList();
    }
}
