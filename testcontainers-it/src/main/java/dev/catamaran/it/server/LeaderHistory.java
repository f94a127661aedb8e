package dev.catamaran.it.server;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Who led when, from the logs of Nacos servers and Catamaran members. Logs have every change to the
 * millisecond, and reading them does not disturb a run as polling would.
 */
final class LeaderHistory {

    /** Catamaran's console repeats its log file without dates, and so is passed over. */
    private static final Pattern TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)[ T](\\d\\d:\\d\\d:\\d\\d)[.,](\\d{3})\\S*\\s+");

    private static final Pattern CHANGE =
            Pattern.compile(
                    String.join(
                            "|",
                            // the raft of Nacos 1.x
                            "has become the LEADER",
                            // JRaft in Nacos
                            "become leader of group|onLeaderStop|onStartFollowing|onStopFollowing",
                            // Catamaran's two stacks
                            "leader-(elected|followed|ended) |leadership (taken|lost) "));

    private LeaderHistory() {}

    /** One line for each change that a server logged: time, home, and the log's words. */
    static List<String> of(Path folder) throws IOException {
        List<Path> logs;
        try (Stream<Path> files = Files.walk(folder)) {
            logs = files.filter(Files::isRegularFile).toList();
        }
        List<String> changes = new ArrayList<>();
        for (Path log : logs) {
            Path home = folder.relativize(log.getParent().getParent());
            try (InputStream file = Files.newInputStream(log);
                    InputStream in =
                            log.toString().endsWith(".gz") ? new GZIPInputStream(file) : file) {
                add(
                        new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)),
                        home,
                        changes);
            } catch (IOException e) {
                changes.add("not read to its end: " + folder.relativize(log) + ": " + e);
            }
        }
        return changes.stream().distinct().sorted().toList();
    }

    private static void add(BufferedReader log, Path home, List<String> changes)
            throws IOException {
        for (String line = log.readLine(); line != null; line = log.readLine()) {
            Matcher time = TIME.matcher(line);
            if (time.lookingAt() && CHANGE.matcher(line).find()) {
                changes.add(
                        "%s %s.%s %s %s"
                                .formatted(
                                        time.group(1),
                                        time.group(2),
                                        time.group(3),
                                        home,
                                        line.substring(time.end())));
            }
        }
    }
}
