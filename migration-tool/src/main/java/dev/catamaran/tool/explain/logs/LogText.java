package dev.catamaran.tool.explain.logs;

import dev.catamaran.registry.settings.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Splits one file into log entries, and removes what collectors have wrapped around them. */
final class LogText {

    /** A longer line is cut while it is read, so that no file fills the memory. */
    private static final int MAX_LINE = LogLine.MAX_MESSAGE + LogLine.MAX_HEAD;

    private static final Pattern COLOR = Pattern.compile("\u001b\\[[0-9;]*[A-Za-z]");

    /** A container runtime tags the parts of a long line with P, and the last one with F. */
    private static final Pattern CRI = Pattern.compile("\\d{4}-\\S+ (stdout|stderr) ([FP]) ?");

    /** The server in a prefix of Compose, kubectl, journalctl or syslog, grep -r, and stern. */
    private static final Pattern SERVER =
            Pattern.compile(
                    "([\\w.@-]+) *\\|"
                            + "|\\[(?:pod/)?([^/\\]]+)/"
                            + "|(?:\\S+ +\\d+ [\\d:.]+|\\d{4}-\\S+) (\\S+) \\S+: "
                            + "|([^\\s:]+)/[^/\\s:]+:"
                            + "|([a-z][\\w.-]*) [a-z][\\w.-]* $");

    /** An entry whose date is not written as Nacos writes it. */
    private static final Pattern OTHER_DATE =
            Pattern.compile(
                    "(?:\\d{4}[/.]\\d\\d[/.]\\d\\d|\\d\\d[/.-]\\d\\d[/.-]\\d{4})["
                            + " T][\\d:]{8}.{0,60}\\b(?:INFO|WARN|ERROR)\\b");

    /** The first parts of a line that a container runtime has split. */
    private record Unfinished(StringBuilder text, long number, String server) {}

    private final String name;
    private final BiConsumer<String, LogLine> entries;
    private final Map<String, Unfinished> unfinished = new HashMap<>();
    private final StartupFailureCauses failedStarts = new StartupFailureCauses();
    private boolean blank = true;
    private boolean anyEntry;
    private long firstOtherDate;

    /**
     * Prepares to read one file.
     *
     * @param name of the file, for the place of each entry
     * @param entries gets each entry with the server that its collector names, or ""
     */
    LogText(String name, BiConsumer<String, LogLine> entries) {
        this.name = name;
        this.entries = entries;
    }

    /** Why the file may hold entries that were not understood. */
    Optional<String> whyNotUnderstood() {
        if (!blank && !anyEntry) {
            return Optional.of("no line of it is a log entry of Nacos");
        }
        return firstOtherDate == 0
                ? Optional.empty()
                : Optional.of(
                        "line " + firstOtherDate + " is an entry whose date is not yyyy-MM-dd");
    }

    void read(InputStream in) throws IOException {
        Reader text = SavedText.reader(in);
        StringBuilder line = new StringBuilder();
        char[] buffer = new char[8_192];
        long number = 1;
        char previous = 0;
        for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
            for (int i = 0; i < count; i++) {
                char c = buffer[i];
                if (c == '\r' || (c == '\n' && previous != '\r')) {
                    line(line.toString(), number++);
                    line.setLength(0);
                } else if (c != '\n' && c != 0 && c != '\uFEFF' && line.length() < MAX_LINE) {
                    // NULs fill the start of a file that logrotate's copytruncate has emptied
                    line.append(c == '\u00A0' ? ' ' : c);
                }
                previous = c == 0 ? previous : c;
            }
        }
        line(line.toString(), number);
        unfinished.values().forEach(this::finish);
    }

    private void line(String line, long number) {
        if (line.isBlank()) {
            return;
        }
        Optional<JsonNode> json = json(line);
        Matcher cri = CRI.matcher(line);
        if (json.isPresent()) {
            record(json.get(), number);
        } else if (cri.lookingAt()) {
            part(cri.group(1), line.substring(cri.end()), cri.group(2).equals("F"), number, "");
        } else {
            entry(line, number, "");
        }
    }

    /**
     * A record of Docker's json-file driver, {@code journalctl -o json}, Fluent Bit or Filebeat.
     */
    private void record(JsonNode json, long number) {
        String text = first(json, "/log", "/MESSAGE", "/message");
        String server =
                first(
                        json,
                        "/kubernetes/pod_name",
                        "/kubernetes/pod/name",
                        "/container_name",
                        "/CONTAINER_NAME",
                        "/_HOSTNAME",
                        "/host/name");
        blank = false;
        part(server + first(json, "/stream"), text, text.endsWith("\n"), number, server);
    }

    private void part(String stream, String text, boolean last, long number, String server) {
        Unfinished line = unfinished.remove(stream);
        // some collectors drop the line ends, and then only the next entry shows where one was
        if (line != null && LogLine.read(text, "").filter(e -> e.prefix().isEmpty()).isPresent()) {
            finish(line);
            line = null;
        }
        if (line == null) {
            line = new Unfinished(new StringBuilder(), number, server);
        }
        line.text().append(text, 0, Math.min(text.length(), MAX_LINE - line.text().length()));
        if (last) {
            finish(line);
        } else {
            unfinished.put(stream, line);
        }
    }

    private void finish(Unfinished line) {
        line.text().toString().lines().forEach(one -> entry(one, line.number(), line.server()));
    }

    private void entry(String line, long number, String server) {
        String plain = line.indexOf(0x1b) < 0 ? line : COLOR.matcher(line).replaceAll("");
        blank &= plain.isBlank();
        LogLine.read(plain, name + ":" + number)
                .ifPresentOrElse(
                        entry -> {
                            anyEntry = true;
                            String owner = server.isEmpty() ? server(entry.prefix()) : server;
                            entries.accept(owner, failedStarts.withCause(owner, entry));
                        },
                        () -> {
                            int head = Math.min(plain.length(), LogLine.MAX_HEAD);
                            int cause = plain.indexOf(StartupFailureCauses.CAUSED_BY);
                            if (cause >= 0 && cause < head) {
                                failedStarts.noteCause(
                                        server.isEmpty()
                                                ? server(plain.substring(0, cause))
                                                : server,
                                        plain.substring(cause));
                            }
                            if (firstOtherDate == 0
                                    && OTHER_DATE.matcher(plain).region(0, head).find()) {
                                firstOtherDate = number;
                            }
                        });
    }

    private static String server(String prefix) {
        if (prefix.isEmpty()) {
            return "";
        }
        Matcher named = SERVER.matcher(prefix);
        if (named.lookingAt()) {
            for (int group = 1; group <= named.groupCount(); group++) {
                if (named.start(group) >= 0) {
                    return named.group(group);
                }
            }
        }
        return "";
    }

    private static Optional<JsonNode> json(String line) {
        if (!line.startsWith("{")) {
            return Optional.empty();
        }
        try {
            return Optional.of(JsonMapper.shared().readTree(line));
        } catch (JacksonException cutOff) {
            return Optional.empty();
        }
    }

    private static String first(JsonNode json, String... pointers) {
        for (String pointer : pointers) {
            if (json.at(pointer).isString()) {
                return json.at(pointer).asString();
            }
        }
        return "";
    }
}
