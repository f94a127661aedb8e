package dev.catamaran.server.member.lookup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.server.member.MemberListText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListFileTest {

    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource({
        "UTF-8, '\uFEFF# 集群', '\u200B', '\r\n'",
        "UTF-16LE, '\uFEFF# 集群', '\u3000', '\r\n'",
        "GBK, '# 集群', '\u3000', '\r'",
        "ISO-8859-1, '# café', '\u00A0', '\n'"
    })
    void readsAndEditsAListAsItWasSaved(Charset charset, String head, String space, String end)
            throws IOException {
        String kept = head + end + end + "a:8848" + space + end;
        Path file = folder.resolve("cluster.conf");
        Files.write(file, (kept + space + "b" + end).getBytes(charset));
        ListFile list = new ListFile(file, 8848);

        assertThat(MemberListText.ofFile(list.read(), 8848, "file").addresses())
                .containsExactly("a:8848", "b:8848");
        list.edit("b:8848", false);
        list.edit("c:8848", true);

        assertThat(file).hasBinaryContent((kept + "c:8848" + end).getBytes(charset));
    }
}
