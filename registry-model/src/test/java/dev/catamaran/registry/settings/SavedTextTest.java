package dev.catamaran.registry.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedTextTest {

    private static final Charset GBK = Charset.forName("GBK");

    @ParameterizedTest
    @CsvSource({
        "UTF-8, false, 集群 😀",
        "UTF-8, true, 集群",
        "UTF-16LE, true, 集群 😀",
        "UTF-16BE, true, 集群",
        "UTF-16LE, false, 集群",
        "UTF-16BE, false, 集群",
        "GBK, false, 集群的節點",
        "ISO-8859-1, false, café au lait",
        "ISO-8859-1, false, Müller"
    })
    void readsAndRewritesEachEncoding(Charset charset, boolean marked, String comment)
            throws IOException {
        String mark = marked ? "\uFEFF" : "";
        for (String end : List.of("\n", "\r\n", "\r")) {
            String text = "# " + comment + end + end + "a:1" + end;
            byte[] file = (mark + text).getBytes(charset);

            assertThat(SavedText.decode(file)).isEqualTo(text);
            assertThat(streamed(file)).isEqualTo(text);
            assertThat(SavedText.lines(file)).containsExactly("# " + comment, "a:1");
            assertThat(SavedText.rewrite(file, old -> old + "b:2\n"))
                    .isEqualTo((mark + text + "b:2" + end).getBytes(charset));
        }
    }

    @Test
    void aRewriteNeverReplacesCharactersInSilence() {
        assertThatThrownBy(() -> SavedText.rewrite("é\n".getBytes(ISO_8859_1), old -> "集"))
                .hasMessageContaining("ISO-8859-1");
    }

    @Test
    void invisibleSpacesAreStrippedAtTheEndsAndNamedInside() {
        assertThat(SavedText.strip("\uFEFF\u00A0\u3000 a\u00A0b\u200B\t")).isEqualTo("a\u00A0b");
        assertThat(SavedText.visible("a\u00A0b c")).isEqualTo("a<U+00A0>b c");
        assertThat(SavedText.lines("\u00A0host:1\n".getBytes(ISO_8859_1)))
                .containsExactly("host:1");
    }

    @Test
    void propertiesIgnoreInvisibleSpacesAroundKeysAndValues() {
        String text = "\u3000# note\n\u00A0a\u00A0=\u00A01\u200B\n\u00A0\nb \u3000= 2\n";
        assertThat(NacosProperties.parse(text.getBytes(UTF_8)))
                .isEqualTo(Map.of("a", "1", "b", "2"));
    }

    @Test
    void aStreamMayMixEncodings() throws IOException {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        log.writeBytes("订单\n".getBytes(UTF_8));
        log.writeBytes("服务\n".getBytes(GBK));
        log.writeBytes("café".getBytes(ISO_8859_1));
        assertThat(streamed(log.toByteArray())).isEqualTo("订单\n服务\ncafé");
    }

    @Test
    void linesLongerThanTheBufferAreCutBetweenCharacters() throws IOException {
        for (String text : List.of("", "x", "服务".repeat(50_000), "服务 a".repeat(50_000))) {
            assertThat(streamed(text.getBytes(UTF_8))).isEqualTo(text);
            assertThat(streamed(text.getBytes(GBK))).isEqualTo(text);
        }
    }

    @Test
    void aBrokenStreamGivesItsWholeLinesFirst() throws IOException {
        InputStream broken =
                new InputStream() {
                    @Override
                    public int read() throws IOException {
                        throw new EOFException();
                    }

                    @Override
                    public int read(byte[] into, int offset, int length) throws IOException {
                        return read();
                    }
                };
        InputStream start = new ByteArrayInputStream("one\ntwo\nthr".getBytes(UTF_8));
        BufferedReader reader = SavedText.reader(new SequenceInputStream(start, broken));
        assertThat(List.of(reader.readLine(), reader.readLine())).containsExactly("one", "two");
        assertThatThrownBy(reader::readLine).isInstanceOf(EOFException.class);
    }

    private static String streamed(byte[] file) throws IOException {
        StringWriter text = new StringWriter();
        SavedText.reader(new ByteArrayInputStream(file)).transferTo(text);
        return text.toString();
    }
}
