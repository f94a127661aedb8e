package dev.catamaran.server.web.connector;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Locale;

/**
 * Finds the end of one HTTP/1 request while it arrives, looking at each byte once. It validates
 * nothing: what it cannot frame goes to Tomcat as it is, which refuses it. Pure.
 */
final class RequestFramer {

    /** URL and headers. Nacos's start scripts allow as much. */
    static final int MAX_HEAD_BYTES = 512 << 10;

    /** Only ephemeral instances between servers come in bodies this long. */
    static final int MAX_BODY_BYTES = 32 << 20;

    /** The handlers of all other routes refuse a longer body without reading it. */
    private static final int MAX_ORDINARY_BODY_BYTES = 16 << 20;

    /** How much of a line is looked at. */
    private static final int PREFIX_BYTES = 256;

    enum State {
        INCOMPLETE,
        COMPLETE,
        /** The request has no known end, so nothing may follow it on its connection. */
        UNFRAMED,
        TOO_LARGE
    }

    private enum Part {
        REQUEST_LINE,
        HEADER,
        BODY,
        CHUNK_SIZE,
        CHUNK_END,
        TRAILER
    }

    private Part part = Part.REQUEST_LINE;

    /** Where the next line begins, or the request ends; it may not have arrived yet. */
    private int next;

    private int searched;
    private int headLength;
    private long contentLength;
    private boolean chunked;
    private boolean expectsContinue;
    private boolean mayBeLong;

    /** Goes on with the request at the start of {@code bytes}, of which {@code count} are there. */
    State advance(byte[] bytes, int count) {
        while (part != Part.BODY) {
            int end = Math.max(searched, next);
            while (end < count && bytes[end] != '\n') {
                end++;
            }
            searched = end;
            if (headLength == 0 && end >= MAX_HEAD_BYTES) {
                return State.UNFRAMED;
            }
            if (end - headLength > MAX_BODY_BYTES) {
                return State.TOO_LARGE;
            }
            if (end >= count) {
                // TLS and other binary protocols are told at once that this is none of them
                return count > 0 && bytes[0] < ' ' ? State.UNFRAMED : State.INCOMPLETE;
            }
            int start = next;
            next = end + 1;
            State state = line(bytes, start, end > start && bytes[end - 1] == '\r' ? end - 1 : end);
            if (state != State.INCOMPLETE) {
                return state;
            }
        }
        return count >= next ? State.COMPLETE : State.INCOMPLETE;
    }

    private State line(byte[] bytes, int start, int end) {
        switch (part) {
            case REQUEST_LINE -> {
                part = Part.HEADER;
                String line = text(bytes, start, end);
                mayBeLong = line.contains("/v1/ns/distro/") || line.contains("/v1/internal/lease");
                boolean hasVersion = text(bytes, Math.max(start, end - 8), end).startsWith("HTTP/");
                return hasVersion ? State.INCOMPLETE : State.UNFRAMED;
            }
            case HEADER -> {
                return start == end ? endOfHead() : header(bytes, start, end);
            }
            case CHUNK_SIZE -> {
                long size = number(text(bytes, start, end).split(";", 2)[0], 16);
                if (size < 0 || size > MAX_BODY_BYTES) {
                    return size < 0 ? State.UNFRAMED : State.TOO_LARGE;
                }
                next += (int) size;
                part = size == 0 ? Part.TRAILER : Part.CHUNK_END;
            }
            case CHUNK_END -> part = Part.CHUNK_SIZE;
            default -> part = start == end ? Part.BODY : Part.TRAILER;
        }
        return State.INCOMPLETE;
    }

    private State header(byte[] bytes, int start, int end) {
        if ("cCtTeE".indexOf(bytes[start]) >= 0) {
            String line = text(bytes, start, end).toLowerCase(Locale.ROOT);
            if (line.startsWith("content-length:")) {
                contentLength = number(line.substring(line.indexOf(':') + 1), 10);
            }
            chunked |= line.startsWith("transfer-encoding:") && line.contains("chunked");
            expectsContinue |= line.startsWith("expect:") && line.contains("100-continue");
        }
        return State.INCOMPLETE;
    }

    private State endOfHead() {
        headLength = next;
        if (chunked) {
            part = Part.CHUNK_SIZE;
        } else if (contentLength > MAX_BODY_BYTES) {
            return State.TOO_LARGE;
        } else if (contentLength < 0 || (contentLength > MAX_ORDINARY_BODY_BYTES && !mayBeLong)) {
            return State.UNFRAMED;
        } else {
            part = Part.BODY;
            next += (int) contentLength;
        }
        return State.INCOMPLETE;
    }

    private static String text(byte[] bytes, int start, int end) {
        return new String(bytes, start, Math.min(end - start, PREFIX_BYTES), ISO_8859_1);
    }

    /** Negative if it is none. */
    private static long number(String text, int radix) {
        try {
            return Long.parseLong(text.strip(), radix);
        } catch (NumberFormatException none) {
            return -1;
        }
    }

    /** The length of the request once it is known, and until then an upper bound. */
    int length() {
        return part == Part.BODY ? next : MAX_HEAD_BYTES + MAX_BODY_BYTES;
    }

    /** Whether the head is there, and asks for a 100 before the body is sent. */
    boolean expectsContinue() {
        return expectsContinue && headLength > 0;
    }
}
