package dev.catamaran.server.naming;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.v1.SwitchesJson;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The entries of {@code PUT /operator/switches}: which switch each one sets, and to what. Nacos
 * servers read the stored switches too, so the bounds are theirs.
 */
public final class SwitchEntries {
    private static final Pattern PUSH_VERSION = Pattern.compile("(\\w+):(\\d+\\.\\d+\\.\\d+)");
    private static final Pattern LIMITED_URL = Pattern.compile("([^:]+):([2-5]\\d\\d)");
    private static final List<String> STATUSES =
            List.of("UP", "DOWN", "STARTING", "PAUSED", "WRITE_ONLY", "READ_ONLY");
    private static final int MIN_CHECK_MIN_MS = 500;
    private static final int MIN_CHECK_MAX_MS = 3_000;

    private static final Map<String, SwitchField> PUSH_CLIENTS =
            Map.of(
                    "java",
                    SwitchField.PUSH_JAVA_VERSION,
                    "python",
                    SwitchField.PUSH_PYTHON_VERSION,
                    "c",
                    SwitchField.PUSH_C_VERSION,
                    "go",
                    SwitchField.PUSH_GO_VERSION,
                    "csharp",
                    SwitchField.PUSH_CSHARP_VERSION);

    /** Sets one entry; throws {@link IllegalArgumentException} with what the value must be. */
    @FunctionalInterface
    private interface Setter {
        SwitchRecord set(SwitchRecord switches, String value);
    }

    private static final Map<String, Setter> ENTRIES =
            Map.ofEntries(
                    Map.entry("check", flag(SwitchField.HEALTH_CHECK_ENABLED)),
                    Map.entry("distro", flag(SwitchField.DISTRO_ENABLED)),
                    Map.entry("pushEnabled", flag(SwitchField.PUSH_ENABLED)),
                    Map.entry("disableAddIP", flag(SwitchField.DISABLE_ADD_IP)),
                    Map.entry("sendBeatOnly", flag(SwitchField.SEND_BEAT_ONLY)),
                    Map.entry("enableStandalone", flag(SwitchField.ENABLE_STANDALONE)),
                    Map.entry(
                            "defaultInstanceEphemeral",
                            flag(SwitchField.DEFAULT_INSTANCE_EPHEMERAL)),
                    Map.entry("lightBeatEnabled", flag(SwitchField.LIGHT_BEAT_ENABLED)),
                    Map.entry(
                            "autoChangeHealthCheckEnabled",
                            flag(SwitchField.AUTO_CHANGE_HEALTH_CHECK_ENABLED)),
                    Map.entry("healthCheckTimes", whole(SwitchField.CHECK_TIMES, 0)),
                    Map.entry("clientBeatInterval", whole(SwitchField.CLIENT_BEAT_INTERVAL, 1)),
                    Map.entry(
                            "pushCacheMillis",
                            whole(SwitchField.DEFAULT_PUSH_CACHE_MILLIS, 10_000)),
                    Map.entry("defaultCacheMillis", whole(SwitchField.DEFAULT_CACHE_MILLIS, 1_000)),
                    Map.entry(
                            "serviceStatusSynchronizationPeriodMillis",
                            whole(SwitchField.SERVICE_STATUS_PERIOD_MILLIS, 5_000)),
                    Map.entry(
                            "serverStatusSynchronizationPeriodMillis",
                            whole(SwitchField.SERVER_STATUS_PERIOD_MILLIS, 1_000)),
                    Map.entry(
                            "distroServerExpiredMillis",
                            whole(SwitchField.DISTRO_SERVER_EXPIRED_MILLIS, 0)),
                    Map.entry("distroThreshold", SwitchEntries::distroThreshold),
                    Map.entry("pushVersion", SwitchEntries::pushVersion),
                    Map.entry("masters", SwitchEntries::masters),
                    Map.entry("limitedUrlMap", SwitchEntries::limitedUrls),
                    Map.entry("overriddenServerStatus", SwitchEntries::serverStatus),
                    Map.entry("batch", SwitchEntries::batch));

    private SwitchEntries() {}

    public static SortedSet<String> names() {
        return new TreeSet<>(ENTRIES.keySet());
    }

    /**
     * The switches with one of the {@link #names()} set.
     *
     * @throws IllegalArgumentException saying what the value must be
     */
    public static SwitchRecord set(SwitchRecord switches, String entry, String value) {
        return requireNonNull(ENTRIES.get(entry), entry).set(switches, value.trim());
    }

