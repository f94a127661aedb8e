package dev.catamaran.server.lease;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * The heartbeat timeouts of an instance, in milliseconds.
 *
 * @param unhealthyMs silence after which it is unhealthy
 * @param expiryMs silence after which it is removed
 */
public record LeaseTimeouts(long unhealthyMs, long expiryMs) {
    public static final String INTERVAL_KEY = "preserved.heart.beat.interval";
    public static final String UNHEALTHY_KEY = "preserved.heart.beat.timeout";
    public static final String EXPIRY_KEY = "preserved.ip.delete.timeout";

    static final LeaseTimeouts DEFAULT = new LeaseTimeouts(15_000, 30_000);

    /** Heartbeats reach the other members up to a second late; Nacos looks only every five. */
    private static final long MIN_MS = 2_000;

    /** Twelve digits are thirty years, so deadlines cannot overflow. */
    private static final Pattern MILLIS = Pattern.compile("\\d{1,12}");

    /** The timeouts that an instance's metadata asks for. */
    public static LeaseTimeouts of(Map<String, String> metadata) {
        LeaseTimeouts asked =
                new LeaseTimeouts(
                        Math.max(MIN_MS, millis(metadata, UNHEALTHY_KEY, DEFAULT.unhealthyMs)),
                        Math.max(MIN_MS, millis(metadata, EXPIRY_KEY, DEFAULT.expiryMs)));
        return asked.equals(DEFAULT) ? DEFAULT : asked;
    }

    /** A {@code preserved.*} value. As in Nacos, anything but digits means the default. */
    public static long millis(Map<String, String> metadata, String key, long fallback) {
        String text = metadata.get(key);
        return text != null && MILLIS.matcher(text).matches() ? Long.parseLong(text) : fallback;
    }
}
