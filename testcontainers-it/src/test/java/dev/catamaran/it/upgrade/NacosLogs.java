package dev.catamaran.it.upgrade;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Expiry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

    static List<Expiry> expiries(String server, Path logs) throws IOException {
        return lines(logs, "naming-server.log*", MARKER).stream()
                .flatMap(line -> expiry(server, line).stream())
                .toList();
    }

    static List<Long> snapshotLoads(Path logs) throws IOException {
        return lines(logs, "protocol-distro.log*", SNAPSHOT_LOAD).stream()
                .map(NacosLogs::time)
                .toList();
    }

    private static List<String> lines(Path logs, String glob, String marker) throws IOException {
        List<String> all = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(logs, glob)) {
            for (Path file : files) {
                try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
                    lines.filter(line -> line.contains(marker)).forEach(all::add);
                }
            }
        }
        return all;
    }

    static Optional<Expiry> expiry(String server, String line) {
        if (!line.contains(MARKER)) {
            return Optional.empty();
        }
        Matcher address = ADDRESS.matcher(line);
        if (!address.find()) {
            throw new IllegalArgumentException("an expiry without an address: " + line);
        }
        return Optional.of(
                new Expiry(server, address.group(1) + ":" + address.group(2), time(line)));
    }

    private static long time(String line) {
        return LocalDateTime.parse(
                        line.substring(0, TIME_FORMAT.length()),
                        DateTimeFormatter.ofPattern(TIME_FORMAT))
                .atZone(ZoneId.systemDefault())
                .toInstant()
                .toEpochMilli();
    }
}