    private static void require(boolean holds, String expected) {
        if (!holds) {
            throw new IllegalArgumentException("give " + expected);
        }
    }

    private static Setter flag(SwitchField field) {
        return (switches, value) -> {
            String flag = value.toLowerCase(Locale.ROOT);
            require(SwitchRecord.fits(field.kind(), flag), "true or false");
            return switches.with(field, flag);
        };
    }

    private static Setter whole(SwitchField field, long min) {
        return (switches, value) -> {
            require(
                    SwitchRecord.fits(field.kind(), value)
                            && Long.parseLong(value) >= min
                            && Long.parseLong(value) <= Integer.MAX_VALUE,
                    "a whole number from " + min + " to " + Integer.MAX_VALUE);
            return switches.with(field, value);
        };
    }

    private static SwitchRecord distroThreshold(SwitchRecord switches, String value) {
        require(
                SwitchRecord.fits(SwitchField.Kind.NUMBER, value) && Double.parseDouble(value) > 0,
                "a number above 0");
        return switches.with(SwitchField.DISTRO_THRESHOLD, value);
    }

    private static SwitchRecord pushVersion(SwitchRecord switches, String value) {
        Matcher parts = PUSH_VERSION.matcher(value);
        require(
                parts.matches() && PUSH_CLIENTS.containsKey(parts.group(1)),
                "one of "
                        + new TreeSet<>(PUSH_CLIENTS.keySet())
                        + " and a version, as in java:1.0.0");
        return switches.with(requireNonNull(PUSH_CLIENTS.get(parts.group(1))), parts.group(2));
    }

    private static SwitchRecord masters(SwitchRecord switches, String value) {
        return switches.with(
                SwitchField.MASTERS, Forms.JSON.writeValueAsString(value.split(",", -1)));
    }

    /** An empty value lifts all limits, for which Nacos has no way. */
    private static SwitchRecord limitedUrls(SwitchRecord switches, String value) {
        SortedMap<String, Integer> limits = new TreeMap<>();
        for (String limit : value.isEmpty() ? new String[0] : value.split(",", -1)) {
            Matcher parts = LIMITED_URL.matcher(limit);
            require(parts.matches(), "URL:STATUS,URL:STATUS with statuses from 200 to 599");
            limits.put(parts.group(1), Integer.valueOf(parts.group(2)));
        }
        return switches.with(SwitchField.LIMITED_URLS, Forms.JSON.writeValueAsString(limits));
    }

    private static SwitchRecord serverStatus(SwitchRecord switches, String value) {
        String status = value.equals("null") ? "" : value;
        require(status.isEmpty() || STATUSES.contains(status), "one of " + STATUSES + ", or null");
        return switches.with(SwitchField.OVERRIDDEN_SERVER_STATUS, status);
    }

    /** Replaces all switches but two: Nacos keeps one, and the other belongs to the upgrade. */
    private static SwitchRecord batch(SwitchRecord switches, String value) {
        SwitchRecord all =
                SwitchesJson.decode(value)
                        .value()
                        .orElseThrow(
                                () ->
                                        new IllegalArgumentException(
                                                "give a JSON object as GET of the switches answers"
                                                        + " it"));
        for (SwitchField field :
                List.of(SwitchField.HTTP_HEALTH_PARAMS, SwitchField.TCP_HEALTH_PARAMS)) {
            JsonNode times = Forms.JSON.readTree(all.text(field));
            double factor = times.path("factor").asDouble(0);
            require(
                    times.path("min").asInt(MIN_CHECK_MIN_MS) >= MIN_CHECK_MIN_MS
                            && times.path("max").asInt(MIN_CHECK_MAX_MS) >= MIN_CHECK_MAX_MS
                            && factor >= 0
                            && factor <= 1,
                    field.jsonName()
                            + " with min from 500, max from 3000 and a factor from 0 to 1");
        }
        for (SwitchField kept :
                List.of(SwitchField.ENABLE_STANDALONE, SwitchField.DOUBLE_WRITE_ENABLED)) {
            all = all.with(kept, switches.text(kept));
        }
        return serverStatus(all, all.text(SwitchField.OVERRIDDEN_SERVER_STATUS));
    }
}
