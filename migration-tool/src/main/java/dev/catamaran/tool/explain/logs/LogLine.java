package dev.catamaran.tool.explain.logs;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One entry of a server's log: {@code 2026-11-21 22:17:20,492 INFO Downgrade to 1.X}. Stack traces
 * below it are not part of it.
 *
 * @param at time on the clock of the server that wrote it; logs name no zone
 * @param level as written
 * @param message all that follows, cut at {@link #MAX_MESSAGE} characters
 * @param place file name and line number, for the operator to look it up
 * @param prefix what a collector put before the entry
 */
public record LogLine(LocalDateTime at, String level, String message, String place, String prefix) {

    /** A member event of a large cluster takes tens of thousands of characters. */
    public static final int MAX_MESSAGE = 1 << 20;

    /** How far into a line the message may begin. */
    static final int MAX_HEAD = 1_024;

    /** Nacos's own pattern, with the thread and logger of the Spring Boot and Logback defaults. */
    private static final Pattern HEAD =
            Pattern.compile(
                    "(\\d{4})-(\\d{2})-(\\d{2})[ T](\\d{2}):(\\d{2}):(\\d{2})"
                            + "(?:[,.](\\d{3})\\d{0,6})?(?:Z|[+-]\\d{2}:?\\d{2})?"
                            + "\\h+(?:\\[[^\\]]*]\\h+)?(TRACE|DEBUG|INFO|WARN|ERROR)\\h+"
                            + "(?:(?:\\d+ --- )?(?:\\[[^\\]]*] +)?\\w+\\.[\\w.$]+ +[-:] )?");

    /** The entry in a line of text; empty for stack traces, blank lines and other text. */
    public static Optional<LogLine> read(String text, String place) {
        Matcher head = HEAD.matcher(text).region(0, Math.min(text.length(), MAX_HEAD));
        if (!head.find()) {
            return Optional.empty();
        }
        int[] n = new int[7];
        for (int i = 0; i < n.length; i++) {
            n[i] = head.start(i + 1) < 0 ? 0 : Integer.parseInt(head.group(i + 1));
        }
        try {
            return Optional.of(
                    new LogLine(
                            LocalDateTime.of(n[0], n[1], n[2], n[3], n[4], n[5], n[6] * 1_000_000),
                            head.group(8),
                            text.substring(
                                            head.end(),
                                            Math.min(text.length(), head.end() + MAX_MESSAGE))
                                    .stripTrailing(),
                            place,
                            text.substring(0, head.start())));
        } catch (DateTimeException noSuchTime) {
            return Optional.empty();
        }
    }
}
