package dev.catamaran.server.member.lookup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListEditTest {

    private static final String TEXT =
            "# rack 1\n10.0.0.1:8848 # old\n10.0.0.2:8848, 10.0.0.3:8848\n10.0.0.4:8848";

    private static final ListEdit EDIT = new ListEdit(8848);

    @Test
    void findsAMemberThatIsNamedWithoutItsPort() {
        String text = "10.0.0.1\n10.0.0.2 # rack b\n";
        assertThat(EDIT.without(text, "10.0.0.2:8848")).isEqualTo("10.0.0.1\n# rack b\n");
        assertThat(EDIT.without(text, "10.0.0.2:8858")).isEqualTo(text);
        assertThat(EDIT.with(text, "10.0.0.1:8848")).isEqualTo(text);
    }

    @Test
    void leavesEverythingElseAsPeopleWroteIt() {
        assertThat(EDIT.without(TEXT, "10.0.0.3:8848"))
                .isEqualTo("# rack 1\n10.0.0.1:8848 # old\n10.0.0.2:8848\n10.0.0.4:8848");
        assertThat(EDIT.without(TEXT, "10.0.0.1:8848"))
                .isEqualTo("# rack 1\n# old\n10.0.0.2:8848, 10.0.0.3:8848\n10.0.0.4:8848");
        assertThat(EDIT.without(TEXT, "10.0.0.4:8848"))
                .isEqualTo("# rack 1\n10.0.0.1:8848 # old\n10.0.0.2:8848, 10.0.0.3:8848\n");
        assertThat(EDIT.without(TEXT, "10.0.0.1:884")).isEqualTo(TEXT);
        assertThat(EDIT.with(TEXT, "10.0.0.5:8848")).isEqualTo(TEXT + "\n10.0.0.5:8848\n");
        assertThat(EDIT.with(TEXT, "10.0.0.2:8848")).isEqualTo(TEXT);
    }

    @Test
    void writesIntoTheFileItself(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("cluster.conf"), TEXT);
        Object before = Files.getAttribute(file, "unix:ino");
        ListFile list = new ListFile(file, 8848);

        list.edit("10.0.0.2:8848", false);
        list.edit("10.0.0.2:8848", false);

        assertThat(Files.readString(file)).doesNotContain("10.0.0.2").contains("10.0.0.3");
        assertThat(Files.getAttribute(file, "unix:ino")).isEqualTo(before);
        Path link = Files.createSymbolicLink(folder.resolve("linked"), file);
        assertThat(list.isOurs()).isTrue();
        assertThat(new ListFile(link, 8848).isOurs()).isFalse();
    }

    @Test
    void findsAMemberBehindAByteOrderMark() {
        assertThat(EDIT.without("\uFEFF10.0.0.1\r\n10.0.0.2\r\n", "10.0.0.1:8848"))
                .isEqualTo("10.0.0.2\r\n");
    }
}
