package dev.catamaran.tool.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes the clock of a MySQL session agree with the time zone of its JDBC URL.
 *
 * <p>Nacos 1.x stamps a config with its own clock, in the URL's zone. Nacos 2.4 and later stamp it
 * with the session's {@code NOW()}, and their cache ignores a write that looks older than the one
 * it holds. If the two zones differ, a publish can succeed while clients keep the old value.
 */
public final class SessionTimeZone {

    /** The driver of Nacos 1.x knows no other option, and without it takes the database's zone. */
    private static final Pattern ZONE = Pattern.compile("[?&;]serverTimezone=([^&]+)");

    /** Connector/J 8.0.23 and later know both names. */
    private static final Pattern NEW_ZONE =
            Pattern.compile("[?&;](?:server|connection)Time[Zz]one=([^&]+)");

    private static final Pattern VARIABLES = Pattern.compile("(?<=[?&;]sessionVariables=)[^&]*");
    private static final Pattern LAST_TIME_ZONE = Pattern.compile("(^|,)time_zone='[^']*'$");

    private SessionTimeZone() {}

    /**
     * The Connector/J URL with a session variable that sets the session to the present offset of
     * the URL's zone. It is an offset because MySQL knows zones by name only if their tables were
     * loaded.
     *
     * @param javaZone the JVM's zone, for a server whose driver assumes that zone by default;
     *     without it, a URL that names no zone is returned as it is
     */
    public static String aligned(String jdbcUrl, Optional<ZoneId> javaZone) {
        return aligned(jdbcUrl, javaZone, Instant.now());
    }

    static String aligned(String jdbcUrl, Optional<ZoneId> javaZone, Instant now) {
        Optional<ZoneId> zone =
                javaZone.isEmpty() ? zoneOf(jdbcUrl) : zoneOfNewDriver(jdbcUrl, javaZone);
        if (zone.isEmpty()) {
            return jdbcUrl;
        }
        String url = jdbcUrl.strip();
        // Connector/J decodes a bare plus sign as a space
        String assignment =
                "time_zone='%s'"
                        .formatted(sql(zone.get().getRules().getOffset(now)).replace("+", "%2B"));
        Matcher variables = VARIABLES.matcher(url);
        if (!variables.find()) {
            String separator = !url.contains("?") ? "?" : url.matches(".*[?&]") ? "" : "&";
            return url + separator + "sessionVariables=" + assignment;
        }
        // of several assignments to one variable, the last one holds
        String kept = LAST_TIME_ZONE.matcher(variables.group()).replaceFirst("");
        return url.substring(0, variables.start())
                + (kept.isEmpty() ? "" : kept + ",")
                + assignment
                + url.substring(variables.end());
    }

    /** The zone that a Connector/J URL names; empty also for {@code SERVER} and {@code LOCAL}. */
    public static Optional<ZoneId> zoneOf(String jdbcUrl) {
        Matcher option = ZONE.matcher(jdbcUrl);
        return isMysql(jdbcUrl) && option.find() ? parse(option) : Optional.empty();
    }

    private static Optional<ZoneId> zoneOfNewDriver(String jdbcUrl, Optional<ZoneId> javaZone) {
        if (!isMysql(jdbcUrl)) {
            return Optional.empty();
        }
        Matcher option = NEW_ZONE.matcher(jdbcUrl);
        return option.find() && !option.group(1).strip().equals("LOCAL") ? parse(option) : javaZone;
    }

    private static boolean isMysql(String jdbcUrl) {
        return jdbcUrl.strip().startsWith("jdbc:mysql:");
    }

    private static Optional<ZoneId> parse(Matcher option) {
        try {
            String name = URLDecoder.decode(option.group(1).strip().replace("+", "%2B"), UTF_8);
            return Optional.of(ZoneId.of(name, ZoneId.SHORT_IDS));
        } catch (DateTimeException | IllegalArgumentException noZone) {
            return Optional.empty();
        }
    }

    /** An offset as MySQL writes it, such as {@code +00:00}. */
    public static String sql(ZoneOffset offset) {
        return offset.equals(ZoneOffset.UTC) ? "+00:00" : offset.getId();
    }
}
