package dev.catamaran.it.upgrade;

import dev.catamaran.history.instances.Recording;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/** Formats times so that they can be found in the logs of Nacos. */
final class NacosLogs {
    private static final DateTimeFormatter TIME_OF_DAY =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

    private NacosLogs() {}

    /** A time as the servers' logs print it. */
    static String timeOfDay(long time) {
        return time >= Recording.NEVER ? "never" : TIME_OF_DAY.format(Instant.ofEpochMilli(time));
    }
}
