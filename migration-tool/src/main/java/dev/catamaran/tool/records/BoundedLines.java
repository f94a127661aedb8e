package dev.catamaran.tool.records;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.settings.SavedText;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Lines of a file that may be no text file at all: none is read further than it may be long. */
final class BoundedLines {

    private final BufferedReader in;
    private final Path file;
    private final char[] buffer = new char[8192];
    private int position;
    private int filled;
    private int number;
    private boolean afterCarriageReturn;

    BoundedLines(BufferedReader in, Path file) {
        this.in = requireNonNull(in, "in is null");
        this.file = requireNonNull(file, "file is null");
    }

    /** The number of the line that was read last. */
    int number() {
        return number;
    }

    /**
     * The next line that is not blank, without invisible characters around it; null at the end of
     * the file. Any line end counts.
     *
     * @throws IOException if it cannot be read or is longer than {@code longest} characters
     */
    @Nullable String next(int longest) throws IOException {
        for (String line = line(longest); line != null; line = line(longest)) {
            String stripped = SavedText.strip(line);
            if (!stripped.isEmpty()) {
                return stripped;
            }
        }
        return null;
    }

    private @Nullable String line(int longest) throws IOException {
        number++;
        int first = read();
        if (afterCarriageReturn && first == '\n') {
            first = read();
        }
        if (first < 0) {
            return null;
        }
        StringBuilder line = new StringBuilder();
        int c = first;
        for (; c >= 0 && c != '\n' && c != '\r'; c = read()) {
            if (line.length() == longest) {
                throw new IOException(
                        file
                                + " line "
                                + number
                                + " is longer than any record (more than "
                                + longest
                                + " characters), so it is no export file. Name a file that"
                                + " catamaran export has written");
            }
            line.append((char) c);
        }
        afterCarriageReturn = c == '\r';
        return line.toString();
    }

    /** {@link BufferedReader#read()} takes a lock for each character. */
    private int read() throws IOException {
        if (position == filled) {
            filled = Math.max(0, in.read(buffer));
            position = 0;
        }
        return filled == 0 ? -1 : buffer[position++];
    }
}
