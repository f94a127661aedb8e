package dev.catamaran.registry.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads text in whichever encoding an editor saved it: UTF-8 or UTF-16 with or without a byte order
 * mark, GBK, or Latin-1.
 */
public final class SavedText {

    private static final Charset GBK = Charset.forName("GBK");
    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");
    private static final int LONGEST_MARK = 3;

    private SavedText() {}

    /** The text without a byte order mark. Line ends and spaces stay as they are. */
    public static String decode(byte[] bytes) {
        int mark = markLength(bytes);
        return new String(bytes, mark, bytes.length - mark, charset(bytes));
    }

    /** The lines that are not blank, each {@linkplain #strip stripped}. */
    public static List<String> lines(byte[] bytes) {
        return decode(bytes).lines().map(SavedText::strip).filter(line -> !line.isEmpty()).toList();
    }

    /**
     * Decodes a stream of any length in constant memory. Unless it is UTF-16, each line is decoded
     * by itself, because collected logs mix encodings. Closing the reader closes the stream.
     */
    public static BufferedReader reader(InputStream in) throws IOException {
        PushbackInputStream stream = new PushbackInputStream(in, LONGEST_MARK);
        byte[] head = stream.readNBytes(LONGEST_MARK);
        int mark = markLength(head);
        stream.unread(head, mark, head.length - mark);
        Optional<Charset> wide = utf16(head);
        return new BufferedReader(
                wide.isPresent()
                        ? new InputStreamReader(stream, wide.get())
                        : new LineDecoder(stream));
    }

    /**
     * Edits a file and keeps its encoding, byte order mark and kind of line end.
     *
     * @param edit gets and returns text whose lines end with {@code \n}
     * @throws IllegalArgumentException if the file's encoding cannot hold the new text
     */
    public static byte[] rewrite(byte[] file, UnaryOperator<String> edit) {
        Matcher ends = LINE_END.matcher(decode(file));
        String lineEnd = ends.find() ? ends.group() : "\n";
        String before = ends.replaceAll("\n");
        String after = edit.apply(before);
        if (after.equals(before)) {
            return file.clone();
        }
        Charset charset = charset(file);
        if (!charset.newEncoder().canEncode(after)) {
            throw new IllegalArgumentException(
                    "the file is in " + charset + ", which cannot hold the new text");
        }
        byte[] text = after.replace("\n", lineEnd).getBytes(charset);
        int mark = markLength(file);
        byte[] whole = Arrays.copyOf(file, mark + text.length);
        System.arraycopy(text, 0, whole, mark, text.length);
        return whole;
    }

    /** Like {@link String#strip}, but also removes no-break and zero-width spaces. */
    public static String strip(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isInvisible(text.charAt(from))) {
            from++;
        }
        while (from < to && isInvisible(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    /** The text for a message: each invisible character but the space reads {@code <U+00A0>}. */
    public static String visible(String text) {
        StringBuilder shown = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c != ' ' && (isInvisible(c) || Character.isISOControl(c))) {
                shown.append("<U+%04X>".formatted((int) c));
            } else {
                shown.append(c);
            }
        }
        return shown.toString();
    }

    private static boolean isInvisible(char c) {
        return Character.isWhitespace(c)
                || Character.isSpaceChar(c)
                || Character.getType(c) == Character.FORMAT;
    }

    private static Charset charset(byte[] file) {
        return utf16(file).orElseGet(() -> charset(file, markLength(file), file.length));
    }

    /** The encoding of bytes that are not UTF-16. Latin-1 takes any bytes, so it comes last. */
    static Charset charset(byte[] bytes, int from, int to) {
        if (isValid(UTF_8, bytes, from, to)) {
            return UTF_8;
        }
        return looksChinese(bytes, from, to) && isValid(GBK, bytes, from, to) ? GBK : ISO_8859_1;
    }

    static boolean isValid(Charset charset, byte[] bytes, int from, int to) {
        try {
            charset.newDecoder().decode(ByteBuffer.wrap(bytes, from, to - from));
            return true;
        } catch (CharacterCodingException otherEncoding) {
            return false;
        }
    }

    /**
     * An accented Latin-1 letter and the plain letter after it are valid GBK too. Common Chinese
     * characters differ from such a pair in that both of their bytes are above ASCII.
     */
    private static boolean looksChinese(byte[] bytes, int from, int to) {
        int balance = 0;
        int at = from;
        while (at + 1 < to) {
            if (bytes[at] < 0) {
                at++;
                balance += bytes[at] < 0 ? 1 : -1;
            }
            at++;
        }
        return balance >= 0;
    }

    /** Without a mark, UTF-16 is known by a first character that is ASCII. */
    private static Optional<Charset> utf16(byte[] bytes) {
        if (bytes.length < 2) {
            return Optional.empty();
        }
        if (startsWith(bytes, 0xff, 0xfe) || (isAsciiText(bytes[0]) && bytes[1] == 0)) {
            return Optional.of(UTF_16LE);
        }
        if (startsWith(bytes, 0xfe, 0xff) || (bytes[0] == 0 && isAsciiText(bytes[1]))) {
            return Optional.of(UTF_16BE);
        }
        return Optional.empty();
    }

    private static boolean isAsciiText(byte b) {
        return b >= ' ' || b == '\t' || b == '\n' || b == '\r';
    }

    private static int markLength(byte[] bytes) {
        if (startsWith(bytes, 0xef, 0xbb, 0xbf)) {
            return LONGEST_MARK;
        }
        return startsWith(bytes, 0xff, 0xfe) || startsWith(bytes, 0xfe, 0xff) ? 2 : 0;
    }

    private static boolean startsWith(byte[] bytes, int... start) {
        for (int i = 0; i < start.length; i++) {
            if (i == bytes.length || (bytes[i] & 0xff) != start[i]) {
                return false;
            }
        }
        return true;
    }
}
