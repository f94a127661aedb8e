package dev.catamaran.it.upgrade;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Expiry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads from the logs of Nacos 1.x and 2.x which instances they expired, and when they loaded all
 * instances.
 */
final class NacosLogs {

    private static final String MARKER = "[AUTO-DELETE-IP]";
    private static final String SNAPSHOT_LOAD =
            "[DISTRO-INIT] load snapshot Nacos:Naming:v2:ClientData from";
    private static final Pattern ADDRESS = Pattern.compile("\"ip\":\"([^\"]+)\",\"port\":(\\d+)");
    private static final String TIME_FORMAT = "yyyy-MM-dd HH:mm:ss,SSS";

    private static final DateTimeFormatter TIME_OF_DAY =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

    private NacosLogs() {}

    /** A time as the servers' logs print it. */
    static String timeOfDay(long time) {
        return time >= Recording.NEVER ? "never" : TIME_OF_DAY.format(Instant.ofEpochMilli(time));
    }

    /** Adds the events in all logs below a folder. Their times are in this zone. */
    static Recording addTo(Recording run, Path logs, ZoneId zone) throws IOException {
        List<Expiry> expiries = new ArrayList<>();
        List<Long> loads = new ArrayList<>();
        for (Path file : ClusterRun.filesIn(logs)) {
            for (String line : lines(file, "naming-server.log", MARKER)) {
                expiries.add(expiry(logs.relativize(file).toString(), line, zone));
            }
            lines(file, "protocol-distro.log", SNAPSHOT_LOAD)
                    .forEach(line -> loads.add(time(line, zone)));
        }
        return new Recording(
                run.lifetimes(),
                run.listings(),
                run.tenures(),
                run.steps(),
                run.pauses(),
                run.quiets(),
                loads,
                expiries,
                run.outages(),
                run.consumers1x(),
                run.membersShareProcessors(),
                run.end());
    }

    private static List<String> lines(Path file, String name, String marker) throws IOException {
        if (!file.getFileName().toString().startsWith(name)) {
            return List.of();
        }
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.contains(marker)).toList();
        }
    }

    private static Expiry expiry(String server, String line, ZoneId zone) {
        Matcher address = ADDRESS.matcher(line);
        if (!address.find()) {
            throw new IllegalArgumentException("an expiry without an address: " + line);
        }
        return new Expiry(server, address.group(1) + ":" + address.group(2), time(line, zone));
    }

    private static long time(String line, ZoneId zone) {
        return LocalDateTime.parse(
                        line.substring(0, TIME_FORMAT.length()),
                        DateTimeFormatter.ofPattern(TIME_FORMAT))
                .atZone(zone)
                .toInstant()
                .toEpochMilli();
    }
}
