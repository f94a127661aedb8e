package dev.catamaran.tool.explain.logs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the regular files of a tar archive in turn; as a stream it is the current file. */
public final class TarReader extends InputStream {

    static final int BLOCK = 512;

    private static final int MAX_EXTENDED_HEADER = 64 * 1024;
    private static final Pattern PAX_PATH = Pattern.compile("(?m)^\\d+ path=(.*)$");

    private final InputStream in;
    private long left;
    private long padding;

    public TarReader(InputStream in) {
        this.in = in;
    }

    static boolean isHeader(byte[] block) {
        return block.length == BLOCK && new String(block, 257, 5, ISO_8859_1).equals("ustar");
    }

    /** Moves to the next regular file and returns its path; empty at the end of the archive. */
    public Optional<String> next() throws IOException {
        String longName = "";
        while (true) {
            in.skipNBytes(left + padding);
            byte[] header = in.readNBytes(BLOCK);
            if (header.length < BLOCK) {
                throw new EOFException();
            }
            if (header[0] == 0) {
                return Optional.empty();
            }
            String size = field(header, 124, 12).strip();
            if (!isHeader(header) || !size.matches("[0-7]+")) {
                throw new IOException("a tar header is invalid, or its file has 8 GiB or more");
            }
            left = Long.parseLong(size, 8);
            padding = Math.floorMod(-left, BLOCK);
            switch (header[156]) {
                case 0, '0' -> {
                    return Optional.of(longName.isEmpty() ? name(header) : longName);
                }
                case 'L' -> longName = extendedHeader().replace("\0", "");
                case 'x' -> {
                    Matcher path = PAX_PATH.matcher(extendedHeader());
                    longName = path.find() ? path.group(1) : "";
                }
                default -> longName = "";
            }
        }
    }

    private String extendedHeader() throws IOException {
        return new String(readNBytes(MAX_EXTENDED_HEADER), UTF_8);
    }

    private static String name(byte[] header) {
        boolean posix = header[262] == 0;
        String folder = posix ? field(header, 345, 155) : "";
        return (folder.isEmpty() ? "" : folder + "/") + field(header, 0, 100);
    }

    private static String field(byte[] header, int offset, int length) {
        String text = new String(header, offset, length, UTF_8);
        int end = text.indexOf(0);
        return end < 0 ? text : text.substring(0, end);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (left == 0) {
            return length == 0 ? 0 : -1;
        }
        int count = in.read(buffer, offset, (int) Math.min(length, left));
        if (count < 0) {
            throw new EOFException();
        }
        left -= count;
        return count;
    }
}
