package dev.catamaran.tool.live.admin;

import dev.catamaran.judgement.Phase;
import java.util.HashMap;
import java.util.Map;

/**
 * An order for the admin API.
 *
 * @param path below {@code /catamaran/v1}
 */
public record Order(String path, Map<String, Object> body) {

    public static Order phase(Phase to, boolean confirm) {
        return new Order("/phase", Map.of("to", to.name(), "confirm", confirm));
    }

    public static Order hold() {
        return new Order("/hold", Map.of());
    }

    public static Order release() {
        return new Order("/release", Map.of());
    }

    /** The same order with what the audit log records. */
    public Order from(String operator, String reason) {
        Order named = with("by", operator);
        return reason.isEmpty() ? named : named.with("reason", reason);
    }

    public Order asDryRun() {
        return with("dryRun", true);
    }

    private Order with(String field, Object value) {
        Map<String, Object> more = new HashMap<>(body);
        more.put(field, value);
        return new Order(path, more);
    }
}
