package dev.catamaran.tool.live.admin;

import org.jspecify.annotations.Nullable;

/**
 * Why the cluster moves or stays; see {@code docs/members/decisions.md}.
 *
 * @param step the phase that the move would lead to
 * @param change what to do about it
 */
public record Reason(
        String rule,
        @Nullable String step,
        @Nullable String member,
        String evidence,
        @Nullable String change) {

    /** One line: the rule, the server concerned, what was seen and the remedy. */
    public String text() {
        // the evidence of a hold begins with its rule
        String seen =
                evidence.startsWith(rule + ": ") ? evidence.substring(rule.length() + 2) : evidence;
        return rule
                + (member == null ? "" : " (" + member + ")")
                + ": "
                + seen
                + (change == null || change.isEmpty() ? "" : ". Do: " + change);
    }
}
