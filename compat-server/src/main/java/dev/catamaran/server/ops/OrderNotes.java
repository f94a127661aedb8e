package dev.catamaran.server.ops;

import dev.catamaran.judgement.Decision;
import dev.catamaran.judgement.Order;
import dev.catamaran.judgement.Reason;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Orders to the judge, and what it made of them, in the words of the audit. Pure. */
final class OrderNotes {

    /** More reasons are in the answer to the order only. */
    private static final int REASONS = 10;

    private OrderNotes() {}

    /** Whether an order may change something; questions are not put on record. */
    static boolean counts(Order order) {
        return !(order instanceof Order.MoveTo move && move.dryRun());
    }

    static String what(Order order) {
        if (order instanceof Order.MoveTo move) {
            return "move to " + move.to();
        }
        return order instanceof Order.Hold ? "hold" : "release";
    }

    /** The order under another name. */
    static Order givenBy(Order order, String name) {
        if (order instanceof Order.MoveTo move) {
            return new Order.MoveTo(move.to(), move.dryRun(), move.confirm(), move.reason(), name);
        }
        return order instanceof Order.Hold hold
                ? new Order.Hold(hold.reason(), name)
                : new Order.Release(name);
    }

    /** The name that stands in the order itself. */
    static String by(Order order) {
        if (order instanceof Order.MoveTo move) {
            return move.by();
        }
        if (order instanceof Order.Hold hold) {
            return hold.by();
        }
        return order instanceof Order.Release release ? release.by() : "";
    }

    static Map<String, String> details(Order order) {
        Map<String, String> details = new LinkedHashMap<>();
        if (order instanceof Order.MoveTo move) {
            details.put("reason", move.reason());
            details.put("confirm", Boolean.toString(move.confirm()));
        } else if (order instanceof Order.Hold hold) {
            details.put("reason", hold.reason());
        }
        return details;
    }

    /** Whether a decision is on record by itself, as a move. */
    static boolean moves(Decision decision) {
        return switch (decision.verdict()) {
            case MOVED, NOTED -> true;
            case STAYED, REFUSED, WOULD_MOVE -> false;
        };
    }

    static Map<String, String> details(Decision decision) {
        List<Reason> because = decision.because();
        Map<String, String> details = new LinkedHashMap<>();
        details.put("verdict", decision.verdict().name());
        details.put(
                "rules",
                because.stream()
                        .limit(REASONS)
                        .map(
                                reason ->
                                        reason.rule().id()
                                                + reason.member().map(m -> " " + m).orElse(""))
                        .collect(Collectors.joining(", ")));
        details.put("evidence", because.get(0).evidence());
        return details;
    }
}
