package dev.catamaran.registry.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;

/** Decodes a stream whose lines may each be UTF-8, GBK or Latin-1. */
final class LineDecoder extends Reader {

    private static final int BUFFER_BYTES = 64 << 10;

    /** No byte below this one is the second byte of a GBK character. */
    private static final int LOWEST_TRAIL_BYTE = 0x40;

    private final InputStream in;
    private final byte[] bytes = new byte[BUFFER_BYTES];
    private int filled;
    private String decoded = "";
    private int position;

    LineDecoder(InputStream in) {
        this.in = in;
    }

    @Override
    public int read(char[] into, int offset, int length) throws IOException {
        if (length > 0 && position == decoded.length() && !decodeMore()) {
            return -1;
        }
        int count = Math.min(length, decoded.length() - position);
        decoded.getChars(position, position + count, into, offset);
        position += count;
        return count;
    }

    /** Stops at the first read that ends a line, so a stream that breaks loses no whole line. */
    private boolean decodeMore() throws IOException {
        int end = 0;
        while (end == 0) {
            int count = in.read(bytes, filled, bytes.length - filled);
            if (count < 0) {
                end = filled;
                break;
            }
            filled += count;
            end = afterLastLine(filled - count);
            if (end == 0 && filled == bytes.length) {
                end = characterBoundary();
            }
        }
        decoded = decode(end);
        position = 0;
        filled -= end;
        System.arraycopy(bytes, end, bytes, 0, filled);
        return end > 0;
    }

    private int afterLastLine(int searchFrom) {
        for (int at = filled - 1; at >= searchFrom; at--) {
            if (isLineEnd(bytes[at])) {
                return at + 1;
            }
        }
        return 0;
    }

    /** Where to cut a line that is longer than the buffer. */
    private int characterBoundary() {
        for (int at = filled - 1; at >= 0; at--) {
            if (bytes[at] >= 0 && bytes[at] < LOWEST_TRAIL_BYTE) {
                return at + 1;
            }
        }
        for (int end = filled; end > filled - 4; end--) {
            if (SavedText.isValid(UTF_8, bytes, 0, end)) {
                return end;
            }
        }
        return filled;
    }

    private String decode(int end) {
        String utf8 = new String(bytes, 0, end, UTF_8);
        if (utf8.indexOf('\uFFFD') < 0) {
            return utf8;
        }
        StringBuilder text = new StringBuilder(end);
        int from = 0;
        for (int to = 1; to <= end; to++) {
            if (to == end || isLineEnd(bytes[to - 1])) {
                text.append(new String(bytes, from, to - from, SavedText.charset(bytes, from, to)));
                from = to;
            }
        }
        return text.toString();
    }

    private static boolean isLineEnd(byte b) {
        return b == '\n' || b == '\r';
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
