package dev.catamaran.registry.settings;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Decodes a text file in whichever encoding an editor saved it. */
public final class SavedText {

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private SavedText() {}

    /** The text without a byte order mark: UTF-16 by its mark, else UTF-8, GBK or Latin-1. */
    public static String decode(byte[] bytes) {
        String text = decodeWithMark(bytes);
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    private static String decodeWithMark(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        if (mark == 0xfeff || mark == 0xfffe) {
            return new String(bytes, StandardCharsets.UTF_16);
        }
        for (Charset charset : List.of(StandardCharsets.UTF_8, Charset.forName("GBK"))) {
            try {
                return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            } catch (CharacterCodingException otherEncoding) {
                // the next encoding is tried, and Latin-1 takes any bytes
            }
        }
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
